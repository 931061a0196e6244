// What every play of the sweep does: it runs lines, and looks at what is said.
import { addonShape } from '../../../cluster/addons.ts';
import { runOnNode } from '../../../grading/checks/on-node.ts';
import { OPEN_GATE } from '../../../lab-server/assistance.ts';
import { runLabCommand } from '../../../lab-server/lab-command.ts';
import type { Bench } from '../bench.ts';
import { installApp, routesToApp } from './app.ts';
import type { Line } from './faults.ts';
import type { Truth } from './judge.ts';
import { PATIENCE_MS, sendRequests, type Answers, type Route } from './requests.ts';
import { askEveryone, catchUp, type Statements } from './speakers.ts';

const VISITORS_A_SECOND = 8;
const SHAPE = { etcdMembers: 1, ...addonShape(['dns', 'cloud']) };

/** @returns the ways in which the app is visited */
export async function openApp(bench: Bench): Promise<Route[]> {
  await bench.openCluster(SHAPE);
  await installApp(bench);
  const routes = await routesToApp(bench);
  await catchUp(bench);
  return routes;
}

async function answersNow(route: Route, bench: Bench): Promise<Answers> {
  const [answers] = await Promise.all([sendRequests(route, bench.cluster), bench.pass(PATIENCE_MS)]);
  return answers;
}

/** Asks every speaker, between two rounds of real requests. */
export async function look(
  scenario: Omit<Truth, 'answers'>,
  bench: Bench,
): Promise<{ said: Statements; truth: Truth }> {
  const { route } = scenario;
  const { visitors } = bench.explanations;
  await catchUp(bench);
  visitors.start({ ...route, to: `http://${route.to}/`, rate: VISITORS_A_SECOND });
  const before = await answersNow(route, bench);
  await bench.pass(PATIENCE_MS);
  const said = await askEveryone(bench);
  visitors.stop();
  return { said, truth: { ...scenario, answers: [before, await answersNow(route, bench)] } };
}

/** `lab` runs in this process, which saves starting one. */
export async function run(line: Line, bench: Bench): Promise<{ code: number; output: string }> {
  if (typeof line === 'string') {
    if (!/^lab [^'"]+$/.test(line)) return bench.runLine(line);
    return runLabCommand(line.split(' ').slice(1), { ...bench.labContext, gate: OPEN_GATE });
  }
  if ('node' in line) return runOnNode(line, { cluster: bench.cluster });
  await bench.pass(line.wait * 1_000);
  return { code: 0, output: '' };
}

export async function runOrThrow(line: Line, bench: Bench): Promise<void> {
  const { code, output } = await run(line, bench);
  // A script that restarts a broken unit, or its machine, may fail as it should.
  if (code !== 0 && typeof line === 'string') throw new Error(`${line} exited with ${code}: ${output}`);
}
