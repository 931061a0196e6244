import type { StorageChain } from '../../contracts/explain/storage.ts';
import type { Station, TrafficView } from '../../contracts/explain/traffic.ts';
import type { WantedView } from '../../contracts/explain/wanted.ts';
import type { ClusterSnapshot, NodeView, PartView, PodView } from '../../contracts/ipc/map.ts';
import { groupBy } from '../diagram/group-by.ts';
import { REPLICATED } from '../diagram/parts.ts';
import { podView } from '../diagram/testing.ts';
import type { SceneInput } from './input.ts';
import type { Item } from './item.ts';
import { LAPTOP_VIEW } from './layout/layout.ts';
import { AGENTS } from './layout/node-places.ts';
import { Seats } from './layout/seats.ts';
import { buildScene, type MapScene } from './scene.ts';
import { estimateText } from './typesetter.ts';

const GIB = 2 ** 30;

/** Worker 0 is no node. */
export function replica(app: string, number: number, worker: number, more: Partial<PodView> = {}): PodView {
  return podView(`${app}-7d876db474-${String(number).padStart(5, 'x')}`, {
    node: worker > 0 ? `worker-${worker}` : undefined,
    owner: `ReplicaSet/${app}-7d876db474`,
    workload: `Deployment/${app}`,
    image: 'nginx:1.27',
    requests: { cpu: 0.25, memory: GIB / 8 },
    ...more,
  });
}

export function clusterOf(workers: number, pods: readonly PodView[]): ClusterSnapshot {
  const names = ['control-plane', ...Array.from({ length: workers }, (_, index) => `worker-${index + 1}`)];
  const idle = {
    ready: true,
    status: 'Ready',
    cpuRequested: 0,
    memoryRequested: 0,
    allocatable: { cpu: 4, memory: 8 * GIB },
  };
  const nodes = names.map((name, index): NodeView => ({ name, role: index > 0 ? 'worker' : 'control-plane', ...idle }));
  const ids = [
    'etcd',
    'kube-apiserver',
    'kube-scheduler',
    'kube-controller-manager',
    ...names.flatMap((name) => AGENTS.map((agent) => `${agent}/${name}`)),
  ];
  const wanted = [...groupBy(pods, ({ workload }) => workload!.split('/')[1]!)].map(([name, own]): WantedView => ({
    uid: name,
    ref: { kind: 'Deployment', namespace: 'default', name },
    wanted: `wants ${own.length}`,
    actual: `has ${own.length}`,
    replicas: own.length,
    state: 'met',
    rows: [{ label: 'nginx:1.27', podUids: own.map(({ uid }) => uid), missing: 0 }],
    createdAt: '',
  }));
  const parts = ids.map((id) => ({ id, running: true, now: 'idle' }));
  return {
    provider: 'sim',
    state: 'running',
    message: '',
    version: '',
    revision: 1,
    nodes,
    pods,
    services: [],
    wanted,
    parts,
  };
}

/** The same cluster with more control plane nodes. The first of them leads. */
export function withControlPlanes(count: number, cluster: ClusterSnapshot): ClusterSnapshot {
  if (count === 1) return cluster;
  const [first, ...workers] = cluster.nodes;
  const further = Array.from({ length: count - 1 }, (_, index) => ({ ...first!, name: `control-plane-${index + 2}` }));
  const nodes = [first!, ...further, ...workers];
  const instances = [first!, ...further].flatMap(({ name }, index) =>
    REPLICATED.map((kind): PartView => {
      const elected = index === 0 ? 'leader' : kind === 'etcd' ? 'follower' : 'standby';
      return { id: `${kind}/${name}`, running: true, now: '', role: kind === 'kube-apiserver' ? 'ready' : elected };
    }),
  );
  const others = ['api-load-balancer', ...further.flatMap(({ name }) => AGENTS.map((agent) => `${agent}/${name}`))];
  return {
    ...cluster,
    nodes,
    parts: [...cluster.parts, ...instances, ...others.map((id) => ({ id, running: true, now: '' }))],
  };
}

/** Visitors on each of the first workers, whose rules lead to every Pod. */
export function trafficTo({ nodes, pods }: ClusterSnapshot): TrafficView {
  const workers = nodes
    .filter(({ role }) => role === 'worker')
    .slice(0, 3)
    .map(({ name }) => name);
  const station = (id: string, role: Station['role'], title: string, node = ''): Station => ({
    id,
    role,
    title,
    node,
    detail: '',
    health: 'none',
  });
  const served = pods.map(({ name, node }) => station(`pod/default/${name}`, 'pod', name, node));
  const entries = workers.flatMap((node) => [
    station(`visitors/${node}`, 'visitors', 'Visitors', node),
    station(`rules/${node}`, 'rules', 'Service rules', node),
  ]);
  const links = workers.flatMap((node) => [
    { from: `visitors/${node}`, to: `rules/${node}` },
    ...served.map(({ id }) => ({ from: `rules/${node}`, to: id })),
  ]);
  const map = {
    url: 'http://web.default/',
    hiddenNodes: 0,
    stations: [...entries, ...served],
    links,
    services: [],
  };
  return { state: 'on', choices: [], versions: [], visits: [], status: { sent: 0, failed: 0, byPod: {} }, map };
}

export function diskOf({ name, node }: PodView, isOnNode = true): StorageChain {
  return {
    pods: [name],
    claim: { namespace: 'default', name: `data-${name}`, status: 'Bound', size: '1Gi', accessModes: ['ReadWriteOnce'] },
    volume: { name: `pvc-${name}`, status: 'Bound', size: '1Gi', reclaimPolicy: 'Delete', place: '', isOnNode, node },
  };
}

export function sceneOf(cluster: ClusterSnapshot, more: Partial<SceneInput> = {}): MapScene {
  return buildScene({
    cluster,
    overlays: [],
    scope: { showSystem: false },
    size: LAPTOP_VIEW,
    measure: estimateText,
    seats: new Seats(),
    ...more,
  });
}

export const itemIn = ({ items }: MapScene, id: string): Item | undefined => items.find((item) => item.id === id);
export const wordsOf = (item: Item | undefined): string => (item?.texts ?? []).map(({ text }) => text).join(' ');
