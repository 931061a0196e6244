// With three control plane nodes, Why and the error help name the node that fails, and blame no other.
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runOnNode } from '../../grading/checks/on-node.ts';
import { OPEN_GATE } from '../../lab-server/assistance.ts';
import { helpWith } from '../../lab-server/error-command.ts';
import { manifest, podSpec, TestLab } from '../../lab-server/testing.ts';
import { manifestsOf } from './design.ts';

const NODES = ['control-plane', 'control-plane-2', 'control-plane-3'];
const CLOSED = 'Unable to connect to the server: EOF';
const TIMEOUT = 'Unable to connect to the server: context deadline exceeded';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate(2, { controlPlanes: 3, zones: 3 });
  await lab.run('clock pause');
});
afterEach(async () => {
  await lab.close();
  // The streams of its watches close in the next turn.
  await setImmediate();
});

async function after(seconds: number, ...faults: string[]): Promise<void> {
  for (const fault of faults) expect(await lab.run(fault)).not.toMatch(/^lab:/);
  await lab.advance(seconds);
}

async function help(
  output: string,
  { flags = '', node = undefined as string | undefined, gate = OPEN_GATE } = {},
): Promise<string> {
  const found = await helpWith({ commandLine: `kubectl get pods ${flags}`, output, node }, { ...lab.context, gate });
  return `${found?.explanation} ${found?.cause}`;
}

async function onSecondNode(run: string): Promise<void> {
  const ran = runOnNode({ node: 'control-plane-2', run }, lab);
  await lab.advance(30);
  expect(await ran).toMatchObject({ code: 0 });
}

test('a standby is healthy', async () => {
  const answers = await Promise.all(NODES.map((node) => lab.run(`why pod/kube-scheduler-${node} -n kube-system`)));
  expect(answers.filter((answer) => /running and ready.*standby/.test(answer))).toHaveLength(2);
  expect(answers.filter((answer) => answer.includes('holds the Lease'))).toHaveLength(1);
  expect((await lab.context.explanations.why.tones()).problems).toEqual([]);
  expect(await help(CLOSED)).not.toContain('control-plane');
});

test.each([
  ['component stop kube-apiserver/control-plane', 'kube-apiserver on control-plane is stopped'],
  ['component stop etcd/control-plane', 'etcd on control-plane is stopped'],
])('after "%s", only that node is to blame', async (fault, cause) => {
  await after(10, fault);
  expect(await lab.rootCause('node/control-plane')).toContain(cause);
  expect(await help(CLOSED)).toMatch(new RegExp(`may have gone.*${cause}`));
  expect(await help(CLOSED, { gate: { ...OPEN_GATE, verdict: () => 'counts-as-help' } })).not.toContain(cause);
  await after(80);
  expect(await lab.rootCause('node/control-plane')).toContain(cause);
  expect(await lab.rootCause('node/control-plane-2')).toBe('healthy');
  expect(await lab.rootCause('node/worker-1')).toBe('healthy');
});

test('a node without power is to blame until it has booted, however often', async () => {
  for (let boot = 0; boot < 2; boot++) {
    await after(10, 'node stop control-plane');
    expect(await lab.rootCause('node/control-plane')).toContain('control-plane has no power');
    expect(await lab.rootCause('node/worker-1')).toBe('healthy');
    await after(45, 'node start control-plane');
  }
  expect((await lab.context.explanations.why.tones()).problems).toEqual([]);
});

test('an expired certificate is to blame until its server has restarted with a new one', async () => {
  const restart = 'crictl stop $(crictl ps --name kube-apiserver -q)';
  const request = 'openssl req -new -key apiserver.key -subj /CN=kube-apiserver';
  const sign = 'openssl x509 -req -CA ca.crt -CAkey ca.key -days 0 -out apiserver.crt';
  await onSecondNode(`cd /etc/kubernetes/pki; ${request} | ${sign}; ${restart}`);
  expect(await lab.rootCause('node/control-plane-2')).toMatch(/expired certificate.*Renew it/);
  expect(await lab.rootCause('node/control-plane')).toBe('healthy');
  await onSecondNode('kubeadm certs renew apiserver');
  const refusal =
    'Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid';
  expect(await help(refusal)).toMatch(/only some requests.*on control-plane-2.*not been restarted/);
  await onSecondNode(restart);
  expect(await lab.rootCause('node/control-plane-2')).toBe('healthy');
});

test('a broken manifest is named with its node and its error', async () => {
  await onSecondNode('sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml');
  expect(await lab.rootCause('node/control-plane-2')).toMatch(/on control-plane-2 fails to start.*secure-prot/);
  await after(60);
  expect(await lab.rootCause('pod/kube-apiserver-control-plane-2 -n kube-system')).toContain('secure-prot');
  expect(await lab.rootCause('node/control-plane-2')).toContain('secure-prot');
});

test('a missing manifest is not blamed on the silence that it causes', async () => {
  await onSecondNode('rm /etc/kubernetes/manifests/kube-apiserver.yaml');
  await after(60);
  expect(await help(CLOSED)).toContain('Check /etc/kubernetes/manifests/kube-apiserver.yaml');
});

test('a minority fails alone', async () => {
  await after(15, 'network cut control-plane-3 control-plane', 'network cut control-plane-3 control-plane-2');
  expect(await lab.run('why node/control-plane-3')).toMatch(
    /minority. It reaches 1 of 3.*control-plane is behind a network cut, control-plane-2 is/,
  );
  expect(await lab.rootCause('node/worker-1')).toBe('healthy');
  const direct = { flags: '--server https://127.0.0.1:6443', node: 'control-plane-3' };
  expect(await help(TIMEOUT, direct)).toMatch(/on control-plane-3 alone.*minority/);
});

test('a Pod waits for the scheduler only when no instance can work', async () => {
  await after(
    20,
    ...NODES.slice(1).map((node) => `component stop kube-scheduler/${node}`),
    'component stop kube-apiserver/control-plane',
  );
  await lab.apply('default', manifest('Pod', 'late', { spec: podSpec() }));
  expect(await lab.run('why pod/late')).toMatch(/No instance of kube-scheduler[^]*kube-apiserver on control-plane/);
});

test('the loss of a zone takes its control plane nodes, and perhaps the majority', async () => {
  const rehearse = (): Promise<string> => lab.run('rehearse service/web --only zone-loss --rate 1');
  const moveToZone = (zone: string, ...nodes: string[]): Promise<void> =>
    lab.apply(
      'default',
      ...nodes.map((name) => ({ kind: 'Node', metadata: { name, labels: { 'topology.kubernetes.io/zone': zone } } })),
    );
  await lab.apply('default', ...manifestsOf());
  await after(30);
  expect(await rehearse()).toMatch(/SURVIVED[^]*control plane nodes lose power/);
  await moveToZone('east', 'control-plane', 'control-plane-3', 'worker-1');
  expect(await rehearse()).toMatch(/FAILED[^]*control plane stopped with zone east.*lost its quorum/);
});

test.each([
  [['component stop api-load-balancer'], /load balancer in front of the API servers is stopped/],
  [
    ['node stop control-plane', 'network cut control-plane-2'],
    /lost its quorum.*control-plane has no power, control-plane-2 is behind a network cut/,
  ],
])('after %j, nothing answers', async (faults, cause) => {
  await after(15, ...faults);
  expect(await lab.rootCause('node/worker-1')).toMatch(cause);
  expect(await lab.run('why')).toMatch(cause);
  expect(await help(CLOSED)).toMatch(cause);
  expect(await help('error: failed to create configmap: Post "https://127.0.0.1:33025/api/v1": EOF')).toMatch(cause);
});
