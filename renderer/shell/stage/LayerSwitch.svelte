<script lang="ts">
  import { useSession } from '../../workspace/session.svelte.ts';
  import Select from '../../ui/Select.svelte';
  import { LAYERS } from './layers.ts';

  const { isCompact }: { isCompact: boolean } = $props();
  const { stage } = $derived.by(useSession());
  const options = LAYERS.map(({ id, label }) => ({ value: id, label }));
</script>

{#if isCompact}
  <div class="compact">
    <Select label="Layer" {options} value={stage.layer} onchange={(layer) => (stage.layer = layer)} />
  </div>
{:else}
  <div class="layers" role="group" aria-label="Layer">
    {#each LAYERS as { id, label } (id)}
      <button type="button" aria-pressed={stage.layer === id} onclick={() => (stage.layer = id)}>{label}</button>
    {/each}
  </div>
{/if}

<style>
  .compact,
  .layers {
    display: flex;
    flex: none;
    margin-right: 4px;
  }
  .compact :global(.ui-trigger) {
    min-height: 24px;
  }
  .layers {
    border-radius: var(--radius-s);
    background: var(--panel);
  }
  button {
    height: 24px;
    padding: 0 8px;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
  }
  button:hover {
    color: var(--ink);
  }
  [aria-pressed='true'] {
    border-color: var(--control-edge);
    background: var(--raised);
    color: var(--ink);
  }
</style>
