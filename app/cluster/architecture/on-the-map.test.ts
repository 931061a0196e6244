import { expect, it } from 'vitest';
import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { titleOfStage } from '../../shared/diagram/architecture.ts';
import { nodeScene } from '../../shared/inside-node/scene.ts';
import { withReading } from '../../shared/inside-node/with-reading.ts';
import { legibilityProblems } from '../../shared/map/legibility.ts';
import { itemIn, sceneOf, trafficTo, wordsOf } from '../../shared/map/testing.ts';
import type { TableRow } from '../cluster.ts';
import { nodeViews, podViews } from '../map/views.ts';
import type { Facts } from './facts.ts';
import { readArchitecture } from './read-architecture.ts';
import { daemons, k3s, KUBEADM, lease, managed, ONE_NAMESPACE, withObjects } from './testing.ts';

const SIX = ['a', 'b', 'c', 'd', 'e', 'f'];
const appOn = (hosts: readonly string[], name = 'web'): Pod[] => daemons(name, hosts, { namespace: 'default' });
const rowsOf = <T>(objects: readonly T[], status: string): Map<string, TableRow<T>> =>
  new Map(objects.map((object, index) => [`${index}`, { object, cells: { Status: status } }]));

function snapshotOf(facts: Facts, app = appOn(['a'])): ClusterSnapshot {
  const pods = rowsOf([...(facts.pods ?? []), ...app], 'Running');
  const objects = { nodes: nodeViews(rowsOf(facts.nodes ?? [], 'Ready'), pods), pods: podViews(pods), services: [] };
  const architecture = readArchitecture(facts);
  return {
    provider: 'context',
    state: 'running',
    message: '',
    version: '',
    revision: 1,
    parts: [],
    architecture,
    ...objects,
  };
}

it.each<[string, string, Facts]>([
  ['frame/control-plane', 'Control plane outside your nodes', managed()],
  ['kube-proxy/a', 'Cilium', managed('cilium')],
  ['kube-proxy/f', 'Cilium', managed('cilium', SIX)],
  ['shared-program', 'k3s is one program', k3s()],
  ['etcd', 'database what you asked for', k3s()],
  ['cloud-controller-manager', 'cloud-controller-manager none in this cluster', KUBEADM],
  [
    'kube-scheduler',
    'kube-scheduler Lease expired',
    withObjects(KUBEADM, { leases: [lease('kube-scheduler', 'cp', 30)] }),
  ],
  ['node/a', 'a kubelet is silent', withObjects(KUBEADM, { nodeLeases: [lease('a', 'a', 60)] })],
  ['node/a', 'a Node that runs Pods', ONE_NAMESPACE],
  ['kube-scheduler', 'kube-scheduler state unknown', ONE_NAMESPACE],
])('%s says "%s"', (id, words, facts) => {
  const cluster = snapshotOf(facts);
  const scene = sceneOf(cluster, { overlays: ['components', 'traffic'], traffic: trafficTo(cluster) });
  expect(wordsOf(itemIn(scene, id))).toBe(words);
  expect(legibilityProblems(scene)).toEqual([]);
});

it('names 48 Pods on six nodes, under the banner of a context on a laptop', () => {
  const pods = Array.from({ length: 8 }, (_, index) => appOn(SIX, `app${index}`)).flat();
  const { items } = sceneOf(snapshotOf(managed('kube-proxy', SIX), pods), { size: { width: 910, height: 383 } });
  expect(items.filter(({ shape }) => shape === 'pod')).toHaveLength(48);
});

it.each([
  ['Service rules on a, by Cilium', managed('cilium')],
  ['Service rules on a', ONE_NAMESPACE],
])('Traffic says "%s"', (label, facts) => {
  const cluster = snapshotOf(facts);
  const scene = sceneOf(cluster, { overlays: ['traffic'], traffic: trafficTo(snapshotOf(managed())) });
  expect(itemIn(scene, 'rules/a')?.label).toBe(label);
});

it.each([
  ['kube-proxy', KUBEADM],
  ['Cilium', managed('cilium')],
  ['Service proxy', ONE_NAMESPACE],
])('a followed request passes %s', (title, facts) => {
  expect(titleOfStage('kube-proxy', readArchitecture(facts))).toBe(title);
});

it.each([
  ['network', managed('cilium'), { proxyName: 'Cilium', proxy: { isRunning: true, state: { tone: 'good' } } }],
  ['network', ONE_NAMESPACE, { proxyName: 'Service proxy', proxy: { isRunning: undefined } }],
  ['pods', managed(), { kubelet: { isRunning: true }, runtime: { isRunning: true } }],
  ['pods', ONE_NAMESPACE, { runtimeName: 'runtime', kubelet: { isRunning: undefined } }],
] as const)('inside a node, the part %s has the same reading as the map', (part, facts, expected) => {
  const unread = { unreadable: 'It cannot be read.' };
  const scene = nodeScene({ part, facts: { node: 'a', at: 0, api: unread, machine: unread } }, {});
  expect(withReading(scene, 'a', readArchitecture(facts))).toMatchObject(expected);
});
