<script lang="ts">
  import { dequal } from 'dequal/lite';
  import { onMount } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import { isNamedBy, itemIdOf } from '../../../app/shared/map/identity.ts';
  import type { Item } from '../../../app/shared/map/item.ts';
  import type { MapScene } from '../../../app/shared/map/scene.ts';
  import '../../diagram/views.css';
  import MapItem from './MapItem.svelte';
  import MapLinks from './MapLinks.svelte';
  import Trips from './Trips.svelte';

  /** Draws a scene. It needs no cluster and no workspace. */
  interface Props {
    scene: MapScene;
    colors: OwnerColors;
    selectedId?: string | undefined;
    highlighted?: readonly string[];
  }
  const { scene, colors, selectedId, highlighted = [] }: Props = $props();

  const MAX_MOVING_PODS = 40;
  /** What is there when the map opens has not just arrived. */
  let isOpen = $state(false);
  onMount(() => void (isOpen = true));
  const moves = $derived(isOpen && scene.layout.pods.size <= MAX_MOVING_PODS && !prefersReducedMotion.current);

  /** An item that has not changed keeps its identity, so that nothing of it is drawn again. */
  let known: ReadonlyMap<string, Item> = new Map();
  const items = $derived.by(() => {
    const entries = scene.items.map((item): [string, Item] => {
      const before = known.get(item.id);
      return [item.id, before && dequal(before, item) ? before : item];
    });
    known = new Map(entries);
    return [...known.values()];
  });
</script>

<div class={{ 'map-moves': moves }} style:width="{scene.width}px" style:height="{scene.height}px">
  <MapLinks links={scene.links} />
  <Trips trips={scene.trips} {colors} />
  {#each items as item (item.id)}
    <MapItem
      {item}
      {colors}
      {moves}
      isSelected={item.target !== undefined && itemIdOf(item.target) === selectedId}
      isHighlighted={!item.does && isNamedBy(highlighted, item)}
    />
  {/each}
</div>

<style>
  div {
    position: relative;
    isolation: isolate;
    background: var(--map-ground);
  }
</style>
