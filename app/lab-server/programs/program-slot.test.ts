import { once } from 'node:events';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import type { Launch, ProgramExit, RunningProgram } from '../../base/programs/launcher.ts';
import { HttpsKubeClient } from '../../cluster/kube-client/kube-client.ts';
import { DELIVERY, deployment, podSpec, TestLab } from '../testing.ts';
import { ProgramSlot, type Runner } from './program-slot.ts';

/** Its program is an API client that the test drives. */
class FakeRunner implements Runner {
  readonly name = 'mine.js';
  readonly messages: string[] = [];
  client: HttpsKubeClient | undefined;
  launch: Launch | undefined;
  starts = 0;

  start(launch: Launch): RunningProgram {
    const { files } = (this.launch = launch);
    const client = (this.client = new HttpsKubeClient(files['KUBECONFIG']!, new RealClock(), 'mine/1'));
    let end: (exit: ProgramExit) => void;
    this.starts++;
    const kill = (): void => {
      client.dispose();
      this.client = undefined;
      end({ code: 1, summary: 'was killed' });
    };
    return { exited: new Promise((resolve) => (end = resolve)), kill, probe: () => Promise.resolve('unknown') };
  }

  say = (message: string): void => void this.messages.push(message);
  end = this.say;
  finished = ({ summary }: ProgramExit): void => this.say(summary);
}

const PODS = '/api/v1/namespaces/default/pods';

let lab: TestLab;
let slot: ProgramSlot;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(1);
});
afterEach(async () => {
  await slot.close();
  await lab.close();
});

test('a program has its role’s rights, is named by Why and journeys, is slowed in a flood, and ends with its slot', async () => {
  slot = new ProgramSlot(lab.cluster, { replaces: 'kube-scheduler', clusterRoles: ['system:kube-scheduler'] });
  const runner = new FakeRunner();
  await lab.run('component stop kube-scheduler');
  slot.attach(runner);
  const client = await vi.waitUntil(() => runner.client, DELIVERY);
  const spec = { containers: [{ name: 'web', image: 'nginx' }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec };
  expect((await client.raw('POST', PODS, { body })).body).toContain('system:serviceaccount:kube-system:my-program');

  await lab.cluster.client.raw('POST', PODS, { body, headers: { 'user-agent': 'kubectl/1' } });
  const { journeys } = lab.context.explanations;
  expect(journeys.lastChange()?.ghosts[0]?.summary).toBe('Waiting for mine.js to find a node for Pod web.');
  await expect.poll(() => lab.rootCause('pod/web'), DELIVERY).toMatch(/^Your program mine.js has taken the place of/);
  await client.raw('POST', `${PODS}/web/binding`, { body: { metadata: { name: 'web' }, target: {} } });
  expect(journeys.lastChange()?.hops.at(-1)).toMatchObject({
    summary: expect.stringMatching(/^The API server refused a request of mine.js about Pod web/),
    reasons: [expect.stringContaining('target.name')],
  });
  const binding = { metadata: { name: 'web' }, target: { name: 'worker-1' } };
  await client.raw('POST', `${PODS}/web/binding`, { body: binding });
  expect(journeys.lastChange()?.hops).toContainEqual(
    expect.objectContaining({ from: 'program', summary: 'mine.js bound Pod web to worker-1.', inferred: true }),
  );

  // All requests arrive at the same moment, however slow this computer is.
  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => now.mockRestore());
  const answers = await Promise.all(Array.from({ length: 210 }, () => client.raw('GET', '/version')));
  now.mockRestore();
  expect(new Set(answers.map(({ code }) => code))).toEqual(new Set([200, 429]));
  expect(runner.messages.filter((message) => message.includes('slowed down'))).toHaveLength(1);

  slot.restart();
  await expect.poll(() => runner.starts, DELIVERY).toBe(2);
  await slot.close();
  expect(runner.client).toBeUndefined();
  expect(runner.messages.at(-1)).toBe('The workspace has closed, so mine.js was stopped.');
});

test('a program that creates objects without end is stopped', async () => {
  slot = new ProgramSlot(lab.cluster);
  const runner = new FakeRunner();
  slot.attach(runner);
  const client = await vi.waitUntil(() => runner.client, DELIVERY);
  // At the allowed rate, however slow this computer is.
  let time = performance.now();
  const now = vi.spyOn(performance, 'now').mockImplementation(() => time);
  onTestFinished(() => now.mockRestore());
  const body = { metadata: { generateName: 'more-' } };
  for (let count = 1; count <= 300; count++, time += 20) {
    expect(runner.client).toBeDefined();
    // The last one is killed before it has its answer.
    await client.raw('POST', '/api/v1/namespaces/default/configmaps', { body }).catch(() => {});
  }
  expect(runner.messages.at(-1)).toBe('created 300 objects within 30 seconds, so it was stopped');
  expect(runner.client).toBeUndefined();
});

test('the calls to a program’s webhook are hops between the request and its outcome, and Why names the program', async () => {
  slot = new ProgramSlot(lab.cluster, { clusterRoles: ['cluster-admin'], servesHttps: true });
  const runner = new FakeRunner();
  slot.attach(runner);
  const client = await vi.waitUntil(() => runner.client, DELIVERY);
  const { files, variables } = runner.launch!;
  const [cert = '', key] = [files['TLS_CERT_FILE'], files['TLS_KEY_FILE']];
  const server = createServer({ cert, key }, (incoming, outgoing) => {
    void json(incoming).then((review) => {
      const { uid, name } = (review as { request: { uid: string; name?: string } }).request;
      outgoing.end(JSON.stringify({ ...(review as object), response: { uid, allowed: name === 'good' } }));
    });
  });
  await once(server.listen(Number(variables['PORT']), '127.0.0.1'), 'listening');
  const webhook = {
    name: 'pods.example.com',
    clientConfig: { url: `https://127.0.0.1:${variables['PORT']}/`, caBundle: btoa(cert) },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations: ['CREATE'] }],
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
  };
  await client.raw('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
    body: { metadata: { name: 'mine' }, webhooks: [webhook] },
  });
  const hopsOfCreating = async (name: string): Promise<string[] | undefined> => {
    const headers = { 'user-agent': 'kubectl/1', 'kubectl-session': name, 'kubectl-command': name };
    await lab.cluster.client.raw('POST', PODS, { body: { metadata: { name }, spec: podSpec() }, headers });
    const { journeys } = lab.context.explanations;
    const { id } = journeys.list().find(({ command }) => command === name)!;
    return journeys
      .get(id)
      ?.frames.slice(0, 4)
      .map(({ from, to, badge }) => `${from} > ${to}: ${badge}`);
  };
  const called = ['you > kube-apiserver: create', 'kube-apiserver > program: webhook'];

  expect(await hopsOfCreating('good')).toEqual([
    ...called,
    'program > kube-apiserver: allowed',
    'kube-apiserver > kube-apiserver: allowed and valid',
  ]);
  expect(await hopsOfCreating('bad')).toEqual([
    ...called,
    'program > kube-apiserver: denied',
    'kube-apiserver > you: error (400)',
  ]);
  await lab.apply('default', deployment());
  await expect.poll(() => lab.rootCause('deployment/web'), DELIVERY).toMatch(/of your program mine.js: denied/);
  await once(server.close(), 'close');
  expect(await hopsOfCreating('late')).toEqual([
    ...called,
    'kube-apiserver > program: connection refused',
    'kube-apiserver > you: error (500)',
  ]);
});
