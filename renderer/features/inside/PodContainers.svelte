<script lang="ts">
  import Cylinder from '@lucide/svelte/icons/cylinder';
  import File from '@lucide/svelte/icons/file';
  import Network from '@lucide/svelte/icons/network';
  import type { PodInside } from '../../../app/contracts/explain/inside.ts';
  import type { PodView } from '../../../app/contracts/ipc/map.ts';
  import ContainerShape from './ContainerShape.svelte';
  import { drawnVolumes, type DrawnContainer } from './pod-scene.ts';
  import Wires from './Wires.svelte';

  const MIN_COLUMN_WIDTH = 140;

  const { pod, inside, containers }: { pod: PodView; inside: PodInside; containers: readonly DrawnContainer[] } =
    $props();
  const volumes = $derived(drawnVolumes(inside));
  const isRunning = (index: number): boolean => containers[index]?.state === 'running';
  const mountWires = $derived(
    volumes.flatMap(({ mounts }, to) =>
      mounts
        .map(({ container }) => containers.findIndex((one) => one.name === container))
        .map((from) => ({ from, to, isLive: isRunning(from) })),
    ),
  );
</script>

<div style:min-width="{Math.max(containers.length, volumes.length) * MIN_COLUMN_WIDTH}px">
  <div class={['in-card in-row in-active in-hue network', { 'in-absent': !pod.ip }]} data-part="kube-proxy">
    <Network size={13} aria-hidden="true" />
    <b>{pod.ip ?? 'no address'}</b>
    <span>· {inside.usesHostNetwork ? "the node's own network" : 'one network namespace'}</span>
    {#if inside.listeningPorts.length > 0}<span>· listens on {inside.listeningPorts.join(', ')}</span>{/if}
  </div>
  <Wires
    above={containers.length}
    below={containers.length}
    wires={containers.map((_, index) => ({ from: index, to: index, isLive: isRunning(index) }))}
    color="var(--part-proxy)"
  />
  <div class="in-columns">
    {#each containers as container (container.name)}<ContainerShape {container} />{/each}
  </div>
  {#if volumes.length > 0}
    <div class="storage">
      <Wires above={containers.length} below={volumes.length} wires={mountWires} />
      <div class="in-columns">
        {#each volumes as { name: volume, type, mounts, files, fileCount, isToken } (volume)}
          {const places = $derived(
            mounts.map(({ container, path, isReadOnly }) => `${container}: ${path}${isReadOnly ? ' (read-only)' : ''}`),
          )}
          <div class={['in-card in-active volume', { 'in-absent': mounts.length === 0 }]} title={places.join('\n')}>
            <div class="in-row in-hue">
              <Cylinder size={13} aria-hidden="true" />
              <span class="in-line"><b>{isToken ? 'ServiceAccount token' : volume}</b> {type}</span>
            </div>
            <span class="in-line in-quiet in-extra">{[...new Set(mounts.map(({ path }) => path))].join(', ')}</span>
            <div class="in-row files">
              {#each files ?? [] as file (file)}
                <span class="in-row file"><File size={11} aria-hidden="true" />{file}</span>
              {:else}
                <span class="in-quiet">
                  {files ? 'empty' : mounts.length > 0 ? 'files not known' : 'not mounted'}
                </span>
              {/each}
              {#if files && fileCount > files.length}<span class="in-quiet">
                  and {fileCount - files.length} more
                </span>{/if}
            </div>
          </div>
        {/each}
      </div>
    </div>
  {/if}
</div>

<style>
  .network {
    justify-content: center;
    margin: 0 3px;
    border-radius: 20px;
  }
  .storage {
    --hue: var(--part-controller-manager);
  }
  .volume {
    padding-inline: 12px;
    border-radius: 12px / 50%;
  }
  .files {
    flex-wrap: wrap;
    gap: 0 8px;
  }
  .file {
    gap: 2px;
  }
</style>
