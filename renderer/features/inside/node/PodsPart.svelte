<script lang="ts">
  import File from '@lucide/svelte/icons/file-text';
  import Layers from '@lucide/svelte/icons/layers';
  import type { DrawnPod, PodsScene } from '../../../../app/shared/inside-node/pods-scene.ts';
  import { EVERYTHING, type Actor, type Tone } from '../../../../app/shared/inside-node/words.ts';
  import Emblem from './Emblem.svelte';
  import type { PartProps } from './part-props.ts';
  import Process from './Process.svelte';
  import Said from './Said.svelte';
  import Sandbox from './Sandbox.svelte';

  const { scene, onunfold }: PartProps<PodsScene> = $props();
  const { kubelet, runtime, sources, images, process, isUnfolded } = $derived(scene);
  const isBroken = $derived([kubelet, runtime].some(({ state }) => state.tone === 'failed'));
  const toneOf = ({ status }: Pick<DrawnPod, 'status'>): Tone => (isBroken ? 'differs' : status.tone);
</script>

{#snippet actor(name: 'kubelet' | 'containerd', { isRunning, state }: Actor, title?: string)}
  <div class="nd-row actor {name}">
    <Emblem of={name} size={30} isSolid={isRunning === true} />
    <span class="stack"><b>{title ?? name}</b><Said words={state} /></span>
  </div>
{/snippet}

<div class={['pods', { fills: !isUnfolded }]}>
  <div class="across top">
    <span class="nd-heading asked-for">Should run here</span>
    {@render actor('kubelet', kubelet)}
    <div class="cri"><span>CRI</span><i class={['nd-arrow', { 'nd-failed': isBroken }]}></i></div>
    {@render actor('containerd', runtime, scene.runtimeName)}
    <span class="nd-heading in-effect">Runs here</span>
  </div>
  <i class={['lane first', { idle: !kubelet.isRunning }]}></i>
  <i class={['lane second', { idle: !runtime.isRunning }]}></i>

  {#each sources as { id, title, note, pods, mirrors, folded } (id)}
    <div class="across source {id}" role="group" aria-label="From {title}">
      <div class="nd-row asked title">
        <b class="nd-line">{title}</b>{#if note}<Said words={note} atEnd />{/if}
      </div>
      {#each pods as pod (pod.key)}
        <div class="nd-row asked">
          {#if id === 'file'}<File size={16} aria-hidden="true" />
          {:else}<Emblem of="pod" size={16} isSolid={pod.isAsked} />{/if}
          <span class="stack">
            <span class={['nd-line', { gone: !pod.isAsked }]} title={pod.label}>{pod.label}</span>
            {#if pod.note}<Said words={pod.note} />{/if}
          </span>
        </div>
        <i class="nd-arrow through nd-{toneOf(pod)}"></i>
        <Sandbox {pod} unfolded={process?.container} {onunfold} />
      {/each}
      {#if folded}
        <button class="asked nd-link" disabled={!onunfold} onclick={() => onunfold?.([EVERYTHING])}>
          {folded.label}
        </button>
        <i class="nd-arrow through nd-{toneOf(folded)}"></i>
        <span class="folded"><Said words={folded.status} /></span>
      {:else if pods.length === 0 && !note}
        <span class="asked nd-quiet">{id === 'file' ? 'no files' : 'no Pods for this node'}</span>
      {/if}
      {#each mirrors as { name, state }, index (index)}
        <div class="nd-row asked mirror">
          <Emblem of="pod" size={16} isSolid={false} />
          <span class="stack"><span class="nd-line">{name}</span><Said words={state} /></span>
        </div>
        <i class={['nd-arrow nd-back report', { 'nd-differs': state.tone === 'differs' }]}></i>
      {/each}
    </div>
  {/each}

  {#if images.length > 0}
    <div class="nd-card nd-row images">
      <Layers size={14} aria-hidden="true" /><b>Images</b>
      {#each images as words, index (index)}<Said {words} />{/each}
    </div>
  {/if}
</div>
{#if process}<Process {process} />{/if}

<style>
  /* Each Pod's arrow crosses two lanes: the kubelet's and containerd's. */
  .pods {
    --asked: 34%;
    --side: 18px;
    --between: 66px;
    position: relative;
    display: grid;
    grid-template-columns: var(--asked) var(--side) var(--between) var(--side) minmax(0, 1fr);
    row-gap: 6px;
  }
  .fills {
    grid-template-rows: max-content auto auto max-content;
    min-height: var(--fill);
  }
  .across {
    position: relative;
    z-index: 1;
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
  }
  .top > * {
    grid-row: 1;
  }
  .asked-for {
    grid-column: 1;
    align-self: end;
  }
  .in-effect {
    grid-column: 5;
    place-self: end;
  }
  .kubelet {
    grid-column: 1 / 3;
    flex-direction: row-reverse;
    margin-right: -15px;
    color: var(--part-kubelet);
    text-align: right;
  }
  .containerd {
    grid-column: 4 / 6;
    margin-left: -15px;
    color: var(--part-runtime);
  }
  .cri {
    grid-column: 3;
    margin: 0 17px 16px;
    color: var(--muted);
    text-align: center;
  }
  .lane {
    position: absolute;
    inset: 30px auto 0 calc(var(--asked) + var(--side) - 5px);
    width: 10px;
    border-radius: 5px;
    background: color-mix(in srgb, var(--part-kubelet) 24%, transparent);
  }
  .lane.second {
    margin-left: var(--between);
    background: color-mix(in srgb, var(--part-runtime) 24%, transparent);
  }
  .lane.idle {
    border: 1px dashed var(--edge);
    background: none;
  }
  .stack {
    display: grid;
    min-width: 0;
  }
  .source {
    grid-template-rows: max-content;
    row-gap: 3px;
    padding: 4px 0 5px;
  }
  .source::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 0;
    z-index: -1;
    box-sizing: border-box;
    width: var(--asked);
    border: 1px solid var(--control-edge);
    border-radius: var(--radius-m);
    background: var(--raised);
  }
  .api::before {
    border-color: var(--part-apiserver);
  }
  .api .title {
    color: var(--part-apiserver);
  }
  .asked {
    grid-column: 1;
    padding: 0 6px 0 8px;
  }
  .asked > :global(svg) {
    flex: none;
  }
  .gone {
    text-decoration: line-through;
  }
  .through {
    grid-column: 2 / 5;
  }
  .through.nd-good,
  .report:not(.nd-differs) {
    --wire: var(--part-kubelet);
  }
  .report {
    margin: 0 0 0 2px;
  }
  .folded {
    padding-left: 8px;
  }
  .images {
    z-index: 1;
    grid-column: 4 / 6;
    justify-self: start;
    max-width: 100%;
    margin-left: -15px;
    padding: 3px 8px;
  }
  @container node (width < 500px) {
    .pods {
      --asked: 38%;
      --side: 10px;
      --between: 20px;
    }
    .top > .nd-heading {
      grid-row: 2;
    }
    .kubelet {
      margin-right: -8px;
    }
    .containerd {
      margin-left: -8px;
    }
    .cri {
      display: none;
    }
    .title,
    .images {
      flex-wrap: wrap;
    }
  }
</style>
