// Each sample is an exported cluster with two Deployments, `postgres` and `mysql`, whose table `kept` has one row.
// In format 3, plain postgres has its volume where version 17 keeps its data, and mysql has dropped all capabilities.
// Format 6 also has a Pod `redis`, whose keys are only in its memory.
// Never regenerate these files.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { ApiClient } from '../client/api-client.ts';
import { pods } from '../client/resource-types.ts';
import { OwnImages } from '../images/own/own-images.ts';
import { EARLIER_RELEASE } from '../machinery/nodes/earlier-release.ts';
import { openDataFolder } from './data-folder.ts';
import { FORMAT } from './frames.ts';
import { emptyImage } from './image.ts';
import { readImage, writeImage } from './snapshot-shelf.ts';
import { Timeline } from './timeline.ts';

const QUERIES = {
  postgres: "echo ${PG_VERSION%%.*}; psql -U postgres -Atc 'select * from kept'",
  mysql: "mysql -pnot-a-secret -Ne 'select * from shop.kept'",
};

/** A snapshot has the frames of a log's first segment, so the file serves as both. */
function unpack(format: number): { folder: string; file: string } {
  const root = mkdtempSync(path.join(tmpdir(), 'orrery-format-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = path.join(root, 'log');
  const file = path.join(folder, '00000001.log');
  mkdirSync(folder);
  const sample = path.join(import.meta.dirname, 'samples', `format-${format}.orrery.br`);
  writeFileSync(file, brotliDecompressSync(readFileSync(sample)));
  return { folder, file };
}

async function query(cluster: SimCluster, queries: Record<string, string> = QUERIES): Promise<string[]> {
  const answers: string[] = [];
  for (const [name, script] of Object.entries(queries)) {
    const all = cluster.apiServer.cache.list<Stored<Pod>>('pods', 'default');
    const { spec, status } = all.find(({ metadata }) => metadata.name.startsWith(name))!;
    const { engine } = cluster.nodes.find(({ config }) => config.name === spec!.nodeName)!;
    const id = status!.containerStatuses![0]!.containerID!.replace('containerd://', '');
    const result = engine.execSync(id, ['sh', '-c', script], 0);
    await cluster.clock.advance(1_000);
    answers.push(Buffer.from((await result).stdout).toString());
  }
  return answers;
}

/** Opens the log, and queries the databases before and after their Pods are replaced. */
async function visit(
  folder: string,
  prepare?: (timeline: Timeline) => void,
): Promise<{ answers: string[]; notices: string[] }> {
  const data = openDataFolder(folder, { clock: new RealClock(), startAt: 0 });
  const { timeline } = data;
  prepare?.(timeline);
  const options = { workers: 1, seed: 1, speed: 1, paused: true };
  const cluster = await SimCluster.create({ ...options, timeline, startAt: timeline.last.at });
  const notices: string[] = [];
  const listening = cluster.apiServer.notices.subscribe(({ id }) => notices.push(id));
  try {
    await cluster.clock.advance(5_000);
    const answers = await query(cluster);
    const client = new ApiClient(cluster.adminTransport());
    for (const { metadata } of (await client.list<Pod>(pods, 'default')).items)
      await client.delete(pods, 'default', metadata.name, {}, []);
    await cluster.clock.advance(40_000);
    expect(await query(cluster)).toEqual(answers);
    return { answers, notices: notices.sort() };
  } finally {
    listening.dispose();
    await cluster.close();
    await data.close();
  }
}

it('keeps the databases of format 3 usable, says so once, and still knows their origin after going back', async () => {
  const { folder } = unpack(3);
  const answers = ['17\nformat 3\n', 'format 3\n'];
  expect(await visit(folder)).toEqual({ answers, notices: ['earlier-database-rights', 'earlier-postgres'] });
  // Only the segment in today's format is left.
  rmSync(path.join(folder, '00000001.log'));
  expect(await visit(folder)).toEqual({ answers, notices: [] });
  expect(await visit(folder, (timeline) => timeline.goBackTo(timeline.first.seq))).toMatchObject({ answers });
}, 60_000);

it.each([4, 5, 6, FORMAT])('opens the sample of format %i, which gets no old rule', async (format) => {
  const { folder } = unpack(format);
  expect(await visit(folder)).toEqual({ answers: [`18\nformat ${format}\n`, `format ${format}\n`], notices: [] });
});

it("opens the memory of format 6's Redis", async () => {
  const { image } = readImage(unpack(6).file);
  const timeline = new Timeline({ startAt: 0, past: { base: image, entries: [] } });
  const cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 1, paused: true, timeline, startAt: image.at });
  await cluster.clock.advance(5_000);
  const redis = 'redis-cli get kept; redis-cli lrange list 0 -1; redis-cli hget hash a';
  const answers = await query(cluster, { redis }).finally(() => cluster.close());
  expect(answers).toEqual(['format 6\na\nb\n1\n']);
});

it("lets format 7's script go on, to the end that it had when it was never interrupted", async () => {
  const { image } = readImage(unpack(7).file);
  const timeline = new Timeline({ startAt: 0, past: { base: image, entries: [] } });
  const cluster = await SimCluster.create({ workers: 1, seed: 1, speed: 1, paused: true, timeline, startAt: image.at });
  await cluster.clock.advance(40_000);
  const answers = await query(cluster, { script: "cat /out/* | paste -sd ','" }).finally(() => cluster.close());
  expect(answers).toEqual([
    'a before,a after,b before,b after,case early late,a,b,one,two,three,bye,gone,side before,side after,one,two,three,child,kept\n',
  ]);
});

it('keeps the origin of a snapshot that is saved again, also for own images, until the cluster is reset', async () => {
  const { file } = unpack(3);
  const { image, label } = readImage(file);
  await writeImage(file, image, label);
  const timeline = new Timeline({ startAt: 0, past: { base: readImage(file).image, entries: [] } });
  const images = new OwnImages(() => timeline);
  const builtVersion = (): string | undefined => {
    images.put('mine', images.source('postgres')!);
    return images.find('mine')?.image.env['PG_VERSION'];
  };
  expect(timeline.get(EARLIER_RELEASE)).toEqual({ format: 3 });
  expect(builtVersion()).toMatch(/^17\./);
  timeline.startFrom(emptyImage(0));
  expect(builtVersion()).toMatch(/^18\./);
});
