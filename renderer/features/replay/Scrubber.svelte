<script lang="ts">
  import type { StoryFrame } from '../../diagram/story.ts';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { segmentsOf } from './segments.ts';

  interface Props {
    frames: readonly StoryFrame[];
    stops: readonly number[];
    /** The position of the frame in the picture. */
    index: number | undefined;
    hasLabels: boolean;
    onchange: (index: number) => void;
  }
  const { frames, stops, index, hasLabels, onchange }: Props = $props();

  const LABEL_GAP = 10;
  let element: HTMLElement;
  let width = $state(0);
  const segments = $derived(segmentsOf(frames, stops));
  const position = $derived(index === undefined ? -1 : stops.findLastIndex((stop) => stop <= index));
  const current = $derived(segments.find((segment) => segment.stops.includes(stops[position] ?? -1)));
  /** Where all the names fit, each stage is as wide as its name at least. Otherwise only the current one is named. */
  const labelsFit = $derived.by(() => {
    const measure = textMeasurer();
    return segments.reduce((total, { label }) => total + measure(label, 'title') + LABEL_GAP, 0) <= width;
  });

  function point(event: PointerEvent): void {
    if (event.buttons !== 1) return;
    const ticks = [...element.querySelectorAll('i')];
    const reached = ticks.findLastIndex((tick) => tick.getBoundingClientRect().left <= event.clientX);
    if (stops[Math.max(0, reached)] !== index) onchange(stops[Math.max(0, reached)]!);
  }

  function onkeydown(event: KeyboardEvent): void {
    const target = { ArrowLeft: position - 1, ArrowRight: position + 1, Home: 0, End: stops.length - 1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    onchange(stops[Math.min(stops.length - 1, Math.max(0, target))]!);
  }
</script>

<div
  class="scrubber"
  class:dense={stops.length > 40}
  bind:this={element}
  bind:clientWidth={width}
  role="slider"
  tabindex="0"
  aria-label="Hop"
  aria-valuemin={0}
  aria-valuemax={stops.length}
  aria-valuenow={position + 1}
  aria-valuetext={current ? `${current.label}, hop ${position + 1} of ${stops.length}` : 'Live'}
  {onkeydown}
  onpointerdown={point}
  onpointermove={point}
>
  {#each segments as segment (segment.stops[0])}
    <div
      class="segment"
      class:current={segment === current}
      data-part={segment.part}
      style:flex-grow={segment.stops.length}
    >
      <div class="ticks">
        {#each segment.stops as stop (stop)}
          <i
            class:reached={index === undefined || stop <= index}
            class:here={stop === stops[position]}
            class:ghost={frames[stop]?.ghost}
            class:problem={frames[stop]?.isProblem}
          ></i>
        {/each}
      </div>
      {#if hasLabels && (labelsFit || segment === current)}<span
          class:floating={!labelsFit}
          class:late={position > stops.length / 2}
        >
          {segment.label}
        </span>{/if}
    </div>
  {/each}
</div>

<style>
  .scrubber {
    display: flex;
    flex: 1;
    align-self: stretch;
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
  .scrubber:not(:has(span)) .segment {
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
  .floating {
    position: absolute;
  }
  .floating.late {
    right: 0;
  }
</style>
