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
  OPENSHIFT,
  pod,
  WITHOUT_ELECTIONS,
  withObjects,
  withoutPods,
} from './testing.ts';

const MARKS = { working: '+', failing: '!', unknown: '?' };
const CRASHING = { waiting: 'CrashLoopBackOff' };
const CLOUD = 'cloud-controller-manager';
const CILIUM = daemons('cilium', ['a']);
const NEW_AND_CRASHING = daemons('kube-vip', ['a'], { ...CRASHING, ageSeconds: 30 });
const kubeadm = (more: Parameters<typeof withObjects>[1]): Facts => withObjects(KUBEADM, more);

const renamed = ({ metadata, spec, status }: Pod, name: string): Pod => ({
  metadata: { ...metadata, name: `${name}-cp`, namespace: name },
  spec: { ...spec!, hostNetwork: true },
  status,
});

const DAY = 86_400;
const withLeftOver = (facts: Facts, ageSeconds: number, name = 'kube-scheduler'): Facts =>
  withObjects(facts, { leases: [lease(name, 'bootstrap', ageSeconds)] });
const UNDECIDED = pod('web', '', { owner: 'ReplicaSet', namespace: 'default' });

/** One static Pod with a container for each of three components, of which the scheduler's may crash. */
function sharedPod(scheduler: { waiting?: string } = {}): Facts {
  const parts = [
    pod('kube-apiserver', 'cp'),
    pod('kube-controller-manager', 'cp'),
    pod('kube-scheduler', 'cp', scheduler),
  ];
  const shared: Pod = {
    metadata: pod('master', 'cp').metadata,
    spec: { nodeName: 'cp', containers: parts.flatMap(({ spec }) => spec!.containers) },
    status: { ...parts[2]!.status, containerStatuses: parts.flatMap(({ status }) => status!.containerStatuses!) },
  };
  return { ...KUBEADM, pods: [shared] };
}

function operatorOf(component: string): Pod {
  const name = `cluster-${component}-operator`;
  const own = pod(name, 's1', { owner: 'ReplicaSet', namespace: name, hostNetwork: true });
  return { ...own, spec: { ...own.spec, containers: [{ name: `cluster-${component}` }] } };
}

/** Each place with the mark of its state: API server, etcd, scheduler, the two managers, kubelet, runtime, kube-proxy. */
const summaryOf = (facts: Facts, only?: string): string =>
  readArchitecture(facts)
    .components.filter(({ name }) => name === (only ?? name))
    .map(({ place, state }) => place + MARKS[state])
    .join(' ');

/** It looks managed, and the Endpoints kubernetes have one address. */
function advertising(apiAddress: string, addressOfNode: string): Facts {
  const own = node('a');
  const status = { ...own.status, addresses: [{ type: 'InternalIP', address: addressOfNode }] };
  return { ...withObjects(managed(), { nodes: [{ ...own, status }] }), apiAddresses: [apiAddress] };
}

type Case = [title: string, facts: Facts, expected: string];

