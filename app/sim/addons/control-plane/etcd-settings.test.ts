import { expect, it } from 'vitest';
import { ClusterBench } from '../../testing.ts';
import { typeOnNode } from './testing.ts';

const bench = new ClusterBench({ workers: 1 });
const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';

it('etcd listens only on addresses that its node has', async () => {
  const [own, other] = bench.cluster.nodes.map(({ config }) => config.address);
  await typeOnNode(bench.cluster, `cp ${MANIFEST} /root/etcd.yaml`);
  const listenOn = async (flag: string, host: string): Promise<string> => {
    await typeOnNode(bench.cluster, `sed '/${flag}/s/${own}/${host}/' /root/etcd.yaml > ${MANIFEST}`);
    await bench.pass(25);
    return bench.logOf('etcd');
  };
  const refusal = (port: number): string => `listen tcp ${other}:${port}: bind: cannot assign requested address`;
  expect(await listenOn('listen-client-urls', other!)).toContain(refusal(2379));
  expect(bench.cluster.etcd.running).toBe(false);
  expect(await listenOn('listen-peer-urls', other!)).toContain(refusal(2380));
  expect(await listenOn('listen-client-urls', 'control-plane')).toContain('expected IP in URL for binding');
  expect(await listenOn('listen-client-urls', own!)).toContain('ready to serve');
  expect(bench.cluster.etcd.running).toBe(true);
});
