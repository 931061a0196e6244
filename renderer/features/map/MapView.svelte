<script lang="ts">
  import { dequal } from 'dequal/lite';
  import { untrack } from 'svelte';
  import { grown, type Size } from '../../../app/shared/diagram/geometry.ts';
  import type { OwnerColors } from '../../../app/shared/diagram/workloads.ts';
  import { buildBand } from '../../../app/shared/map/band.ts';
  import type { MapState } from '../../../app/shared/map/input.ts';
  import { LAPTOP_VIEW, scaleFor } from '../../../app/shared/map/layout/layout.ts';
  import { namedInOutput } from '../../../app/shared/map/named-in-output.ts';
  import { buildScene } from '../../../app/shared/map/scene.ts';
  import { textMeasurer } from '../../diagram/measure-text.ts';
  import { viewOptions } from '../../diagram/view-options.svelte.ts';
  import Viewport, { type ZoomControl } from '../../diagram/Viewport.svelte';
  import { useControls } from '../../state/calm-start.ts';
  import { settled } from '../../state/settled.svelte.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { idOfSelection, withoutMenu } from './activate.ts';
  import MapControls from './MapControls.svelte';
  import MapDrawing from './MapDrawing.svelte';
  import MapList from './MapList.svelte';
  import MessageLayer from './messages/MessageLayer.svelte';
  import OpenedItem from './OpenedItem.svelte';

  interface Props {
    map: MapState;
    /** It shows the present, so messages and the inside of things belong to it. */
    isLive: boolean;
    /** Another pane leads, so the map is folded into one row. */
    isBand?: boolean;
    colors: OwnerColors;
    dark: boolean;
    size: Size;
    zoom: ZoomControl | undefined;
  }
  let { map, isLive, isBand = false, colors, dark, size, zoom = $bindable() }: Props = $props();
  const { stage, trace } = $derived.by(useSession());
  const shows = useControls();

  /** The list is of a map that is tall enough to leave nothing out. */
  const LIST_ROOM: Size = { ...LAPTOP_VIEW, height: 20_000 };

  /** The size follows a frame after `isBand`. In between, the map must not be laid out in the band's height. */
  const BAND_BELOW = 64;

  const isFolded = $derived(isBand || size.height < BAND_BELOW);
  const isList = $derived(viewOptions.asList && !isFolded);
  const scale = $derived(isFolded ? 1 : scaleFor(size));
  /** The band is folded from the map as it last stood, so that the Pods return to their seats. */
  let unfolded: Size = LAPTOP_VIEW;
  const scene = $derived.by(() => {
    if (!isFolded) unfolded = { width: size.width / scale, height: size.height / scale };
    const room = isList ? LIST_ROOM : unfolded;
    const { nameAllPods } = viewOptions;
    const input = { ...map, size: room, measure: textMeasurer(), seats: stage.seats, nameAllPods };
    if (isFolded) return buildBand(input, { width: size.width, height: Math.min(size.height, BAND_BELOW) });
    const built = buildScene(input);
    return stage.offersActions && shows('tools') ? built : { ...built, items: built.items.flatMap(withoutMenu) };
  });
  const subject = $derived(scene.items.find(({ emphasis }) => emphasis === 'subject')?.box);
  const highlighted = settled(() => [...stage.focus, ...namedInOutput(stage.pointedName, scene.items)], dequal);
  $effect(() => {
    if (isFolded) untrack(() => zoom?.fit());
  });
</script>

{#if isList}<MapList items={scene.items} links={scene.links} />{:else}
  <div class={{ covered: isLive && stage.opened !== undefined, stale: map.cluster.state === 'starting' }}>
    <Viewport
      label="Cluster diagram"
      {size}
      content={scene}
      maxScale={scale}
      minScale={1}
      frames={subject && grown(subject, 8)}
      bind:this={zoom}
    >
      <MapControls items={scene.items} switchable={isLive && !isFolded ? map : undefined}>
        <MapDrawing
          {scene}
          {colors}
          selectedId={idOfSelection(stage.inspector.selection)}
          highlighted={highlighted.value}
        />
      </MapControls>
      {#if map.overlays.includes('components') && !isFolded}
        <MessageLayer {trace} {scene} {dark} isMuted={!isLive || map.story !== undefined} />
      {/if}
    </Viewport>
  </div>
{/if}
{#if isLive && !isFolded && !stage.step.pointing}<OpenedItem {scene} {scale} {size} />{/if}

<style>
  div {
    --view-ground: var(--map-ground);
  }
  /* Look inside would cut a message in half. */
  .covered :global(:is([data-item^='carried/'], [data-item='call'])) {
    visibility: hidden;
  }
  .stale {
    opacity: 0.45;
  }
</style>
