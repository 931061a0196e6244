<script lang="ts">
  import type { AppState } from '../../state/app.svelte.ts';
  import { live } from '../../state/live.svelte.ts';

  const { app }: { app: Pick<AppState, 'time' | 'bridge'> } = $props();
  /** It asks when the next second is due, but no more often than this. */
  const TICK_MS = 250;
  // A busy simulator falls behind its speed, so its time cannot be worked out here.
  const running = live(
    () => (app.time.paused ? undefined : app.bridge.request('time:state')),
    (last) => Math.max(TICK_MS, last ? (1_000 - (last.now % 1_000)) / last.speed : 0),
  );
  const { now } = $derived(running.value ?? app.time);
</script>

<span title="Cluster time (UTC)">{new Date(now).toISOString().slice(11, 19)}</span>

<style>
  span {
    padding: 0 4px;
    color: var(--now);
    font: 500 var(--size-1) var(--mono);
  }
  @media (width < 1360px) {
    span {
      display: none;
    }
  }
</style>
