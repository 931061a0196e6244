// What a kubelet creates in the API: its Node, and mirror Pods.
import { expect, it } from 'vitest';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { namespaces, nodes, pods } from '../client/resource-types.ts';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ workers: 1 });
const worker = (line: string) => typeOnNode(bench.cluster, line, 1, 5_000);
const nodeNames = async () => (await bench.client.list(nodes, undefined)).items.map(({ metadata }) => metadata.name);
const addStaticPod = (name: string, namespace: string) => {
  const pod = { kind: 'Pod', metadata: { name, namespace }, spec: { containers: [{ name, image: 'nginx:1.27' }] } };
  return worker(`echo '${JSON.stringify({ apiVersion: 'v1', ...pod })}' > /etc/kubernetes/manifests/${name}.yaml`);
};

it.each(['systemctl restart kubelet', 'reboot'])(
  'leaves a deleted Node away, also in a reopened cluster, until %s',
  async (restart) => {
    await addStaticPod('notes', 'default');
    await bench.client.delete(nodes, undefined, 'worker-1', {}, []);
    await bench.reopen();
    await bench.pass(60);
    expect(await nodeNames()).toEqual(['control-plane']);
    await worker(restart);
    await bench.pass(40);
    expect(await nodeNames()).toEqual(['control-plane', 'worker-1']);
    expect((await bench.pod('notes-worker-1')).status?.phase).toBe('Running');
  },
);

it('creates a refused mirror Pod once its namespace exists, and the others at once', async () => {
  await addStaticPod('first', 'later');
  await addStaticPod('second', 'default');
  await worker('systemctl restart kubelet');
  expect((await bench.pod('second-worker-1')).status?.phase).toBe('Running');
  expect(await worker('journalctl -u kubelet')).not.toContain('Unable to register');
  await bench.client.create(namespaces, undefined, { metadata: { name: 'later' } }, []);
  await bench.pass(15);
  expect((await bench.client.get(pods, 'later', 'first-worker-1')).status?.phase).toBe('Running');
});
