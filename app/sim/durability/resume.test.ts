import { describe, expect, it } from 'vitest';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { Timeline } from './timeline.ts';

const START = Date.UTC(2026, 0, 1);
const options = { workers: 2, seed: 1, speed: 1, startAt: START, addons: ['dns'], storage: true, paused: true };

async function podsOf(cluster: SimCluster): Promise<Stored<Pod>[]> {
  const { body } = await cluster
    .adminTransport()
    .send<{ items: Stored<Pod>[] }>({ method: 'GET', path: '/api/v1/pods', cause: [] });
  return [...body.items];
}
/** What `kubectl get pods -o wide` shows, and what it is made of. */
const look = ({ metadata, status }: Stored<Pod>): unknown => [
  metadata.name,
  metadata.uid,
  status?.phase,
  status?.podIP,
  status?.startTime,
  status?.conditions?.map(({ type, status: value, lastTransitionTime }) => [type, value, lastTransitionTime]),
  status?.containerStatuses,
];

async function create(cluster: SimCluster, path: string, body: object): Promise<void> {
  await cluster.adminTransport().send({ method: 'POST', path, body, cause: [] });
}

async function shell(cluster: SimCluster, pod: Stored<Pod>, script: string): Promise<string> {
  const { engine } = cluster.nodes.find(({ config }) => config.name === pod.spec!.nodeName)!;
  const { stdout } = await engine.execSync(
    pod.status!.containerStatuses![0]!.containerID!.replace('containerd://', ''),
    ['sh', '-c', script],
    0,
  );
  return Buffer.from(stdout).toString();
}

describe('a cluster whose machines were switched off', () => {
  it('goes on as it was: same Pods, containers, addresses, restarts, files and logs', async () => {
    const timeline = new Timeline({ startAt: START });
    const first = await SimCluster.create({ ...options, timeline });
    await first.clock.advance(20_000);
    first.baseHost.files.write('/root/notes', 'back to task 3');
    await create(first, '/api/v1/namespaces/default/persistentvolumeclaims', {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    });
    const container = {
      name: 'main',
      image: 'busybox:1.36',
      command: ['sh', '-c', 'echo hello; i=0; while true; do sleep 5; i=$((i+1)); echo tick $i; done'],
      volumeMounts: [
        { name: 'data', mountPath: '/data' },
        { name: 'scratch', mountPath: '/scratch' },
      ],
      readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 3 },
    };
    await create(first, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'keeper' },
      spec: {
        containers: [container],
        volumes: [
          { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
          { name: 'scratch', emptyDir: {} },
        ],
      },
    });
    await create(first, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'done' },
      spec: {
        restartPolicy: 'Never',
        containers: [{ name: 'main', image: 'busybox:1.36', command: ['sh', '-c', 'echo bye; exit 3'] }],
      },
    });
    await first.clock.advance(30_000);
    const keeper = (await podsOf(first)).find(({ metadata }) => metadata.name === 'keeper')!;
    expect(keeper.status?.containerStatuses?.[0]?.ready).toBe(true);
    const write = shell(
      first,
      keeper,
      'echo kept > /data/a; ln -s a /data/b; echo x > /scratch/c; echo mine > /etc/motd; rm /etc/shadow',
    );
    await first.clock.advance(10);
    await write;
    const before = await podsOf(first);
    await first.close();

    const second = await SimCluster.create({ ...options, timeline, startAt: first.clock.now() + 60_000 });
    await second.whenReady();
    await second.clock.advance(40_000);
    expect(second.baseHost.files.readText('/root/notes')).toBe('back to task 3');
    const after = await podsOf(second);
    expect(after.map(look)).toEqual(before.map(look));
    const again = after.find(({ metadata }) => metadata.name === 'keeper')!;
    const read = shell(second, again, 'cat /data/b /scratch/c /etc/motd; ls /etc/shadow 2>&1');
    await second.clock.advance(10);
    expect(await read).toBe('kept\nx\nmine\nls: /etc/shadow: No such file or directory\n');
    const { engine } = second.nodes.find(({ config }) => config.name === again.spec!.nodeName)!;
    expect(
      engine
        .logTail(again.status!.containerStatuses![0]!.containerID!.replace('containerd://', ''))
        .split('\n')
        .filter((line) => line === 'hello'),
    ).toHaveLength(1);
    // Everything is alive: a new Deployment is rolled out, with names and uids of its own.
    await create(second, '/apis/apps/v1/namespaces/default/deployments', {
      metadata: { name: 'web' },
      spec: {
        replicas: 2,
        selector: { matchLabels: { app: 'web' } },
        template: {
          metadata: { labels: { app: 'web' } },
          spec: { containers: [{ name: 'nginx', image: 'nginx:1.27' }] },
        },
      },
    });
    await second.clock.advance(20_000);
    const web = (await podsOf(second)).filter(({ metadata }) => metadata.labels?.['app'] === 'web');
    expect(web.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
    expect(new Set([...before, ...web].map(({ metadata }) => metadata.uid)).size).toBe(before.length + 2);
    await second.close();
  }, 120_000);

  it('leaves the files alone that a command wrote when it really started', async () => {
    const timeline = new Timeline({ startAt: START });
    const first = await SimCluster.create({ ...options, timeline });
    await first.clock.advance(20_000);
    const script = `cd /tmp; echo first > page; echo start >> starts; cp /etc/hostname copy; echo a > gone; echo b >> gone
      while true; do sleep 20; echo tick; done > ticks`;
    await create(first, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'writer' },
      spec: { containers: [{ name: 'main', image: 'busybox:1.36', command: ['sh', '-c', script] }] },
    });
    await first.clock.advance(35_000);
    const run = async (cluster: SimCluster, line: string): Promise<string> => {
      const pod = (await podsOf(cluster)).find(({ metadata }) => metadata.name === 'writer')!;
      const output = shell(cluster, pod, `cd /tmp; ${line}`);
      await cluster.clock.advance(10);
      return output;
    };
    await run(first, 'echo edited | tee page > copy; rm gone');
    await first.close();

    const second = await SimCluster.create({ ...options, timeline, startAt: first.clock.now() });
    await second.whenReady();
    await second.clock.advance(25_000);
    expect(await run(second, 'cat page copy starts gone ticks')).toBe('edited\nedited\nstart\ntick\ntick\n');
    await second.close();
  }, 120_000);
});

