// Leaves out what an open step holds back. It works on what goes into the views, so no drawing knows of it.
import type { TrafficView, Visit } from '../../../contracts/explain/traffic.ts';
import type { ClusterSnapshot, PartView } from '../../../contracts/ipc/index.ts';
import type { HeldBack, LayerName } from '../../../contracts/lab/view.ts';
import type { MapState } from '../input.ts';

/** Facts are omitted and none is replaced, so what remains is true. */
export function filterCluster(cluster: ClusterSnapshot, heldBack: HeldBack): ClusterSnapshot {
  if (heldBack.includes('unreported')) {
    const state = cluster.state === 'degraded' ? 'running' : cluster.state;
    return { ...cluster, state, parts: [], machines: [], cuts: [] };
  }
  return heldBack.includes('explanations') ? { ...cluster, parts: cluster.parts.map(withoutActivity) } : cluster;
}

/** Components and Traffic draw what goes on inside the machines. */
export function overlaysHeldBy(heldBack: HeldBack): readonly LayerName[] {
  return heldBack.includes('unreported') ? ['components', 'traffic'] : [];
}

export function filterMap(state: MapState): MapState {
  const { heldBack = [] } = state;
  if (!heldBack.includes('unreported') && !heldBack.includes('explanations')) return state;
  const nodes = state.cluster.nodes.map((node) => ({ ...node, lack: undefined }));
  const cluster = filterCluster({ ...state.cluster, nodes }, heldBack);
  const hidesRules = heldBack.includes('explanations');
  return {
    ...state,
    cluster: hidesRules ? withoutRules(cluster) : cluster,
    records: hidesRules ? state.records?.map((record) => ({ ...record, rules: [] })) : state.records,
    overlays: state.overlays.filter((overlay) => !overlaysHeldBy(heldBack).includes(overlay)),
    traffic: state.traffic && withoutReasons(state.traffic),
    request: state.request && withoutReason(state.request),
    marks: undefined,
    flags: undefined,
    timers: state.timers && heldBack.includes('explanations') ? { ...state.timers, probes: [] } : state.timers,
    story: undefined,
    beat: undefined,
    happened: undefined,
    call: undefined,
  };
}

/** A card's rule is often the cause that the step asks for. */
function withoutRules(cluster: ClusterSnapshot): ClusterSnapshot {
  return {
    ...cluster,
    pods: cluster.pods.map((pod) => (pod.rules ? { ...pod, rules: [], resources: [] } : pod)),
    wanted: cluster.wanted?.map((view) => ({ ...view, details: [], resources: [] })),
  };
}

/** The map still shows where a request ends. */
function withoutReason<Request extends Pick<Visit, 'failure'>>(request: Request): Request {
  return request.failure ? { ...request, failure: { ...request.failure, label: 'request fails' } } : request;
}

function withoutReasons(traffic: TrafficView): TrafficView {
  const { visits, request } = traffic;
  return { ...traffic, visits: visits.map(withoutReason), request: request && withoutReason(request) };
}

function withoutActivity(part: PartView): PartView {
  // The role of an etcd member is its state.
  return part.id.startsWith('etcd') ? part : { ...part, now: part.running ? 'running' : 'not running' };
}
