// Steps of task pages on kubernetes.io. Each works, or names the simulator's limit.
import { expect, it } from 'vitest';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import type { ConfigMap } from '../../contracts/k8s/index.ts';
import { configMaps, pods } from '../client/resource-types.ts';
import { ClusterBench } from '../testing.ts';

const bench = new ClusterBench({ workers: 1, addons: ['kube-proxy'] });

it("merges the image's groups, and names the security settings that have no effect", async () => {
  const sleeper = { image: 'registry.k8s.io/e2e-test-images/agnhost:2.45', command: ['sleep', '600'] };
  const securityContext = { runAsUser: 1000, runAsGroup: 3000, supplementalGroups: [4000], seLinuxOptions: {} };
  await bench.run('groups', { securityContext }, sleeper);
  await bench.run('confined', { hostUsers: false }, sleeper);
  await bench.pass(15);
  expect(await bench.exec('groups', 'id -G')).toBe('3000 4000 50000\n');
  const limits = async (pod: string) =>
    (await bench.told('Pod', pod)).filter((line) => line.startsWith('NotSimulated'));
  expect(await limits('groups')).toEqual([]);
  expect((await limits('confined')).sort()).toEqual([
    'NotSimulated: hostUsers: false is not simulated. It has no effect here.',
  ]);
});

it('logs the admission plug-ins, and that a second CA has no effect', async () => {
  const log = await bench.logOf('kube-apiserver');
  expect(log).toMatch(/Loaded \d+ validating admission controller\(s\) .*PodSecurity/);
  expect(log + (await bench.logOf('kube-controller-manager'))).not.toContain('Not simulated');
  await typeOnNode(bench.cluster, 'cd /etc/kubernetes/pki; cat ca.crt etcd/ca.crt > bundle.crt');
  await bench.addFlags('kube-controller-manager', '--root-ca-file=/etc/kubernetes/pki/bundle.crt');
  expect(await bench.logOf('kube-controller-manager')).toMatch(/Not simulated.*--root-ca-file with another CA/);
});

it("names a change of kube-proxy's configuration as not simulated", async () => {
  expect(await bench.logOf('kube-proxy', 1)).not.toContain('Not simulated');
  const { data } = await bench.client.get<ConfigMap>(configMaps, 'kube-system', 'kube-proxy');
  const changed = { 'config.conf': data!['config.conf']!.replace('mode: iptables', 'mode: ipvs') };
  await bench.client.patch(configMaps, 'kube-system', 'kube-proxy', { data: changed }, []);
  const { items } = await bench.client.list(pods, 'kube-system', { labelSelector: 'k8s-app=kube-proxy' });
  for (const { metadata } of items) await bench.client.delete(pods, 'kube-system', metadata.name, {}, []);
  await bench.pass(20);
  expect((await bench.logOf('kube-proxy', 1)).match(/Not simulated.*/g)).toEqual([expect.stringContaining('"mode"')]);
});
