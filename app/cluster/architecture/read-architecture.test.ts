import { describe, expect, it } from 'vitest';
import type { Pod } from '../../contracts/k8s/index.ts';
import type { Facts } from './facts.ts';
import { readArchitecture } from './read-architecture.ts';
import {
  daemons,
  k3s,
  KUBEADM,
  lease,
  managed,
  node,
  ONE_NAMESPACE,
  pod,
  withObjects,
  withoutPods,
} from './testing.ts';

const MARKS = { working: '+', failing: '!', unknown: '?' };
const CRASHING = { waiting: 'CrashLoopBackOff' };
const CLOUD = 'cloud-controller-manager';
const CILIUM = daemons('cilium', ['a']);
const kubeadm = (more: Parameters<typeof withObjects>[1]): Facts => withObjects(KUBEADM, more);

const renamed = ({ metadata, spec, status }: Pod, name: string): Pod => ({
  metadata: { ...metadata, name: `${name}-cp`, namespace: name },
  spec: { ...spec!, hostNetwork: true },
  status,
});

/** Each place with the mark of its state: API server, etcd, scheduler, the two managers, kubelet, runtime, kube-proxy. */
const summaryOf = (facts: Facts, only?: string): string =>
  readArchitecture(facts)
    .components.filter(({ name }) => name === (only ?? name))
    .map(({ place, state }) => place + MARKS[state])
    .join(' ');

type Case = [title: string, facts: Facts, expected: string];

it.each<Case>([
  ['kubeadm', KUBEADM, 'pod+ pod+ pod+ pod+ absent? node+ node+ pod+'],
  ['no elections', { ...KUBEADM, leases: [] }, 'pod+ pod+ pod+ pod+ absent? node+ node+ pod+'],
  ['k3s', k3s(), 'node+ unknown+ node? node? node? node+ node+ node?'],
  ['a provider', managed(), 'outside+ outside+ outside+ outside+ outside+ node+ node+ pod+'],
  ['one namespace', ONE_NAMESPACE, 'unknown+ unknown+ unknown? unknown? unknown? unknown? unknown? unknown?'],
  [
    'no Leases in sight',
    { ...managed(), leases: undefined, nodeLeases: undefined },
    'unknown+ unknown+ unknown? unknown? unknown? node+ node+ pod+',
  ],
  ['a silent worker', kubeadm({ nodeLeases: [lease('a', 'a', 60)] }), 'pod+ pod+ pod+ pod+ absent? node! node? pod?'],
  [
    'a silent control plane node',
    kubeadm({ nodeLeases: [lease('cp', 'cp', 60)], pods: [pod('kube-scheduler', 'cp', CRASHING)] }),
    'pod+ pod+ pod+ pod+ absent? node! node? pod?',
  ],
  ['only stale Leases', { ...KUBEADM, now: KUBEADM.now + 600_000 }, 'pod+ pod+ pod? pod? absent? node? node? pod?'],
  [
    'no database',
    { ...KUBEADM, health: { code: 500, body: '[+]ping ok\n[-]etcd failed: reason withheld' } },
    'pod! pod! pod? pod? absent? node? node? pod?',
  ],
  ['a lost connection', { ...KUBEADM, outage: 'Lost.' }, 'pod? pod? pod? pod? absent? node? node? pod?'],
])('reads %s', (_, facts, expected) => expect(summaryOf(facts)).toBe(expected));

