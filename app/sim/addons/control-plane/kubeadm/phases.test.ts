import { expect, it } from 'vitest';
import { configMaps, daemonSets, deployments, nodes } from '../../../client/resource-types.ts';
import { ClusterBench } from '../../../testing.ts';
import { typeOnNode } from '../testing.ts';

const bench = new ClusterBench({ workers: 1, addons: ['dns', 'kube-proxy'] });
const on = (node: number, line: string) => typeOnNode(bench.cluster, line, node, 3_000);
const dataOf = async (name: string) => (await bench.client.get(configMaps, 'kube-system', name)).data!;
const change = (name: string, data: object) => bench.client.patch(configMaps, 'kube-system', name, { data }, []);

it('resets the add-ons, but keeps the Corefile and the replicas of CoreDNS', async () => {
  const [proxy, dns] = [await dataOf('kube-proxy'), await dataOf('coredns')];
  await change('kube-proxy', { 'config.conf': 'broken' });
  await change('coredns', { Corefile: `# mine\n${dns['Corefile']}` });
  await bench.client.patch(deployments, 'kube-system', 'coredns', { spec: { replicas: 1 } }, []);
  expect(await on(0, 'kubeadm init phase addon all --pod-network-cidr 10.244.0.0/16')).toBe(
    '[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n',
  );
  expect(await dataOf('kube-proxy')).toEqual(proxy);
  expect((await dataOf('coredns'))['Corefile']).toContain('# mine');
  expect((await bench.client.get(deployments, 'kube-system', 'coredns')).spec?.replicas).toBe(1);
});

it('installs no add-on from a worker, for an unknown phase, or for another Pod network', async () => {
  await bench.client.delete(daemonSets, 'kube-system', 'kube-proxy', {}, []);
  expect(await on(1, 'kubeadm init phase addon kube-proxy')).toContain('failed to load admin kubeconfig');
  expect(await on(0, 'kubeadm init phase addon')).toContain('kubeadm init phase addon coredns');
  expect(await on(0, 'kubeadm init phase addon proxy')).toContain('unknown command');
  expect(await on(0, 'kubeadm init phase addon all --pod-network-cidr 10.0.0.0/8')).toContain('is not simulated');
  await expect(bench.client.get(daemonSets, 'kube-system', 'kube-proxy')).rejects.toThrow('not found');
});

it('gives a kubelet the settings of kubelet-config, and the default ones only in an old cluster without it', async () => {
  const upgrade = 'kubeadm upgrade node phase kubelet-config && systemctl restart kubelet';
  const capacity = async () => (await bench.client.get(nodes, undefined, 'worker-1')).status?.capacity?.['pods'];
  await change('kubelet-config', { kubelet: `${(await dataOf('kubelet-config'))['kubelet']}maxPods: 42\n` });
  await on(1, upgrade);
  expect(await capacity()).toBe('42');
  await bench.client.delete(configMaps, 'kube-system', 'kubelet-config', {}, []);
  expect(await on(1, upgrade)).toContain('configmaps "kubelet-config" not found');
  await bench.reopenFromFormat(2);
  await on(1, upgrade);
  expect(await capacity()).toBe('110');
});
