// The command that the inspector and Why offer for a component's log has to work at that moment.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readLog } from '../../explain/objects/logs.ts';
import { deployment, TestLab } from '../../lab-server/testing.ts';
import { typeOnNode } from '../../sim/addons/control-plane/testing.ts';

const MANIFESTS = '/etc/kubernetes/manifests';

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
});
afterEach(() => lab.close());

function on(node: string, line: string): Promise<string> {
  const { sim } = lab.cluster;
  const index = sim.nodes.findIndex(({ config }) => config.name === node);
  return typeOnNode(sim, line, index);
}

/** The offered command's first word, and what it prints. */
async function offered(component: string): Promise<string | undefined> {
  const log = await lab.context.explanations.why.logOf(component);
  if (!log) return undefined;
  const [program, , name = ''] = log.command.split(' ');
  if (log.node) return `${program} ${await on(log.node, log.command)}`;
  const pod = { kind: 'Pod', namespace: 'kube-system', name };
  const container = component.split('/')[0]!;
  return `${program} ${JSON.stringify(await readLog(lab.cluster.client, { pod, container, previous: false }, 100))}`;
}

test('a cluster from a template has the lines of its start', async () => {
  expect(await offered('etcd')).toMatch(/^kubectl .*ready to serve/);
  expect(await offered('kube-apiserver')).toMatch(/^kubectl .*Serving securely/);
  expect(await offered('kube-scheduler')).toMatch(/^kubectl .*acquired lease/);
  expect(await offered('kube-controller-manager/job')).toMatch(/^kubectl .*Starting job controller/);
  expect(await offered('kube-proxy/worker-2')).toMatch(/^kubectl .*iptables/);
  expect(await offered('kubelet/worker-1')).toMatch(/^journalctl .*worker-1 kubelet.*registered node/s);
  expect(await offered('container-runtime/worker-2')).toMatch(/^journalctl .*worker-2 containerd/s);
  expect(await offered('cloud-controller-manager')).toBeUndefined();
});

test('the command avoids whatever is broken on the way to the log', async () => {
  await on('worker-1', 'systemctl stop kubelet');
  expect(await offered('kube-proxy/worker-1')).toMatch(/^crictl .*iptables/s);
  await on('worker-1', 'systemctl stop containerd');
  expect(await offered('kube-proxy/worker-1')).toMatch(/^tail .*iptables/s);
  await lab.run('network cut worker-2');
  expect(await offered('kube-proxy/worker-2')).toMatch(/^crictl .*iptables/s);
  await lab.run('node stop worker-2');
  expect(await offered('kubelet/worker-2')).toBeUndefined();
  await on('control-plane', `mv ${MANIFESTS}/kube-scheduler.yaml /root/`);
  await lab.advance(5);
  expect(await offered('kube-scheduler')).toMatch(/^journalctl .*control-plane kubelet/s);
  await on('control-plane', `sed -i 's/- kube-apiserver$/&\\n    - --nope/' ${MANIFESTS}/kube-apiserver.yaml`);
  await lab.advance(15);
  expect(await offered('kube-apiserver')).toMatch(/^crictl .*unknown flag: --nope/s);
  expect(await offered('etcd')).toMatch(/^crictl .*ready to serve/s);
  expect((await lab.why('node/control-plane')).commands.slice(-3)).toEqual([
    'lab shell control-plane',
    'crictl ps -a',
    'crictl logs $(crictl ps -a --name kube-apiserver -q | head -1)',
  ]);
});

test('Why offers the log of a component that crashes, and none that is gone', async () => {
  const logs = 'kubectl logs kube-scheduler-control-plane -n kube-system';
  await on('control-plane', `sed -i 's/- kube-scheduler$/&\\n    - --nope/' ${MANIFESTS}/kube-scheduler.yaml`);
  await lab.advance(15);
  await lab.apply('shop', deployment());
  await lab.advance(15);
  expect((await lab.why('deploy/web -n shop')).commands).toContain(logs);
  expect(await offered('kube-scheduler')).toMatch(/^kubectl .*unknown flag: --nope/);
  await on('control-plane', `mv ${MANIFESTS}/kube-scheduler.yaml /root/`);
  await lab.advance(5);
  expect((await lab.why('deploy/web -n shop')).commands.join('\n')).not.toContain(' logs ');
});
