<script lang="ts">
  import Activity from '@lucide/svelte/icons/activity';
  import Box from '@lucide/svelte/icons/box';
  import type { DrawnPod } from '../../../../app/shared/inside-node/pods-scene.ts';
  import type { PartProps } from './part-props.ts';
  import Said from './Said.svelte';

  const MAX_PIPS = 10;

  interface Props extends Pick<PartProps<unknown>, 'onunfold'> {
    pod: DrawnPod;
    /** The container whose process is drawn. */
    unfolded: string | undefined;
  }
  const { pod, unfolded, onunfold }: Props = $props();
  const { sandbox, containers, status, label } = $derived(pod);
</script>

<div class={['nd-card sandbox', status.tone, { absent: !sandbox }]} role="group" aria-label="What runs for {label}">
  {#if !sandbox}
    <div class="nd-row head"><Said words={status} /></div>
  {:else if containers.length === 0}
    <button class="nd-row head" aria-expanded="false" disabled={!onunfold} onclick={() => onunfold?.([pod.pod])}>
      <span class="nd-line address">{sandbox}</span><Said words={status} atEnd />
    </button>
  {:else}
    <div class="nd-row head address">{sandbox}</div>
    {#each containers as { name, id, image, state, isRunning, isInit, probes } (id ?? name)}
      {const isOpen = $derived(isRunning && name === unfolded)}
      <button
        class={['nd-row container', { absent: !isRunning }]}
        title="{name}: {image}"
        aria-expanded={isRunning ? isOpen : undefined}
        disabled={!onunfold || !isRunning}
        onclick={() => onunfold?.(isOpen ? [] : [pod.pod, name])}
      >
        <Box size={13} aria-hidden="true" /><b class="nd-line">{name}</b>
        {#if isInit}<span class="nd-quiet">init</span>{/if}
        <span class="nd-mono nd-quiet">{id}</span><Said words={state} atEnd />
      </button>
      {#each probes as { kind, result, failures, threshold } (kind)}
        <div class="nd-row probe">
          <Activity size={13} aria-hidden="true" />{kind} probe
          {#if failures > 0 && threshold <= MAX_PIPS}
            <span class="pips">
              {#each { length: threshold }, index (index)}<i class={{ used: index < failures }}></i>{/each}
            </span>
          {/if}
          <Said words={result} atEnd />
        </div>
      {/each}
    {/each}
  {/if}
</div>

<style>
  .sandbox {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
    padding: 3px;
    border-color: var(--accent);
  }
  .differs {
    border-color: var(--warn);
    background: var(--warn-tint);
  }
  .failed {
    border-color: var(--bad);
    background: var(--bad-tint);
  }
  .sandbox.absent {
    border-style: dashed;
  }
  .head {
    padding: 0 5px;
  }
  .address {
    color: var(--muted);
  }
  .container {
    column-gap: 5px;
    padding: 2px 4px;
    border: 1px solid transparent;
    border-radius: 5px;
    background: var(--accent-tint);
  }
  .container.absent {
    border: 1px dashed var(--muted);
    background: none;
    color: var(--muted);
  }
  .container[aria-expanded='true'] {
    border-color: var(--accent);
  }
  .sandbox :global(svg) {
    flex: none;
  }
  .probe {
    padding: 0 5px;
    color: var(--part-kubelet);
    white-space: nowrap;
  }
  .pips {
    display: flex;
    gap: 1px;
  }
  i {
    width: 6px;
    height: 10px;
    border: 1px solid var(--muted);
    border-radius: 2px;
  }
  .used {
    border-color: var(--bad);
    background: var(--bad);
  }
  @container node (width < 500px) {
    .nd-row {
      flex-wrap: wrap;
    }
  }
</style>
