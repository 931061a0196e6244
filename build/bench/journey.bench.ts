// The journey of a Deployment with 1,000 Pods: what a query takes, and what recording it costs the simulator.
// --kube-api-qps is lifted.
import type { TraceEvent } from '../../app/contracts/trace/index.ts';
import { PastObjects } from '../../app/explain/replay/past-objects.ts';
import { JourneyStore, type TracedCluster } from '../../app/explain/store/journey-store.ts';
import type { StoredObject } from '../../app/sim/apiserver/registry/stored-object.ts';
import { etcdContent } from '../../app/sim/durability/image.ts';
import { playScenario } from '../../app/sim/scenarios/scenario.ts';
import { SimCluster } from '../../app/sim/assembly/sim-cluster.ts';
import { liftPodPace } from './lift-pod-pace.ts';
import { main, now, rounded } from './measure.ts';

const PODS = 1_000;
const QUERIES = 20;

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

main(async () => {
  const sim = await SimCluster.create({ workers: 10, seed: 1, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true });
  await sim.clock.advance(10_000);
  await liftPodPace(sim);
  const events: TraceEvent[] = [];
  const listener = sim.trace.onDidAppend((event) => events.push(event));
  const startedCpu = cpuMs();
  await playScenario([`create deployment web registry.k8s.io/pause:3.10.2 ${PODS}`, 'advance 30s'], sim);
  const simulatedCpu = cpuMs();
  listener.dispose();

  // The store reads the same events afterwards, so that its share can be measured alone.
  const trace = { since: () => events, onDidAppend: sim.trace.onDidAppend };
  const store = new JourneyStore({
    provider: 'sim',
    status: { state: 'running', message: '' },
    onDidChangeStatus: () => ({ dispose() {} }),
    capability: ((name: string) => (name === 'trace' ? trace : undefined)) as TracedCluster['capability'],
  });
  const recordingCpu = cpuMs() - simulatedCpu;

  let queryMs = 0;
  for (let query = 0; query < QUERIES; query++) {
    const startedAt = now();
    const text = JSON.stringify(store.lastChange());
    queryMs = Math.max(queryMs, now() - startedAt);
    if (!text.includes(`${PODS} Pods as Running and Ready`)) throw new Error(`The journey is incomplete:\n${text}`);
  }
  // What the host does for one hop of a replay.
  let hopMs = 0;
  for (const { revision } of store.lastChange()!.frames.slice(-QUERIES)) {
    const startedAt = now();
    const { items } = etcdContent(sim.timeline.imageAt(sim.timeline.atRevision(revision)));
    JSON.stringify(new PastObjects(items.map(({ value }) => (value as StoredObject).object)).cluster());
    hopMs = Math.max(hopMs, now() - startedAt);
  }
  const journeyKb = rounded(JSON.stringify(store.lastChange()).length / 1_024, 0);
  store.dispose();
  await sim.close();
  return {
    queryMs: rounded(queryMs, 1),
    hopMs: rounded(hopMs, 1),
    recordingCpuPercent: rounded((100 * recordingCpu) / (simulatedCpu - startedCpu), 1),
    events: events.length,
    journeyKb,
  };
});
