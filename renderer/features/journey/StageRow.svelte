<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import HopRow from './HopRow.svelte';
  import { headlineOf, STAGES, type StageGroup } from './stages.ts';
  import Waterfall from './Waterfall.svelte';

  interface Props {
    group: StageGroup;
    cursor: number | undefined;
    scale: (timeMs: number) => number;
    onselect: (number: number | undefined) => void;
  }
  const { group, cursor, scale, onselect }: Props = $props();
  let isExpanded = $state(false);
  const { title, part, number } = $derived(STAGES[group.stage]);
  const first = $derived(group.hops[0]);
  const headline = $derived(headlineOf(group));
  const hasCursor = $derived(group.hops.some((hop) => hop.number === cursor));
  const isOpen = $derived(isExpanded || hasCursor);

  function toggle(): void {
    isExpanded = !isOpen;
    if (hasCursor) onselect(undefined);
  }
</script>

<li data-part={part}>
  {#if first && headline}
    <button type="button" class={['head', { failed: headline.isProblem }]} aria-expanded={isOpen} onclick={toggle}>
      <span class={['numbers', { unnumbered: !number }]}>{number}</span>
      <span class="title">
        {title}
        {#if isOpen}<ChevronDown size={12} />{:else}<ChevronRight size={12} />{/if}
        <Waterfall startMs={first.startMs} endMs={Math.max(...group.hops.map(({ endMs }) => endMs))} {scale} />
      </span>
      {#if !isOpen}
        <span class={['headline', { problem: headline.isProblem }]}>
          {headline.summary}{headline.inferred ? ' (inferred)' : ''}
        </span>
        {#if headline.isProblem && headline.reasons[0]}<span class="headline">{headline.reasons[0]}</span>{/if}
      {/if}
    </button>
    {#if isOpen}
      <ol>
        {#each group.hops as hop (hop.number)}<HopRow {hop} {cursor} {scale} {onselect} />{/each}
      </ol>
    {/if}
  {:else}
    <div class="head pending">
      <span class="numbers">{number}</span>
      <span class="title">{title} <span class="not-yet">not yet</span></span>
    </div>
  {/if}
  {#each group.ghosts as ghost, index (index)}<p class="ghost {ghost.state}">{ghost.summary}</p>{/each}
</li>

<style>
  li {
    position: relative;
  }
  li:not(:last-child)::before {
    content: '';
    position: absolute;
    top: 12px;
    bottom: -12px;
    left: 21.5px;
    border-left: 1px solid var(--edge);
  }
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .head {
    position: relative;
    display: grid;
    grid-template-columns: 40px minmax(0, 1fr);
    column-gap: 4px;
    width: 100%;
    padding: var(--stage-gap) 8px var(--stage-gap) 2px;
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: inherit;
    font: inherit;
    text-align: left;
    outline-offset: -2px;
  }
  button:hover {
    background: var(--panel);
  }
  .numbers {
    justify-self: center;
    min-width: 18px;
    height: 18px;
    padding: 0 4px;
    border-radius: 9px;
    background: var(--hue);
    color: var(--paper);
    font: 600 var(--size-1) / 18px var(--sans);
    text-align: center;
    white-space: nowrap;
  }
  .unnumbered {
    scale: 0.6;
  }
  .title {
    display: flex;
    align-items: center;
    gap: 2px;
    font-weight: 600;
    white-space: nowrap;
  }
  .headline {
    grid-column: 2;
    color: var(--muted);
  }
  .failed {
    --hue: var(--bad);
  }
  .problem {
    color: var(--bad);
  }
  .pending {
    padding-bottom: 0;
    color: var(--muted);
  }
  .pending .numbers {
    border: 1px dashed var(--hue);
    background: var(--paper);
    color: var(--muted);
    line-height: 16px;
  }
  .not-yet {
    margin-left: auto;
    font: 400 var(--size-1) var(--mono);
  }
  .ghost {
    margin: 0 4px 4px 46px;
    color: var(--muted);
  }
  .waiting,
  .blocked {
    margin-top: 4px;
    padding: 4px 8px;
    border: 1px dashed var(--edge);
    border-radius: var(--radius-s);
  }
  .blocked {
    border-color: var(--warn);
    background: var(--warn-tint);
    color: var(--warn);
    font-weight: 500;
  }
</style>
