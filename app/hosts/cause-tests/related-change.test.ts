// "Last related change" names the command that wrote what the cause is about, or none.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DELIVERY, deployment, manifest, podSpec, script, service, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';
import { FILL_DISK } from './design.ts';

const CORE = '/api/v1/namespaces/default';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
  await lab.run('clock pause');
});
afterEach(() => lab.close());

const kubectl =
  (name: string, method: 'POST' | 'PATCH' | 'DELETE', path: string, body?: object) => async (): Promise<void> => {
    const type = method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json';
    const sender = { 'user-agent': 'kubectl/v1.35.2', 'kubectl-session': name, 'kubectl-command': name };
    const { code } = await lab.cluster.client.raw(method, path, { headers: { ...sender, 'content-type': type }, body });
    expect(code).toBeLessThan(300);
  };
const create = (container = {}, pod = {}) => kubectl('create', 'POST', DEPLOYMENTS, deployment(container, pod));
const patch = (name: string, spec: object) => kubectl(name, 'PATCH', `${DEPLOYMENTS}/web`, { spec });
const set = (name: string, fields: object) =>
  patch(name, { template: { spec: { containers: [{ name: 'app', ...fields }] } } });
const expose = (spec = {}) => kubectl('expose', 'POST', `${CORE}/services`, service(spec));
const stopContainer = () => typeOnNode(lab.cluster.sim, 'crictl stop $(crictl ps --name app -q)', 1, 1_000);

const onWorker = (line: string) => () => typeOnNode(lab.cluster.sim, line, 1, 1_000);
const onNode = (name: string, patch: object) => kubectl(name, 'PATCH', '/api/v1/nodes/worker-1', patch);
const onService = (name: string, spec: object) => kubectl(name, 'PATCH', `${CORE}/services/web`, { spec });
const annotate = kubectl('annotate', 'PATCH', `${DEPLOYMENTS}/web`, { metadata: { annotations: { team: 'a' } } });

const TYPO = { image: 'nginxx:1.27' };
const SETTINGS = { envFrom: [{ configMapRef: { name: 'settings' } }] };
const CLAIM = manifest('PersistentVolumeClaim', 'data', {
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});
const MOUNTS = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };

test.each<[string, string, string | undefined, (() => Promise<unknown>)[]]>([
  ['a wrong image', 'deploy/web', 'set image', [create(), set('set image', TYPO)]],
  ['a wrong image, and a new Service', 'svc/web', 'create', [create(TYPO), expose()]],
  ['a command that fails at once', 'deploy/web', 'create', [create(script('echo error; exit 1'))]],
  ['a ConfigMap that never existed', 'deploy/web', 'create', [create(SETTINGS)]],
  [
    'a deleted ConfigMap, and a later rollout',
    'deploy/web',
    'delete',
    [
      kubectl('create configmap', 'POST', `${CORE}/configmaps`, manifest('ConfigMap', 'settings')),
      create(SETTINGS),
      kubectl('delete', 'DELETE', `${CORE}/configmaps/settings`),
      set('set env', { env: [{ name: 'A', value: 'b' }] }),
    ],
  ],
  [
    'a wrong image, and a new variable',
    'deploy/web',
    undefined,
    [create(TYPO), set('set env', { env: [{ name: 'A' }] })],
  ],
  ['a wrong image, and more replicas', 'deploy/web', undefined, [create(TYPO), patch('scale', { replicas: 3 })]],
  [
    'a wrong selector, and a new label',
    'svc/web',
    undefined,
    [
      expose({ selector: { app: 'wbe' } }),
      kubectl('label', 'PATCH', `${CORE}/services/web`, { metadata: { labels: { team: 'a' } } }),
    ],
  ],
  ['a changed selector', 'svc/web', 'select', [create(), expose(), onService('select', { selector: { app: 'wbe' } })]],
  [
    'a wrong selector, and another type',
    'svc/web',
    undefined,
    [create(), expose({ selector: { app: 'wbe' } }), onService('patch', { type: 'NodePort' })],
  ],
  [
    'a stuck rollout, an annotation and a new variable',
    'deploy/web',
    undefined,
    [create(), set('set image', TYPO), annotate, set('set env', { env: [{ name: 'A' }] })],
  ],
  [
    'a full disk, and a removed taint',
    'node/worker-1',
    undefined,
    [onWorker(FILL_DISK), onNode('taint', { spec: { taints: [] } })],
  ],
  [
    'a cordon, and a full disk',
    'node/worker-1',
    undefined,
    [onNode('cordon', { spec: { unschedulable: true } }), onWorker(FILL_DISK)],
  ],
  [
    'a stopped kubelet',
    'node/worker-1',
    'lab component stop kubelet/worker-1',
    [() => lab.run('component stop kubelet/worker-1')],
  ],
  [
    'a broken configuration, and a restart of the kubelet',
    'node/worker-1',
    undefined,
    [
      onWorker('rm /var/lib/kubelet/config.yaml'),
      () => lab.run('component stop kubelet/worker-1'),
      () => lab.run('component start kubelet/worker-1'),
    ],
  ],
  ['deleted Pods', 'svc/web', undefined, [create(), expose(), kubectl('delete', 'DELETE', `${DEPLOYMENTS}/web`)]],
  ['a container that was stopped on its node', 'deploy/web', undefined, [create(), stopContainer, stopContainer]],
  [
    'a claim that a Pod still uses',
    'pvc/data',
    undefined,
    [
      kubectl('create claim', 'POST', `${CORE}/persistentvolumeclaims`, CLAIM),
      kubectl('run', 'POST', `${CORE}/pods`, manifest('Pod', 'web', { spec: podSpec({}, MOUNTS) })),
      kubectl('delete', 'DELETE', `${CORE}/persistentvolumeclaims/data`),
    ],
  ],
])('after %s, Why on %s names %s', async (_, target, command, steps) => {
  for (const step of steps) {
    await step();
    await lab.advance(20);
  }
  await expect.poll(async () => (await lab.why(target)).verdict, DELIVERY).toBe('broken');
  expect((await lab.why(target)).changedBy).toBe(command);
});
