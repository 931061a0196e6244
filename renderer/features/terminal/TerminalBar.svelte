<script lang="ts">
  import Server from '@lucide/svelte/icons/server';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { Tabs } from 'bits-ui';
  import Button from '../../ui/Button.svelte';
  import { useTerminals } from './terminals.svelte.ts';

  const terminals = useTerminals();
  /** One terminal on the learner's own computer needs no tab. */
  const isPlain = $derived(terminals.all.length <= 1 && !terminals.active?.isRemote);
  const select = (id: string) => terminals.select(terminals.all.find((terminal) => terminal.id === id));

  let list = $state<HTMLElement | null>(null);
  let width = $state(0);
  /** Tabs fade out on the side where more are hidden. */
  let hiddenPixels = $state.raw({ left: 0, right: 0 });
  function measure(): void {
    if (list) hiddenPixels = { left: list.scrollLeft, right: list.scrollWidth - list.clientWidth - list.scrollLeft };
  }
  $effect(() => {
    if (!terminals.active || width === 0) return;
    list?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    measure();
  });
</script>

<div
  class={['bar', { plain: isPlain }]}
  bind:clientWidth={width}
  style:--fade-left="min(32px, {hiddenPixels.left}px)"
  style:--fade-right="min(32px, {hiddenPixels.right}px)"
>
  <Tabs.Root bind:value={() => terminals.active?.id ?? '', select}>
    <Tabs.List
      aria-label="Terminals"
      bind:ref={list}
      onscroll={measure}
      onwheel={({ deltaY }) => list?.scrollBy(deltaY, 0)}
      onkeydown={({ key }) => key === 'Delete' && terminals.closeActive()}
    >
      {#each terminals.all as terminal (terminal)}
        <Tabs.Trigger
          value={terminal.id}
          class={{ shown: terminals.activeTab?.includes(terminal) }}
          onclick={() => terminals.focus(terminal)}
        >
          {#if terminal.node !== terminal.title}{terminal.title}{terminal.node ? ' on' : ''}{/if}
          {#if terminal.node}<span class="node"><Server size={12} />{terminal.node}</span>{/if}
        </Tabs.Trigger>
      {/each}
    </Tabs.List>
  </Tabs.Root>
  <span class="space"></span>
  <Button kind="quiet" title="Close terminal" onclick={() => terminals.closeActive()}><Trash size={14} /></Button>
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    padding-left: 8px;
    border-bottom: 1px solid var(--hairline);
  }
  .plain {
    display: none;
  }
  .space {
    flex: 1;
  }
  .bar :global([data-tabs-root]) {
    min-width: 0;
  }
  .bar :global([role='tablist']) {
    display: flex;
    overflow-x: auto;
    scrollbar-width: none;
    scroll-padding: 32px;
    mask-image: linear-gradient(
      to right,
      transparent,
      black var(--fade-left) calc(100% - var(--fade-right)),
      transparent
    );
  }
  .node {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    color: var(--ink);
  }
  .node > :global(svg) {
    color: var(--part-kubelet);
  }
  .bar :global([role='tab']) {
    display: flex;
    align-items: center;
    gap: 5px;
    height: 28px;
    padding: 0 12px;
    border: 0;
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
    white-space: nowrap;
    outline-offset: -2px;
  }
  .bar :global([role='tab'].shown) {
    box-shadow: inset 0 -2px var(--edge);
  }
  .bar :global([role='tab'][aria-selected='true']) {
    color: var(--ink);
    box-shadow: inset 0 -2px var(--accent);
  }
</style>
