// Three control plane nodes against one: installing, opening from a template as the app does, and idling.
//
// The figures are the medians of seven runs, and cover the simulator without the window.
import { RealClock } from '../../app/base/clock/index.ts';
import { ClusterTemplates, fullShape } from '../../app/sim/assembly/cluster-templates.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { Timeline } from '../../app/sim/durability/timeline.ts';
import { main, median, now, rounded, type Figures } from './measure.ts';

/** An opening is so short that one garbage collection can double it. */
const RUNS = 7;
/** What every opening gives the components to start. */
const OPENING_MS = 500;
const WARM_UP_MS = 60_000;
/** One whole period of the nodes' heartbeats. */
const IDLE_MS = 10_000;
const clock = new RealClock();

async function once(controlPlanes: number, idleMs = IDLE_MS): Promise<Figures> {
  const shape = fullShape({ workers: 2, controlPlanes });
  const startedAt = now();
  const template = await new ClusterTemplates(clock, 1).get(shape);
  const installedAt = now();
  const startAt = clock.now();
  const timeline = new Timeline({ startAt });
  timeline.startFrom(template);
  const options = { ...shape, timeline, startAt, seed: 1, speed: 1, paused: true, diskClock: clock };
  const cluster = await SimCluster.create(options);
  await cluster.listen('127.0.0.1', 0);
  await cluster.clock.advance(OPENING_MS);
  const openMs = now() - installedAt;
  await cluster.clock.advance(WARM_UP_MS);
  cluster.clock.resume();
  // The compiler and the garbage collector are still at work for a moment.
  await clock.sleep(idleMs / 5);
  const before = process.cpuUsage();
  await clock.sleep(idleMs);
  const { user, system } = process.cpuUsage(before);
  await cluster.close();
  return { installMs: installedAt - startedAt, openMs, idleCpuPercent: (user + system) / 10 / idleMs };
}

main(async () => {
  await once(3, 1);
  const one: Figures[] = [];
  const three: Figures[] = [];
  for (let run = 0; run < RUNS; run++) {
    one.push(await once(1));
    three.push(await once(3));
  }
  const of = (runs: readonly Figures[], name: string): number => median(runs.map((figures) => figures[name]!));
  const ratio = (name: string): number => rounded(of(three, name) / of(one, name), 2);
  return {
    installMs: rounded(of(three, 'installMs'), 0),
    installRatio: ratio('installMs'),
    openMs: rounded(of(three, 'openMs'), 0),
    openRatio: ratio('openMs'),
    idleCpuPercent: rounded(of(three, 'idleCpuPercent'), 2),
    idleCpuRatio: ratio('idleCpuPercent'),
  };
});
