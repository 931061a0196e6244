import { expect, it } from 'vitest';
import { buildGraph } from '../graph/graph.ts';
import { storedRecords } from './records.ts';
import { PastObjects } from '../replay/past-objects.ts';
import { clusterOf, sceneOf } from '../../shared/map/testing.ts';
import { describeObject } from '../../cluster/descriptions/index.ts';
import { Members } from '../../cluster/descriptions/members.ts';

const RBAC = 'rbac.authorization.k8s.io/v1';
const make = (apiVersion: string, kind: string, name: string, body = {}, namespace = 'default') => ({
  apiVersion,
  kind,
  metadata: { name, namespace, uid: `${kind}/${name}`, resourceVersion: '1', creationTimestamp: '' },
  ...body,
});
type Fixture = ReturnType<typeof make>;
const rules = [{ verbs: ['get', 'list'], apiGroups: [''], resources: ['pods'] }];
const role = (namespace?: string) => make(RBAC, 'Role', 'reader', { rules }, namespace);
const robot = make('v1', 'ServiceAccount', 'robot');
const binding = make(RBAC, 'RoleBinding', 'reads', {
  roleRef: { kind: 'Role', name: 'reader' },
  subjects: [{ kind: 'ServiceAccount', name: 'robot' }],
});
const request = (type: string, certificate?: string) =>
  make('certificates.k8s.io/v1', 'CertificateSigningRequest', 'jane', {
    status: { conditions: [{ type, status: 'True' }], certificate },
  });
const pod = (spec: object) => make('v1', 'Pod', 'p', { spec: { containers: [], ...spec } });
const refused = { spec: { template: {} }, status: { conditions: [{ type: 'ReplicaFailure', status: 'True' }] } };
const preference = { matchExpressions: [{ key: 'disk', operator: 'In', values: ['nvme'] }] };
const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'front' } } };
const NETWORKING = 'networking.k8s.io/v1';
const policy = (port: object) =>
  make(NETWORKING, 'NetworkPolicy', 'dns', {
    spec: { podSelector: { matchLabels: { app: 'db' } }, policyTypes: ['Egress'], egress: [{ ports: [port] }] },
  });
const cart = { path: '/cart', pathType: 'Exact', backend: { service: { name: 'web', port: { number: 80 } } } };
const ingress = make(NETWORKING, 'Ingress', 'shop', {
  spec: { ingressClassName: 'edge', rules: [{ host: 'shop.test', http: { paths: [cart] } }] },
});

it.each<[string, Fixture[]]>([
  ['none; allows get, list on pods in the core group', [role()]],
  ['none; grants Role reader to ServiceAccount robot', [binding, role(), robot]],
  ['idle; grants nothing; no Role reader in its namespace', [binding, role('team'), robot]],
  ['idle; subject is missing; no ServiceAccount robot in its namespace', [binding, role()]],
  ['waiting; Approved; waits for its signer', [request('Approved')]],
  ['ready; Approved, Issued', [request('Approved', 'PEM')]],
  ['failed; Denied; gets no certificate', [request('Denied')]],
  [
    'none; max memory 1Gi per Pod',
    [make('v1', 'LimitRange', 'l', { spec: { limits: [{ type: 'Pod', max: { memory: '1Gi' } }] } })],
  ],
  ['waiting; Pending', [pod({ tolerations: [{ key: 'node.kubernetes.io/not-ready', tolerationSeconds: 300 }] })]],
  [
    'waiting; Pending; tolerates gpu=yes:NoSchedule',
    [pod({ tolerations: [{ key: 'gpu', value: 'yes', effect: 'NoSchedule' }] })],
  ],
  [
    'waiting; Pending; prefers a node with disk in (nvme)',
    [pod({ affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ preference }] } } })],
  ],
  [
    'waiting; Pending; must not share a node with app=front',
    [pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } })],
  ],
  [
    'waiting; Pending; prefers to spread app=front by node, maxSkew 1, among nodes that accept it',
    [
      pod({
        topologySpreadConstraints: [
          { ...term, maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway', nodeTaintsPolicy: 'Honor' },
        ],
      }),
    ],
  ],
  [
    'waiting; Pending; RuntimeClass gvisor; AppArmor profile own',
    [
      pod({
        runtimeClassName: 'gvisor',
        securityContext: { appArmorProfile: { localhostProfile: 'overridden' } },
        containers: [{ securityContext: { appArmorProfile: { localhostProfile: 'own' } } }],
      }),
    ],
  ],
  ['none; selects app=db; allows egress to anyone on 53/TCP', [policy({ port: 53 })]],
  ['none; selects app=db; allows egress to anyone on 53/UDP', [policy({ port: 53, protocol: 'UDP' })]],
  ['waiting; has no address; shop.test exactly /cart to web:80; class edge', [ingress]],
  [
    'waiting; Pending; tolerates team.test/gpu=*',
    [pod({ tolerations: [{ key: 'team.test/gpu', operator: 'Exists' }] })],
  ],
  ['waiting; wants 1, has 0; cannot create Pods', [make('apps/v1', 'ReplicaSet', 'web', refused)]],
  ['waiting; wants 1, has 0', [make('apps/v1', 'Deployment', 'repaired', refused)]],
  ['none', [make('example.com/v1', 'Deployment', 'custom', { status: { conditions: 7 } })]],
])('says %s', (expected, objects) => {
  const { health, status, rules = [] } = describeObject(objects[0]!, new Members(new PastObjects(objects)));
  expect([health, status, ...rules].filter(Boolean).join('; ')).toBe(expected);
});

