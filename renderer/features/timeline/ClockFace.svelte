<script lang="ts">
  import type { AppState } from '../../state/app.svelte.ts';

  const { app }: { app: Pick<AppState, 'time' | 'nowAt'> } = $props();
  const TICK_MS = 250;
  /** The estimate can run ahead of a busy simulator. Up to this far, the clock waits instead of ticking backwards. */
  const MAX_DRIFT_MS = 3_000;
  let now = $state(0);

  $effect(() => {
    const timer = setInterval(() => {
      const estimate = app.nowAt(performance.now());
      const isCorrection = !app.time.paused && now - estimate < MAX_DRIFT_MS * app.time.speed;
      now = isCorrection ? Math.max(now, estimate) : estimate;
    }, TICK_MS);
    return () => clearInterval(timer);
  });
</script>

<span title="Cluster time (UTC)">{new Date(now || app.time.now).toISOString().slice(11, 19)}</span>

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