describe('a moment of the history since which the disks were not saved', () => {
  it('has the files that its containers mount', async () => {
    const timeline = new Timeline({ startAt: START });
    const first = await SimCluster.create({ ...options, timeline });
    await first.clock.advance(20_000);
    await create(first, '/api/v1/namespaces/default/configmaps', {
      metadata: { name: 'settings' },
      data: { mode: 'configured\n' },
    });
    const volumes = [
      { name: 'settings', configMap: { name: 'settings' } },
      { name: 'scratch', emptyDir: {} },
      { name: 'lock', hostPath: { path: '/run/reader.lock', type: 'FileOrCreate' } },
    ];
    const running = (name: string, script: string) => ({
      name,
      image: 'busybox:1.36',
      command: ['sh', '-c', script],
      volumeMounts: volumes.map((volume) => ({ name: volume.name, mountPath: `/${volume.name}` })),
    });
    await create(first, '/api/v1/namespaces/default/pods', {
      metadata: { name: 'reader' },
      spec: {
        initContainers: [running('prepare', 'echo prepared > /scratch/state')],
        containers: [running('main', 'cat /settings/mode && sleep 3600')],
        volumes,
      },
    });
    await first.clock.advance(30_000);
    const before = await podsOf(first);
    const moment = timeline.last;
    await first.close();

    timeline.goBackTo(moment.seq);
    const second = await SimCluster.create({ ...options, timeline, startAt: moment.at });
    await second.whenReady();
    await second.clock.advance(40_000);
    const after = await podsOf(second);
    expect(after.map(look)).toEqual(before.map(look));
    const reader = after.find(({ metadata }) => metadata.name === 'reader')!;
    const read = shell(second, reader, 'test -f /lock && cat /settings/mode /scratch/state');
    await second.clock.advance(10);
    expect(await read).toBe('configured\nprepared\n');
    await second.close();
  });
});
