import { expect, it } from 'vitest';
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
