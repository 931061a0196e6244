<script lang="ts">
  import { DropdownMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import type { MenuItem } from './menu-item.ts';

  interface Props {
    /** The accessible name of the button. */
    label: string;
    items: readonly MenuItem[];
    align?: 'start' | 'end';
    open?: boolean;
    /** What the button shows. */
    children: Snippet;
  }
  let { label, items, align = 'end', open = $bindable(false), children }: Props = $props();
</script>

<DropdownMenu.Root bind:open>
  <DropdownMenu.Trigger class="ui-trigger" aria-label={label}>{@render children()}</DropdownMenu.Trigger>
  <DropdownMenu.Portal>
    <DropdownMenu.Content class="ui-popup" {align} sideOffset={4} collisionPadding={8} preventScroll={false}>
      {#each items as item, index (index)}
        {#if item.separated}<DropdownMenu.Separator class="ui-separator" />{/if}
        {#if item.heading}<div class="ui-menu-heading" role="presentation">{item.heading}</div>{/if}
        <DropdownMenu.Item
          class={['ui-option', { danger: item.danger }]}
          disabled={item.disabled ?? false}
          onSelect={() => item.run()}
        >
          {item.label}
        </DropdownMenu.Item>
      {/each}
    </DropdownMenu.Content>
  </DropdownMenu.Portal>
</DropdownMenu.Root>
