// Small clusters, each with only what sets its arrangement apart.
import type { Lease, Node, Pod } from '../../contracts/k8s/index.ts';
import { nameOf, SYSTEM, type Facts } from './facts.ts';

const NOW = Date.UTC(2026, 0, 1);
const ago = (seconds: number): string => new Date(NOW - seconds * 1_000).toISOString();

interface NodeTraits {
  readonly roles?: readonly string[];
  readonly version?: string;
  readonly providerID?: string;
  readonly k3sFlags?: readonly string[];
  readonly ready?: string;
  readonly message?: string;
}

export function node(name: string, traits: NodeTraits = {}): Node {
  const { roles = [], version = 'v1.34.0', providerID, k3sFlags, ready = 'True', message } = traits;
  const labels = Object.fromEntries(roles.map((role) => [`node-role.kubernetes.io/${role}`, '']));
  return {
    metadata: { name, labels, annotations: k3sFlags && { 'k3s.io/node-args': JSON.stringify(k3sFlags) } },
    spec: { providerID },
    status: {
      conditions: [{ type: 'Ready', status: ready, message }],
      nodeInfo: { kubeletVersion: version, containerRuntimeVersion: 'containerd://2.1.4' },
    },
  } as unknown as Node;
}

interface PodTraits {
  readonly namespace?: string;
  readonly owner?: string;
  readonly waiting?: string;
  readonly args?: readonly string[];
  readonly image?: string;
  readonly hostNetwork?: boolean;
  readonly ageSeconds?: number;
}

export function pod(program: string, host: string, traits: PodTraits = {}): Pod {
  const { namespace = SYSTEM, owner = 'Node', waiting, args, image, hostNetwork, ageSeconds = 600 } = traits;
  const state = waiting ? { waiting: { reason: waiting } } : { running: { startedAt: ago(600) } };
  return {
    metadata: {
      name: `${program}-${owner === 'Node' ? host : `${host}5x`}`,
      namespace,
      creationTimestamp: ago(ageSeconds),
      labels: { [owner === 'Node' ? 'component' : 'k8s-app']: program },
      ownerReferences: [{ kind: owner }],
    },
    spec: { nodeName: host, hostNetwork, containers: [{ name: program, args, image }] },
    status: {
      conditions: [{ type: 'Ready', status: waiting ? 'False' : 'True' }],
      containerStatuses: [{ name: program, ready: !waiting, state }],
    },
  } as unknown as Pod;
}

export const daemons = (program: string, hosts: readonly string[], traits: PodTraits = {}): Pod[] =>
  hosts.map((host) => pod(program, host, { owner: 'DaemonSet', ...traits }));

/** A node's Lease has its holder's name. */
export const lease = (name: string, host: string, ageSeconds = 1): Lease => ({
  metadata: { name },
  spec: { holderIdentity: `${host}_1`, renewTime: ago(ageSeconds), leaseDurationSeconds: name === host ? 40 : 15 },
});

export const ONE_NAMESPACE: Facts = { now: NOW, health: { code: 200, body: '[+]ping ok\n[+]etcd ok\n' } };

function cluster(nodes: Node[], pods: Pod[], leases: Lease[]): Facts {
  const nodeLeases = nodes.map((one) => lease(nameOf(one), nameOf(one)));
  return { ...ONE_NAMESPACE, nodes, pods, hasAllPods: true, leases, nodeLeases };
}

const ELECTED = ['kube-scheduler', 'kube-controller-manager'];

export const KUBEADM = cluster(
  [node('cp', { roles: ['control-plane'] }), node('a')],
  [...['etcd', 'kube-apiserver', ...ELECTED].map((name) => pod(name, 'cp')), ...daemons('kube-proxy', ['cp', 'a'])],
  ELECTED.map((name) => lease(name, 'cp')),
);

export const k3s = (traits: NodeTraits = {}, pods: Pod[] = []): Facts =>
  cluster(
    [node('a', { roles: ['control-plane'], version: 'v1.34.1+k3s1', providerID: 'k3s://a', ...traits })],
    pods,
    [],
  );

export const managed = (proxy = 'kube-proxy', hosts = ['a', 'b']): Facts =>
  cluster(
    hosts.map((name) => node(name, { providerID: `example://${name}` })),
    daemons(proxy, hosts),
    [...ELECTED, 'cloud-controller-manager'].map((name) => lease(name, 'elsewhere')),
  );

const SERVERS = ['s1', 's2', 's3'];
const K3S_VERSION = 'v1.34.1+k3s1';

export const THREE_K3S_SERVERS = cluster(
  [
    ...SERVERS.map((name) => node(name, { roles: ['control-plane', 'etcd'], version: K3S_VERSION })),
    node('a', { version: K3S_VERSION }),
  ],
  [],
  [lease('kube-scheduler', 's2')],
);

/** Its masters have only the old label, each component has a namespace, and kube-system holds no Pod. */
export const OPENSHIFT = cluster(
  [...SERVERS.map((name) => node(name, { roles: ['master'] })), node('a')],
  [
    ...['etcd', 'kube-apiserver', ...ELECTED].flatMap((name) =>
      SERVERS.map((host) => pod(name, host, { namespace: `openshift-${name}`, hostNetwork: true })),
    ),
    ...daemons('sdn', [...SERVERS, 'a'], { namespace: 'openshift-sdn' }).map((one) => ({
      ...one,
      metadata: { ...one.metadata, labels: { app: 'sdn' } },
    })),
  ],
  [],
);

/** A provider that shows no Lease of its scheduler and controller manager. */
export const WITHOUT_ELECTIONS: Facts = { ...managed(), leases: [apiServerLease('elsewhere')] };

export function apiServerLease(host: string): Lease {
  const labels = { 'apiserver.kubernetes.io/identity': 'kube-apiserver', 'kubernetes.io/hostname': host };
  return { ...lease('apiserver', host), metadata: { name: `apiserver-${host}`, labels } };
}

type Lists = Pick<Facts, 'nodes' | 'pods' | 'leases' | 'nodeLeases'>;

/** Adds these objects, each in place of one with its name. */
export function withObjects(facts: Facts, more: Lists): Facts {
  const merged = <T extends Node | Pod | Lease>(old: readonly T[] = [], added: readonly T[] = []): T[] => [
    ...new Map([...old, ...added].map((one) => [nameOf(one), one])).values(),
  ];
  return {
    ...facts,
    nodes: merged(facts.nodes, more.nodes),
    pods: merged(facts.pods, more.pods),
    leases: merged(facts.leases, more.leases),
    nodeLeases: merged(facts.nodeLeases, more.nodeLeases),
  };
}

export const withoutPods = (facts: Facts, program: string): Facts => ({
  ...facts,
  pods: facts.pods?.filter((one) => !nameOf(one).startsWith(program)),
});
