<script lang="ts">
  import Shield from '@lucide/svelte/icons/shield';
  import { boxStyle, bottom } from '../../../app/shared/diagram/geometry.ts';
  import PodTile from './PodTile.svelte';
  import type { PlacedBlock } from './connectors.ts';
  import LabelChips from './LabelChips.svelte';
  import type { LitMatches } from './lit-matches.ts';

  let { block, color, lit }: { block: PlacedBlock; color: number | undefined; lit: LitMatches | undefined } = $props();

  const isIsolated = $derived(block.members.some(({ isolation }) => isolation));
</script>

<div class={['object-card', { isolated: isIsolated }]} style={boxStyle(block)} data-owner={color}>
  <div class="card-row">
    {#if isIsolated}<Shield size={12} />{/if}<span class="view-caption">{block.heading}</span>
  </div>
  {#each block.pods as box (box.pod.id)}
    {const isLit = $derived(lit?.ids.has(box.pod.id))}
    {#if isLit}<i class="match" style={boxStyle(box)}></i>{/if}
    <PodTile {box} />
    {#if box.pod.chips.length > 0}
      <div class="labels" style="left:{box.x}px;top:{bottom(box) + 1}px;width:{box.width}px">
        <LabelChips chips={box.pod.chips} litKeys={isLit ? lit?.keys : undefined} />
      </div>
    {/if}
  {/each}
</div>

<style>
  .isolated {
    box-shadow: 0 0 0 2px var(--part-runtime);
  }
  .labels,
  .match {
    position: absolute;
  }
  .match {
    border-radius: var(--radius-s);
    background: color-mix(in srgb, var(--accent) 8%, transparent);
    box-shadow: inset 0 0 0 1.5px var(--accent);
  }
</style>
