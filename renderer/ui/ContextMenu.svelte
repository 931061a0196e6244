<script lang="ts">
  import { ContextMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import type { ContextMenuItem } from './context-menu-item.ts';
  import Keys from './Keys.svelte';

  interface Props {
    label: string;
    /** Called each time the menu opens. */
    items: () => readonly ContextMenuItem[];
    /** The area that has the menu. */
    children: Snippet;
  }
  let { label, items, children }: Props = $props();
  let opener: Element | null = null;
  let chosen: ContextMenuItem | undefined;

  /** The item runs after the focus is back, so that it can move the focus itself. */
  function onCloseAutoFocus(event: Event): void {
    event.preventDefault();
    if (opener instanceof HTMLElement) opener.focus();
    const item = chosen;
    chosen = undefined;
    if (item) queueMicrotask(item.run);
  }

  /** The menu opens on the press. If the mouse slips, the release must not choose an item. */
  function ignoreRightButton(event: PointerEvent): void {
    if (event.button === 2) event.stopPropagation();
  }
</script>

<ContextMenu.Root onOpenChange={(isOpen) => isOpen && (opener = document.activeElement)}>
  <ContextMenu.Trigger>
    {#snippet child({ props })}<div {...props} class="area">{@render children()}</div>{/snippet}
  </ContextMenu.Trigger>
  <ContextMenu.Portal>
    <ContextMenu.Content
      class="ui-popup"
      aria-label={label}
      collisionPadding={8}
      preventScroll={false}
      {onCloseAutoFocus}
      onpointerupcapture={ignoreRightButton}
    >
      {#each items() as item (item.label)}
        {#if item.separated}<ContextMenu.Separator class="ui-separator" />{/if}
        <ContextMenu.Item
          class={['ui-option', { danger: item.danger }]}
          disabled={item.disabled ?? false}
          onSelect={() => (chosen = item)}
        >
          {item.label}{#if item.shortcut}<Keys shortcut={item.shortcut} />{/if}
        </ContextMenu.Item>
      {/each}
    </ContextMenu.Content>
  </ContextMenu.Portal>
</ContextMenu.Root>

<style>
  .area {
    display: contents;
  }
</style>
