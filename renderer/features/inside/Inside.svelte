<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
  import type { NodePlace } from '../../../app/shared/inside-node/place.ts';
  import type { Selection } from '../../state/inspector.svelte.ts';
  import { insideComponentOf } from './can-look-inside.ts';
  import ComponentInside from './ComponentInside.svelte';
  import NodeInside from './node/NodeInside.svelte';
  import PodInside from './PodInside.svelte';
  import './inside.css';
  import { readingOf, titleOfReading } from '../../../app/shared/diagram/architecture.ts';
  import { healthIn } from '../../../app/shared/component-health.ts';

  interface Props {
    target: Selection;
    /** Set if the target is a node or one of its components. */
    start?: NodePlace | undefined;
    cluster: ClusterSnapshot;
    onclose: () => void;
  }
  const { target, start, cluster, onclose }: Props = $props();
  let place = $derived(start);
  const component = $derived(target.type === 'component' ? insideComponentOf(target.id) : undefined);
  const reading = $derived(component && readingOf(component, cluster.architecture));
  const title = $derived.by(() => {
    if (place) return `Node ${place.node}`;
    if (reading) return titleOfReading(reading);
    return target.type === 'object' ? `Pod ${target.ref.name}` : component;
  });
  const isCrashing = $derived(healthIn(cluster.parts, component) === 'crashing');
  const isStopped = $derived(cluster.parts.some(({ id, running }) => id === component && !running));
  // The drawing covers the node's own place on the map.
  const hasApi = $derived(!cluster.parts.some(({ id, running }) => id === 'kube-apiserver' && !running));
  const node = $derived(hasApi ? cluster.nodes.find(({ name }) => name === place?.node) : undefined);

  /** Back in the part that a step opened, its details return. */
  function move(change: Partial<NodePlace>): void {
    const details = change.part && { details: change.part === start?.part ? start.details : [] };
    place = { ...place!, ...change, ...details };
  }
</script>

<section class="look-inside" data-part={component} aria-label="Inside {title}">
  <header>
    <h2 class="in-line" {title}>{title}</h2>
    {#if node}<span class={['status', { 'in-bad': !node.ready }]}>
        {node.status.replace(',SchedulingDisabled', ', cordoned')}
      </span>{/if}
    {#if isStopped}<span class="in-tag in-bad">
        {component === 'etcd' ? 'unavailable' : isCrashing ? 'crashing' : 'stopped'}
      </span>{/if}
    {#if reading?.state === 'failing'}<span class="in-tag in-bad" title={reading.evidence}>failing</span>{/if}
    {#if cluster.provider !== 'sim' && !place}
      <span
        class="in-tag"
        title="A real cluster does not report its inner state. This is drawn from its objects and audit log."
      >
        inferred
      </span>
    {/if}
  </header>
  {#if place}<NodeInside {place} {cluster} onmove={move} />{:else}
    {#key title}
      {#if target.type === 'object'}
        <PodInside ref={target.ref} {cluster} />
      {:else if component}
        <ComponentInside {component} {cluster} {isStopped} />
      {/if}
    {/key}{/if}
  <button aria-label="Close" title="Close (Esc)" onclick={onclose}><X size={15} /></button>
</section>

<style>
  section {
    container: inside / size;
    display: grid;
    grid-template:
      'title choice close' 34px 'drawing drawing drawing' minmax(0, 1fr) 'words words words' auto / minmax(0, 1fr)
      auto 34px;
    width: 100%;
    height: 100%;
    overflow: hidden;
    border: 1.5px solid var(--hue);
    border-radius: 14px;
    background: color-mix(in srgb, var(--hue) 6%, var(--paper));
    color: var(--ink);
  }
  section:not([data-part]) {
    --hue: var(--accent);
  }
  header {
    display: flex;
    grid-area: title;
    align-items: center;
    gap: 8px;
    padding: 0 8px 0 12px;
  }
  h2 {
    margin: 0;
    color: var(--hue);
    font-size: var(--size-3);
    font-weight: 600;
  }
  .status {
    flex: none;
    font-size: var(--size-2);
  }
  button {
    display: grid;
    grid-area: close;
    place-items: center;
    margin: 5px;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    color: var(--muted);
  }
  button:hover {
    background: var(--hover);
  }
</style>
