<script lang="ts">
  import type { LayerName } from '../../app/contracts/lab/view.ts';
  import type { Size } from '../../app/shared/diagram/geometry.ts';
  import type { MapState } from '../../app/shared/map/input.ts';
  import { LAPTOP_VIEW } from '../../app/shared/map/layout/layout.ts';
  import { OVERLAYS } from '../../app/shared/map/overlays/index.ts';
  import Scene from './Scene.svelte';

  const SIZES: Readonly<Record<string, Size>> = {
    narrow: { width: 600, height: 240 },
    small: { width: 895, height: 323 },
    laptop: LAPTOP_VIEW,
    desktop: { width: 1343, height: 614 },
  };
  const files = import.meta.glob<MapState>('./scenes/*.json', { eager: true, import: 'default' });
  const scenes = Object.entries(files).map(([file, map]) => ({
    name: file.slice('./scenes/'.length, -'.json'.length),
    map,
  }));

  const query = new URLSearchParams(location.search);
  let size = $state(query.get('size') ?? 'laptop');
  let theme = $state(query.get('theme') ?? 'light');
  let added = $state<LayerName[]>([]);

  $effect(() => void (document.documentElement.dataset['theme'] = theme));
</script>

<main>
  <header>
    <h1>Gallery</h1>
    <a href="?figures">Figures</a>
    <label>
      Size <select bind:value={size}>
        {#each Object.keys(SIZES) as name (name)}<option>{name}</option>{/each}
      </select>
    </label>
    <label>Theme <select bind:value={theme}><option>light</option><option>dark</option></select></label>
    {#each OVERLAYS as { id, label } (id)}<label>
        <input
          type="checkbox"
          bind:checked={
            () => added.includes(id), (isOn) => (added = isOn ? [...added, id] : added.filter((one) => one !== id))
          }
        />
        Add {label}
      </label>{/each}
  </header>
  {#each scenes as { name, map } (name)}
    <Scene {name} map={{ ...map, overlays: [...map.overlays, ...added] }} size={SIZES[size] ?? LAPTOP_VIEW} />
  {/each}
</main>

<style>
  main {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
    align-content: start;
    height: 100vh;
    padding: 12px;
    overflow: auto;
  }
  header {
    display: flex;
    align-items: baseline;
    gap: 16px;
    width: 100%;
  }
  h1 {
    margin: 0;
    font-size: var(--size-4);
  }
</style>