describe.each(
  Object.entries<Case[]>({
    etcd: [
      ['embedded in k3s', k3s({ roles: ['control-plane', 'etcd'] }), 'node+'],
      [
        'beside an app’s own',
        withObjects(managed(), { pods: [pod('etcd', 'a', { namespace: 'shop', owner: 'StatefulSet', ...CRASHING })] }),
        'outside+',
      ],
      [
        'on other machines',
        withoutPods(
          kubeadm({ pods: [pod('kube-apiserver', 'cp', { args: ['--etcd-servers=https://192.0.2.7:2379'] })] }),
          'etcd',
        ),
        'outside+',
      ],
      ['with hidden checks', { ...managed(), health: { code: 403, body: '' } }, 'outside?'],
    ],
    'kube-scheduler': [
      ['crashing', kubeadm({ pods: [pod('kube-scheduler', 'cp', CRASHING)] }), 'pod!'],
      ['ready, with a stale Lease', kubeadm({ leases: [lease('kube-scheduler', 'cp', 30)] }), 'pod!'],
      [
        'with a Lease from before elections ended',
        kubeadm({
          leases: [lease('kube-scheduler', 'cp', 900)],
          pods: [pod('kube-scheduler', 'cp', { args: ['--leader-elect=false'] })],
        }),
        'pod+',
      ],
      [
        'without its manifest',
        withoutPods(kubeadm({ leases: [lease('kube-scheduler', 'cp', 30)] }), 'kube-scheduler'),
        'unknown!',
      ],
      ['without its manifest or an election', withoutPods({ ...KUBEADM, leases: [] }, 'kube-scheduler'), 'unknown?'],
      [
        'at a provider, beside a crashing second one',
        withObjects(managed(), { pods: [pod('kube-scheduler', 'a', { owner: 'ReplicaSet', ...CRASHING })] }),
        'outside+',
      ],
      [
        'in a Deployment',
        withObjects(managed(), {
          pods: [pod('kube-scheduler', 'a', { owner: 'ReplicaSet' })],
          leases: [lease('kube-scheduler', 'a')],
        }),
        'pod+',
      ],
      [
        'under a distribution’s name',
        withoutPods(
          kubeadm({ pods: [renamed(pod('kube-scheduler', 'cp'), 'example-kube-scheduler')] }),
          'kube-scheduler',
        ),
        'pod+',
      ],
      ['as a service of a node', withObjects(managed(), { leases: [lease('kube-scheduler', 'a.example')] }), 'node+'],
      [
        'down at a provider',
        withObjects(managed(), { leases: [lease('kube-scheduler', 'elsewhere', 30)] }),
        'outside!',
      ],
    ],
    [CLOUD]: [
      ['with only a provider’s ID', kubeadm({ nodes: [node('a', { providerID: 'kind://a' })] }), 'unknown?'],
      ['with Pods out of sight', { ...KUBEADM, hasAllPods: false }, 'unknown?'],
      ['of an unknown provider', kubeadm({ pods: daemons(`example-${CLOUD}`, ['a']) }), 'pod+'],
      ['disabled in k3s', k3s({ k3sFlags: ['server', '--disable-cloud-controller'], providerID: '' }), 'absent?'],
    ],
    'container-runtime': [
      ['down', kubeadm({ nodes: [node('a', { ready: 'False', message: 'container runtime is down' })] }), 'node!'],
      [
        'without a network plugin',
        kubeadm({ nodes: [node('a', { ready: 'False', message: 'container runtime network not ready' })] }),
        'node?',
      ],
    ],
    'kube-proxy': [
      ['under Cilium', managed('cilium'), 'replaced+'],
      [
        'under a crashing Cilium',
        withObjects(managed('cilium'), { pods: daemons('cilium', ['b'], CRASHING) }),
        'replaced!',
      ],
      ['beside Cilium', withObjects(managed(), { pods: daemons('cilium', ['a', 'b']) }), 'pod+'],
      ['with Cilium on some nodes', { ...managed(), pods: CILIUM }, 'unknown?'],
      [
        'under kube-router',
        { ...managed(), pods: daemons('kube-router', ['a', 'b'], { args: ['--run-service-proxy=true'] }) },
        'replaced+',
      ],
      ['under kube-router with its defaults', managed('kube-router'), 'replaced+'],
      [
        'beside a kube-router that only routes',
        { ...managed(), pods: daemons('kube-router', ['a', 'b'], { args: ['--run-service-proxy=false'] }) },
        'unknown?',
      ],
      ['without any sign', withoutPods(KUBEADM, 'kube-proxy'), 'unknown?'],
      ['in k3s with Cilium and unknown flags', k3s({}, CILIUM), 'unknown?'],
      ['in k3s beside Cilium', k3s({ k3sFlags: ['server', '--disable-kube-proxy', 'false'] }, CILIUM), 'node?'],
      ['disabled in k3s for Cilium', k3s({ k3sFlags: ['server', '--disable-kube-proxy'] }, CILIUM), 'replaced+'],
    ],
  }),
)('%s', (name, cases) => {
  it.each(cases)('%s', (_, facts, expected) => expect(summaryOf(facts, name)).toBe(expected));
});

it('names the one instance that fails', () => {
  const { components } = readArchitecture(kubeadm({ pods: [pod('kube-scheduler', 'a', CRASHING)] }));
  expect(components.find(({ name }) => name === 'kube-scheduler')).toMatchObject({
    state: 'failing',
    evidence: 'Its Pod kube-scheduler-a reports CrashLoopBackOff.',
    command: 'kubectl describe pod kube-scheduler-a -n kube-system',
    onNodes: { a: { state: 'failing' }, cp: { state: 'working' } },
  });
});

it('says what is hidden only to those from whom it is', () => {
  expect(readArchitecture(KUBEADM).hidden).toBeUndefined();
  expect(readArchitecture(ONE_NAMESPACE).hidden).toContain('Nodes, Leases or the Pods of kube-system');
});
