<script lang="ts">
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { elapsed } from '../../../app/shared/elapsed.ts';
  import RequestChart from '../../diagram/RequestChart.svelte';
  import Button from '../../ui/Button.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';

  /** A frame stays until its caption can have been read. */
  const FRAME_MS = { usual: 1_800, sameCaption: 400, firstFailure: 3_500 };
  const KEY_STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

  const { rehearsal } = $derived.by(useSession());
  const frames = $derived(rehearsal.watched?.frames ?? []);
  const chart = $derived(rehearsal.watched?.row.result?.chart);
  const index = $derived(rehearsal.frameIndex);
  const frame = $derived(frames[index]);
  const isAtEnd = $derived(index >= frames.length - 1);
  let isPaused = $state(false);
  const isPlaying = $derived(!isPaused && !isAtEnd);

  $effect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => rehearsal.showFrame(index + 1), frameMs());
    return () => clearTimeout(timer);
  });

  function frameMs(): number {
    const before = frames[index - 1];
    if (frame?.hasFailure && !before?.hasFailure) return FRAME_MS.firstFailure;
    return frame?.caption === before?.caption ? FRAME_MS.sameCaption : FRAME_MS.usual;
  }

  function toggle(): void {
    isPaused = isPlaying;
    if (isAtEnd) rehearsal.showFrame(0);
  }

  function seek(at: number): void {
    const distances = frames.map((one) => Math.abs(one.at - at));
    isPaused = true;
    rehearsal.showFrame(distances.indexOf(Math.min(...distances)));
  }

  function onkeydown(event: KeyboardEvent): void {
    const step = KEY_STEPS[event.key];
    if (event.key === 'Escape') rehearsal.stopWatching();
    if (!step) return;
    event.preventDefault();
    isPaused = true;
    if (frames[index + step]) rehearsal.showFrame(index + step);
  }
</script>

{#if frame && chart}
  <!-- Like the recorded times, this counts from the scenario's first action. -->
  {const afterMs = $derived(frame.at - (chart.marks.find(({ kind }) => kind === 'command')?.at ?? chart.from))}
  {const time = $derived(`${afterMs < 0 ? '−' : ''}${elapsed(Math.abs(afterMs))}`)}
  <section aria-label="Replay of the rehearsal">
    <p role="status" class={{ failure: frame.hasFailure }} title={frame.caption}>{frame.caption}</p>
    <Button kind="quiet" title={isPlaying ? 'Pause the replay' : 'Play the replay'} onclick={toggle}>
      {#if isPlaying}<Pause size={14} />{:else}<Play size={14} />{/if}
    </Button>
    <div class="track">
      <RequestChart {chart} colorOf={() => 'var(--accent)'} />
      <input
        type="range"
        aria-label="Time in the rehearsal"
        aria-valuetext={time}
        min="0"
        max={chart.to - chart.from}
        value={frame.at - chart.from}
        oninput={({ currentTarget }) => seek(chart.from + currentTarget.valueAsNumber)}
        {onkeydown}
        {@attach (input) => input.focus()}
      />
    </div>
    <span>{rehearsal.watched?.row.result?.hasStandIn ? 'With stand-ins' : 'Rehearsal'}<br />{time}</span>
    <Button onclick={() => rehearsal.stopWatching()}>Back to results</Button>
  </section>
{/if}

<style>
  section {
    display: grid;
    flex: none;
    grid-template: 21px 44px / auto minmax(0, 1fr) auto auto;
    align-items: center;
    column-gap: 10px;
    height: 66px;
    padding: 0 12px;
    border-top: 1px solid var(--hairline);
    background: var(--raised);
  }
  p {
    grid-column: 1 / -1;
    margin: 0;
    overflow: hidden;
    font-size: var(--size-3);
    font-weight: 500;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .failure {
    color: var(--bad);
  }
  span {
    color: var(--muted);
    font-size: var(--size-1);
    font-variant-numeric: tabular-nums;
  }
  .track {
    position: relative;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 32px;
    margin: 0;
    appearance: none;
    outline: none;
    background: none;
    cursor: pointer;
  }
  input::-webkit-slider-thumb {
    width: 4px;
    height: 32px;
    appearance: none;
    border-radius: 2px;
    background: var(--ink);
  }
  input:focus-visible::-webkit-slider-thumb {
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
</style>
