<script lang="ts">
  import type { AppState } from '../../state/app.svelte.ts';
  import { live } from '../../state/live.svelte.ts';

  const { app }: { app: Pick<AppState, 'time' | 'bridge'> } = $props();
  const TICK_MS = 250;
  // A busy simulator falls behind its speed, so its time cannot be worked out here.
  const running = live(() => (app.time.paused ? undefined : app.bridge.request('time:state')), TICK_MS);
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
