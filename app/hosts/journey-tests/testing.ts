import { journeyText } from '../../lab-server/trace-command.ts';
import { JourneyStore, type TracedCluster } from '../../explain/store/journey-store.ts';
import { playScenario } from '../../sim/scenarios/scenario.ts';
import type { NodeShellCapability } from '../../cluster/cluster.ts';
import { simNodeShells } from '../../sim/provider/sim-node-shells.ts';
import { SimCluster } from '../../sim/assembly/sim-cluster.ts';

const cleanUps: (() => Promise<void>)[] = [];

export async function closeClusters(): Promise<void> {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  await new Promise((resolve) => setImmediate(resolve));
}

/** A paused simulated cluster without a socket, with the journey store on it. */
export async function pausedCluster(
  controlPlanes = 1,
  { cloud = false } = {},
): Promise<{
  sim: SimCluster;
  store: JourneyStore;
  nodeShell: NodeShellCapability;
  run: (...lines: string[]) => Promise<void>;
  runLine: (line: string, complete: (command: string) => string) => Promise<void>;
  text: (id: number | undefined) => string;
}> {
  const startAt = Date.UTC(2026, 0, 1);
  const sim = await SimCluster.create({ workers: 2, controlPlanes, cloud, seed: 1, speed: 1, startAt, paused: true });
  await sim.clock.advance(10_000);
  const { trace } = sim;
  const nodeShell = simNodeShells(
    () => sim,
    () => '',
  );
  const capabilities: Record<string, object> = {
    trace: { since: (seq: number) => [...trace.since(seq)], onDidAppend: trace.onDidAppend },
    nodeShell,
    components: {
      list: () => sim.components,
      inspect: (id: string) => sim.inspect(id),
      onDidChange: sim.onDidChangeComponents,
    },
  };
  const store = new JourneyStore({
    provider: 'sim',
    status: { state: 'running', message: '' },
    onDidChangeStatus: () => ({ dispose() {} }),
    capability: ((name: string) => capabilities[name]) as TracedCluster['capability'],
  });
  cleanUps.push(async () => {
    store.dispose();
    await sim.close();
  });
  let terminal = 0;
  /** Runs scenario commands, joined by `&&`, as one line in a terminal. `complete` edits each just before it runs. */
  async function runLine(line: string, complete: (command: string) => string): Promise<void> {
    const commandLine = line.replace(/ \{.*/, '');
    store.mark({ terminal: ++terminal, commandLine, startedAt: 0 });
    for (const command of line.split(' && '))
      await store.during(commandLine, () => playScenario([complete(command)], sim));
  }
  async function run(...lines: string[]): Promise<void> {
    for (const line of lines) await runLine(line, (command) => command);
  }
  return { sim, store, nodeShell, run, runLine, text: (id) => journeyText(store.get(id)!) };
}

const SERVICE = 'create service web {"selector":{"app":"web"},"ports":[{"port":80}]}';
const WEB = ['create deployment web nginx:1.27 2', SERVICE, 'advance 10s'];
const pod = (container: object): string =>
  `post pod web ${JSON.stringify({ metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'main', ...container }] } })}`;
const NEW_IMAGE = '{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"nginx:1.28"}]}}}}';
const JOB =
  '{"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"main","image":"busybox:1.36","command":["sleep","2"]}]}}}';

/** The last command is the one that is followed, for so many seconds. */
export const JOURNEYS: [name: string, seconds: number, commands: string[]][] = [
  ['apply-pod', 5, [SERVICE, 'advance 1s', pod({ image: 'nginx:1.27' })]],
  ['fifty-replicas', 15, ['create deployment web nginx:1.27 50']],
  ['rollout', 20, [...WEB, `patch deployment web ${NEW_IMAGE}`]],
  ['scale', 10, [...WEB, 'patch deployment web {"spec":{"replicas":3}}']],
  ['delete-deployment', 10, [...WEB, 'delete deployment web']],
  ['job', 15, [`create job work ${JOB}`]],
  ['crash-loop', 60, [pod({ image: 'busybox:1.36', command: ['sh', '-c', 'sleep 1; exit 3'] })]],
  ['missing-image', 30, [pod({ image: 'nginx:no-such-tag' })]],
  ['scheduler-stopped', 5, ['stop kube-scheduler', pod({ image: 'nginx:1.27' })]],
  ['kubelet-stopped', 380, [...WEB, 'stop kubelet/worker-1']],
];
