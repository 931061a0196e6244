<script lang="ts">
  import AArrowDown from '@lucide/svelte/icons/a-arrow-down';
  import AArrowUp from '@lucide/svelte/icons/a-arrow-up';
  import Columns2 from '@lucide/svelte/icons/columns-2';
  import Plus from '@lucide/svelte/icons/plus';
  import Search from '@lucide/svelte/icons/search';
  import X from '@lucide/svelte/icons/x';
  import { Tabs } from 'bits-ui';
  import Button from '../../ui/Button.svelte';
  import { setFontSize } from './terminal-commands.ts';
  import { terminals } from './terminals.svelte.ts';

  let { fontSize }: { fontSize: number } = $props();
  const select = (id: string) => terminals.select(terminals.all.find((terminal) => terminal.id === id));

  let list = $state<HTMLElement | null>(null);
  let width = $state(0);
  $effect(() => {
    if (!terminals.active || width === 0) return;
    list?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
</script>

<div class="bar" bind:clientWidth={width}>
  <Tabs.Root bind:value={() => terminals.active?.id ?? '', select}>
    <Tabs.List
      aria-label="Terminals"
      bind:ref={list}
      onwheel={({ deltaY }) => list?.scrollBy(deltaY, 0)}
      onkeydown={({ key }) => key === 'Delete' && terminals.closeActive()}
    >
      {#each terminals.all as terminal (terminal)}
        <Tabs.Trigger
          value={terminal.id}
          class={{ shown: terminals.activeTab?.includes(terminal) }}
          onclick={() => terminals.focus(terminal)}
        >
          {terminal.title}
        </Tabs.Trigger>
      {/each}
    </Tabs.List>
  </Tabs.Root>
  <Button kind="quiet" title="New terminal" onclick={() => terminals.add()}><Plus size={14} /></Button>
  <span class="space"></span>
  <Button kind="quiet" title="Smaller text" onclick={() => setFontSize(fontSize - 1)}><AArrowDown size={15} /></Button>
  <Button kind="quiet" title="Larger text" onclick={() => setFontSize(fontSize + 1)}><AArrowUp size={15} /></Button>
  <Button kind="quiet" title="Find in terminal" onclick={() => terminals.find()}><Search size={14} /></Button>
  <Button kind="quiet" title="Split terminal" disabled={!terminals.canSplit} onclick={() => terminals.split()}>
    <Columns2 size={14} />
  </Button>
  <Button kind="quiet" title="Close terminal" onclick={() => terminals.closeActive()}><X size={14} /></Button>
</div>

<style>
  .bar {
    display: flex;
    flex: none;
    align-items: center;
    padding: 0 8px;
    border-bottom: 1px solid var(--hairline);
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
    animation: fade-ends linear both;
    animation-timeline: scroll(self inline);
  }
  /* Tabs fade out on the side where more are hidden. */
  @keyframes fade-ends {
    0% {
      mask-image: linear-gradient(to left, transparent, black 32px);
    }
    1%,
    99% {
      mask-image: linear-gradient(to right, transparent, black 32px calc(100% - 32px), transparent);
    }
    100% {
      mask-image: linear-gradient(to right, transparent, black 32px);
    }
  }
  .bar :global([role='tab']) {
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
