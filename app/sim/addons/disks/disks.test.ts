// The disks of the imaginary cloud through their driver, as a learner meets them, on a clock that stands still between steps.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { PersistentVolumeClaim, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { ApiClient } from '../../client/api-client.ts';
import {
  csiNodes,
  events,
  nodes,
  persistentVolumeClaims,
  persistentVolumes,
  pods,
  storageClasses,
  volumeAttachments,
} from '../../client/resource-types.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';
import { DRIVER, ZONE_LABEL } from './names.ts';
import { volumeSnapshotContents, volumeSnapshots } from './snapshot-types.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 });

let cluster: SimCluster;
let client: ApiClient;
beforeEach(async () => {
  cluster = await SimCluster.create({
    workers: 2,
    seed: 7,
    speed: 1,
    startAt: Date.UTC(2026, 0, 1),
    paused: true,
    addons: ['disks'],
    cloud: true,
  });
  client = new ApiClient(
    cluster.apiServer.transport({
      part: 'you',
      user: { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
      userAgent: 'kubectl/v1.35.2',
    }),
  );
  await advance(20);
});
afterEach(async () => {
  await cluster.close();
  await new Promise((resolve) => setImmediate(resolve));
});

const advance = (seconds: number): Promise<void> => cluster.clock.advance(seconds * 1000);
const claim = (name: string, storage: string, extra: object = {}): Promise<unknown> =>
  client.create(
    persistentVolumeClaims,
    'default',
    {
      metadata: { name },
      spec: {
        accessModes: ['ReadWriteOnce'],
        storageClassName: 'cloud-disk',
        resources: { requests: { storage } },
        ...extra,
      },
    },
    [],
  );
const pod = (name: string, claimName: string, nodeName?: string): Promise<unknown> =>
  client.create(
    pods,
    'default',
    {
      metadata: { name },
      spec: {
        terminationGracePeriodSeconds: 1,
        ...(nodeName ? { nodeSelector: { 'kubernetes.io/hostname': nodeName } } : {}),
        containers: [
          {
            name: 'main',
            image: 'busybox:1.36',
            command: ['sleep', 'infinity'],
            volumeMounts: [{ name: 'data', mountPath: '/data' }],
          },
        ],
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
      },
    },
    [],
  );
const getPod = (name: string): Promise<Stored<Pod>> => client.get(pods, 'default', name);
const getClaim = (name: string): Promise<Stored<PersistentVolumeClaim>> =>
  client.get(persistentVolumeClaims, 'default', name);
const told = async (name: string): Promise<string[]> =>
  (await client.list<any>(events, 'default')).items
    .filter((event) => event.involvedObject.name === name)
    .map(({ reason, message, source }) => `${source.component}: ${reason}: ${message}`);
const remove = (name: string): Promise<unknown> => client.delete(pods, 'default', name, undefined, []);

async function exec(name: string, command: string): Promise<string> {
  const { spec } = await getPod(name);
  const node = cluster.nodes.find(({ config }) => config.name === spec!.nodeName)!;
  const session = await node.kubelet.server.exec({ namespace: 'default', name }, 'main', {
    command: ['sh', '-c', command],
    stdin: false,
    stdout: true,
    stderr: true,
    tty: false,
    cause: [],
  });
  let output = '';
  const read = async (source: AsyncIterable<Uint8Array> | undefined): Promise<void> => {
    if (source) for await (const chunk of source) output += new TextDecoder().decode(chunk);
  };
  const done = Promise.all([read(session.stdout), read(session.stderr), session.exit]);
  await advance(2);
  await done;
  return output.trim();
}

it('registers with each kubelet', async () => {
  const found = (await client.list<any>(csiNodes)).items;
  expect(found.map(({ spec }) => spec.drivers)).toEqual(
    ['control-plane', 'worker-1', 'worker-2'].map((name) => [
      { name: DRIVER, nodeID: name, topologyKeys: [`topology.${DRIVER}/zone`], allocatable: { count: 8 } },
    ]),
  );
  expect((await client.get(nodes, undefined, 'worker-1')).metadata.labels).toMatchObject({
    [`topology.${DRIVER}/zone`]: 'orrery-1a',
  });
});

it('makes a disk for a claim, which moves with its data from node to node and goes with the claim', async () => {
  await claim('data', '1500Mi');
  await pod('one', 'data', 'worker-1');
  await advance(30);
  expect((await getPod('one')).status!.phase).toBe('Running');
  const { metadata, spec } = await getClaim('data');
  const volume = await client.get(persistentVolumes, undefined, spec!.volumeName!);
  expect(volume.spec).toMatchObject({
    capacity: { storage: '2Gi' },
    csi: { driver: DRIVER, fsType: 'ext4' },
    persistentVolumeReclaimPolicy: 'Delete',
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [
          { matchExpressions: [{ key: `topology.${DRIVER}/zone`, operator: 'In', values: ['orrery-1a'] }] },
        ],
      },
    },
  });
  expect(metadata.annotations).toMatchObject({ 'volume.kubernetes.io/selected-node': 'worker-1' });
  expect(cluster.cloud!.controller.inspect().detail).toMatchObject({
    disks: [
      { id: volume.spec!.csi!.volumeHandle, name: volume.metadata.name, bytes: 2 * 1024 ** 3, instance: 'worker-1' },
    ],
  });
  expect(await told('one')).toContain(
    `attachdetach-controller: SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `,
  );
  await exec('one', 'echo remember > /data/note');
  const summary = JSON.parse(
    (await cluster.nodes.find(({ config }) => config.name === 'worker-1')!.kubelet.server.http('/stats/summary', {}))
      .body,
  );
  const capacity = 82_043_328 * 1024;
  expect(summary.node).toMatchObject({
    fs: { capacityBytes: capacity, usedBytes: capacity - summary.node.fs.availableBytes },
    runtime: { imageFs: { capacityBytes: capacity, usedBytes: expect.any(Number) } },
  });
  const used = summary.pods.find(({ podRef }: any) => podRef.name === 'one');
  expect(used.volume).toEqual([
    expect.objectContaining({
      name: 'data',
      pvcRef: { name: 'data', namespace: 'default' },
      capacityBytes: 2 * 1024 ** 3,
      usedBytes: 9,
    }),
  ]);
  expect(used['ephemeral-storage']).toMatchObject({
    capacityBytes: capacity,
    usedBytes: used.containers[0].rootfs.usedBytes,
  });

  // One disk is in one machine.
  await pod('two', 'data', 'worker-2');
  await advance(20);
  expect((await getPod('two')).status!.phase).toBe('Pending');
  expect(await told('two')).toContain(
    `attachdetach-controller: FailedAttachVolume: Multi-Attach error for volume "${volume.metadata.name}" Volume is already used by pod(s) one`,
  );
  await remove('one');
  await advance(60);
  expect((await getPod('two')).status!.phase).toBe('Running');
  expect(await exec('two', 'cat /data/note')).toBe('remember');
  expect(
    (await client.list<any>(volumeAttachments)).items.map(({ spec: wish, status }) => [wish.nodeName, status.attached]),
  ).toEqual([['worker-2', true]]);

  await remove('two');
  await client.delete(persistentVolumeClaims, 'default', 'data', undefined, []);
  await advance(60);
  expect([
    (await client.list(persistentVolumes)).items,
    (await client.list(volumeAttachments)).items,
    cluster.cloud!.controller.inspect().detail!['disks'],
  ]).toEqual([[], [], []]);
});

