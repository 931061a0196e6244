import { afterEach, beforeEach, expect, it } from 'vitest';
import { runCheck, type CheckContext } from '../grading/checks/index.ts';
import { denyAll, deployment, manifest, service, TestLab } from './testing.ts';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(3);
  await lab.run('snapshot save fresh');
});
afterEach(() => lab.close());

it('cuts and heals nodes and zones, and rewinds the faults with the cluster', async () => {
  expect(await lab.run('network cut nope')).toContain(
    'control-plane, worker-1, worker-2, worker-3, zone/orrery-1a, zone/orrery-1b',
  );
  expect(await lab.run('network cut worker-1 worker-1')).toContain('cannot be cut off from itself');
  expect(await lab.run('node stop')).toContain('usage');
  await lab.run('network cut worker-1 zone/orrery-1a');
  await lab.run('network cut worker-3');
  await lab.run('network cut zone/orrery-1b');
  expect(await lab.run('network heal worker-2')).toBe(
    'worker-1 is cut off from control-plane.\nworker-3 is cut off from everything else.\n',
  );
  await lab.run('node stop control-plane');
  expect(await lab.run('component start kube-apiserver')).toContain('lab node start control-plane');
  await lab.run('back fresh');
  expect(JSON.parse(await lab.run('network --json'))).toEqual({ cuts: [] });
  await lab.run('back undo');
  expect(await lab.run('node')).toMatch(/control-plane +off/);
  const check = { machine: { name: 'zone/orrery-1a', power: 'on', cutOff: false } } as const;
  expect(await runCheck(check, { cluster: lab.cluster } as unknown as CheckContext)).toMatchObject({
    passed: false,
    observed:
      'control-plane powered off and cut off, worker-1 powered on and cut off, worker-2 powered on and connected',
  });
});

async function addWebhook(image: string): Promise<void> {
  await lab.apply('guard', deployment({ image }, { nodeName: 'worker-1' }), service());
  await lab.advance(15);
  const webhook = {
    name: 'guard.example.test',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    timeoutSeconds: 2,
    clientConfig: { service: { namespace: 'guard', name: 'web', port: 80 } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
  };
  await lab.apply('guard', manifest('ValidatingWebhookConfiguration', 'guard', { webhooks: [webhook] }));
}

async function createSecret(): Promise<string> {
  const request = { path: '/api/v1/namespaces/default/secrets', body: { metadata: { generateName: 's' } }, cause: [] };
  const result = lab.cluster.sim
    .adminTransport()
    .send({ method: 'POST', ...request })
    .then(
      () => 'admitted',
      (error: Error) => error.message,
    );
  await lab.advance(3);
  return result;
}

it('calls a webhook through cuts, power, endpoints and NetworkPolicies', async () => {
  await lab.run('image add guard:v1');
  await addWebhook('guard:v1');
  expect(await createSecret()).toBe('admitted');
  await lab.run('network cut worker-1 control-plane');
  expect(await createSecret()).toMatch(/failed calling webhook.*context deadline exceeded/);
  await lab.run('network heal');
  await lab.run('node stop worker-1');
  await lab.advance(70);
  expect(await createSecret()).toMatch(/failed calling webhook.*connection refused/);
  await lab.run('node start worker-1');
  await lab.advance(30);
  expect(await createSecret()).toBe('admitted');
  await lab.apply('guard', denyAll('Ingress'));
  await lab.advance(3);
  expect(await createSecret()).toContain('context deadline exceeded');
});

it('finds that a plain web server is no webhook, and that a NetworkPolicy blocks metrics-server', async () => {
  await addWebhook('nginx:1.27');
  expect(await createSecret()).toContain('server gave HTTP response to HTTPS client');
  const metrics = async (): Promise<number> =>
    (await lab.cluster.client.raw('GET', '/apis/metrics.k8s.io/v1beta1/nodes')).code;
  await lab.advance(30);
  expect(await metrics()).toBe(200);
  await lab.apply('kube-system', denyAll('Ingress'));
  await lab.advance(40);
  expect(await metrics()).toBe(503);
});
