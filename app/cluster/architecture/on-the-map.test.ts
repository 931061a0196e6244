import { expect, it } from 'vitest';
import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { titleOfStage } from '../../shared/diagram/architecture.ts';
import { nodeScene } from '../../shared/inside-node/scene.ts';
import { withReading } from '../../shared/inside-node/with-reading.ts';
import { legibilityProblems } from '../../shared/map/legibility.ts';
import { itemIn, sceneOf, trafficTo, wordsOf } from '../../shared/map/testing.ts';
import type { Cluster, TableRow } from '../cluster.ts';
import { snapshotOf as withProvider } from '../map/snapshot.ts';
import { nodeViews, podViews } from '../map/views.ts';
import type { Facts } from './facts.ts';
import { readArchitecture } from './read-architecture.ts';
import {
  apiServerLease,
  daemons,
  k3s,
  KUBEADM,
  lease,
  managed,
  node,
  ONE_NAMESPACE,
  OPENSHIFT,
  pod,
  THREE_K3S_SERVERS,
  withObjects,
  WITHOUT_ELECTIONS,
  withoutPods,
} from './testing.ts';

const SIX = ['a', 'b', 'c', 'd', 'e', 'f'];
const appOn = (hosts: readonly string[], name = 'web'): Pod[] => daemons(name, hosts, { namespace: 'default' });
const withCloudOn = (hosts: readonly string[], facts: Facts): Facts =>
  withObjects(facts, { pods: daemons('cloud-controller-manager', hosts) });
const WITH_OWN_CLOUD = withCloudOn(['a'], managed());
const rowsOf = <T>(objects: readonly T[], status: string): Map<string, TableRow<T>> =>
  new Map(objects.map((object, index) => [`${index}`, { object, cells: { Status: status } }]));

function snapshotOf(facts: Facts, app = appOn(['a'])): ClusterSnapshot {
  const pods = rowsOf([...(facts.pods ?? []), ...app], 'Running');
  const objects = { nodes: nodeViews(rowsOf(facts.nodes ?? [], 'Ready'), pods), pods: podViews(pods), services: [] };
  const capability = (name: string) => (name === 'architecture' ? { current: readArchitecture(facts) } : undefined);
  const context = { provider: 'context', status: { state: 'running', message: '' }, capability } as unknown as Cluster;
  return { ...withProvider(context, objects), version: '', revision: 1 };
}

