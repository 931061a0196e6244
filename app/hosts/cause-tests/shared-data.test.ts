// Two database servers on one claim. Why explains it, the cure that it names works, and the rows are kept.
import { afterEach, beforeEach, expect, test } from 'vitest';
import { deployment, manifest, TestLab, type Manifest } from '../../lab-server/testing.ts';

const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'shop' };
const CLAIM = manifest('PersistentVolumeClaim', 'data', {
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});
const PROBE = { tcpSocket: { port: 3306 } };
const RECREATE = { strategy: { type: 'Recreate' } };

function database(image: string, { revision = '1', container = {}, spec = {}, mount = {} } = {}): Manifest {
  const mountPath = image.startsWith('postgres') ? '/var/lib/postgresql' : '/var/lib/mysql';
  const env = ['MYSQL_ROOT_PASSWORD', 'POSTGRES_PASSWORD'].map((name) => ({ name, value: 'a' }));
  const own = [
    { name: 'REVISION', value: revision },
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
  ];
  return deployment(
    { image, env: [...env, ...own], volumeMounts: [{ name: 'data', mountPath, ...mount }], ...container },
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }, ...spec },
  );
}

let lab: TestLab;
beforeEach(async () => {
  lab = await TestLab.fromTemplate();
  await lab.run('clock pause');
  await lab.apply('shop', CLAIM);
});
afterEach(() => lab.close());

async function play(seconds: number, workload: Manifest): Promise<void> {
  await lab.apply('shop', workload);
  await lab.advance(seconds);
}

const rootCause = (): Promise<string | undefined> => lab.rootCause('deploy/web -n shop');
const summary = async (): Promise<string> => (await lab.why('deploy/web -n shop')).summary;

test.each([
  ['mysql:8.4', { readinessProbe: PROBE }],
  ['mysql:5.7', { readinessProbe: PROBE, livenessProbe: { ...PROBE, initialDelaySeconds: 10 } }],
  ['mariadb:11', { readinessProbe: PROBE }],
])('a rolling update of %s hangs until the strategy is Recreate', async (image, container) => {
  await play(45, database(image, { container }));
  const [old] = (await lab.cluster.client.list(PODS)).items;
  await lab.apply('shop', database(image, { container, revision: '2' }));
  for (let sample = 0; sample < 12; sample++) {
    await lab.advance(23);
    expect(await summary()).toMatch(
      new RegExp(
        `is stuck. .* Its log says: .*ERROR.* Pod ${old!.metadata.name} runs .* in claim data.* set the strategy to Recreate`,
      ),
    );
  }
  await play(100, database(image, { container, revision: '2', spec: RECREATE }));
  await expect.poll(async () => (await lab.advance(20), rootCause())).toBe('healthy');
});

test('a server that has the lock at last is not said to fail now', async () => {
  const container = { readinessProbe: PROBE };
  await play(45, database('mysql', { container }));
  await play(240, database('mysql', { container, revision: '2' }));
  await play(20, database('mysql', { container, revision: '2', spec: RECREATE }));
  await expect.poll(summary).toMatch(/Unable to lock|Aborting/);
  await expect.poll(summary).toContain('That was its previous run. It is ready now');
});

test('without a probe, the old Pod ends and the new one gets the lock', async () => {
  await play(45, database('mysql'));
  await play(15, database('mysql', { revision: '2' }));
  expect(await rootCause()).toBe('healthy');
});

test('a second replica of MySQL is a fault, although it is ready while it waits', async () => {
  await play(45, database('mysql'));
  await play(20, database('mysql', { spec: { replicas: 2 } }));
  expect(await rootCause()).toMatch(/same data directory, in claim data.*Run one replica/);
});

test('a second replica of PostgreSQL gets a note, which ends with it', async () => {
  await play(45, database('postgres', { spec: { replicas: 2 } }));
  await lab.advance(60);
  expect(await rootCause()).toBe('healthy');
  expect(await summary()).toMatch(/would damage the data. That is not simulated/);
  await play(10, database('postgres'));
  expect(await summary()).not.toContain('damage');
});

test.each([
  ['their own subPath', 'postgres', { subPathExpr: '$(POD)' }],
  ['their own subPath', 'mysql', { subPathExpr: '$(POD)' }],
  ['a mount that the image’s VOLUME hides', 'postgres:17', {}],
])('replicas with %s share nothing (%s)', async (_, image, mount) => {
  await play(45, database(image, { mount, spec: { replicas: 2 } }));
  expect(await summary()).toMatch(/^Deployment web is healthy(?!.*same data)/);
});
