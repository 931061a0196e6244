<script lang="ts">
  import { isInScope, isSystemNamespace } from '../../../app/contracts/explain/scope.ts';
  import type { ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
  import type { Bridge } from '../../bridge/bridge.ts';
  import { stage } from '../../state/stage.svelte.ts';
  import type { TraceState } from '../../state/trace.svelte.ts';
  import { boxStyle, roundedPath, type Size } from '../views/geometry.ts';
  import { groupBy } from '../views/group-by.ts';
  import { textMeasurer } from '../views/measure-text.ts';
  import PodTile from '../views/PodTile.svelte';
  import { viewOptions } from '../views/view-options.svelte.ts';
  import Viewport, { type ZoomControl } from '../views/Viewport.svelte';
  import { poweredOffNodes, type DrawnPod, type OwnerColors } from '../views/workloads.ts';
  import { componentState } from './captions.ts';
  import ComponentBox from './ComponentBox.svelte';
  import HopLayer from './HopLayer.svelte';
  import { layOut, preferredScale } from './layout.ts';
  import MessageLayer from './MessageLayer.svelte';
  import NodeFrame from './NodeFrame.svelte';
  import { drawnNodes } from './nodes.ts';
  import ServiceRules from './ServiceRules.svelte';

  interface Props {
    bridge: Bridge;
    cluster: ClusterSnapshot;
    trace: TraceState;
    dark: boolean;
    pods: readonly DrawnPod[];
    colors: OwnerColors;
    size: Size;
    zoom: ZoomControl | undefined;
  }
  let { bridge, cluster, trace, dark, pods, colors, size, zoom = $bindable() }: Props = $props();

  const nodes = $derived(drawnNodes(cluster));
  const scale = $derived(preferredScale(size, nodes.length));
  const offNodes = $derived(poweredOffNodes(cluster.parts));
  const parts = $derived(new Map(cluster.parts.map((part) => [part.id, part])));
  /** Selected Pods and those on a drawn path are never folded away. */
  const pinned = $derived(
    new Set([stage.selectedId, ...(stage.overlay?.hops.flatMap(({ from, to }) => [from, to]) ?? [])]),
  );
  const isSystem = ({ namespace }: DrawnPod): boolean => isSystemNamespace(namespace);
  const shownPods = $derived(
    pods
      .filter((pod) => isInScope(pod.namespace, stage) || pinned.has(pod.id))
      .sort((a, b) => Number(isSystem(a)) - Number(isSystem(b))),
  );
  const systemPods = $derived(groupBy(pods.filter(isSystem), ({ node }) => node));
  /** Whoever unfolds the system Pods of a small cluster wants to read their names. */
  const readsSystemPods = $derived(
    (stage.showSystem || isSystemNamespace(stage.namespace ?? '')) && shownPods.length <= 60,
  );
  const layout = $derived(
    layOut({
      nodes,
      pods: shownPods,
      etcdMembers: [...parts.keys()].filter((id) => id.startsWith('etcd/')),
      size: { width: size.width / scale, height: size.height / scale },
      nameAllPods: viewOptions.nameAllPods || readsSystemPods,
      hasEqualColumns: readsSystemPods,
      measure: textMeasurer(),
    }),
  );
  const servicesByPod = $derived.by(() => {
    const services = viewOptions.showServices ? cluster.services : [];
    return groupBy(
      services.flatMap(({ name, podUids }) => podUids.map((uid) => ({ uid, name }))),
      ({ uid }) => uid,
    );
  });

  const stateOf = (id: string) => componentState(id, parts, cluster.provider);
  const isDown = (id: string): boolean =>
    layout.components.has(id) && ['stopped', 'absent'].includes(stateOf(id).presence);
</script>

<div class="map" class:stale={cluster.state === 'starting'}>
  <Viewport
    label="Cluster diagram"
    {size}
    content={layout}
    maxScale={scale}
    overflowScale={Math.min(1, scale)}
    bind:this={zoom}
  >
    <div class="control-plane" style={boxStyle(layout.controlPlane)}></div>
    <span class="view-caption heading" style:width="{layout.controlPlane.x - 8}px">Control plane</span>
    {#each layout.components as [id, box] (id)}<ComponentBox {id} {box} component={stateOf(id)} />{/each}
    {#each layout.nodes as box (box.node.name)}
      <NodeFrame
        {box}
        showHint={shownPods.length === 0}
        isOff={offNodes.has(box.node.name)}
        systemPods={systemPods.get(box.node.name) ?? []}
      />
    {/each}
    <svg class="view-layer" aria-hidden="true">
      {#each layout.edges as { from, to, points } (`${from} ${to}`)}<path
          class:cut={isDown(from) || isDown(to)}
          d={roundedPath(points)}
        />{/each}
    </svg>
    {#if layout.tray}<div class="tray view-caption" style={boxStyle(layout.tray)}>Waiting for a node</div>{/if}
    {#each layout.pods as box (box.pod.uid)}
      <PodTile
        {box}
        color={colors.get(box.pod.workload)}
        services={servicesByPod
          .get(box.pod.uid)
          ?.map(({ name }) => name)
          .join(', ')}
      />
    {/each}
    {#if viewOptions.showServices && stage.selectedId?.startsWith('kube-proxy/')}<ServiceRules
        {bridge}
        {layout}
        proxy={stage.selectedId}
      />{/if}
    <MessageLayer {trace} {layout} {dark} />
    {#if stage.overlay}<HopLayer {layout} overlay={stage.overlay} />{/if}
  </Viewport>
</div>

<style>
  .map {
    position: absolute;
    inset: 0;
  }
  .stale {
    opacity: 0.45;
  }
  .control-plane,
  .tray {
    position: absolute;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--panel);
  }
  .heading {
    position: absolute;
    top: 10px;
    font-weight: 500;
    text-align: right;
    white-space: normal;
  }
  .tray {
    padding: 2px 8px;
    border: 1px dashed var(--warn);
    background: none;
    color: var(--warn);
  }
  path {
    stroke: var(--edge);
    stroke-width: 1.5;
  }
  .cut {
    stroke-dasharray: 2 4;
  }
</style>
