import { expect, test } from 'vitest';
import type { Scope } from '../../contracts/explain/scope.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import { refOf, type ObjectSource } from '../objects/object-source.ts';
import type { Diagnosed } from './diagnosed.ts';
import { buildGraph } from './graph.ts';

type Fixture = Stored<KubeObject>;

/** `make('Deployment.apps', 'web', { spec })` */
function make(qualified: string, name: string, body: object = {}, metadata: object = {}): Fixture {
  const [kind = '', ...group] = qualified.split('.');
  const apiVersion = group.length > 0 ? `${group.join('.')}/v1` : 'v1';
  return {
    apiVersion,
    kind,
    metadata: { name, namespace: 'default', uid: name, resourceVersion: '1', creationTimestamp: '', ...metadata },
    ...body,
  };
}

function graphOf(objects: Fixture[], scope: Scope = { showSystem: false }, forbiddenKind = '', diagnosed?: Diagnosed) {
  const list = (kind: string, namespace?: string) =>
    objects.filter((object) => object.kind === kind && (!namespace || object.metadata.namespace === namespace));
  const source = {
    all: () => objects,
    list,
    get: ({ kind, namespace, name }) => list(kind, namespace).find(({ metadata }) => metadata.name === name),
    knows: (kind) => kind !== forbiddenKind,
    cells: () => ({}),
  } as ObjectSource;
  const { nodes, edges } = buildGraph(source, scope, diagnosed);
  const nameOf = (id: string) => nodes.find((node) => node.id === id)!.ref.name;
  return {
    nodes,
    verbs: edges.map(({ verbs }) => verbs),
    edges: edges.map(({ from, relation, to, state }) => `${nameOf(from)} ${relation} ${nameOf(to)}: ${state}`).sort(),
    broken: nodes.filter(({ isMissing }) => isMissing).map(({ ref, status }) => `${ref.kind} ${ref.name}: ${status}`),
  };
}

const labels = { app: 'web' };
const pod = (container: object = {}, spec: object = {}) =>
  make('Pod', 'p', { spec: { containers: [container], ...spec } }, { labels });
const service = (spec: object = {}) =>
  make('Service', 'svc', { spec: { selector: labels, ports: [{ port: 80 }], ...spec } });
const ingress = (number: number) =>
  make('Ingress.networking.k8s.io', 'in', { spec: { defaultBackend: { service: { name: 'svc', port: { number } } } } });
const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name, controller: true }] });

test('links an Ingress, a Service and owners to Pods', () => {
  const podMeta = { labels: { ...labels, 'pod-template-hash': 'x' }, ...ownedBy('ReplicaSet', 'web-x') };
  const { edges, nodes } = graphOf([
    ingress(80),
    service(),
    make(
      'EndpointSlice.discovery.k8s.io',
      's',
      { endpoints: [{ targetRef: { name: 'a', uid: 'a' } }] },
      { labels: { 'kubernetes.io/service-name': 'svc' } },
    ),
    make('Site.example.com', 'site', { status: { conditions: 'not a list' } }),
    make('Deployment.apps', 'web', { spec: { template: {} } }, ownedBy('Site', 'site')),
    make('ReplicaSet.apps', 'web-x', {}, ownedBy('Deployment', 'web')),
    make('Pod', 'a', {}, podMeta),
    make('Pod', 'b', {}, podMeta),
  ]);
  expect(edges).toEqual([
    'in routes svc: active',
    'site owns web: active',
    'svc routes a: active',
    'svc routes b: inactive',
    'web owns web-x: active',
    'web-x owns a: active',
    'web-x owns b: active',
  ]);
  expect(nodes.filter(({ workload }) => workload === 'default/Deployment/web')).toHaveLength(4);
});

