<script lang="ts">
  import Tags from '@lucide/svelte/icons/tags';
  import X from '@lucide/svelte/icons/x';
  import type { SelectorMatches } from '../../../app/contracts/explain/graph.ts';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';

  let { matches, ondismiss }: { matches: SelectorMatches | undefined; ondismiss: () => void } = $props();
  const { stage } = $derived.by(useSession());

  const count = $derived(matches?.ids.length ?? 0);
  const noun = $derived(`${matches?.command === undefined ? 'Pod' : 'object'}${count === 1 ? '' : 's'}`);
</script>

<div class="bar" data-not-in-picture>
  <p role="status">
    {#if matches}
      <span>
        {#if matches.selector}<code>{matches.selector}</code>{:else}The empty selector{/if}
        matches {count}
        {noun}
      </span>
    {/if}
  </p>
  {#if matches?.command !== undefined}
    <Button kind="quiet" title="Stop showing the matches" onclick={ondismiss}><X size={13} /></Button>
  {/if}
  <Button kind="quiet" pressed={stage.showsLabels} onclick={() => (stage.showsLabels = !stage.showsLabels)}>
    <Tags size={13} />Labels
  </Button>
</div>

<style>
  .bar {
    position: absolute;
    right: 6px;
    bottom: 4px;
    display: flex;
    align-items: center;
    max-width: calc(100% - 12px);
    border-radius: var(--radius-s);
    background: var(--paper);
    box-shadow: 0 0 0 1px var(--hairline);
  }
  p {
    min-width: 0;
    margin: 0;
    overflow: hidden;
    font-size: var(--size-2);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  span {
    padding: 0 6px;
  }
  code {
    color: var(--accent);
    font: 500 var(--size-2) var(--mono);
  }
</style>
