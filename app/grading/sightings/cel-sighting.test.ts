import { expect, test } from 'vitest';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { withIntegers } from '../checks/expression.ts';
import { celSighting } from './cel-sighting.ts';
import { partialSighting } from './partial-sighting.ts';

const object = (name: string, rest: object, metadata: object = {}) => ({
  metadata: { name, namespace: 'default', ...metadata },
  ...rest,
});
const READY = { conditions: [{ type: 'Ready', status: 'True' }] };

function podOfWeb(hash: string, createdAt: string, memory: string, status: object) {
  const spec = { nodeName: 'worker-1', containers: [{ name: 'app', resources: { limits: { memory } } }] };
  return object(
    `web-${hash}-abcde`,
    { spec, status },
    {
      generateName: `web-${hash}-`,
      creationTimestamp: createdAt,
      labels: { 'pod-template-hash': hash },
      ownerReferences: [{ kind: 'ReplicaSet', name: `web-${hash}` }],
    },
  );
}

const CONTAINER = {
  name: 'app',
  image: 'nginx:1.26',
  args: ['a', 'b c'],
  env: [
    { name: 'MODE', value: 'fast' },
    { name: 'VERSON', value: 'v2' },
  ],
  readinessProbe: { httpGet: { port: 81 }, periodSeconds: 10 },
};
const WEB = object('web', {
  spec: {
    replicas: 2,
    strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 3, maxUnavailable: '25%' } },
    template: { metadata: { labels: { app: 'web', teir: 'front' } }, spec: { containers: [CONTAINER] } },
  },
  status: { replicas: 3, updatedReplicas: 1, availableReplicas: 2 },
});
const WAITING = { containerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }] };
const OBJECTS = withIntegers({
  deployments: [WEB],
  pods: [podOfWeb('old', '2026-01-01', '1Gi', READY), podOfWeb('new', '2026-01-02', '64Mi', WAITING)],
  nodes: [
    { metadata: { name: 'worker-1' }, spec: { unschedulable: true }, status: { nodeInfo: { kubeletVersion: 'v1.1' } } },
  ],
  services: [object('web', { spec: { clusterIP: '10.0.0.1', ports: [{ port: 80, targetPort: 80 }] } })],
  secrets: [object('login', { data: { word: 'c2VjcmV0' } }, { annotations: { copy: 'c2VjcmV0' } })],
  configmaps: [object('settings', { data: { greting: 'hello' } })],
  persistentvolumeclaims: [
    object(
      'notes',
      { spec: { storageClassName: 'standart' }, status: { phase: 'Pending' } },
      { labels: { 'app.kubernetes.io/name': 'notes', 'statefulset.kubernetes.io/pod-name': 'notes-0' } },
    ),
  ],
  jobs: [object('once', {}, { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' } })],
  poddisruptionbudgets: [object('any', { spec: { minAvailable: 2 } })],
  httproutes: [object('web', { status: { conditions: [{ type: 'Accepted', status: 'False', reason: 'NoParent' }] } })],
}) as Record<string, unknown>;

const ofWeb = (condition: string): string => `deployments.exists(d, named(d, 'default', 'web') && ${condition})`;
const ofContainer = (condition: string): string => ofWeb(`d.spec.template.spec.containers.exists(c, ${condition})`);
const ofNode = (condition: string): string => `nodes.exists(n, n.metadata.name == 'worker-1' && ${condition})`;
const ofSecret = (condition: string): string => `secrets.exists(s, named(s, 'default', 'login') && ${condition})`;

test.each([
  [ofNode('!n.spec.?unschedulable.orValue(false)'), 'Node `worker-1` has `unschedulable: true`.'],
  [ofNode('!has(n.spec.unschedulable)'), 'Node `worker-1` has `unschedulable: true`.'],
  [ofNode("n.status.nodeInfo.kubeletVersion == 'v9'"), 'Node `worker-1` reports `nodeInfo.kubeletVersion: v1.1`.'],
  [
    ofWeb("rolledOut(d) && string(d.spec.strategy.rollingUpdate.maxSurge).matches('^9')"),
    'Deployment `web` has `strategy.rollingUpdate.maxSurge: 3`.',
  ],
  [ofContainer('c.readinessProbe.httpGet.port == 9'), 'Deployment `web` has `readinessProbe.httpGet.port: 81`.'],
  [ofContainer('size(c.args) == 9'), 'Deployment `web` has `args: [a, "b c"]`.'],
  [ofContainer("c.args.exists(a, a == '9')"), 'Deployment `web` has `args: [a, "b c"]`.'],
  [
    ofContainer("c.env.exists(e, e.name == 'MODE' && e.value == '9')"),
    'Deployment `web` has `value: fast` for `MODE` under `env`.',
  ],
  [
    ofContainer("c.env.exists(e, e.name == 'VERSION')"),
    'Deployment `web` has `name: MODE` and `name: VERSON` under `env`.',
  ],
  [
    ofWeb("labelled(d.spec.template, 'tier', '9')"),
    'The Pod template of Deployment `web` has only the labels `app=web` and `teir=front`.',
  ],
  [
    "persistentvolumeclaims.exists(c, named(c, 'default', 'notes') && labelled(c, 'tier', '9'))",
    'PersistentVolumeClaim `notes` has only the label `app.kubernetes.io/name=notes`, besides what Kubernetes sets.',
  ],
  [ofWeb("labelled(d.spec.template, 'app', '9')"), 'The Pod template of Deployment `web` has the label `app=web`.'],
  ["deployments.all(d, d.metadata.name != 'web' || d.spec.replicas == 9)", 'Deployment `web` has `replicas: 2`.'],
  [
    "pods.exists(p, podOf(p, 'default', 'web') && ready(p) && quantity(p.spec.containers[0].resources.limits.memory) > quantity('9Gi'))",
    'A Pod of `web` has `resources.limits.memory: 64Mi`.',
  ],
  [
    "size(pods.filter(p, podOf(p, 'default', 'web') && ready(p))) == 9",
    'This check counts 1 Pod. Pod `web-new-abcde` is not ready (CrashLoopBackOff).',
  ],
  [
    "persistentvolumeclaims.exists(c, c.status.phase == 'Bound')",
    'PersistentVolumeClaim `notes` reports `phase: Pending`. It has `storageClassName: standart`.',
  ],
  ['poddisruptionbudgets.exists(b, b.spec.minAvailable == 9)', 'PodDisruptionBudget `any` has `minAvailable: 2`.'],
  [
    "configmaps.exists(c, named(c, 'default', 'settings') && c.data.greeting == '9')",
    'ConfigMap `settings` has only the key `greting`.',
  ],
  [
    "httproutes.exists(r, r.status.conditions.exists(c, c.type == 'Accepted' && c.status == 'True'))",
    'HTTPRoute `web` reports `Accepted: False` (`NoParent`).',
  ],
  [ofSecret("s.data.wort == '9'"), 'Secret `login` has only the key `word`.'],
  [
    ofNode("n.status.nodeInfo.kubeletVersion == 'v9' && !has(n.spec.unschedulable)"),
    'Node `worker-1` reports `nodeInfo.kubeletVersion: v1.1`.',
  ],
])('%s is told with the value that was found', (expression, detail) => {
  expect(celSighting(expression, OBJECTS).detail).toBe(detail);
});

test.each([
  ['absent', ofWeb('d.spec.?minReadySeconds.orValue(0) == 5')],
  ['absent, in a list', ofContainer("c.?volumeMounts.orValue([]).exists(m, m.mountPath == '/a')")],
  ['a default', ofContainer('c.readinessProbe.periodSeconds == 5')],
  [
    'a default that follows another field',
    'services.exists(s, s.spec.ports[0].port == 80 && s.spec.ports[0].targetPort == 9)',
  ],
  ['assigned', "services.exists(s, named(s, 'default', 'web') && s.spec.clusterIP == 'None')"],
  [
    'a default, in the closest way',
    ofWeb("(d.spec.replicas == 0 || d.spec.replicas == 2 && d.spec.strategy.type == 'Recreate')"),
  ],
  [
    "kubectl's own",
    "jobs.exists(j, j.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'] == '9')",
  ],
  ["in a Secret's data", ofSecret("s.data.word == '9'")],
  ["in a Secret's annotation", ofSecret("s.metadata.annotations.copy == '9'")],
  ['of an object that may not be meant', 'deployments.exists(d, d.spec.replicas == 9)'],
])('a field that is %s is left out', (_, expression) => {
  const { detail, fallback } = celSighting(expression, OBJECTS);
  expect(detail).toBeUndefined();
  expect(fallback).toMatch(/this/);
});

test('the object of a finding is known, so that Why can be offered on it', () => {
  expect(celSighting(ofWeb('rolledOut(d)'), OBJECTS).objects?.[0]).toEqual({
    kind: 'Deployment',
    namespace: 'default',
    name: 'web',
  });
});

test('a partial object is followed into the entry of a list that it names', () => {
  const containers = [{ name: 'app', env: [{ name: 'MODE', value: 'slow' }] }];
  const wanted = { kind: 'Deployment', metadata: { name: 'web' }, spec: { template: { spec: { containers } } } };
  const found = { kind: 'Deployment', ...WEB } as unknown as KubeObject;
  expect(partialSighting(wanted, [found]).detail).toBe('Deployment `web` has `value: fast` for `MODE` under `env`.');
});