it('grows a disk while it is in use', async () => {
  await claim('data', '1Gi');
  await pod('one', 'data');
  await advance(30);
  expect(await exec('one', 'df -h /data | tail -1')).toMatch(/ 1\.0G /);
  await client.patch(
    persistentVolumeClaims,
    'default',
    'data',
    { spec: { resources: { requests: { storage: '3Gi' } } } },
    [],
  );
  await advance(5);
  expect((await getClaim('data')).status).toMatchObject({
    capacity: { storage: '1Gi' },
    allocatedResources: { storage: '3Gi' },
    allocatedResourceStatuses: { storage: 'NodeResizePending' },
    conditions: [
      { type: 'Resizing', status: 'True' },
      {
        type: 'FileSystemResizePending',
        status: 'True',
        message: 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.',
      },
    ],
  });
  await advance(90);
  const { status, spec } = await getClaim('data');
  expect(status).toEqual({
    phase: 'Bound',
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '3Gi' },
    allocatedResources: { storage: '3Gi' },
  });
  expect(await exec('one', 'df -h /data | tail -1')).toMatch(/ 3\.0G /);
  const name = spec!.volumeName!;
  const { nodeName } = (await getPod('one')).spec!;
  expect((await told('data')).slice(-4).sort()).toEqual([
    `external-resizer ${DRIVER}: FileSystemResizeRequired: Require file system resize of volume on node`,
    `external-resizer ${DRIVER}: Resizing: External resizer is resizing volume ${name}`,
    `kubelet: FileSystemResizeSuccessful: MountVolume.NodeExpandVolume succeeded for volume "${name}" ${nodeName}`,
    'volume_expand: ExternalExpanding: waiting for an external controller to expand this PVC',
  ]);
});