test.each<[string, Fixture[]]>([
  ['Pod No matching Pods: selector app=shopp matches no Pod', [pod(), service({ selector: { app: 'shopp' } })]],
  ['Service svc: does not exist', [ingress(80)]],
  ['Port svc:81: Service svc has no port 81', [pod(), service(), ingress(81)]],
  [
    'Gateway edge: does not exist',
    [make('HTTPRoute.gateway.networking.k8s.io', 'r', { spec: { parentRefs: [{ name: 'edge' }] } })],
  ],
  ['Secret s: does not exist', [pod({}, { volumes: [{ name: 'v', secret: { secretName: 's' } }] })]],
  [
    'PersistentVolumeClaim d: does not exist',
    [pod({}, { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'd' } }] })],
  ],
  ['StorageClass fast: does not exist', [make('PersistentVolumeClaim', 'd', { spec: { storageClassName: 'fast' } })]],
  [
    'ServiceAccount bot: does not exist',
    [make('Deployment.apps', 'web', { spec: { template: pod({}, { serviceAccountName: 'bot' }) } })],
  ],
  [
    'Deployment w: does not exist',
    [make('HorizontalPodAutoscaler.autoscaling', 'h', { spec: { scaleTargetRef: { kind: 'Deployment', name: 'w' } } })],
  ],
  [
    'Pod No matching Pods: selector app=web matches no Pod',
    [make('NetworkPolicy.networking.k8s.io', 'n', { spec: { podSelector: { matchLabels: labels } } })],
  ],
  [
    'Role r: does not exist',
    [
      make('RoleBinding.rbac.authorization.k8s.io', 'b', {
        roleRef: { kind: 'Role', name: 'r' },
        subjects: [{ kind: 'User', name: 'u' }],
      }),
    ],
  ],
])('reports %s', (reason, objects) => {
  expect(graphOf(objects).broken).toEqual([reason]);
});

test.each([
  ['True', 'idle', 'inactive'],
  ['False', 'failed', 'broken'],
])('beside a Pod whose Ready is %s, a missing pull Secret is %s', (ready, health, state) => {
  const containerStatuses = [{ ready: ready === 'True', state: { running: {} } }];
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: ready }], containerStatuses };
  const { nodes, edges } = graphOf([{ ...pod({}, { imagePullSecrets: [{ name: 's' }] }), status } as Fixture]);
  expect(nodes.find(({ isMissing }) => isMissing)?.health).toBe(health);
  expect(edges).toEqual([`p uses s: ${state}`]);
});

test("does not miss a key of a Secret, whose data a real cluster's watch leaves out", () => {
  const reader = pod({ env: [{ valueFrom: { secretKeyRef: { name: 's', key: 'password' } } }] });
  expect(graphOf([reader, make('Secret', 's')]).broken).toEqual([]);
});

test('raises no alarm for optional references, Services without selectors or kinds it may not list', () => {
  const reader = pod({ envFrom: [{ configMapRef: { name: 'c', optional: true } }, { secretRef: { name: 's' } }] });
  const { broken, edges } = graphOf([reader, service({ selector: undefined })], undefined, 'Secret');
  expect(broken).toEqual([]);
  expect(edges).toEqual(['p uses s: active']);
});

test('raises no alarm for the unused subjects of built-in bindings', () => {
  const body = { roleRef: { kind: 'Role', name: 'r' }, subjects: [{ kind: 'ServiceAccount', name: 'kube-scheduler' }] };
  const binding = make('RoleBinding.rbac.authorization.k8s.io', 'system::leader-locking', body);
  expect(graphOf([binding, make('Role.rbac.authorization.k8s.io', 'r')]).broken).toEqual([]);
});

test('hides system objects until asked, and filters by namespace', () => {
  const objects = [
    pod(),
    make('Service', 'kubernetes'),
    make('Pod', 'dns', {}, { namespace: 'kube-system' }),
    make('Pod', 'q', {}, { namespace: 'shop' }),
  ];
  const names = (scope: Scope) => graphOf(objects, scope).nodes.map(({ ref }) => ref.name);
  expect(names({ showSystem: false })).toEqual(['p', 'q']);
  expect(names({ showSystem: false, namespace: 'shop' })).toEqual(['q']);
  expect(names({ showSystem: true })).toEqual(['dns', 'kubernetes', 'p', 'q']);
});

test('an arrow says each way in which a Pod uses a ConfigMap', () => {
  const configMap = { name: 'c' };
  const reader = pod({ envFrom: [{ configMapRef: configMap }] }, { volumes: [{ name: 'v', configMap }] });
  expect(graphOf([reader, make('ConfigMap', 'c')]).verbs).toEqual([['mounts', 'reads env']]);
});

test('contains no Secret value', () => {
  const { nodes } = graphOf([make('Secret', 's', { data: { password: 'c2VjcmV0' } })]);
  expect(nodes[0]!.rules).toEqual(['1 key']);
  expect(JSON.stringify(nodes)).not.toContain('c2VjcmV0');
});

