<script lang="ts">
  import type { Tone } from '../../../../app/contracts/lab/drawing.ts';
  import type { TimelineDrawing } from '../../../../app/contracts/lab/figure.ts';
  import Words from '../Words.svelte';
  import { ticksOf, timeText } from './time-axis.ts';
  import { lookUp, percent } from './tones.ts';

  /** In the narrowest lesson. A span with no room for its word is explained in the key. */
  const TRACK_CHARACTERS = 42;

  const { drawing }: { drawing: TimelineDrawing } = $props();
  const { ms, marks, lanes } = $derived(drawing);
  const zero = $derived(marks[0]?.at ?? 0);
  const toneOf = (text: string): Tone => lookUp(drawing.tones, text) ?? 'accent';
  const fits = ({ from, to, text }: { from: number; to: number; text: string }): boolean =>
    ((to - from) / ms) * TRACK_CHARACTERS >= text.length + 1;
  const unlabelled = $derived(
    new Set(lanes.flatMap(({ spans = [] }) => spans.filter((span) => !fits(span)).map(({ text }) => text))),
  );
</script>

{#snippet label(at: number, text: string)}
  <span style:left={percent(at, ms)} style:translate="-{at === 0 ? 0 : at / ms > 0.92 ? 100 : 50}%">{text}</span>
{/snippet}

{#if marks.length > 0}
  <div class="labels marks">
    {#each marks as mark, index (index)}{@render label(mark.at, mark.label)}{/each}
  </div>
{/if}
<ul>
  {#each lanes as { label: name, spans = [], requests }, lane (lane)}
    <li>
      <span class="lane"><Words text={name} /></span>
      <div class="track">
        {#each marks as { at }, index (index)}<i class="moment" style:left={percent(at, ms)}></i>{/each}
        {#each spans as span, index (index)}
          {const { from, to, text } = $derived(span)}
          <div
            class="area"
            data-tone={toneOf(text)}
            style:left={percent(from, ms)}
            style:width={percent(to - from, ms)}
          >
            <span class={{ 'visually-hidden': !fits(span) }}>{text}</span>
            <span class="visually-hidden">from {timeText(from - zero)} to {timeText(to - zero)}.</span>
          </div>
        {/each}
        {#if requests}
          {const { every, results } = $derived(requests)}
          {const failed = $derived(results.replaceAll('.', '').length)}
          {#each results.split('') as result, index (index)}
            <i class={['request', { failed: result !== '.' }]} style:left={percent((index + 0.5) * every, ms)}></i>
          {/each}
          <span class="visually-hidden">{failed} of {results.length} requests fail.</span>
        {/if}
      </div>
    </li>
  {/each}
</ul>
<div class="labels axis" aria-hidden="true">
  {#each ticksOf(ms, zero) as at (at)}{@render label(at, timeText(at - zero))}{/each}
</div>
<div class="key" aria-hidden="true">
  {#each unlabelled as text (text)}<span><i class="swatch area" data-tone={toneOf(text)}></i>{text}</span>{/each}
  {#if lanes.some(({ requests }) => requests)}
    <span><i class="request"></i>answered</span><span><i class="request failed"></i>failed</span>
  {/if}
</div>

<style>
  .lane {
    display: block;
    margin-top: 2px;
    font-weight: 560;
  }
  .track {
    position: relative;
    height: 22px;
    margin-block: 2px 6px;
  }
  .track .area {
    position: absolute;
    height: 100%;
    min-width: 3px;
    border-radius: 4px;
    font-size: var(--size-1);
    line-height: 20px;
    text-indent: 5px;
    white-space: nowrap;
  }
  .moment {
    position: absolute;
    z-index: 1;
    inset-block: -2px -4px;
    opacity: 0.55;
    border-left: 1px dashed var(--ink);
  }
  .request {
    display: inline-block;
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--good);
  }
  .request.failed {
    width: 9px;
    height: 9px;
    border-radius: 0;
    background: var(--bad);
    clip-path: polygon(
      18% 0,
      50% 32%,
      82% 0,
      100% 18%,
      68% 50%,
      100% 82%,
      82% 100%,
      50% 68%,
      18% 100%,
      0 82%,
      32% 50%,
      0 18%
    );
  }
  .track .request {
    position: absolute;
    top: 50%;
    translate: -50% -50%;
  }
  .key .request {
    margin-right: 4px;
  }
  .labels {
    position: relative;
    height: 1.6em;
    font-size: var(--size-1);
  }
  .labels span {
    position: absolute;
    white-space: nowrap;
  }
  .marks span {
    padding: 0 6px;
    border-radius: 8px;
    background: var(--ink);
    color: var(--paper);
    font-weight: 600;
  }
  .axis {
    border-top: 1px solid var(--edge);
    color: var(--muted);
  }
</style>
