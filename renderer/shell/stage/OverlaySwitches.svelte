<script lang="ts">
  import Cog from '@lucide/svelte/icons/cog';
  import Cylinder from '@lucide/svelte/icons/cylinder';
  import Gauge from '@lucide/svelte/icons/gauge';
  import Users from '@lucide/svelte/icons/users';
  import { LAYER_NAMES, type LayerName } from '../../../app/contracts/lab/view.ts';
  import { OVERLAYS } from '../../../app/shared/map/overlays/index.ts';

  interface Props {
    shown: readonly LayerName[];
    /** The step keeps these off, whatever was chosen. */
    withheld: readonly LayerName[];
    isCompact: boolean;
    ontoggle: (overlay: LayerName) => void;
  }
  const { shown, withheld, isCompact, ontoggle }: Props = $props();

  const ICONS: Partial<Record<LayerName, typeof Cog>> = {
    components: Cog,
    traffic: Users,
    resources: Gauge,
    storage: Cylinder,
  };
  const switches = OVERLAYS.toSorted((a, b) => LAYER_NAMES.indexOf(a.id) - LAYER_NAMES.indexOf(b.id));
</script>

<div role="group" aria-label="Overlays">
  {#each switches as { id, label } (id)}
    {const Icon = $derived(isCompact ? ICONS[id] : undefined)}
    {const isWithheld = $derived(withheld.includes(id))}
    <button
      type="button"
      aria-label={label}
      title={isWithheld ? `${label} stays off during this step` : `Show or hide ${label}`}
      aria-pressed={shown.includes(id) && !isWithheld}
      disabled={isWithheld}
      onclick={() => ontoggle(id)}
    >
      {#if Icon}<Icon size={13} />{:else}{label}{/if}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex: none;
    gap: 4px;
    margin-right: 6px;
  }
  button {
    display: flex;
    align-items: center;
    gap: 5px;
    height: 24px;
    padding: 0 9px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: none;
    color: var(--muted);
    font-size: var(--size-2);
    font-weight: 500;
  }
  button:disabled {
    opacity: 0.5;
  }
  button:enabled:hover {
    color: var(--ink);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-tint);
    color: var(--accent);
  }
</style>
