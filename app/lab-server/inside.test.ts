// What Look inside gets from a running cluster.
import { execFile } from 'node:child_process';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { ControlPlaneInside } from '../contracts/explain/inside.ts';
import { ControlPlaneReader } from '../explain/inside/control-plane.ts';
import { nodeFacts } from '../explain/inside/node-facts.ts';
import { podInside } from '../explain/inside/pod.ts';
import { runOnNode } from '../grading/checks/on-node.ts';
import { DELIVERY, manifest, podSpec, script, TestLab } from './testing.ts';

const KUBECTL = path.resolve('.cache/tools', process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');

let lab: TestLab;
beforeAll(async () => {
  lab = await TestLab.start();
}, 120_000);
afterAll(() => lab.close());
// The tests share one cluster.
beforeEach(() => setDisposableTracker(undefined));

async function afterKubectl(line: string): Promise<ControlPlaneInside> {
  const env = { HOME: lab.folder, KUBECONFIG: lab.cluster.kubeconfigPath };
  await new Promise((resolve) => execFile(KUBECTL, line.split(' '), { env }, resolve));
  await lab.advance(2);
  return new ControlPlaneReader(lab.cluster, lab.context.explanations.journeys).read();
}

test('a request names the gate that refused it, or the rule that allowed it', async () => {
  const [refused] = (await afterKubectl('get pods --as=jane')).requests;
  expect(refused).toMatchObject({ code: 403, refusal: { gate: 'authorization' }, permission: undefined });
  await afterKubectl('create role reader --verb=get,list --resource=pods');
  await afterKubectl('create rolebinding readers --role=reader --user=jane');
  const [allowed, binding] = (await afterKubectl('get pods --as=jane')).requests;
  expect(allowed).toMatchObject({ request: 'GET pods', code: 200, isAdmin: false, refusal: undefined });
  expect(allowed?.permission).toEqual({
    subject: 'User jane',
    source: 'RoleBinding readers',
    role: 'Role reader',
    rule: 'get, list on pods',
  });
  expect(binding?.isAdmin).toBe(true);
}, 60_000);

test('the learner’s curl is shown, and that of a check is not', async () => {
  await lab.apply('gates', manifest('Pod', 'visitor', { spec: podSpec({ image: 'nginx:1.27' }) }));
  await lab.advance(20);
  const { journeys } = lab.context.explanations;
  const line = 'exec -n gates visitor -- curl -ks https://kubernetes.default/api/v1/nodes';
  const mark = { terminal: 1, commandLine: `kubectl ${line}`, startedAt: Date.now() };
  journeys.mark(mark);
  await afterKubectl(line);
  journeys.mark({ ...mark, endedAt: Date.now() - 1 });
  const run = 'curl -k https://control-plane:6443/api/v1/secrets | grep -q Forbidden';
  expect(await runOnNode({ node: 'worker-1', run }, lab)).toMatchObject({ code: 0 });
  const [latest] = new ControlPlaneReader(lab.cluster, journeys).read().requests;
  expect(latest).toMatchObject({ request: 'GET nodes', code: 403 });
}, 60_000);

test('a write reaches its watchers, and a controller closes the gap', async () => {
  const { requests, write, reconciles } = await afterKubectl('create deployment web --image=nginx:1.27 --replicas=3');
  expect(requests[0]?.receivers).toEqual(['kube-controller-manager']);
  expect(write?.label).toBe('put /registry/deployments/default/web');
  const counted = reconciles.find(({ gap }) => gap);
  expect(counted).toMatchObject({
    title: 'ReplicaSet controller',
    gap: { wanted: 3, actual: 0 },
    writes: { 'create Pod': 3 },
  });
  expect(counted?.event).toMatch(/^ADDED replicaset web-/);
}, 60_000);

test('a warning belongs to admission only if admission gave it', async () => {
  await afterKubectl('create namespace strict');
  await afterKubectl('label namespace strict pod-security.kubernetes.io/warn=restricted');
  const [warned] = (await afterKubectl('run lax -n strict --image=nginx:1.27')).requests;
  expect(warned?.code).toBe(201);
  expect(warned?.warning).toContain('would violate PodSecurity');
  const [deprecated] = (await afterKubectl('get endpoints')).requests;
  expect(deprecated?.request).toBe('GET endpoints');
  expect(deprecated?.warning).toBeUndefined();
}, 60_000);

test('a Pod shows its processes and the names of its files, never their contents', async () => {
  const container = { ...script('sleep 9999'), volumeMounts: [{ name: 'keys', mountPath: '/keys' }] };
  const spec = podSpec(container, { volumes: [{ name: 'keys', secret: { secretName: 'keys' } }] });
  await lab.apply(
    'shop',
    manifest('Secret', 'keys', { stringData: { password: 'sesame' } }),
    manifest('Pod', 'vault', { spec }),
  );
  await lab.advance(20);
  const read = (): ReturnType<typeof podInside> =>
    podInside(lab.context.explanations, { kind: 'Pod', namespace: 'shop', name: 'vault' });
  await expect
    .poll(async () => (await read())?.volumes[0], DELIVERY)
    .toMatchObject({ type: 'secret', files: ['password'] });
  const inside = await read();
  const [first] = inside!.containers[0]!.running!.processes;
  expect(first?.pid).toBe(1);
  expect(first?.nodePid).toBeGreaterThan(1);
  expect(JSON.stringify(inside)).not.toContain('sesame');
}, 60_000);

test('a file follows its ConfigMap, a variable stays, and no value of a Secret shows', async () => {
  const container = {
    ...script('sleep $(CODE) & sleep $(cat /both/code | cut -c2-)'),
    envFrom: [{ configMapRef: { name: 'app' } }, { secretRef: { name: 'door' } }],
    env: [
      { name: 'MODE', valueFrom: { configMapKeyRef: { name: 'app', key: 'mode' } } },
      { name: 'CODE', valueFrom: { secretKeyRef: { name: 'door', key: 'code' } } },
      { name: 'URL', value: 'db://$(CODE)' },
    ],
    readinessProbe: { exec: { command: ['sh', '-c', 'echo $CODE; false'] } },
    volumeMounts: [
      { name: 'app', mountPath: '/app' },
      { name: 'app', mountPath: '/single', subPath: 'mode' },
      { name: 'both', mountPath: '/both' },
    ],
  };
  const volumes = [
    { name: 'app', configMap: { name: 'app' } },
    { name: 'both', projected: { sources: [{ configMap: { name: 'app' } }, { secret: { name: 'door' } }] } },
  ];
  const sources = (data: object, secret: object) => [
    manifest('ConfigMap', 'app', { data }),
    manifest('Secret', 'door', { data: secret }),
  ];
  const read = async () => {
    const inside = await podInside(lab.context.explanations, { kind: 'Pod', namespace: 'given', name: 'app' });
    expect(JSON.stringify(inside ?? {})).not.toContain('87654');
    return Object.fromEntries(inside?.containers[0]!.settings.map((one) => [one.name ?? one.type, one]) ?? []);
  };
  const pod = manifest('Pod', 'app', { spec: podSpec(container, { volumes, securityContext: { runAsUser: 2000 } }) });
  await lab.apply('given', ...sources({ mode: 'old' }, { code: btoa('987654') }), pod);
  await lab.advance(20);
  await expect.poll(read, DELIVERY).toMatchObject({
    MODE: { asked: 'old', actual: 'old', state: 'current' },
    code: { source: { kind: 'Secret' }, state: 'current' },
    URL: { actual: 'db://$(CODE)' },
    user: { key: 'runAsUser', actual: '2000' },
    account: { asked: 'default', actual: 'token mounted' },
  });

  // The key moves to the ConfigMap, while the container still has the Secret's value under that name.
  await lab.apply('given', ...sources({ mode: 'new', code: 'public' }, { other: btoa('x') }));
  await lab.advance(0.1);
  await expect
    .poll(read, DELIVERY)
    .toMatchObject({ code: { asked: 'public', state: 'outdated' }, CODE: { missing: 'key' } });
  await lab.advance(100);
  expect(await read()).toMatchObject({
    MODE: { asked: 'new', state: 'outdated' },
    '/app/mode': { actual: 'new', state: 'current' },
    '/single': { actual: 'old', state: 'outdated', follows: false },
  });
}, 60_000);

test('the cloud’s controllers are told from the others', async () => {
  const { cloud, reconciles } = await afterKubectl('create service loadbalancer front --tcp=80');
  expect(cloud?.reconciles[0]).toMatchObject({ loop: 'service-lb-controller', object: { name: 'front' } });
  expect(reconciles.map(({ loop }) => loop)).not.toContain('service-lb-controller');
}, 60_000);

test('a cluster whose machines cannot be read still tells what its API knows of a node', async () => {
  const { explanations } = lab.context;
  const apiOnly = { objects: explanations.objects, cluster: { capability: () => undefined } };
  const { api, machine } = await nodeFacts(apiOnly as unknown as typeof explanations, 'control-plane', 'pods');
  expect(machine).toHaveProperty('unreadable');
  expect(api).toHaveProperty(
    'pods',
    expect.arrayContaining([expect.objectContaining({ pod: 'kube-system/etcd-control-plane', isMirror: true })]),
  );
});
