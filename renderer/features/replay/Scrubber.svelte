<script lang="ts">
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import type { Segment } from './segments.ts';

  interface Props {
    segments: readonly Segment[];
    unit: 'beat' | 'hop';
    /** Of the tick in the picture, or -1. */
    position: number;
    onchange: (position: number) => void;
  }
  const { segments, unit, position, onchange }: Props = $props();

  const LABEL_GAP = 10;
  let element: HTMLElement;
  let width = $state(0);
  const count = $derived(segments.reduce((total, { ticks }) => total + ticks.length, 0));
  const current = $derived(segments.find(({ ticks }) => ticks.some((tick) => tick.position === position)));
  /** Where all the names fit, each stage is as wide as its name at least. Otherwise only the current one is named. */
  const labelsFit = $derived.by(() => {
    const measure = textMeasurer();
    return segments.reduce((total, { label }) => total + measure(label, 'title') + LABEL_GAP, 0) <= width;
  });

  function point(event: PointerEvent): void {
    if (event.buttons !== 1) return;
    const ticks = [...element.querySelectorAll('i')];
    const reached = ticks.findLastIndex((tick) => tick.getBoundingClientRect().left <= event.clientX);
    if (Math.max(0, reached) !== position) onchange(Math.max(0, reached));
  }

  function onkeydown(event: KeyboardEvent): void {
    const target = { ArrowLeft: position - 1, ArrowRight: position + 1, Home: 0, End: count - 1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    onchange(Math.min(count - 1, Math.max(0, target)));
  }
</script>

<div
  class={['scrubber', { dense: count > 40, unlabelled: !labelsFit && !current }]}
  bind:this={element}
  bind:clientWidth={width}
  role="slider"
  tabindex="0"
  aria-label={unit === 'hop' ? 'Hop' : 'Beat'}
  aria-valuemin={0}
  aria-valuemax={count}
  aria-valuenow={position + 1}
  aria-valuetext={current ? `${current.label}, ${unit} ${position + 1} of ${count}` : 'Live'}
  {onkeydown}
  onpointerdown={point}
  onpointermove={point}
>
  {#each segments as segment (segment.ticks[0]?.position)}
    <div
      class={['segment', { current: segment === current }]}
      data-part={segment.part}
      style:flex-grow={segment.ticks.length}
    >
      <div class="ticks">
        {#each segment.ticks as tick (tick.position)}
          <i
            class={{
              reached: position < 0 || tick.position <= position,
              here: tick.position === position,
              ghost: tick.isGhost,
              problem: tick.isProblem,
            }}
          ></i>
        {/each}
      </div>
      {#if labelsFit || segment === current}<span class={{ lone: !labelsFit, late: position > count / 2 }}>
          {segment.label}
        </span>{/if}
    </div>
  {/each}
</div>

<style>
  .scrubber {
    display: flex;
    flex: 2.5;
    height: 28px;
    gap: 5px;
    min-width: 40px;
    max-width: 720px;
    outline-offset: 0;
    cursor: pointer;
    touch-action: none;
  }
  .segment {
    position: relative;
    flex: 1 1 0;
  }
  .ticks {
    display: flex;
    align-items: center;
    gap: 1px;
    height: 12px;
  }
  .dense {
    gap: 1px;
  }
  .dense .ticks {
    gap: 0;
  }
  .unlabelled .segment {
    align-self: center;
  }
  i {
    flex: 1;
    height: 4px;
    border-radius: 2px;
    background: var(--hairline);
  }
  .reached {
    background: var(--hue);
  }
  .reached.problem {
    background: var(--bad);
  }
  .ghost {
    background: repeating-linear-gradient(90deg, var(--edge) 0 4px, transparent 4px 7px);
  }
  .here {
    height: 8px;
    border-radius: 3px;
  }
  span {
    display: block;
    padding-right: 4px;
    color: var(--muted);
    font: 500 var(--size-1) / 14px var(--sans);
    white-space: nowrap;
  }
  .current span {
    color: var(--hue);
  }
  .current:has(.problem.here) span {
    color: var(--bad);
  }
  .lone {
    position: absolute;
  }
  .lone.late {
    right: 0;
  }
</style>
