// What a cluster costs to keep: 100 and 1,000 Deployments of one Pod, each with a Service, on 12 workers. They are created in
// pairs while Pods start, so containers see different sets of Services. Each step has a process of its own, for its memory.
// --kube-api-qps is lifted.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RealClock } from '../../app/base/clock/index.ts';
import type { Pod } from '../../app/contracts/k8s/index.ts';
import { openDataFolder } from '../../app/sim/durability/data-folder.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { liftPodPace } from './lift-pod-pace.ts';
import { main, rounded, rssMb, timed, type Figures } from './measure.ts';

const SMALL = 100;
const LARGE = 1_000;
const START = Date.UTC(2026, 0, 1);
const CONTAINERS = [
  { name: 'web', image: 'nginx:1.27' },
  { name: 'loop', image: 'busybox:1.36', command: ['sh', '-c', 'while true; do sleep 3600; done'] },
];

async function open(folder: string): Promise<{ cluster: SimCluster; close(): Promise<void> }> {
  const data = openDataFolder(folder, { clock: new RealClock(), startAt: START });
  const { timeline } = data;
  const cluster = await SimCluster.create({
    workers: 12,
    seed: 1,
    speed: 1,
    paused: true,
    addons: ['all'],
    startAt: timeline.last.at,
    timeline,
  });
  await cluster.clock.advance(5_000);
  return { cluster, close: () => cluster.close().then(() => data.close()) };
}

async function fill(cluster: SimCluster, count: number): Promise<void> {
  await liftPodPace(cluster);
  const transport = cluster.adminTransport();
  const create = (url: string, name: string, spec: object): Promise<unknown> =>
    transport.send({ method: 'POST', path: url, body: { metadata: { name }, spec }, cause: [] });
  for (let index = 0; index < count; index++) {
    const name = `app-${index}`;
    const labels = { app: name };
    const template = { metadata: { labels }, spec: { containers: [CONTAINERS[index % CONTAINERS.length]] } };
    await create('/apis/apps/v1/namespaces/default/deployments', name, { selector: { matchLabels: labels }, template });
    await create('/api/v1/namespaces/default/services', name, { selector: labels, ports: [{ port: 80 }] });
    await cluster.clock.advance(20);
  }
  await cluster.clock.advance(30_000);
}

async function step(name: string, count: number, folder: string): Promise<Figures> {
  const { result, cpuMs } = await timed(async () => {
    const opened = await open(folder);
    if (name === 'create') await fill(opened.cluster, count);
    return opened;
  });
  const figures = { [`${name}${count}CpuMs`]: cpuMs, [`${name}${count}RssMb`]: rssMb() };
  const pods = result.cluster.apiServer.cache.list('pods') as readonly Pod[];
  const running = pods.filter(
    ({ metadata, status }) => metadata?.namespace === 'default' && status?.phase === 'Running',
  );
  if (running.length !== count) throw new Error(`${running.length} of ${count} Pods are running`);
  await result.close();
  return figures;
}

function measure(count: number): Figures {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-bench-'));
  const run = (name: string): Figures => {
    const output = execFileSync(process.execPath, [process.argv[1]!, name, String(count), folder], {
      encoding: 'utf8',
    });
    return JSON.parse(output.trim().split('\n').at(-1)!) as Figures;
  };
  try {
    const created = run('create');
    const bytes = readdirSync(folder).reduce((sum, file) => sum + statSync(path.join(folder, file)).size, 0);
    return { ...created, [`saved${count}Mb`]: rounded(bytes / 2 ** 20), ...run('open') };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

main(async () => {
  const [name, count, folder] = process.argv.slice(2);
  if (name) return step(name, Number(count), folder!);
  const figures = { ...measure(SMALL), ...measure(LARGE) };
  const growth = (figure: string, unit: string): number =>
    rounded(figures[`${figure}${LARGE}${unit}`]! / figures[`${figure}${SMALL}${unit}`]!);
  return { ...figures, savedGrowthTimes: growth('saved', 'Mb'), openGrowthTimes: growth('open', 'CpuMs') };
});
