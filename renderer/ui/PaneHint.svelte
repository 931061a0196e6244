<script lang="ts">
  /** The end of a status bar: the way back from a maximized pane, or else the keys that lead everywhere. */
  const { onrestore }: { onrestore: (() => void) | undefined } = $props();
</script>

{#if onrestore}
  <button type="button" onclick={onrestore}>Show all panes</button>
{:else}
  <span>F6 next pane · F1 shortcuts</span>
{/if}

<style>
  button {
    padding: 4px 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 600;
  }
</style>
