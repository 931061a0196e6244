<script lang="ts">
  import { grown, type Size } from '../../../app/shared/diagram/geometry.ts';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import type { MapState } from '../../../app/shared/map/input.ts';
  import { LAPTOP_VIEW, scaleFor } from '../../../app/shared/map/layout/layout.ts';
  import { namedInOutput } from '../../../app/shared/map/named-in-output.ts';
  import { buildScene } from '../../../app/shared/map/scene.ts';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { viewOptions } from '../../diagram/view-options.svelte.ts';
  import Viewport, { type ZoomControl } from '../../diagram/Viewport.svelte';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { idOfSelection } from './activate.ts';
  import MapControls from './MapControls.svelte';
  import MapDrawing from './MapDrawing.svelte';
  import MapList from './MapList.svelte';
  import MessageLayer from './messages/MessageLayer.svelte';
  import OpenedItem from './OpenedItem.svelte';

  interface Props {
    map: MapState;
    /** It shows the present, so messages and the inside of things belong to it. */
    isLive: boolean;
    colors: OwnerColors;
    dark: boolean;
    size: Size;
    zoom: ZoomControl | undefined;
  }
  let { map, isLive, colors, dark, size, zoom = $bindable() }: Props = $props();
  const { stage, trace } = $derived.by(useSession());

  /** The list is of a map that is tall enough to leave nothing out. */
  const LIST_ROOM: Size = { ...LAPTOP_VIEW, height: 20_000 };

  const scale = $derived(scaleFor(size));
  const scene = $derived.by(() => {
    const room = viewOptions.asList ? LIST_ROOM : { width: size.width / scale, height: size.height / scale };
    const { nameAllPods } = viewOptions;
    const built = buildScene({ ...map, size: room, measure: textMeasurer(), seats: stage.seats, nameAllPods });
    return stage.offersActions ? built : { ...built, items: built.items.filter(({ does }) => does !== 'open-actions') };
  });
  const subject = $derived(scene.items.find(({ emphasis }) => emphasis === 'subject')?.box);
  const highlighted = $derived([...stage.focus, ...namedInOutput(stage.pointedName, scene.items)]);
</script>

{#if viewOptions.asList}<MapList items={scene.items} links={scene.links} />{:else}
  <div class:stale={map.cluster.state === 'starting'}>
    <Viewport
      label="Cluster diagram"
      {size}
      content={scene}
      maxScale={scale}
      minScale={1}
      frames={subject && grown(subject, 8)}
      bind:this={zoom}
    >
      <MapControls items={scene.items}>
        <MapDrawing {scene} {colors} selectedId={idOfSelection(stage.selection)} {highlighted} />
      </MapControls>
      {#if map.overlays.includes('components')}
        <MessageLayer {trace} {scene} {dark} isMuted={!isLive || map.story !== undefined} />
      {/if}
    </Viewport>
  </div>
{/if}
{#if isLive && !stage.pointing}<OpenedItem {scene} {scale} {size} />{/if}

<style>
  div {
    --view-ground: var(--map-ground);
  }
  .stale {
    opacity: 0.45;
  }
</style>
