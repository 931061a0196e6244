<script lang="ts">
  import type { RequestChartData } from '../../app/contracts/explain/request-chart.ts';
  import { elapsed, waited } from '../../app/shared/elapsed.ts';
  import { textMeasurer } from './measure-text.ts';
  import { chartBars, chartMarks } from './request-chart.ts';
  import './views.css';

  interface Props {
    chart: RequestChartData;
    /** A version's number in `OwnerColors`, or a CSS colour. */
    colorOf: (versionKey: string) => number | string | undefined;
  }
  const { chart, colorOf }: Props = $props();

  const HEIGHT = 36;
  /** Answered requests stand on this line and failed ones hang below it, so colour is not the only sign. */
  const AXIS = 13;
  const ANSWERED_HEIGHT = 12;
  const FAILED_HEIGHT = 9;
  const SPAN_GAP = 8;

  let width = $state(0);
  const bars = $derived(chartBars(chart, width));
  const marks = $derived.by(() => {
    const measure = textMeasurer();
    return chartMarks(chart, width, (label) => measure(label, 'caption'));
  });
  /** The sentence beside the chart counts only the latest requests, so the chart says how far back it goes. */
  const span = $derived(`spans ${waited(chart.to - chart.from)}`);
  const hasRoomForSpan = $derived.by(() => {
    const right = textMeasurer()(span, 'caption') + SPAN_GAP;
    return marks.every(({ text }) => !text || text.left > right);
  });
  const description = $derived.by(() => {
    const failed = chart.requests.filter((request) => request.failed).length;
    const labels = chart.marks.map(({ label }) => label).filter((label, index, all) => all.indexOf(label) === index);
    const marked = labels.length > 0 ? `. Marked: ${labels.join(', ')}` : '';
    return `The last ${chart.requests.length} requests, of which ${failed} failed${marked}`;
  });
</script>

<div class="chart" style:height="{HEIGHT}px" bind:clientWidth={width}>
  <svg {width} height={HEIGHT} role="img" aria-label={description}>
    <title>Requests over {elapsed(chart.to - chart.from)}: answered above the line, failed below it</title>
    <path class="axis" d="M0 {AXIS + 0.5}H{width}" />
    {#each bars as bar (bar.at)}
      {#each bar.answered as { version, start, share } (version)}
        {const color = $derived(colorOf(version))}
        <rect
          class="answered"
          data-owner={typeof color === 'number' ? color : undefined}
          style:fill={typeof color === 'string' ? color : undefined}
          x={bar.x}
          y={AXIS - (start + share) * ANSWERED_HEIGHT}
          width={bar.width}
          height={share * ANSWERED_HEIGHT}
        />
      {/each}
      {#if bar.failed > 0}
        <rect class="failed" x={bar.x} y={AXIS + 1} width={bar.width} height={bar.failed * FAILED_HEIGHT} />
      {/if}
    {/each}
    {#if hasRoomForSpan}<text class="span" x="0" y={HEIGHT - 3}>{span}</text>{/if}
    {#each marks as { kind, label, x, text }, index (index)}
      <g class={kind}>
        <title>{label}</title>
        <path d="M{Math.round(x) + 0.5} {text || kind === 'command' ? 0 : AXIS}V{text ? HEIGHT - 1 : AXIS + 6}" />
        {#if text}<text x={text.left} y={HEIGHT - 3}>{label}</text>{/if}
      </g>
    {/each}
  </svg>
</div>

<style>
  .chart {
    position: relative;
    width: 100%;
    min-width: 0;
  }
  svg {
    position: absolute;
    inset: 0;
  }
  .axis {
    stroke: var(--edge);
  }
  .answered {
    fill: var(--owner);
    fill-opacity: 0.65;
  }
  .failed {
    fill: var(--bad);
  }
  .command {
    color: var(--ink);
  }
  .event {
    color: var(--muted);
    stroke-dasharray: 2 2;
  }
  .span {
    color: var(--muted);
  }
  g path {
    stroke: currentColor;
  }
  text {
    fill: currentColor;
    font: 400 var(--size-1) var(--sans);
    text-rendering: geometricPrecision;
  }
</style>