it.each<[string, string, Facts]>([
  ['frame/control-plane', 'Control plane outside your nodes', managed()],
  ['frame/control-plane', 'Control plane mostly outside', WITH_OWN_CLOUD],
  ['cloud-controller-manager', 'cloud-controller-manager in a Pod on your nodes', WITH_OWN_CLOUD],
  ['cloud-controller-manager', 'cloud in Pods on 3 nodes', withCloudOn(['s1', 's2', 's3'], OPENSHIFT)],
  ['cloud-controller-manager', 'cloud-controller-manager in a Pod', withCloudOn(['a'], KUBEADM)],
  ['kube-scheduler', 'kube-scheduler no status, has placed Pods', WITHOUT_ELECTIONS],
  ['kube-proxy/a', 'SDN', OPENSHIFT],
  ['kube-apiserver', 'API endpoint 3 of 3 API servers ready', OPENSHIFT],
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

const SERVERS = ['s1', 's2', 's3'];
const withSilent = (name: string, facts: Facts): Facts => withObjects(facts, { nodeLeases: [lease(name, name, 60)] });
const UNLABELLED: Facts = {
  ...OPENSHIFT,
  nodes: [...SERVERS, 'a'].map((name) => node(name)),
  pods: [],
  leases: SERVERS.map(apiServerLease),
};

it.each<[string, string, string, Facts]>([
  ['k3s', 'kube-apiserver', 'in k3s, in k3s, in k3s', THREE_K3S_SERVERS],
  ['k3s', 'etcd', 'in k3s, in k3s, in k3s', THREE_K3S_SERVERS],
  ['k3s', 'kube-scheduler', 'in k3s, leader, in k3s', THREE_K3S_SERVERS],
  ['k3s with a silent server', 'etcd', 'in k3s, in k3s, unknown', withSilent('s3', THREE_K3S_SERVERS)],
  ['OpenShift', 'kube-apiserver', 'ready, ready, ready', OPENSHIFT],
  ['OpenShift', 'kube-scheduler', 'running, running, running', OPENSHIFT],
  [
    'a silent master',
    'kube-scheduler',
    'standby, leader, unknown',
    withSilent('s3', { ...OPENSHIFT, leases: [lease('kube-scheduler', 's2')] }),
  ],
  [
    'a crashing copy',
    'etcd',
    'failing, running, running',
    withObjects(OPENSHIFT, { pods: [pod('etcd', 's1', { waiting: 'CrashLoopBackOff' })] }),
  ],
  ['etcd elsewhere', 'etcd', '', withoutPods(OPENSHIFT, 'etcd')],
  ['masters without Pods', 'kube-apiserver', '', { ...OPENSHIFT, pods: [] }],
  ['a master without a scheduler', 'kube-scheduler', 'running, running', withoutPods(OPENSHIFT, 'kube-scheduler-s2')],
  ['servers without a label', 'kube-apiserver', 'running, running, running', UNLABELLED],
  ['a user who may not list Nodes', 'kube-apiserver', 'ready, ready, ready', { ...OPENSHIFT, nodes: undefined }],
  ['a lost connection', 'kube-apiserver', 'unknown, unknown, unknown', { ...OPENSHIFT, outage: 'Lost.' }],
])('%s: the copies of %s are drawn as "%s"', (_, kind, expected, facts) => {
  const scene = sceneOf(snapshotOf(facts), { overlays: ['components'] });
  const copies = SERVERS.flatMap((name) => itemIn(scene, `${kind}/${name}`)?.label?.split(', ').at(-1) ?? []);
  expect(copies.join(', ')).toBe(expected);
  expect(legibilityProblems(scene)).toEqual([]);
});

it.each<[string, Facts]>([
  ['runs outside any Pod', withoutPods(OPENSHIFT, 'etcd')],
  [
    'has machines of its own',
    withObjects(withoutPods(OPENSHIFT, 'etcd'), { nodes: [node('e')], pods: [pod('etcd', 'e')] }),
  ],
  ['is not seen, nor are the servers’ Pods', UNLABELLED],
])('a database that %s is joined to each API server', (_, facts) => {
  const { links } = sceneOf(snapshotOf(facts), { overlays: ['components'] });
  const joined = links.filter(({ from, state }) => from === 'etcd' && state === 'wire').map(({ to }) => to);
  expect(joined).toEqual(SERVERS.map((name) => `kube-apiserver/${name}`));
});

it('draws a scheduler without any known copy once, outside the nodes', () => {
  const scene = sceneOf(snapshotOf(UNLABELLED), { overlays: ['components'] });
  expect(scene.items.map(({ id }) => id).filter((id) => id.startsWith('kube-scheduler'))).toEqual(['kube-scheduler']);
  expect(legibilityProblems(scene)).toEqual([]);
});

it('puts no control plane into the nodes that a virtual cluster lists of its host', () => {
  const cluster = snapshotOf({ ...OPENSHIFT, pods: [], apiAddresses: ['192.0.2.9'] });
  const scene = sceneOf(cluster, { overlays: ['components'] });
  expect(wordsOf(itemIn(scene, 'frame/control-plane'))).toBe('Control plane place unknown');
  expect(scene.links.map(({ id }) => id)).toContain('etcd kube-apiserver');
  expect(JSON.stringify(cluster.architecture)).not.toContain('probably');
  expect(legibilityProblems(scene)).toEqual([]);
});

it('says where a cloud controller runs, also on a low map', () => {
  const cluster = snapshotOf(withCloudOn(SERVERS, OPENSHIFT));
  const scene = sceneOf(cluster, { overlays: ['components'], size: { width: 895, height: 280 } });
  expect(wordsOf(itemIn(scene, 'cloud-controller-manager'))).toMatch(/in Pods/);
});

it('does not call the database of a context empty', () => {
  const cluster = snapshotOf(KUBEADM, []);
  const hintOn = (one: ClusterSnapshot) => itemIn(sceneOf(one, { records: [] }), 'no-cards');
  expect(hintOn({ ...cluster, provider: 'sim' })).toBeDefined();
  expect(hintOn(cluster)).toBeUndefined();
});

it('counts the servers of a cluster without workers, which is drawn with one control plane', () => {
  const cluster = snapshotOf({ ...THREE_K3S_SERVERS, nodes: THREE_K3S_SERVERS.nodes!.slice(0, 3) }, appOn(['s1']));
  expect(wordsOf(itemIn(sceneOf(cluster), 'frame/control-plane'))).toBe('Control plane in k3s on 3 nodes');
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
