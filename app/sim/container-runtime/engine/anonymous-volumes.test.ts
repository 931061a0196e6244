import { expect, it, onTestFinished } from 'vitest';
import type { Pod } from '../../../contracts/k8s/index.ts';
import { SimCluster } from '../../assembly/sim-cluster.ts';
import { Timeline } from '../../durability/timeline.ts';
import { MemoryVolumeStore } from '../../linux/filesystem/volume.ts';
import { EARLIER_RELEASE } from '../../machinery/nodes/earlier-release.ts';
import { TestContainer } from './testing.ts';

const START = Date.UTC(2026, 0, 1);

it.each([
  ['postgres:16', '/var/lib/postgresql', '/var/lib/postgresql/data', 'lost'],
  ['postgres:17.7', '/var/lib/postgresql', '/var/lib/postgresql/data', 'lost'],
  ['postgres:16-alpine', '/var/lib/postgresql/data/', '/var/lib/postgresql/data', 'kept'],
  ['postgres:18', '/var/lib/postgresql', '/var/lib/postgresql/18/docker', 'kept'],
  ['postgres:18', '/var/lib', '/var/lib/postgresql/18/docker', 'lost'],
  ['bitnami/postgresql', '/bitnami', '/bitnami/postgresql', 'lost'],
  ['mysql:8.4', '/var/lib', '/var/lib/mysql', 'lost'],
  ['mariadb:11', '/var/lib', '/var/lib/mysql', 'lost'],
  ['mongo:7', '/data', '/data/db', 'lost'],
  ['wordpress:6.8', '/var/www', '/var/www/html', 'lost'],
  ['wordpress:6.8', '/var/www/html/wp-content', '/var/www/html/wp-content', 'kept'],
  ['busybox:1.36', '/var', '/var/lib/mysql', 'kept'],
])('%s with a volume at %s: a file in %s is %s with the container', async (image, containerPath, folder, fate) => {
  const source = new MemoryVolumeStore({ clock: { now: () => START } }).create('uid/volumes/disk/a', 'disk');
  const run = async (script: string): Promise<string> => {
    const box = new TestContainer(image, { mounts: [{ containerPath, source, readOnly: false }] });
    onTestFinished(() => box.dispose());
    return (await box.sh(script)).out;
  };
  expect(await run(`mkdir -p ${folder}; echo kept > ${folder}/a; cat ${folder}/a`)).toBe('kept\n');
  expect(await run(`cat ${folder}/a || echo lost`)).toBe(`${fate}\n`);
});

it("is writable in a read-only container, and has the owner of the image's folder", async () => {
  const securityContext = { privileged: false, supplementalGroups: [], readonlyRootfs: true };
  const box = new TestContainer('redis:7', { securityContext });
  onTestFinished(() => box.dispose());
  expect((await box.sh('touch /data/a && stat -c %U /data; touch /a || echo refused')).out).toBe('redis\nrefused\n');
});

async function open(timeline: Timeline, startAt: number): Promise<SimCluster> {
  const cluster = await SimCluster.create({
    workers: 1,
    seed: 1,
    speed: 1,
    paused: true,
    storage: true,
    timeline,
    startAt,
  });
  await cluster.clock.advance(30_000);
  return cluster;
}

async function startPod(cluster: SimCluster, name: string, container: object): Promise<void> {
  const volumeMounts = [{ name: 'data', mountPath: '/var/lib/postgresql' }];
  const env = [{ name: 'POSTGRES_PASSWORD', value: 'a' }];
  const spec = {
    containers: [{ name: 'main', env, volumeMounts, ...container }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  const path = '/api/v1/namespaces/default/pods';
  await cluster.adminTransport().send({ method: 'POST', path, body: { metadata: { name }, spec }, cause: [] });
  await cluster.clock.advance(60_000);
}

async function inPod(cluster: SimCluster, name: string, script: string): Promise<{ out: string; log: string }> {
  const { spec, status } = cluster.apiServer.cache.get<Pod>('pods', 'default', name)!;
  const { engine } = cluster.nodes.find(({ config }) => config.name === spec!.nodeName)!;
  const id = status!.containerStatuses![0]!.containerID!.replace('containerd://', '');
  const result = engine.execSync(id, ['sh', '-c', script], 0);
  await cluster.clock.advance(1_000);
  return { out: Buffer.from((await result).stdout).toString(), log: engine.logTail(id) };
}

it('opens a saved cluster with its anonymous volumes, and hides data on the parent folder unless an earlier release saved it', async () => {
  const timeline = new Timeline({ startAt: START });
  const first = await open(timeline, START);
  await first.adminTransport().send({
    method: 'POST',
    path: '/api/v1/namespaces/default/persistentvolumeclaims',
    body: {
      metadata: { name: 'data' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    },
    cause: [],
  });
  await startPod(first, 'anonymous', { image: 'postgres:16' });
  await inPod(first, 'anonymous', `psql -U postgres -c 'create table jars (n int)' -c 'insert into jars values (1)'`);
  // The database as releases before 0.11.0 wrote it.
  const earlier = JSON.stringify({ postgres: { jars: { columns: [{ name: 'n', type: 'int' }], rows: [['2']] } } });
  const script = `echo '${earlier}' > /var/lib/postgresql/data/base.json; sleep infinity`;
  await startPod(first, 'writer', { image: 'busybox:1.36', command: ['sh', '-c', script] });
  await startPod(first, 'hidden', { image: 'postgres:16' });
  expect((await inPod(first, 'hidden', "psql -U postgres -Atc 'select n from jars' 2>&1")).out).toContain(
    'does not exist',
  );
  await first.close();

  timeline.put(EARLIER_RELEASE, { format: 2 });
  const second = await open(timeline, first.clock.now());
  const select = "psql -U postgres -Atc 'select n from jars'";
  expect((await inPod(second, 'anonymous', select)).out).toBe('1\n');
  for (const version of ['16', '18']) {
    await startPod(second, `v${version}`, { image: `postgres:${version}` });
    const { out, log } = await inPod(second, `v${version}`, select);
    expect(out).toBe('2\n');
    expect(log).toContain('/var/lib/postgresql/data is not simulated');
  }
  await second.close();
}, 60_000);
