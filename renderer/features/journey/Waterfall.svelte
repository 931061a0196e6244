<script lang="ts">
  import { elapsed } from '../../../app/shared/elapsed.ts';

  interface Props {
    startMs: number;
    endMs: number;
    scale: (timeMs: number) => number;
  }
  const { startMs, endMs, scale }: Props = $props();
  const span = $derived(startMs === endMs ? elapsed(endMs) : `${elapsed(startMs)} to ${elapsed(endMs)}`);
</script>

{#if endMs > 0}
  <span class="waterfall" title="{span} after the command, in cluster time">
    <span class="track"><span class="bar" style:--start={scale(startMs)} style:--end={scale(endMs)}></span></span>
    <span class="time">{elapsed(endMs)}</span>
  </span>
{/if}

<style>
  .waterfall {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 4px;
    margin-left: auto;
  }
  .track {
    position: relative;
    width: clamp(16px, 100cqw - 244px, 96px);
    height: 6px;
    border-radius: 3px;
    background: var(--hover);
  }
  .bar {
    position: absolute;
    inset: 0 calc((100% - 4px) * (1 - var(--end))) 0 calc((100% - 4px) * var(--start));
    border-radius: 3px;
    background: var(--hue);
  }
  .time {
    min-width: 6ch;
    color: var(--muted);
    font: 400 var(--size-1) var(--mono);
    text-align: right;
    white-space: nowrap;
  }
</style>
