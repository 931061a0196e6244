<script lang="ts">
  import type { Size } from '../../app/shared/diagram/geometry.ts';
  import { drawnPods } from '../../app/shared/diagram/workloads.ts';
  import type { MapState } from '../../app/shared/map/input.ts';
  import { scaleFor } from '../../app/shared/map/layout/layout.ts';
  import { Seats } from '../../app/shared/map/layout/seats.ts';
  import { buildScene } from '../../app/shared/map/scene.ts';
  import { textMeasurer } from '../diagram/measure-text.ts';
  import { SavedColors } from '../diagram/saved-colors.ts';
  import MapDrawing from '../features/map/MapDrawing.svelte';
  import { legibilityProblems } from '../../app/shared/map/legibility.ts';

  const { name, map, size }: { name: string; map: MapState; size: Size } = $props();

  const colors = $derived(new SavedColors({ getItem: () => null, setItem: () => {} }).of(drawnPods(map.cluster)));
  const scale = $derived(scaleFor(size));
  const room = $derived({ width: size.width / scale, height: size.height / scale });
  const scene = $derived(buildScene({ ...map, size: room, measure: textMeasurer(), seats: new Seats() }));
</script>

<figure>
  <figcaption>{name}</figcaption>
  <div style:zoom={scale}><MapDrawing {scene} {colors} /></div>
  {#each legibilityProblems(scene) as problem (problem)}<p role="alert">{problem}</p>{/each}
</figure>

<style>
  figure {
    margin: 0;
  }
  figcaption {
    font-weight: 600;
  }
  div {
    outline: 1px solid var(--hairline);
  }
</style>
