<script lang="ts">
  import './detail.css';
  import type { RuntimeDetail } from '../../../../app/contracts/inspection/node-facts.ts';
  import { learnersFirst } from './order.ts';
  import { bytes } from './words.ts';

  /** container runtime: the containers and images on its node. */
  let { detail }: { app: unknown; detail: Readonly<Record<string, unknown>> } = $props();
  const { sandboxes, images } = $derived(detail as unknown as RuntimeDetail);
</script>

<section class="inspector-detail">
  <h3>Containers</h3>
  {#if sandboxes.every(({ containers }) => containers.length === 0)}<p class="none">None.</p>{/if}
  <ul>
    {#each learnersFirst(sandboxes, ({ pod }) => pod) as sandbox (sandbox.id)}
      {#each sandbox.containers as { id, name, state, image, process } (id)}
        {const facts = $derived([
          image,
          process && `PID ${process.pid}`,
          process?.memoryBytes && bytes(process.memoryBytes),
        ])}
        <li>
          <div class="row">
            <span class="mono">{sandbox.pod.split('/')[1]} · {name}</span>
            <span class={['soft', { good: state === 'running' }]}>{state}</span>
          </div>
          <div class="soft">{facts.filter(Boolean).join(' · ')}</div>
        </li>
      {/each}
    {/each}
  </ul>
  <h3>Images</h3>
  <ul>
    {#each images as { name, receivedBytes, sizeBytes }, index (index)}
      {const amounts = $derived([receivedBytes, sizeBytes].filter((amount) => amount !== undefined))}
      <li class="row"><span class="mono">{name}</span><span class="soft">{amounts.map(bytes).join(' of ')}</span></li>
    {/each}
  </ul>
</section>
