// The sweep: breaks a small app in ways that no chapter does, and looks for false statements about it.
import path from 'node:path';
import { addonShape } from '../../../cluster/addons.ts';
import { namesOfNodes } from '../../../course/place.ts';
import { runOnNode } from '../../../grading/checks/on-node.ts';
import { OPEN_GATE } from '../../../lab-server/assistance.ts';
import { runLabCommand } from '../../../lab-server/lab-command.ts';
import type { SituationLibrary } from '../../../practice/what-if/situation-library.ts';
import { SituationPlay } from '../../../practice/what-if/situation-play.ts';
import type { Bench } from '../bench.ts';
import { simulated } from '../ground.ts';
import type { ClusterJob } from '../jobs.ts';
import { installApp } from './app.ts';
import { drawCombination, HEALTHY_CHANGES, type Combination } from './combinations.ts';
import { AGENTS, cut, poweredOff, STATIC_PODS, switchedOff, WORKERS, type Fault, type Line } from './faults.ts';
import { judge, type Truth } from './judge.ts';
import { PATIENCE_MS, sendRequests, type Answers, type Route } from './requests.ts';
import { askEveryone, catchUp } from './speakers.ts';

/** The waits before each look. A silent node is NotReady after 50 seconds, and only the last look expects it. */
const WAITS_MS = { faulty: [0, 60_000], healthy: [0, 10_000, 25_000, 90_000], cured: [150_000] };
const VISITORS_A_SECOND = 8;
const SHAPE = { etcdMembers: 1, ...addonShape(['dns', 'cloud']) };

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'control-plane': STATIC_PODS,
  ...Object.fromEntries(AGENTS.map((name) => [name, WORKERS.map((node) => `${name}/${node}`)])),
};

type Scenario = Pick<Truth, 'faults' | 'intended' | 'route'>;

async function answersNow(route: Route, bench: Bench): Promise<Answers> {
  const [answers] = await Promise.all([sendRequests(route, bench.cluster), bench.pass(PATIENCE_MS)]);
  return answers;
}

async function* look(scenario: Scenario, waits: readonly number[], bench: Bench): AsyncIterable<string> {
  const { visitors } = bench.explanations;
  const seen = new Set<string>();
  for (const [index, ms] of waits.entries()) {
    await bench.pass(ms);
    await catchUp(bench);
    visitors.start({ ...scenario.route, to: `http://${scenario.route.to}/`, rate: VISITORS_A_SECOND });
    const before = await answersNow(scenario.route, bench);
    await bench.pass(PATIENCE_MS);
    const said = await askEveryone(bench);
    visitors.stop();
    const answers = [before, await answersNow(scenario.route, bench)];
    for (const complaint of judge(said, { ...scenario, answers, isSettled: index === waits.length - 1 }))
      if (!seen.has(complaint) && seen.add(complaint)) yield `look ${index + 1}: ${complaint}`;
  }
}

/** `lab` runs in this process, which saves starting one. */
async function run(line: Line, bench: Bench): Promise<{ code: number; output: string }> {
  if (typeof line === 'string') {
    if (!/^lab [^'"]+$/.test(line)) return bench.runLine(line);
    return runLabCommand(line.split(' ').slice(1), { ...bench.labContext, gate: OPEN_GATE });
  }
  if ('node' in line) return runOnNode(line, { cluster: bench.cluster });
  await bench.pass(line.wait * 1_000);
  return { code: 0, output: '' };
}

async function runOrThrow(line: Line, bench: Bench): Promise<void> {
  const { code, output } = await run(line, bench);
  // A script that restarts a broken unit, or its machine, may fail as it should.
  if (code !== 0 && typeof line === 'string') throw new Error(`${line} exited with ${code}: ${output}`);
}

async function* playCombination({ faults, intended, lines, route }: Combination, bench: Bench): AsyncIterable<string> {
  await bench.openCluster(SHAPE);
  const routes = await installApp(bench);
  await catchUp(bench);
  for (const line of lines) await runOrThrow(line, bench);
  const scenario = { faults, intended, route: routes[Math.floor(route * routes.length)]! };
  yield* look(scenario, WAITS_MS[faults.length > 0 ? 'faulty' : 'healthy'], bench);
  const cures = faults.flatMap(({ cure }) => cure ?? []);
  if (cures.length === 0 || cures.length < faults.length) return;
  for (const cure of cures) await runOrThrow(cure, bench);
  for await (const complaint of look({ ...scenario, faults: [] }, WAITS_MS.cured, bench))
    yield `after the cure, ${complaint}`;
}

/** A situation's faults are the switches in its play, and what its kubectl commands do to the app. */
function faultsOf(line: string): Omit<Fault, 'lines'>[] {
  const [, verb, target = ''] = /^lab (component stop|node stop|network cut) (.+)/.exec(line) ?? [];
  if (verb === 'component stop') return (GROUPS[target] ?? [target]).map(switchedOff);
  if (verb) return [verb === 'node stop' ? poweredOff(target) : cut(...target.split(' '))];
  if (/ service shop|--replicas=0/.test(line))
    return [{ blames: /\|(Service|Deployment)\/shop\||No Service has/, places: [] }];
  return line.includes('pkill') ? [{ blames: /\|Pod\/shop-/, places: [] }] : [];
}

async function* playSituation(id: string, library: SituationLibrary, bench: Bench): AsyncIterable<string> {
  const situation = library.read(id, namesOfNodes(bench.cluster));
  await bench.openTask(situation);
  await catchUp(bench);
  const player = { task: bench.task, run: (line: string) => run(line, bench), wait: (ms: number) => bench.pass(ms) };
  const play = new SituationPlay(situation, player);
  const [route = { to: 'shop.default' }] = await play.findVisits();
  await play.play();
  const commands = situation.spec.play.filter((line) => typeof line === 'string');
  // A machine that was started again runs whatever it can.
  const isRestarted = (line: string): boolean => commands.includes(line.replace('node stop', 'node start'));
  const faults = commands.flatMap((line) =>
    faultsOf(line).map((fault) =>
      line.includes('node stop') && isRestarted(line) ? { ...fault, stops: undefined, blames: undefined } : fault,
    ),
  );
  yield* look({ faults, intended: undefined, route }, [0], bench);
}

function titleOf(lines: readonly Line[]): string {
  const shown = lines.flatMap((line) => {
    if (typeof line === 'string') return line;
    return 'node' in line ? `on ${line.node}: ${line.run}` : [];
  });
  return shown.join(' + ') || 'no change';
}

/** The healthy changes, the situations, and `count` combinations of the seed. */
export function sweepJobs(seed: number, count: number, library: SituationLibrary): ClusterJob[] {
  const job = (name: string, combination: Combination): ClusterJob => ({
    title: `sweep ${name}: ${titleOf(combination.lines)}`,
    ground: simulated,
    inputs: [],
    run: (bench) => playCombination(combination, bench),
  });
  return [
    ...HEALTHY_CHANGES.map((change) => job('healthy', change)),
    ...library.ids.map((id): ClusterJob => ({
      title: `sweep situation: ${id}`,
      ground: simulated,
      inputs: [library.fileOf(id), path.join(library.folder, 'manifests')],
      run: (bench) => playSituation(id, library, bench),
    })),
    ...Array.from({ length: count }, (_, index) => job(`${seed}.${index}`, drawCombination(seed, index))),
  ];
}
