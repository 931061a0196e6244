<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';

  const { children }: { children: Snippet } = $props();
</script>

<!-- Without this, a view that fails keeps its last picture, which soon is false. -->
<svelte:boundary onerror={(error) => reportError(error)}>
  {@render children()}
  {#snippet failed(_error, reset)}
    <div class="failed" role="alert">
      <strong>This view could not be drawn</strong>
      <span>The cluster is not affected.</span>
      <Button onclick={reset}>Draw it again</Button>
    </div>
  {/snippet}
</svelte:boundary>

<style>
  .failed {
    display: grid;
    flex: 1;
    place-content: center;
    justify-items: center;
    gap: 8px;
  }
  span {
    color: var(--muted);
  }
</style>
