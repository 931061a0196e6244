<script lang="ts">
  import { pointAlong, roundedPath } from '../../../../app/shared/diagram/geometry.ts';
  import { ENDS } from './cast.ts';
  import type { Line } from './layouts.ts';

  interface Props {
    line: Line;
    /** Of the steps that use it. */
    numbers: readonly number[];
    isCut: boolean;
    /** Of a number's disc. */
    radius: number;
  }
  const { line, numbers, isCut, radius }: Props = $props();
  const { id, points } = $derived(line);
  const tip = $derived(points.at(-1)!);
  const heading = $derived((Math.atan2(tip.y - points.at(-2)!.y, tip.x - points.at(-2)!.x) * 180) / Math.PI);
  // Before the middle, to leave room for the arrowhead.
  const disc = $derived(line.disc ?? pointAlong(points, 0.4));
  const isUsed = $derived(numbers.length > 0);
</script>

<g class={{ used: isUsed, cut: isCut }} data-part={ENDS[id][0]} aria-hidden="true">
  <path class="wire" d={roundedPath(points, 10)} />
  <path d={isUsed ? 'M2 0l-10 -5.5v11z' : 'M1 0l-7 -3.5v7z'} transform="translate({tip.x} {tip.y}) rotate({heading})" />
  {#if line.verb && !line.isRepeat && !isCut}<text
      class="verb"
      x={disc.x}
      y={disc.y + (isUsed ? 25 : 16)}
      text-anchor="middle"
    >
      {line.verb}
    </text>{/if}
  {#each numbers as number, index (number)}
    {const x = $derived(disc.x + (2 * index + 1 - numbers.length) * radius)}
    <circle cx={x} cy={disc.y} r={radius} />
    <text {x} y={disc.y + 4.5} text-anchor="middle">{number}</text>
  {/each}
</g>

<style>
  g {
    color: color-mix(in srgb, var(--muted) 55%, var(--raised));
    fill: currentColor;
    pointer-events: none;
  }
  .wire {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.25;
  }
  .used {
    color: var(--hue, var(--part-runtime));
  }
  .used .wire {
    stroke-width: 2.25;
  }
  .cut {
    color: var(--bad);
  }
  .cut .wire {
    stroke-dasharray: 3 4;
  }
  circle {
    stroke: var(--raised);
    stroke-width: 2;
  }
  text {
    fill: var(--paper);
    font-size: 12.5px;
    font-weight: 700;
  }
  .verb {
    fill: var(--muted);
    font-size: 12px;
    font-weight: 400;
  }
</style>
