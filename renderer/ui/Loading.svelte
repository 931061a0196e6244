<script lang="ts">
  import { onMount } from 'svelte';

  /** A quicker answer shows no message, which would only flash. */
  const QUIET_MS = 300;
  let isSlow = $state(false);

  onMount(() => {
    const timer = setTimeout(() => (isSlow = true), QUIET_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isSlow}<p role="status">Loading…</p>{/if}

<style>
  p {
    color: var(--muted);
    text-align: center;
  }
</style>
