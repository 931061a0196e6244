<script lang="ts">
  import Box from '@lucide/svelte/icons/box';
  import Server from '@lucide/svelte/icons/server';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import type { DrawingProps } from './drawing-props.ts';
  import Drawing from './Drawing.svelte';
  import Recent from './Recent.svelte';
  import { decidingPlugin, decisionSentence, podName, rankedNodes, schedulerScene } from './scheduler-scene.ts';
  import Wires from './Wires.svelte';

  const MAX_QUEUED = 2;

  const props: DrawingProps = $props();
  let chosen = $state('');
  const { queue, decisions } = $derived(schedulerScene(props));
  const decision = $derived(
    props.isStopped ? undefined : (decisions.find(({ pod }) => pod === chosen) ?? decisions[0]),
  );
  const nodes = $derived(decision ? rankedNodes(decision) : []);
  const deciding = $derived(decision && decidingPlugin(decision));
  const best = $derived(Math.max(1, ...nodes.map(({ total = 0 }) => total)));
  /** The deciding plug-in comes last, where the bars differ. */
  const segmentsOf = (scores: Readonly<Record<string, number>>): [string, number][] =>
    Object.entries(scores)
      .filter(([, score]) => score > 0)
      .sort(([a], [b]) => Number(a === deciding) - Number(b === deciding));
</script>

<Drawing sentence={decisionSentence(props, decision)}>
  {#snippet choice()}
    <Recent noun="Pod" options={decisions.map(({ pod }) => ({ value: pod, label: podName(pod) }))} bind:chosen />
  {/snippet}
  <div class="in-row queue" role="group" aria-label="Queue">
    <b class="in-hue">{props.isStopped ? 'Pending' : 'Queue'}</b>
    {#each queue.slice(0, MAX_QUEUED) as { pod, state } (pod)}
      <span class="in-card in-absent in-row" title={pod}>
        <Box size={13} aria-hidden="true" /><span class="in-line">{podName(pod)}</span><span class="in-quiet">
          {state}
        </span>
      </span>
    {:else}
      <span class="in-quiet">No Pod is waiting.</span>
    {/each}
    {#if queue.length > MAX_QUEUED}<span>+{queue.length - MAX_QUEUED}</span>{/if}
  </div>
  <Wires above={1} below={1} wires={[{ from: 0, to: 0, isLive: Boolean(decision) }]} />
  <div class={['in-card in-active in-row pod', { 'in-absent': !decision?.chosen }]}>
    <Box size={14} aria-hidden="true" /><b class="in-line">{decision ? podName(decision.pod) : 'the next Pod'}</b>
  </div>
  {#key decision?.pod}
    <div class="lanes">
      <b class="in-hue">Node</b><b class="in-hue filter">Filter</b><b class="in-hue">Score</b>
      {#each nodes as { node, refusedBy, reasons = [], scores = { }, total } (node)}
        {const isChosen = $derived(node === decision?.chosen)}
        {const segments = $derived(segmentsOf(scores))}
        <div class={['in-card in-row', { 'in-active': isChosen, 'in-absent': refusedBy }]} title={node}>
          <Server size={13} aria-hidden="true" /><span class="in-line">{node}</span>
        </div>
        <div
          class={['in-row sieve', { passes: !refusedBy }]}
          role="img"
          aria-label={refusedBy ? 'filtered out' : 'fits'}
        >
          <HealthIcon health={refusedBy ? 'failed' : 'ready'} />
        </div>
        {#if refusedBy}
          <div>
            <span class="in-bad">{reasons.join(', ').replaceAll('node(s) ', '')}</span>
            <span class="in-quiet">{refusedBy}</span>
          </div>
        {:else}
          <div class="in-row score">
            {#if segments.length > 0}
              <span
                class="bar"
                style:width="calc((100% - 84px) * {(total ?? 0) / best})"
                role="img"
                aria-label={segments.map((segment) => segment.join(' ')).join(', ')}
              >
                {#each segments as [plugin, score] (plugin)}
                  <i class={{ deciding: plugin === deciding }} style:flex-grow={score} title="{plugin}: {score}"></i>
                {/each}
              </span>
              {total}
            {/if}
            {#if isChosen}<b class="in-hue">chosen</b>{/if}
          </div>
        {/if}
      {:else}
        {#if decision}
          <div class="in-card in-failed wide">{decision.message}</div>
        {:else}
          {#each props.cluster.nodes as { name } (name)}
            <div class="in-card in-row"><Server size={13} aria-hidden="true" /><span class="in-line">{name}</span></div>
            <div class="in-row sieve"><HealthIcon health="idle" /></div>
            <span></span>
          {/each}
        {/if}
      {/each}
      {#if decision?.omitted}<span class="in-quiet wide">and {decision.omitted} more nodes</span>{/if}
    </div>
  {/key}
</Drawing>

<style>
  .queue {
    gap: 8px;
    min-height: calc(var(--shape) + 8px);
    padding: 2px 10px;
    border-block: 1.5px solid var(--hue);
    white-space: nowrap;
  }
  .pod {
    justify-self: center;
    max-width: 100%;
  }
  .lanes {
    display: grid;
    grid-template-columns: fit-content(32%) 56px minmax(0, 1fr);
    align-items: center;
    row-gap: calc(var(--space) / 2 - 1px);
  }
  .filter {
    text-align: center;
  }
  .sieve {
    gap: 0;
  }
  .sieve::before,
  .sieve::after {
    content: '';
    flex: 1;
  }
  .sieve::before,
  .passes::after {
    border-top: 1.5px solid var(--edge);
  }
  .score {
    white-space: nowrap;
  }
  .bar {
    display: flex;
    gap: 1px;
    height: calc(var(--shape) / 2);
    overflow: hidden;
    border-radius: 4px;
  }
  i {
    background: color-mix(in srgb, var(--hue) 35%, transparent);
  }
  .deciding {
    background: var(--hue);
  }
  .wide {
    grid-column: 1 / -1;
  }
  @media (prefers-reduced-motion: no-preference) {
    .bar {
      animation: score 500ms ease-out;
    }
  }
  @keyframes score {
    from {
      width: 0;
    }
  }
</style>