test('tells the revisions of a Deployment apart by image and number', () => {
  const revision = (number: number) => ({ annotations: { 'deployment.kubernetes.io/revision': String(number) } });
  const spec = (tag: string) => ({ containers: [{ image: `registry.example/team/shop:${tag}` }] });
  const replicaSet = (number: number) =>
    make(
      'ReplicaSet.apps',
      `web-${number}`,
      { spec: { template: { spec: spec(`v${number}`) } } },
      { ...revision(number), ...ownedBy('Deployment', 'web') },
    );
  const { nodes } = graphOf([
    make('Deployment.apps', 'web', { spec: { template: {} } }, revision(10)),
    replicaSet(9),
    replicaSet(10),
    make('Pod', 'web-9-a', { spec: spec('v9') }, ownedBy('ReplicaSet', 'web-9')),
  ]);
  expect(nodes.map(({ ref, image, detail }) => [ref.name, image, detail])).toEqual([
    ['web', undefined, undefined],
    ['web-9', 'shop:v9', 'rev 9'],
    ['web-9-a', 'shop:v9', undefined],
    ['web-10', 'shop:v10', 'rev 10'],
  ]);
});

test('marks what Why reports, and draws what a NetworkPolicy blocks', () => {
  const policy = make('NetworkPolicy.networking.k8s.io', 'deny', { spec: { policyTypes: ['Ingress', 'Egress'] } });
  const node = make(
    'Node',
    'worker-1',
    { status: { conditions: [{ type: 'Ready', status: 'True' }] } },
    { namespace: undefined },
  );
  const diagnosed = {
    flags: [ingress(80), node].map((object) => ({
      object: refOf(object),
      tone: 'bad' as const,
      brief: 'has a fault',
      summary: 'It is broken.',
      isCounted: true,
      cause: 'A fault.',
    })),
    blocked: [{ from: refOf(ingress(80)), to: refOf(service()) }, { from: refOf(service()) }],
  };
  const { nodes, edges } = graphOf(
    [ingress(80), service(), pod(), policy, node],
    undefined,
    'EndpointSlice',
    diagnosed,
  );
  expect(edges).toEqual(['in routes svc: blocked', 'svc routes p: blocked']);
  expect(
    nodes.filter(({ cause }) => cause).map(({ ref, health, status }) => `${ref.name} ${health}: ${status}`),
  ).toEqual(['in failed: has no address', 'worker-1 failed: It is broken.']);
  expect(nodes.find(({ ref }) => ref.kind === 'Pod')?.isolation).toEqual(['ingress', 'egress']);
  expect(nodes.find(({ ref }) => ref.name === 'deny')?.rules).toEqual([
    'selects all Pods here',
    'allows no ingress',
    'allows no egress',
  ]);
});

test('draws the cluster-scoped objects that have a card on the map', () => {
  const madeBy = (manager: string) => ({ namespace: undefined, managedFields: [{ manager }] });
  const { nodes } = graphOf([
    make('PriorityClass.scheduling.k8s.io', 'standard', { value: 9 }, madeBy('kubectl-create')),
    make('PriorityClass.scheduling.k8s.io', 'system-node-critical', { value: 99 }, madeBy('kube-apiserver')),
    make('StorageClass.storage.k8s.io', 'standard', {}, madeBy('kubectl-client-side-apply')),
    make('Node', 'labelled', {}, madeBy('kubectl-label')),
  ]);
  expect(nodes.map(({ ref }) => ref.name)).toEqual(['standard']);
});

test('a warning makes an object amber, and a fault that only Why sees makes it red', () => {
  const settings = make('ConfigMap', 'settings');
  const flag = { object: refOf(settings), brief: 'Flux undid an edit', summary: 'Flux undid a change.' };
  const drawn = (tone: 'warning' | 'bad') =>
    graphOf([settings], undefined, '', { blocked: [], flags: [{ ...flag, tone }] }).nodes[0];
  expect(drawn('warning')).toMatchObject({
    health: 'warning',
    briefStatus: 'Flux undid an edit',
    warning: flag.summary,
  });
  expect(drawn('bad')).toMatchObject({ health: 'failed', status: flag.summary });
});

test('an object that waits keeps its words, and turns red once Why has found a fault', () => {
  const waiting = make('Deployment.apps', 'web', { spec: { replicas: 1, template: {} }, status: {} });
  const drawn = (...tones: ('warning' | 'bad')[]) => {
    const flags = tones.map((tone) => ({ object: refOf(waiting), tone, brief: 'brief', summary: 'No such image.' }));
    return graphOf([waiting], undefined, '', { blocked: [], flags }).nodes[0];
  };
  expect(drawn()).toMatchObject({ health: 'waiting' });
  expect(drawn('warning')).toMatchObject({ health: 'warning', status: `brief · ${drawn()!.status}` });
  expect(drawn('bad')).toEqual({ ...drawn(), health: 'failed' });
});