const selector = { app: 'web' };
const template = { spec: { containers: [] } };

it.each<[kind: string, base: object, ...variants: object[]]>([
  [`${RBAC} Role`, { rules }, { rules: [{ ...rules[0], apiGroups: ['apps'] }] }],
  [
    `${RBAC} RoleBinding`,
    { roleRef: { kind: 'Role', name: 'reader' }, subjects: [{ kind: 'User', name: 'robot' }] },
    { subjects: [{ kind: 'Group', name: 'robot' }] },
    { roleRef: { kind: 'ClusterRole', name: 'reader' } },
  ],
  [
    'v1 Service',
    { spec: { selector, ports: [{ port: 80 }] } },
    { spec: { selector, ports: [{ port: 81 }] } },
    { spec: { selector, ports: [{ port: 80, targetPort: 81 }] } },
    { spec: { selector, ports: [{ port: 80, protocol: 'UDP' }] } },
    { spec: { selector, ports: [{ port: 80 }], internalTrafficPolicy: 'Local' } },
  ],
  [
    'v1 PersistentVolumeClaim',
    { spec: {} },
    { spec: { accessModes: ['ReadWriteMany'] } },
    { spec: { storageClassName: 'fast' } },
  ],
  [
    'v1 PersistentVolume',
    { spec: {} },
    { spec: { volumeMode: 'Block' } },
    { spec: { persistentVolumeReclaimPolicy: 'Retain' } },
  ],
  ['storage.k8s.io/v1 StorageClass', {}, { provisioner: 'nfs' }, { volumeBindingMode: 'WaitForFirstConsumer' }],
  ['v1 ResourceQuota', { spec: {} }, { spec: { scopes: ['BestEffort'] } }],
  ['v1 Secret', {}, { type: 'kubernetes.io/tls' }, { immutable: true }],
  ['scheduling.k8s.io/v1 PriorityClass', { value: 1 }, { preemptionPolicy: 'Never' }],
  ['policy/v1 PodDisruptionBudget', { spec: {} }, { spec: { selector: { matchLabels: selector } } }],
  ['batch/v1 Job', { spec: { template } }, { spec: { template, parallelism: 0 } }],
  ['batch/v1 CronJob', { spec: {} }, { spec: { concurrencyPolicy: 'Forbid' } }, { spec: { timeZone: 'Asia/Tokyo' } }],
  [
    'apps/v1 StatefulSet',
    { spec: { template } },
    { spec: { template, updateStrategy: { rollingUpdate: { partition: 2 } } } },
  ],
  ['apps/v1 DaemonSet', { spec: { template } }, { spec: { template, updateStrategy: { type: 'OnDelete' } } }],
])('gives each %s that behaves differently its own words', (type, base, ...variants) => {
  const [apiVersion = '', kind = ''] = type.split(' ');
  const members = new Members(new PastObjects([role(), make(RBAC, 'ClusterRole', 'reader', {}, '')]));
  const cards = [{}, ...variants].map((variant) =>
    describeObject(make(apiVersion, kind, 'one', { ...base, ...variant }), members),
  );
  expect(new Set(cards.map(({ rules }) => String(rules))).size).toBe(cards.length);
});

it('does not take a role that cannot be listed for a missing one', () => {
  expect(describeObject(binding, new Members({ list: () => [], knows: () => false })).health).toBe('none');
});

it.each([
  binding,
  make('v1', 'ConfigMap', 'settings', { data: { greeting: 'hello' } }),
  make('apps/v1', 'Deployment', 'web', { spec: { template: pod({ nodeSelector: { disk: 'ssd' } }) } }),
  make('v1', 'Service', 'web', { spec: { clusterIP: '10.96.0.2', selector: { app: 'web' } } }),
])('the map and Objects say the same of a $kind', (object) => {
  const source = new PastObjects([object]);
  const scope = { showSystem: false };
  const { wanted, services } = source.cluster();
  const state = { records: storedRecords(source, scope), subject: [object.kind] };
  const card = sceneOf({ ...clusterOf(1, []), wanted, services }, state).items.find(({ shape }) => shape === 'card')!;
  const { health, status, rules } = buildGraph(source, scope).nodes[0]!;
  expect(card.state ?? 'none').toBe(health);
  expect(rules).toHaveLength(1);
  for (const words of [status, ...rules!]) expect(card.label).toContain(words);
});
