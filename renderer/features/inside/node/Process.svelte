<script lang="ts">
  import type { DrawnProcess } from '../../../../app/shared/inside-node/process.ts';

  const { process }: { process: DrawnProcess } = $props();
  const { container, program, pid, namespaces, cgroups, limits } = $derived(process);
  const separate = $derived(namespaces.filter(({ isNodes }) => !isNodes));
  const shared = $derived(namespaces.filter(({ isNodes }) => isNodes));
</script>

{#snippet list(title: string, entries: DrawnProcess['namespaces'], isShared: boolean)}
  {#if entries.length > 0}
    <div class={['box', { shared: isShared }]}>
      <span class="nd-quiet">{title}</span>
      <div class="types">
        {#each entries as { type, holds } (type)}<span><b class="nd-mono">{type}</b> {holds}</span>{/each}
      </div>
    </div>
  {/if}
{/snippet}

{#snippet cgroup(depth: number)}
  {const level = $derived(cgroups[depth])}
  {#if level}
    <div class="box">
      <span class="nd-quiet">of the {level.of}</span>
      <span class="nd-line nd-mono" title={level.name}>{level.name}</span>
      {@render cgroup(depth + 1)}
    </div>
  {:else}<span>{limits.join(', ')}</span>{/if}
{/snippet}

<div class="nd-card process" role="group" aria-label="The process of {container}">
  <div class="nd-line whole"><b class="nd-mono">{program}</b> is process <b>{pid}</b> of this node</div>
  <div class="column">
    <span class="nd-heading">What it sees: Linux namespaces</span>
    {@render list("apart from the node's", separate, false)}
    {@render list('shared with the node', shared, true)}
  </div>
  {#if cgroups.length > 0}
    <div class="column">
      <span class="nd-heading">What it uses: cgroups</span>
      {@render cgroup(0)}
    </div>
  {/if}
</div>

<style>
  .process {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: 4px 12px;
    margin-top: 6px;
    padding: 6px 10px 8px;
    border-color: var(--accent);
  }
  .whole {
    grid-column: 1 / -1;
  }
  .column,
  .box {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .column {
    grid-template-rows: 16px;
    gap: 3px;
  }
  .box {
    padding: 3px 7px;
    border: 1px solid color-mix(in srgb, var(--accent) 45%, transparent);
    border-radius: var(--radius-s);
    background: color-mix(in srgb, var(--accent) 6%, transparent);
  }
  .shared {
    border: 1px dashed var(--muted);
    background: none;
  }
  .types {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
  }
</style>
