<script lang="ts">
  import './detail.css';
  import type { RuntimeDetail } from '../../../../app/contracts/inspection/index.ts';
  import { learnersFirst } from './order.ts';
  import { bytes } from './words.ts';

  /** container runtime: containers with their processes, and the images on the node. */
  let { detail }: { app: unknown; detail: Readonly<Record<string, unknown>> } = $props();
  const { containers, images, pulls } = $derived(detail as unknown as RuntimeDetail);
  const sorted = $derived(
    [...containers].sort(
      (a, b) => Number(b.state === 'running') - Number(a.state === 'running') || a.pod.localeCompare(b.pod),
    ),
  );
</script>

<section class="inspector-detail">
  <h3>Containers</h3>
  {#if containers.length === 0}<p class="none">None.</p>{/if}
  <ul>
    {#each learnersFirst(sorted, ({ pod }) => pod) as container, index (index)}
      <li>
        <div class="row">
          <span class="mono">{container.pod.split('/')[1]} · {container.name}</span><span
            class="soft"
            class:good={container.state === 'running'}
          >
            {container.state}
          </span>
        </div>
        <div class="soft">
          {container.image}{container.state === 'running'
            ? ` · ${container.cpuMillis}m CPU · ${bytes(container.memoryBytes)}`
            : ''}
        </div>
        {#each container.processes.slice(0, 6) as { pid, command } (pid)}<div class="mono process">
            <span>{pid}</span>{command}
          </div>{/each}
      </li>
    {/each}
  </ul>
  <h3>Images</h3>
  <ul>
    {#each pulls as { name, receivedBytes, sizeBytes } (name)}<li class="row">
        <span class="mono">{name}</span><span class="soft">{bytes(receivedBytes)} of {bytes(sizeBytes)}</span>
      </li>{/each}
    {#each images as { name, sizeBytes } (name)}<li class="row">
        <span class="mono">{name}</span><span class="soft">{bytes(sizeBytes)}</span>
      </li>{/each}
  </ul>
</section>

<style>
  .process {
    display: flex;
    gap: 10px;
    padding-left: 8px;
    overflow-wrap: anywhere;
  }
  .process span {
    flex: none;
    min-width: 20px;
    color: var(--muted);
    text-align: right;
  }
</style>
