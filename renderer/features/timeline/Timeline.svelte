<script lang="ts">
  import History from '@lucide/svelte/icons/history';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import StepForward from '@lucide/svelte/icons/step-forward';
  import type { AppState } from '../../state/app.svelte.ts';
  import { isQuiet } from '../../state/quiet.ts';
  import { stage } from '../../state/stage.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { JourneyState } from '../journey/journey.svelte.ts';
  import JourneyLink from '../journey/JourneyLink.svelte';
  import Past from './Past.svelte';
  import { speedsWith } from './speeds.ts';

  let { app, journeys }: { app: AppState; journeys: JourneyState } = $props();
  const SPAN_MS = 60_000;
  const SLOTS = 120;
  /** The estimate can run ahead of a busy simulator. Up to this far, the clock waits instead of ticking backwards. */
  const MAX_DRIFT_MS = 3_000;
  /** In a narrower timeline, the inspector closes to make room for choosing a moment. */
  const WIDTH_FOR_PAST = 600;
  let element: HTMLElement;
  let now = $state(0);
  /** Counts quarters of a second: the bars are made so often, not with each batch of messages. */
  let tick = $state(0);
  let width = $state(600);
  let looksBack = $state(false);
  /** Messages per half second of the cluster's last minute. */
  const bars = $derived.by(() => {
    void tick;
    const counts = new Array<number>(SLOTS).fill(0);
    for (let index = app.trace.events.length - 1; index >= 0; index--) {
      const event = app.trace.events[index]!;
      const slot = SLOTS - 1 - Math.floor((now - event.at) / (SPAN_MS / SLOTS));
      if (slot < 0) break;
      if (slot < SLOTS && !isQuiet(event)) counts[slot]!++;
    }
    return counts;
  });
  /** Only the simulator's time can be stopped; any other cluster shares ours. */
  const own = $derived(app.cluster.provider === 'sim');
  const paused = $derived(own && app.time.paused);
  /** What is drawn may be older than what was written last. */
  const revision = $derived((void tick, app.trace.revision || app.cluster.revision));
  const clock = $derived(now > 0 ? new Date(now).toISOString().slice(11, 19) : '--:--:--');

  function toggleLookingBack(): void {
    looksBack = !looksBack;
    if (looksBack && element.clientWidth < WIDTH_FOR_PAST) stage.select(undefined);
  }

  $effect(() => {
    const timer = setInterval(() => {
      const estimate = own ? app.nowAt(performance.now()) : Date.now();
      const isCorrection = !paused && now - estimate < MAX_DRIFT_MS * app.time.speed;
      now = isCorrection ? Math.max(now, estimate) : estimate;
      tick++;
    }, 250);
    return () => clearInterval(timer);
  });
</script>

<div class="timeline" bind:this={element} role="group" aria-label="Cluster time">
  {#if own}
    <Button
      kind="quiet"
      title={app.time.paused ? 'Resume time' : 'Pause time'}
      pressed={app.time.paused}
      onclick={() => app.setTime({ paused: !app.time.paused })}
    >
      {#if app.time.paused}<Play size={14} />{:else}<Pause size={14} />{/if}
    </Button>
    <Button
      kind="quiet"
      disabled={!app.time.paused}
      onclick={() => (journeys.takesStep ? journeys.step() : app.step())}
    >
      <StepForward size={14} /> Step
    </Button>
    <label class="speed">
      <span class="visually-hidden">Speed</span>
      <select
        value={String(app.time.speed)}
        onchange={(event) => app.setTime({ speed: Number(event.currentTarget.value) })}
      >
        {#each speedsWith(app.time.speed) as speed (speed)}<option value={String(speed)}>{speed}×</option>{/each}
      </select>
    </label>
    <Button
      kind="quiet"
      title="Go back in time"
      pressed={looksBack}
      disabled={app.cluster.state === 'starting'}
      onclick={toggleLookingBack}
    >
      <History size={14} />
    </Button>
  {/if}
  {#if own && looksBack}<Past {app} onclose={() => (looksBack = false)} />
  {:else}
    <div class="track" bind:clientWidth={width}>
      <svg {width} height="22" aria-hidden="true">
        <line x1="0" x2={width} y1="17.5" y2="17.5" />
        {#each bars as count, slot (slot)}
          {#if count > 0}<rect
              x={(slot / SLOTS) * width}
              width={Math.max(1.5, width / SLOTS - 2)}
              y={17 - Math.min(15, 2 + Math.sqrt(count) * 2.2)}
              height={Math.min(15, 2 + Math.sqrt(count) * 2.2)}
              rx="1"
            />{/if}
        {/each}
        <circle cx={width - 5} cy="17.5" r="4" />
      </svg>
    </div>
    <JourneyLink {journeys} />
  {/if}
  <span class="figures" class:paused title="etcd revision and cluster time (UTC)">
    {revision > 0 ? `rev ${revision} · ` : ''}{clock} · {paused
      ? 'paused'
      : !own || app.time.speed === 1
        ? 'live'
        : `${app.time.speed}×`}
  </span>
</div>

<style>
  .timeline {
    container: timeline / inline-size;
    position: relative;
    display: flex;
    align-items: center;
    gap: 4px;
    flex: none;
    height: 36px;
    padding: 0 12px;
    border-top: 1px solid var(--hairline);
  }
  .track {
    flex: 1;
    min-width: 0;
    margin: 0 8px;
    overflow: hidden;
  }
  svg {
    display: block;
  }
  line {
    stroke: var(--edge);
  }
  rect {
    fill: var(--edge);
  }
  circle {
    fill: var(--now);
  }
  select {
    height: 24px;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background-color: var(--paper);
    field-sizing: content;
    color: var(--muted);
    font: 500 var(--size-1) var(--mono);
  }
  .figures {
    font: 500 var(--size-1) var(--mono);
    color: var(--muted);
    white-space: nowrap;
  }
  .paused {
    color: var(--now);
  }
  @container timeline (width < 460px) {
    .figures {
      display: none;
    }
  }
  @container diagram (height < 340px) {
    .timeline {
      height: 29px;
    }
    .timeline > :global(button[type]) {
      min-height: 24px;
    }
  }
</style>