it.each<Case>([
  ['kubeadm', KUBEADM, 'pod+ pod+ pod+ pod+ absent? node+ node+ pod+'],
  ['no elections', { ...KUBEADM, leases: [] }, 'pod+ pod+ pod+ pod+ absent? node+ node+ pod+'],
  ['k3s', k3s(), 'node+ unknown+ node? node? node? node+ node+ node?'],
  ['a provider', managed(), 'outside+ outside+ outside+ outside+ outside+ node+ node+ pod+'],
  [
    'a provider’s address',
    advertising('192.0.2.9', '192.0.2.1'),
    'outside+ outside+ outside+ outside+ outside+ node+ node+ pod+',
  ],
  [
    'a loopback address',
    advertising('127.0.0.1', '127.0.0.1'),
    'outside+ outside+ outside+ outside+ outside+ node+ node+ pod+',
  ],
  [
    'a node’s address',
    advertising('192.0.2.1', '192.0.2.1'),
    'node+ unknown+ unknown+ unknown+ unknown+ node+ node+ pod+',
  ],
  [
    'a node’s name',
    { ...managed('kube-proxy', ['192.0.2.1', 'b']), apiAddresses: ['192.0.2.1'] },
    'node+ unknown+ unknown+ unknown+ unknown+ node+ node+ pod+',
  ],
  ['OpenShift', OPENSHIFT, 'pod+ pod+ pod+ pod+ absent? node+ node+ replaced+'],
  ['a shared static Pod', sharedPod(), 'pod+ unknown+ pod+ pod+ absent? node+ node+ unknown?'],
  [
    'a shared Pod with a crashing scheduler',
    sharedPod(CRASHING),
    'pod+ unknown+ pod! pod+ absent? node+ node+ unknown?',
  ],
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
      ['in its own namespace, with the installer’s Lease', withLeftOver(OPENSHIFT, 900), 'pod+'],
      [
        'out of sight, with the installer’s Lease',
        withLeftOver({ ...OPENSHIFT, pods: [], hasAllPods: false }, 19 * DAY),
        'unknown?',
      ],
      ['that has placed a Pod since its Lease expired', withLeftOver(managed(), 900), 'unknown?'],
      [
        'for which a Pod has waited since',
        withLeftOver(withObjects(managed(), { pods: [UNDECIDED] }), 2 * DAY),
        'outside!',
      ],
      ['without its manifest for days', withLeftOver(withoutPods(KUBEADM, 'kube-scheduler'), 2 * DAY), 'unknown!'],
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
      ['with only its operator', withObjects(OPENSHIFT, { pods: [operatorOf(CLOUD)] }), 'absent?'],
      [
        'known only by its image',
        withObjects(managed(), {
          pods: [pod('ccm', 'a', { owner: 'ReplicaSet', image: `registry.example:5000/example-${CLOUD}:v1` })],
          leases: [lease(CLOUD, 'a')],
        }),
        'pod+',
      ],
      ['led from a node, perhaps by a Pod', withObjects(managed(), { leases: [lease(CLOUD, 'a')] }), 'unknown+'],
      ['removed long ago', withLeftOver(KUBEADM, 19 * DAY, CLOUD), 'absent?'],
      ['stopped a minute ago', withLeftOver(KUBEADM, 60, CLOUD), 'unknown!'],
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

const readingOf = (name: string, facts: Facts) => readArchitecture(facts).components.find((one) => one.name === name);

it.each<[string, Facts, boolean, string]>([
  ['kube-scheduler', WITHOUT_ELECTIONS, true, 'kube-proxy-a5x was given a node, and none is left waiting'],
  ['kube-scheduler', withObjects(WITHOUT_ELECTIONS, { pods: NEW_AND_CRASHING }), true, 'kube-proxy-a5x was given'],
  ['kube-controller-manager', WITHOUT_ELECTIONS, true, 'its DaemonSet controller created kube-proxy-a5x'],
  [CLOUD, WITHOUT_ELECTIONS, true, 'No node has the taint'],
  ['kube-proxy', k3s({}, daemons('kube-dns', ['a'])), true, 'Cluster DNS is ready'],
  ['kube-proxy', { ...KUBEADM, pods: daemons('kube-dns', ['a']) }, false, 'That is normal if'],
  ['kube-scheduler', withObjects(WITHOUT_ELECTIONS, { pods: [UNDECIDED] }), false, 'web-5x still waits'],
  ['kube-scheduler', withoutPods({ ...KUBEADM, leases: [] }, 'kube-scheduler'), false, 'Nothing shows its state.'],
  ['kube-scheduler', { ...WITHOUT_ELECTIONS, outage: 'Lost.' }, false, 'Lost.'],
])('says whether it is normal to see nothing of %s (%#)', (name, facts, isNormal, words) => {
  const reading = readingOf(name, facts)!;
  expect(reading.isNormal ?? false).toBe(isNormal);
  expect(reading.state).toBe('unknown');
  expect(reading.evidence).toContain(words);
});

it('claims no more than that it found no Pod', () => {
  expect(readingOf('kube-scheduler', managed())?.where).toContain('Orrery found no Pod');
});

it('offers no command that lists an empty kube-system', () => {
  const { components } = readArchitecture(withoutPods(OPENSHIFT, 'sdn'));
  expect(components.filter(({ command }) => command.includes('kube-system'))).toEqual([]);
});
