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
const rules = [{ verbs: ['get', 'list'], resources: ['pods'] }];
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

it.each<[string, Fixture[]]>([
  ['none; allows get, list on pods', [role()]],
  ['none; grants reader to robot', [binding, role(), robot]],
  ['failed; grants nothing; no Role reader in its namespace', [binding, role('team'), robot]],
  ['failed; subject is missing; no ServiceAccount robot in its namespace', [binding, role()]],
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
    'waiting; Pending; prefers to spread by node, maxSkew 1, among nodes that accept it',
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
  ['waiting; wants 1, has 0; cannot create Pods', [make('apps/v1', 'ReplicaSet', 'web', refused)]],
  ['waiting; wants 1, has 0', [make('apps/v1', 'Deployment', 'repaired', refused)]],
  ['none', [make('example.com/v1', 'Deployment', 'custom', { status: { conditions: 7 } })]],
])('says %s', (expected, objects) => {
  const { health, status, rules = [] } = describeObject(objects[0]!, new Members(new PastObjects(objects)));
  expect([health, status, ...rules].filter(Boolean).join('; ')).toBe(expected);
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
