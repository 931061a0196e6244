import { expect, it } from 'vitest';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { nodes, pods } from '../client/resource-types.ts';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ workers: 1 });
const ON_WORKER = { nodeName: 'worker-1' };

async function readiness() {
  const { status } = await bench.client.get(nodes, undefined, 'worker-1');
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
}

async function stateOf(name: string) {
  const { status } = await bench.client.get(pods, 'default', name);
  return status?.containerStatuses?.[0]?.state?.waiting?.reason ?? status?.phase;
}

it('keeps a node Ready, and taking Pods, for half a minute after its runtime stops', async () => {
  await bench.run('old', ON_WORKER);
  await bench.pass(15);
  bench.cluster.component('container-runtime/worker-1')!.stop();
  await bench.run('early', ON_WORKER);
  await bench.pass(25);
  expect(await readiness()).toBe('True');
  const options = { follow: false, previous: false, timestamps: false, signal: new AbortController().signal };
  const { server } = bench.cluster.nodes[1]!.kubelet;
  let log = '';
  for await (const chunk of await server.containerLogs({ namespace: 'default', name: 'old' }, 'old', options))
    log += Buffer.from(chunk).toString();
  expect(log).toMatch(/^unable to retrieve container logs for containerd:\/\/\w+$/);

  await bench.pass(16);
  expect(await readiness()).toBe('False');
  await bench.run('late', ON_WORKER);
  await bench.reopen();
  await bench.pass(5);
  expect(await readiness()).toBe('False');
  const states = () => Promise.all(['old', 'early', 'late'].map(stateOf));
  expect(await states()).toEqual(['Running', 'ContainerCreating', 'Pending']);

  bench.cluster.component('container-runtime/worker-1')!.start();
  await bench.pass(15);
  expect(await readiness()).toBe('True');
  expect(await states()).toEqual(['Running', 'Running', 'Running']);
});

const onWorker = (line: string) => typeOnNode(bench.cluster, line, 1, 1_000);
const isKubeletUp = () => bench.cluster.component('kubelet/worker-1')!.running;

it('restarts a kubelet that has no runtime until one answers, also after the cluster is reopened', async () => {
  await onWorker('systemctl stop containerd; systemctl restart kubelet');
  expect(isKubeletUp()).toBe(false);
  expect(await onWorker('journalctl -u kubelet -n 5')).toMatch(
    /failed to run Kubelet: validate service connection: .*code = Unavailable/,
  );
  await bench.reopen();
  await bench.pass(60);
  expect(isKubeletUp()).toBe(false);

  await onWorker('systemctl start containerd');
  await bench.pass(10);
  expect(isKubeletUp()).toBe(true);
  expect(await readiness()).toBe('True');
});

it('runs containerd without its CRI plugin, whose clients then find no such service', async () => {
  const UNKNOWN = 'code = Unimplemented desc = unknown service runtime.v1.RuntimeService';
  await onWorker(`echo 'disabled_plugins = ["cri"]' > /etc/containerd/config.toml; systemctl restart containerd`);
  expect(await onWorker('systemctl restart kubelet; journalctl -u kubelet -n 5')).toContain(UNKNOWN);
  await bench.reopen();
  expect(await onWorker('systemctl is-active containerd')).toMatch(/^active/m);
  expect(await onWorker('crictl ps')).toContain(UNKNOWN);
  expect(
    await onWorker(
      'kubeadm join 172.18.0.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification',
    ),
  ).toContain(UNKNOWN);
});
