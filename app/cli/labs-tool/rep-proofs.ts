// What is proved of a rep on a cluster. A rep ticks itself, so it is graded again and again as time passes: a state
// that passes for a moment has passed.
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { evaluateOver } from '../../grading/checks/expression.ts';
import type { DrawnRep } from '../../practice/reps/draw-rep.ts';
import type { Bench } from './bench.ts';
import { proveBreaches } from './breach-proof.ts';
import { describeResult, rightAnswer } from './task-proofs.ts';
import { playTrials, witnessTrials, type VariantTrial } from './variant-trials.ts';

type Route = NonNullable<DrawnRep['task']['wrong']>[number];

/** The longest that a rep is meant to take. */
const THINKING_MS = 90_000;
/** The learner waits this long for the tick in real time. */
const TICK_MS = 20_000;
/** Nobody waits for an experiment, so it may take until a lost node's Pods are replaced. */
const OUTCOME_MS = 420_000;

const unwatched = (): Promise<void> => Promise.resolve();

async function isTicked(bench: Bench, answer?: string): Promise<boolean> {
  const { score } = await bench.task.gradeNow(answer ?? (() => rightAnswer(bench)));
  return score === 1;
}

async function describeNow(bench: Bench): Promise<string> {
  return describeResult(await bench.task.gradeNow(() => rightAnswer(bench)), bench);
}

async function expectOpen(bench: Bench, when: string): Promise<void> {
  const { score, checks } = await bench.task.gradeNow();
  if (score === 1) throw new Error(`it passes untouched, ${when}`);
  const broken = checks.find(({ role, state }) => role === 'constraint' && state === 'failing');
  if (broken) throw new Error(`constraint ${broken.id} is broken untouched, ${when}: it ${await describeNow(bench)}`);
}

async function expectTick(bench: Bench, { solve = [], answer }: Partial<Route>): Promise<void> {
  await bench.play(solve, unwatched);
  if (!(await bench.eventually(() => isTicked(bench, answer), TICK_MS)))
    throw new Error(`after ${TICK_MS / 1_000} seconds it ${await describeNow(bench)}`);
}

async function expectNoTick(bench: Bench, { solve, answer, fails }: Route): Promise<void> {
  let hasTicked = false;
  const watch = async (): Promise<boolean> => (hasTicked ||= await isTicked(bench, answer));
  await bench.play(solve, watch);
  if (await bench.eventually(watch, TICK_MS)) throw new Error('it passes');
  if (fails && bench.task.results.get(fails)?.passed)
    throw new Error(`${fails} does not catch it: it ${await describeNow(bench)}`);
}

async function proveWork(drawn: DrawnRep, bench: Bench): Promise<void> {
  await expectOpen(bench, 'at the start');
  await bench.pass(THINKING_MS);
  await expectOpen(bench, `after ${THINKING_MS / 1_000} seconds`);
  const solve = (): Promise<void> => expectTick(bench, { solve: drawn.task.solve ?? [] });
  await solve();
  await proveBreaches(drawn, bench, solve);
}

/** The experiment of a prediction brings about what the answer says. */
async function proveOutcome({ task, outcome }: DrawnRep, bench: Bench): Promise<void> {
  const holds = async (): Promise<boolean> =>
    outcome !== undefined && (await evaluateOver(outcome, bench.task.context()).catch(() => false)) === true;
  if (await holds()) throw new Error('its outcome is true before the experiment');
  await bench.play(task.solve ?? [], unwatched);
  if (outcome === undefined || (await bench.eventually(holds, OUTCOME_MS))) return;
  // Evaluated once more, so that a mistake in the expression is reported as such.
  await evaluateOver(outcome, bench.task.context());
  throw new Error('its outcome does not come about');
}

async function proveQuestion(drawn: DrawnRep, question: CheckSpecs['answer'], bench: Bench): Promise<void> {
  const right = await rightAnswer(bench);
  if (right === undefined) throw new Error('its question has no right answer at the start');
  const isAccepted = async (answer: typeof right): Promise<boolean> => (await bench.task.gradeNow(answer)).score === 1;
  await expectOpen(bench, 'at the start');
  if (!(await isAccepted(right))) throw new Error(`its own answer "${String(right)}" is refused`);
  for (const wrong of Object.keys(question.wrong ?? {}))
    if (await isAccepted(wrong)) throw new Error(`the wrong answer "${wrong}" passes`);
  if (drawn.summary.sort === 'predict') return proveOutcome(drawn, bench);
  await bench.play(drawn.task.solve ?? [], unwatched);
  // A number may have to be counted, and a choice concluded.
  const isQuoted = question.kind === 'text' && question.type !== 'number';
  if (isQuoted && !bench.output.includes(String(right)))
    throw new Error(`its last command does not show "${String(right)}":\n${bench.output}`);
  if (question.correctCel === undefined) return;
  await bench.pass(THINKING_MS);
  if (!(await isAccepted(right))) throw new Error('its answer changes while the learner thinks');
}

async function solveAtOnce(drawn: DrawnRep, bench: Bench): Promise<void> {
  await expectOpen(bench, 'at the start');
  await expectTick(bench, { solve: drawn.task.solve ?? [] });
}

function proveSolution(drawn: DrawnRep, bench: Bench, work: typeof proveWork): Promise<void> {
  const question = drawn.task.checks.find((check) => check.answer)?.answer;
  return question ? proveQuestion(drawn, question, bench) : work(drawn, bench);
}

const wrongTrials = ({ task: { wrong = [] } }: DrawnRep, bench: Bench): VariantTrial[] =>
  wrong.map((route) => ({ title: `wrong solution "${route.what}"`, play: () => expectNoTick(bench, route) }));

export function proveRepSolution(drawn: DrawnRep, bench: Bench, { playsWrong = false } = {}): AsyncIterable<string> {
  return playTrials(drawn, bench, [
    { title: 'the solution', play: () => proveSolution(drawn, bench, solveAtOnce) },
    ...(playsWrong ? wrongTrials(drawn, bench) : []),
  ]);
}

export function proveRep(drawn: DrawnRep, bench: Bench): AsyncIterable<string> {
  const { alternatives = [] } = drawn.task;
  return playTrials(drawn, bench, [
    { title: 'the solution', play: () => proveSolution(drawn, bench, proveWork) },
    ...alternatives.map((route) => ({ title: `alternative "${route.what}"`, play: () => expectTick(bench, route) })),
    ...witnessTrials(drawn, bench, () => expectTick(bench, { solve: drawn.task.solve ?? [] })),
    ...wrongTrials(drawn, bench),
  ]);
}