it('takes a snapshot and gives it to new claims', async () => {
  await claim('data', '1Gi');
  await pod('one', 'data');
  await advance(30);
  await exec('one', 'echo before > /data/note');
  await client.create(
    volumeSnapshots,
    'default',
    { metadata: { name: 'snap' }, spec: { source: { persistentVolumeClaimName: 'data' } } },
    [],
  );
  await advance(10);
  const snapshot = await client.get(volumeSnapshots, 'default', 'snap');
  expect(snapshot).toMatchObject({
    spec: { volumeSnapshotClassName: 'cloud-disk' },
    status: {
      readyToUse: true,
      restoreSize: '1Gi',
      boundVolumeSnapshotContentName: `snapcontent-${snapshot.metadata.uid}`,
    },
  });
  expect(await told('snap')).toEqual([
    'snapshot-controller: CreatingSnapshot: Waiting for a snapshot default/snap to be created by the CSI driver.',
    'snapshot-controller: SnapshotCreated: Snapshot default/snap was successfully created by the CSI driver.',
    'snapshot-controller: SnapshotReady: Snapshot default/snap is ready to use.',
  ]);
  await exec('one', 'echo after > /data/note');
  await claim('restored', '2Gi', {
    dataSource: { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name: 'snap' },
  });
  await claim('clone', '1Gi', { dataSource: { kind: 'PersistentVolumeClaim', name: 'data' } });
  await pod('two', 'restored');
  await pod('three', 'clone');
  await advance(30);
  expect([
    await exec('two', 'cat /data/note'),
    await exec('three', 'cat /data/note'),
    await exec('two', 'df -h /data | tail -1'),
  ]).toEqual(['before', 'after', expect.stringMatching(/ 2\.0G /)]);
  await client.delete(volumeSnapshots, 'default', 'snap', undefined, []);
  await advance(10);
  expect([
    (await client.list(volumeSnapshots, 'default')).items,
    (await client.list(volumeSnapshotContents)).items,
    cluster.cloud!.controller.inspect().detail!['snapshots'],
  ]).toEqual([[], [], []]);
  expect((await getClaim('data')).metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
});

it('says why there is no disk and no snapshot', async () => {
  await claim('huge', '9000Gi');
  await pod('one', 'huge');
  await client.create(
    volumeSnapshots,
    'default',
    {
      metadata: { name: 'none' },
      spec: { source: { persistentVolumeClaimName: 'absent' }, volumeSnapshotClassName: 'cloud-disk' },
    },
    [],
  );
  await advance(10);
  expect(await told('huge')).toContainEqual(
    expect.stringContaining(
      'ProvisioningFailed: rpc error: code = ResourceExhausted desc = DiskQuotaExceeded: the account may have 2000 GiB of disks, 0 GiB are in use',
    ),
  );
  // A file system is on one node only; a device may be asked for by many.
  for (const [name, extra] of [
    ['many', {}],
    ['device', { volumeMode: 'Block' }],
  ] as const)
    await claim(name, '1Gi', { accessModes: ['ReadWriteMany'], ...extra });
  await pod('two', 'many');
  await client.create(
    pods,
    'default',
    {
      metadata: { name: 'three' },
      spec: {
        volumes: [{ name: 'disk', persistentVolumeClaim: { claimName: 'device' } }],
        containers: [
          {
            name: 'main',
            image: 'busybox:1.36',
            command: ['sleep', 'infinity'],
            volumeDevices: [{ name: 'disk', devicePath: '/dev/xvda' }],
          },
        ],
      },
    },
    [],
  );
  await advance(120);
  expect([(await getClaim('many')).status!.phase, (await getClaim('device')).status!.phase]).toEqual([
    'Pending',
    'Bound',
  ]);
  const refusals = (await client.list<any>(events, 'default')).items.filter(
    ({ involvedObject, reason }) => involvedObject.name === 'many' && reason === 'ProvisioningFailed',
  );
  expect(refusals.map(({ message, count }) => [message, count])).toEqual([
    [
      'Volume provisioning failed with infeasible error. Retries will be delayed. rpc error: code = InvalidArgument desc = Volume capabilities MULTI_NODE_MULTI_WRITER not supported. Only AccessModes[ReadWriteOnce] supported.',
      1,
    ],
  ]);
  expect(await told('none')).toEqual([
    'snapshot-controller: SnapshotContentCreationFailed: Failed to create snapshot content with error snapshot controller failed to update none on API server: cannot get claim from snapshot',
  ]);
});

it('gives a node no more disks than fit into it', async () => {
  for (let index = 0; index < 9; index++) {
    await claim(`d${index}`, '1Gi');
    await pod(`p${index}`, `d${index}`, 'worker-1');
  }
  await advance(60);
  const found = (await client.list<Pod>(pods, 'default')).items;
  expect(found.filter(({ status }) => status!.phase === 'Running')).toHaveLength(8);
  const { metadata } = found.find(({ status }) => status!.phase === 'Pending')!;
  expect((await told(metadata.name)).at(-1)).toContain('1 node(s) exceed max volume count');
});

it('gives a disk as a device, which keeps what is written on it', async () => {
  await claim('raw', '10Mi', { volumeMode: 'Block' });
  const spec = {
    terminationGracePeriodSeconds: 1,
    volumes: [{ name: 'disk', persistentVolumeClaim: { claimName: 'raw' } }],
    containers: [
      {
        name: 'main',
        image: 'busybox:1.36',
        command: ['sleep', 'infinity'],
        volumeDevices: [{ name: 'disk', devicePath: '/dev/xvda' }],
      },
    ],
  };
  await client.create(pods, 'default', { metadata: { name: 'one' }, spec }, []);
  await advance(30);
  expect(
    await exec(
      'one',
      'ls -l /dev/xvda | cut -c1-10; test -b /dev/xvda && echo block; printf hello | dd of=/dev/xvda bs=1 seek=100 2>/dev/null; dd if=/dev/zero of=/dev/xvda bs=1M seek=1023 count=2 2>&1 | head -1',
    ),
  ).toBe("brw-rw----\nblock\ndd: error writing '/dev/xvda': No space left on device");
  await remove('one');
  await advance(5);
  await client.create(pods, 'default', { metadata: { name: 'two' }, spec }, []);
  await advance(30);
  expect(await exec('two', 'dd if=/dev/xvda bs=1 skip=100 count=5 2>/dev/null')).toBe('hello');
  await pod('wrong', 'raw');
  await advance(30);
  expect((await told('wrong')).join()).toContain('volume data has volumeMode Block, but is specified in volumeMounts');
});

it('spreads the disks of a class with Immediate binding over the zones, by the names of their claims', async () => {
  const node = await client.get(nodes, undefined, 'worker-2');
  const labels = { ...node.metadata.labels, [ZONE_LABEL]: 'orrery-1b' };
  await client.update(nodes, { ...node, metadata: { ...node.metadata, labels } }, []);
  await client.create(storageClasses, undefined, { metadata: { name: 'now' }, provisioner: DRIVER }, []);
  const names = ['data-db-0', 'logs-db-0', 'data-db-1'];
  for (const name of names) await claim(name, '1Gi', { storageClassName: 'now' });
  await advance(20);
  const { items } = await client.list(persistentVolumes);
  const [data, logs, next] = names.map(
    (name) => items.find(({ spec }) => spec?.claimRef?.name === name)!.spec!.nodeAffinity,
  );
  expect(logs).toEqual(data);
  expect(next).not.toEqual(data);
});
