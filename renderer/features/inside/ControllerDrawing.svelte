<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import Eye from '@lucide/svelte/icons/eye';
  import Layers from '@lucide/svelte/icons/layers';
  import Pencil from '@lucide/svelte/icons/pencil';
  import Scale from '@lucide/svelte/icons/scale';
  import HealthIcon from '../../diagram/HealthIcon.svelte';
  import { actingController, reconcileSentence, type ControllerProps } from './controller-scene.ts';
  import Drawing from './Drawing.svelte';
  import Recent from './Recent.svelte';

  const MAX_SLOTS = 12;
  const QUEUE_SLOTS = 4;
  const HEALTH = { met: 'ready', gap: 'waiting', failed: 'failed' } as const;

  const props: ControllerProps = $props();
  let chosen = $state('');
  const { reconciles, loops } = $derived(props.inside);
  const reconcile = $derived(reconciles.find(({ loop }) => loop === chosen) ?? actingController(reconciles));
  const loop = $derived(loops?.find(({ name }) => name === reconcile?.loop));
  const isIdle = $derived(!reconcile || props.isStopped || loop?.running === false);
  const present = $derived.by(() => {
    const { kind, name } = reconcile?.gap ?? reconcile?.object ?? {};
    const wanted = props.cluster.wanted?.filter(({ ref }) => ref.namespace === reconcile?.object.namespace);
    // A Deployment's card also stands for its ReplicaSets.
    const [cardKind, cardName] = kind === 'ReplicaSet' ? ['Deployment', name?.replace(/-\w+$/, '')] : [];
    return wanted?.find(
      ({ ref }) => (ref.kind === kind && ref.name === name) || (ref.kind === cardKind && ref.name === cardName),
    );
  });
</script>

{#snippet slots(label: string, count: number, total: number)}
  <div>{label} <b>{count}</b></div>
  {#if total <= MAX_SLOTS}
    <div class="slots">
      {#each { length: total }, index (index)}<i class={{ filled: index < count }}></i>{/each}
    </div>
  {/if}
{/snippet}

<Drawing sentence={reconcileSentence(props, reconcile)}>
  {#snippet choice()}
    <Recent noun="controller" options={reconciles.map((one) => ({ value: one.loop, label: one.title }))} bind:chosen />
  {/snippet}
  <div class="stages">
    <div class={['in-card in-active', { 'in-absent': isIdle }]}>
      <b class="stage"><Eye strokeWidth={1.5} aria-hidden="true" />Event</b>
      {reconcile
        ? (reconcile.event ?? 'None seen. It also looks when it starts, and on timers.')
        : 'Something changes.'}
    </div>
    <ArrowRight size={14} aria-hidden="true" />
    <div class={['in-card in-active', { 'in-absent': isIdle || !loop }]}>
      <b class="stage"><Layers strokeWidth={1.5} aria-hidden="true" />Queue</b>
      {#if loop}
        <div class="slots tube">
          {#each { length: QUEUE_SLOTS }, index (index)}<i
              class={{ filled: QUEUE_SLOTS - index <= loop.depth + loop.retrying }}
            ></i>{/each}
        </div>
        <div>{loop.depth > 0 || loop.retrying > 0 ? `${loop.depth} waiting` : 'empty now'}</div>
        {#if loop.retrying > 0}<div class="in-bad" title={loop.lastError}>{loop.retrying} to retry</div>{/if}
      {:else}
        {reconcile ? 'not known' : 'Its name waits here.'}
      {/if}
    </div>
    <ArrowRight size={14} aria-hidden="true" />
    <div class={['in-card in-active', { 'in-absent': isIdle }]}>
      <b class="stage"><Scale strokeWidth={1.5} aria-hidden="true" />Compare</b>
      {#if reconcile?.gap}
        {const { wanted, actual } = $derived(reconcile.gap)}
        {@render slots('wanted', wanted, Math.max(wanted, actual))}
        {@render slots('found', actual, Math.max(wanted, actual))}
      {:else if reconcile}
        {reconcile.reason ?? `${reconcile.object.kind} ${reconcile.object.name}`}
      {:else}
        What is wanted, and what is there?
      {/if}
    </div>
    <ArrowRight size={14} aria-hidden="true" />
    <div class={['in-card in-active', { 'in-absent': isIdle }]}>
      <b class="stage"><Pencil strokeWidth={1.5} aria-hidden="true" />Act</b>
      {#each Object.entries(reconcile?.writes ?? {}) as [write, count] (write)}
        <div>{write}{count > 1 ? ` × ${count}` : ''}</div>
      {:else}
        {reconcile ? 'nothing stored' : 'Close the gap.'}
      {/each}
    </div>
  </div>
  <div class={['return', { idle: isIdle }]}>
    <span class="in-card in-active in-hue" data-part="kube-apiserver">
      The API server reports each write as a watch event
    </span>
  </div>
  {#if present && !props.isCloud}
    <div class="in-row present">
      <HealthIcon health={HEALTH[present.state]} />
      <span><b>Now:</b> {present.ref.kind} {present.ref.name} {present.wanted}, {present.actual}</span>
    </div>
  {/if}
</Drawing>

<style>
  .stages {
    display: grid;
    grid-template-columns: 1.1fr auto 0.9fr auto 1.3fr auto 1.1fr;
    text-align: center;
  }
  .stages > :global(svg) {
    align-self: center;
    color: var(--hue);
  }
  .stage {
    display: grid;
    justify-items: center;
    margin-bottom: var(--pad);
    color: var(--hue);
  }
  .stage :global(svg) {
    width: var(--shape);
    height: var(--shape);
  }
  .slots {
    display: flex;
    justify-content: center;
    gap: 2px;
    margin-bottom: var(--pad);
  }
  .tube {
    padding: 3px 0;
    border-block: 1.5px solid var(--hue);
  }
  i {
    flex: 0 1 calc(var(--shape) / 2);
    height: calc(var(--shape) / 2);
    border: 1px dashed var(--muted);
    border-radius: 3px;
  }
  .filled {
    border: 1px solid var(--hue);
    background: var(--hue);
  }
  .return {
    position: relative;
    height: calc(var(--space) + 14px);
    margin: 0 11% calc(var(--space) + 8px);
    border: 1.5px solid var(--hue);
    border-top: 0;
    border-radius: 0 0 16px 16px;
  }
  .return::before {
    content: '';
    position: absolute;
    top: 0;
    left: -5.5px;
    border-inline: 5px solid transparent;
    border-bottom: 8px solid var(--hue);
  }
  .idle {
    border-style: dashed;
  }
  .return span {
    position: absolute;
    top: 100%;
    left: 50%;
    border-radius: 20px;
    white-space: nowrap;
    translate: -50% -50%;
  }
  .present {
    justify-content: center;
  }
</style>
