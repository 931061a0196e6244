import { expect, it } from 'vitest';
import { apiServerId } from '../../../apiserver-loops/identity-lease.ts';
import {
  deployments,
  leases,
  nodes,
  pods,
  replicaSets,
  statefulSets,
  storageVersions,
} from '../../../client/resource-types.ts';
import { ClusterBench } from '../../../testing.ts';

const bench = new ClusterBench({ storage: true });
const MANAGER = 'kube-controller-manager';
const workload = (more: object = {}): object => ({
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] } },
    ...more,
  },
});

it.each([
  ['--kube-api-burst=0', 'burst is required to be greater than 0'],
  ['--controllers=foo', '\\"foo\\" is not in the list of known controllers'],
  [
    '--node-monitor-period=5',
    'Error: invalid argument "5" for "--node-monitor-period" flag: time: missing unit in duration "5"',
  ],
])('does not start with %s', async (flag, words) => {
  await bench.addFlags(MANAGER, flag);
  expect(await bench.logOf(MANAGER)).toContain(words);
  expect(bench.cluster.controllerManager.running).toBe(false);
});

it.each([
  ['--controllers', () => bench.addFlags(MANAGER, '--controllers=-replicaset-controller')],
  ['its switch', () => bench.cluster.component(`${MANAGER}/replicaset`)!.stop()],
])(
  'a loop that is off by %s does nothing, not even for a moment when the app is opened again',
  async (_, switchOff) => {
    await switchOff();
    await bench.client.create(deployments, 'default', workload(), []);
    await bench.pass(5);
    await bench.reopen();
    await bench.pass(20);
    expect([
      (await bench.client.list(replicaSets, 'default')).items.length,
      (await bench.client.list(pods, 'default')).items.length,
    ]).toEqual([1, 0]);
  },
);

it('gives a silent node as long as it is told to, and says which flags it passes over', async () => {
  expect(await bench.logOf(MANAGER)).not.toContain('Not simulated');
  await bench.addFlags(MANAGER, '--node-monitor-grace-period=20s', '--namespace-sync-period=1m');
  expect(await bench.logOf(MANAGER)).toContain(
    '"Not simulated, and so without effect" setting="--namespace-sync-period=1m"',
  );
  bench.cluster.component('kubelet/worker-1')!.stop();
  await bench.pass(31);
  expect((await bench.client.get(nodes, undefined, 'worker-1')).status!.conditions).toContainEqual(
    expect.objectContaining({ type: 'Ready', status: 'Unknown' }),
  );
});

it.each([
  [false, 'Parallel', 1],
  [true, 'Parallel', 3],
  [true, 'OrderedReady', 3],
])(
  'with MaxUnavailableStatefulSet=%s, %s, a StatefulSet replaces %i at once',
  async (isOn, podManagementPolicy, atOnce) => {
    for (const part of ['kube-apiserver', MANAGER])
      await bench.addFlags(part, `--feature-gates=MaxUnavailableStatefulSet=${isOn}`);
    const create = (maxUnavailable: unknown): Promise<unknown> =>
      bench.client.create(
        statefulSets,
        'default',
        workload({ replicas: 5, podManagementPolicy, updateStrategy: { rollingUpdate: { maxUnavailable } } }),
        [],
      );
    if (isOn) await expect(create(0)).rejects.toThrow('cannot be 0');
    await create(3);
    await bench.pass(30);
    await bench.client.patch(
      statefulSets,
      'default',
      'web',
      { spec: { template: { metadata: { labels: { version: 'two' } } } } },
      [],
    );
    let fewest = 5;
    for (let turn = 0; turn < 300; turn++) {
      await bench.pass(0.1);
      fewest = Math.min(
        fewest,
        (await bench.client.list(pods, 'default')).items.filter(
          ({ metadata, status }) => !metadata.deletionTimestamp && status?.containerStatuses?.[0]?.ready,
        ).length,
      );
    }
    expect(5 - fewest).toBe(atOnce);
    expect((await bench.client.get(statefulSets, 'default', 'web')).status).toMatchObject({
      updatedReplicas: 5,
      readyReplicas: 5,
    });
  },
);

it('forgets the Lease of an API server that is no more, and then how that one stored things', async () => {
  // As a real one on a machine of that name calls itself.
  expect(apiServerId('vm')).toBe('apiserver-wlv32tlttr4jl3gtroqexyxapa');
  await expect(bench.client.list(storageVersions)).rejects.toMatchObject({ code: 404 });
  await bench.addFlags(
    'kube-apiserver',
    '--feature-gates=StorageVersionAPI=true',
    '--runtime-config=internal.apiserver.k8s.io/v1alpha1=true',
  );
  await bench.addFlags(MANAGER, '--feature-gates=StorageVersionAPI=true');
  await bench.client.create(
    leases,
    'kube-system',
    { metadata: { name: 'apiserver-old', labels: { 'apiserver.kubernetes.io/identity': 'kube-apiserver' } }, spec: {} },
    [],
  );
  const known = await bench.client.get(storageVersions, undefined, 'apps.deployments');
  const own = known.status!.storageVersions![0]!;
  expect(own).toMatchObject({ apiServerID: apiServerId('control-plane'), encodingVersion: 'apps/v1' });
  await bench.client.update(
    storageVersions,
    { ...known, status: { ...known.status, storageVersions: [own, { ...own, apiServerID: 'apiserver-old' }] } },
    [],
    'status',
  );
  const servers = async (): Promise<unknown> =>
    (await bench.client.get(storageVersions, undefined, 'apps.deployments')).status!.storageVersions;
  await bench.pass(60);
  expect(await servers()).toHaveLength(2);
  await bench.pass(3_600);
  expect(await servers()).toEqual([own]);
}, 60_000);

it('knows each loop by the name that a real manager lists', async () => {
  const names = `bootstrap-signer certificatesigningrequest-approving certificatesigningrequest-cleaner certificatesigningrequest-signing cloud-node-lifecycle clusterrole-aggregation
    cronjob daemonset deployment device-taint-eviction disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume garbage-collector horizontal-pod-autoscaler
    job kube-apiserver-serving-clustertrustbundle-publisher legacy-serviceaccount-token-cleaner namespace node-ipam node-lifecycle node-route persistentvolume-attach-detach
    persistentvolume-binder persistentvolume-expander persistentvolume-protection persistentvolumeclaim-protection pod-garbage-collector podcertificaterequest-cleaner
    replicaset replicationcontroller resourceclaim resourcequota root-ca-certificate-publisher selinux-warning service-cidr service-lb serviceaccount serviceaccount-token
    statefulset storage-version-migrator storageversion-garbage-collector taint-eviction token-cleaner ttl-after-finished ttl validatingadmissionpolicy-status
    volumeattributesclass-protection`;
  await bench.addFlags(
    MANAGER,
    `--controllers=${names
      .split(/\s+/)
      .map((name) => `-${name}-controller`)
      .join()}`,
  );
  const manager = bench.cluster.controllerManager;
  expect(await bench.logOf(MANAGER)).not.toContain('known controllers');
  expect([manager.running, manager.active.loopNames.filter((name) => manager.report(name))]).toEqual([true, []]);
});
