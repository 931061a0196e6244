// A mistake in a cluster of this release is never taken for old data, and opening repairs none.
import { expect, it } from 'vitest';
import type { ConfigMap, Pod, Stored } from '../../contracts/k8s/index.ts';
import { typeOnNode } from '../addons/control-plane/testing.ts';
import { configMaps, pods } from '../client/resource-types.ts';
import { KEYS } from '../durability/cluster-keys.ts';
import { ClusterBench } from '../testing.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const bench = new ClusterBench({ workers: 1 });
const onControlPlane = (line: string): Promise<string> => typeOnNode(bench.cluster, line);
const rootCa = (): Stored<ConfigMap> =>
  bench.cluster.apiServer.cache.get<Stored<ConfigMap>>('configmaps', 'default', 'kube-root-ca.crt')!;

async function spoilRootCa(): Promise<void> {
  await bench.client.update(configMaps, { ...rootCa(), data: { 'ca.crt': 'junk' } }, []);
}

it.each(['kube-scheduler', 'kube-controller-manager'])('does not start %s with misspelled mounts', async (name) => {
  await onControlPlane(`sed -i 's,mountPath: /etc/kubernetes/,mountPath: /etc/kubernets/,' ${MANIFESTS}/${name}.yaml`);
  await bench.pass(40);
  expect(bench.cluster.component(name)?.running).toBe(false);
  expect(await bench.logOf(name)).toContain('no such file or directory');
});

it('lets an API server reach etcd without a client certificate only in a cluster of an earlier release', async () => {
  await onControlPlane(`sed -i '/etcd-certfile/d; /etcd-keyfile/d' ${MANIFESTS}/kube-apiserver.yaml`);
  await bench.pass(40);
  expect(bench.cluster.apiServer.running).toBe(false);
  expect(await bench.logOf('kube-apiserver')).toContain('tls: certificate required');
  await bench.reopenFromFormat(1);
  await bench.pass(60);
  expect(bench.cluster.apiServer.running).toBe(true);
});

it('has kubeadm do without kubelet-config only in a cluster of an earlier release', async () => {
  const upgrade = 'kubeadm upgrade node phase kubelet-config';
  await bench.client.delete(configMaps, 'kube-system', 'kubelet-config', {}, []);
  expect(await onControlPlane(upgrade)).toContain('configmaps "kubelet-config" not found');
  await bench.reopenFromFormat(2);
  expect(await onControlPlane(upgrade)).toContain('Backing up kubelet config file');
});

it('publishes the CA when the keys are new, and at no later opening', async () => {
  bench.cluster.staticPodSwitches.stop(bench.cluster.controllerManager);
  bench.cluster.timeline.delete(KEYS);
  await bench.reopen();
  await bench.pass(5);
  expect(rootCa().data).toEqual({ 'ca.crt': bench.cluster.certificates.authority.certificate });

  await spoilRootCa();
  await bench.reopen();
  await bench.pass(5);
  expect(rootCa().data).toEqual({ 'ca.crt': 'junk' });
  await bench.reopenFromFormat(3);
  await bench.pass(5);
  expect(rootCa().data).toEqual({ 'ca.crt': 'junk' });
});

it("moves a stopped component's manifest only at the first opening of an earlier release's cluster", async () => {
  const hasManifest = async (name: string): Promise<boolean> =>
    (await onControlPlane(`ls ${MANIFESTS}`)).includes(name);
  bench.cluster.scheduler.stop();
  await bench.reopenFromFormat(2);
  expect(await hasManifest('kube-scheduler')).toBe(false);

  bench.cluster.controllerManager.stop();
  await bench.reopen();
  expect(await hasManifest('kube-controller-manager')).toBe(true);
});

it('does not check the rights of a running database again', async () => {
  const securityContext = { capabilities: { drop: ['ALL'], add: ['CHOWN', 'SETUID', 'SETGID'] } };
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'a' }];
  const volumeMounts = [{ name: 'data', mountPath: '/var/lib/postgresql' }];
  const containers = [{ name: 'db', image: 'postgres', env, volumeMounts, securityContext }];
  const spec = { containers, volumes: [{ name: 'data', emptyDir: {} }] };
  await bench.client.create(pods, 'default', { metadata: { name: 'db' }, spec }, []);
  await bench.pass(20);
  await bench.reopen();
  await bench.pass(20);
  const { status } = bench.cluster.apiServer.cache.get<Pod>('pods', 'default', 'db')!;
  expect(status?.containerStatuses).toMatchObject([{ ready: true, restartCount: 0 }]);
});
