<script lang="ts">
  import type { ProbeView } from '../../../app/contracts/inspection/index.ts';
  import { cpuText, memoryText } from '../../../app/shared/diagram/amounts.ts';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import type { DrawnContainer } from './pod-scene.ts';

  const MAX_PROCESSES = 2;
  const MAX_RESULTS = 3;
  const NEARLY_FULL = 0.9;

  const { container }: { container: DrawnContainer } = $props();
  const { name, role, image, state, health, status, order, running, restarts, lastEnd } = $derived(container);
  const processes = $derived(running?.processes ?? []);
  const failures = ({ inARow, failureThreshold }: ProbeView): string =>
    inARow < failureThreshold ? `${inARow} of ${failureThreshold}` : 'fails';
</script>

{#snippet gauge(resource: string, text: (amount: number) => string, used?: number, limit?: number)}
  {#if used !== undefined && limit}
    <div class="in-row gauge">
      <span>{resource} {used >= limit ? 'at its limit' : text(used)} of {text(limit)}</span>
      <span class="track">
        <i class={{ full: used / limit >= NEARLY_FULL }} style:width="{Math.min(1, used / limit) * 100}%"></i>
      </span>
    </div>
  {:else if limit}
    <div class="in-quiet">{resource} limit {text(limit)}</div>
  {:else if used}
    <div class="in-quiet">{resource} {text(used)}, no limit</div>
  {/if}
{/snippet}

<div
  class={['in-card in-active', { 'in-absent': state !== 'running', 'in-failed': health === 'failed' }]}
  role="group"
  aria-label="Container {name}: {status}"
>
  <div class="in-row" title="{name}: {image}">
    <HealthIcon {health} /><b class="in-line">{name}</b><span class="in-quiet role">{role}</span>
  </div>
  <span class="in-line in-quiet in-extra" title={image}>{image}</span>
  {#if order}<div class="in-hue">{order}</div>{/if}
  {#if health !== 'ready' || !running}<div>{status}</div>{/if}
  {#if restarts > 0}<div>
      {restarts}
      {restarts === 1 ? 'restart' : 'restarts'}{lastEnd ? `, after ${lastEnd}` : ''}
    </div>{/if}
  {#each processes.slice(0, MAX_PROCESSES) as { pid, nodePid, command }, index (pid)}
    <div class={['process', { 'in-extra': index > 0 }]} title="PID {pid} here, {nodePid} on the node: {command}">
      <span class="in-line command"><b>{index === 0 ? 'PID ' : ''}{pid}</b> {command}</span>
      {#if index === 0}<span class="in-line in-quiet in-extra">PID {nodePid} on the node</span>{/if}
    </div>
  {/each}
  {#if processes.length > MAX_PROCESSES}<div class="in-quiet in-extra">
      and {processes.length - MAX_PROCESSES} more
    </div>{/if}
  {@render gauge('memory', memoryText, running?.memoryBytes, container.memoryLimit)}
  {#if container.cpuLimit}{@render gauge('CPU', cpuText, running?.cpus, container.cpuLimit)}{/if}
  {#each container.probes ?? [] as { kind, action } (kind)}
    {const result = $derived(running && container.kubelet?.probes.find((probe) => probe.kind === kind))}
    <div class="in-row probe" title="{action}{result?.failure ? `: ${result.failure}` : ''}">
      <span>{kind}</span>
      {#if result?.last === undefined}
        <span class="in-line in-quiet">{action}</span>
      {:else}
        {#each { length: Math.min(result.inARow, MAX_RESULTS) }, index (index)}
          <HealthIcon health={result.last ? 'ready' : 'failed'} />
        {/each}
        <span class={result.last ? 'visually-hidden' : 'in-bad'}>{result.last ? 'passes' : failures(result)}</span>
      {/if}
    </div>
  {/each}
  {#if container.appArmor}<div class="in-quiet">AppArmor {container.appArmor}</div>{/if}
  {#if container.seccomp}<div class="in-quiet">seccomp {container.seccomp}</div>{/if}
</div>

<style>
  .role {
    flex: none;
    margin-left: auto;
  }
  .process {
    margin: 2px 0;
    padding: 0 5px;
    border-left: 3px solid var(--part-runtime);
    border-radius: 3px;
    background: var(--panel);
  }
  .process + .process {
    margin-left: 10px;
  }
  .command {
    font-family: var(--mono);
    font-size: var(--size-1);
  }
  .gauge {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .track {
    flex: 1 0 60px;
    height: 5px;
    overflow: hidden;
    border-radius: 3px;
    background: var(--hairline);
  }
  i {
    display: block;
    height: 100%;
    background: var(--hue);
  }
  .full {
    background: var(--warn);
  }
  .probe {
    position: relative;
    flex-wrap: wrap;
    gap: 0 3px;
    white-space: nowrap;
  }
  @media (prefers-reduced-motion: no-preference) {
    i {
      transition: width 400ms;
    }
  }
</style>
