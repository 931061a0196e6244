// Faults that look alike to Kubernetes, as Why and the error help tell them apart.
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Node } from '../../contracts/k8s/index.ts';
import { nodeAddress } from '../../explain/request/hops.ts';
import { OPEN_GATE } from '../../lab-server/assistance.ts';
import { helpWith } from '../../lab-server/error-command.ts';
import { denyAll, deployment, manifest, podSpec, service, TestLab } from '../../lab-server/testing.ts';
import { onNode } from './design.ts';

const TIMEOUT = 'Unable to connect to the server: net/http: TLS handshake timeout';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

async function after(seconds: number, ...lines: string[]): Promise<void> {
  for (const line of lines) expect(await lab.run(line)).not.toMatch(/^lab:/);
  await lab.advance(seconds);
}

async function help(output: string, gate = OPEN_GATE): Promise<string> {
  const found = await helpWith({ commandLine: 'kubectl logs deploy/web', output }, { ...lab.context, gate });
  return `${found?.explanation} ${found?.cause} ${found?.fix}`;
}

test('a NotReady node is cut off, has a stopped kubelet, or has no power', async () => {
  const address = nodeAddress(lab.context.explanations.objects.get<Node>({ kind: 'Node', name: 'worker-1' })!);
  const output = `Error from server: Get "https://${address}:10250/containerLogs": dial tcp ${address}:10250: i/o timeout`;
  for (const [fault, repair, cause] of [
    ['network cut worker-1', 'network heal', 'worker-1 is cut off'],
    ['component stop kubelet/worker-1', 'component start kubelet/worker-1', 'kubelet on worker-1 is stopped'],
    ['node stop worker-1', 'node start worker-1', 'has no power'],
  ] as const) {
    await after(60, fault);
    expect(await lab.rootCause('node/worker-1')).toContain(cause);
    expect(await lab.rootCause('node/worker-2')).toBe('healthy');
    expect(await help(output)).toContain(cause);
    expect(await help(output, { ...OPEN_GATE, verdict: () => 'counts-as-help' })).not.toContain(cause);
    await after(60, repair);
    expect(await lab.rootCause('node/worker-1')).toBe('healthy');
  }
});

test('a silent API server is cut off, or has no power', async () => {
  await after(5, 'network cut control-plane');
  expect(await help(TIMEOUT)).toContain('control-plane is cut off');
  await after(5, 'network heal', 'node stop control-plane');
  expect(await help(TIMEOUT)).toMatch(/has no power.* lab node start control-plane$/);
  expect(await lab.rootCause('node/worker-1')).toMatch(/control-plane .*has no power/);
});

test('etcd loses its majority to stopped, dead and cut-off members', async () => {
  await lab.cluster.reset(new AbortController().signal, { etcdMembers: 3 });
  await after(30, 'clock pause');
  await lab.context.explanations.objects.sync();
  await after(5, 'component stop etcd/member-2');
  expect(await lab.rootCause('node/worker-1')).toBe('healthy');
  await after(5, 'network cut member-3');
  const cause = /no quorum.* 1 of 3 .*etcd on member-2 is stopped, member-3 is behind a network cut/;
  expect(await lab.rootCause('node/worker-1')).toMatch(cause);
  expect(await help('Error from server: etcdserver: request timed out')).toMatch(cause);
  await after(5, 'network heal', 'node stop member-3');
  expect(await lab.run('why')).toContain('no quorum');
  expect(await help(TIMEOUT)).toMatch(/no quorum.*member-3 has no power/);
});

test('a full etcd is full, and later only keeps its alarm', async () => {
  const { etcd } = lab.cluster.sim;
  const { quotaBytes } = etcd;
  etcd.quotaBytes = 100_000;
  await after(5);
  expect(await lab.run('why')).toContain('etcd has run out of space');
  expect(await lab.rootCause('node/worker-1')).toContain('database is full');
  etcd.quotaBytes = quotaBytes;
  expect(await help('error: etcdserver: mvcc: database space exceeded')).toContain('has space again');
});

test('a webhook is unreachable because of a policy, a cut or a dead machine', async () => {
  const webhook = {
    name: 'guard.example.test',
    clientConfig: { service: { namespace: 'default', name: 'web', port: 80 } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  const configuration = manifest('ValidatingWebhookConfiguration', 'guard', { webhooks: [webhook] });
  const target = 'validatingwebhookconfiguration/guard';
  async function expectCause(cause: RegExp): Promise<void> {
    expect(await lab.rootCause(target)).toMatch(cause);
    expect(await help('failed calling webhook "guard.example.test": context deadline exceeded')).toMatch(cause);
  }
  await lab.apply('default', deployment(), service(), configuration);
  await after(15, 'image add guard:v1');
  await expectCause(/nginx:1.27 answers no AdmissionReview/);
  await lab.apply('default', deployment({ image: 'guard:v1' }, onNode('worker-1')));
  await after(15);
  expect(await lab.rootCause(target)).toBe('healthy');
  await lab.apply('default', denyAll('Ingress'));
  await after(2);
  await expectCause(/NetworkPolicy deny .*the API server/);
  await after(2, 'network cut worker-1 control-plane');
  await expectCause(/worker-1 is cut off from control-plane/);
  await after(60, 'network heal', 'node stop worker-1');
  await expectCause(/has no power/);
});

test('CoreDNS loses its records only if it restarts without the API server', async () => {
  await lab.apply('default', deployment(), service());
  await after(15);
  await after(5, 'component stop kube-apiserver');
  expect(await lab.run('why service/web')).not.toContain('CoreDNS');
  for (const { engine } of lab.cluster.sim.nodes) {
    const servers = (await engine.listContainers()).filter(({ config }) => config.name === 'coredns');
    await Promise.all([...servers.map(({ id }) => engine.stopContainer(id, 0, [])), lab.advance(1)]);
  }
  await after(30);
  const chain = /not resolve[^]*CoreDNS .* has restarted[^]*Root cause: kube-apiserver is stopped/;
  expect(await lab.run('why service/web')).toMatch(chain);
  await lab.run('clock resume');
  expect(await lab.run('http web.default worker-1 --trace')).toMatch(chain);
});

test('a preemption leads to the new default class, with the priority that its victim had', async () => {
  const { status } = lab.context.explanations.objects.get<Node>({ kind: 'Node', name: 'worker-1' })!;
  const large = { resources: { requests: { cpu: `${Number(status?.allocatable?.['cpu']) * 600}m` } } };
  await lab.apply('default', deployment(large, {}, { replicas: 2 }));
  await after(15);
  await lab.apply('default', manifest('PriorityClass', 'medium', { value: 100, globalDefault: true }));
  await lab.apply('default', manifest('Pod', 'newcomer', { spec: podSpec(large) }));
  await after(60);
  expect(await lab.run('why deploy/web')).toMatch(
    /\(priority 0\) to make room .*\(priority 100\)[^]*Root cause: PriorityClass medium has globalDefault/,
  );
});
