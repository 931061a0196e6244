// What is proved of a practice task. It is graded here by the same code as in the app.
import type { SolutionLine } from '../../contracts/lab/index.ts';
import type { Answer, TaskResult } from '../../contracts/practice/index.ts';
import { rightAnswers } from '../../grading/checks/answer.ts';
import { drawTask, type DrawnTask } from '../../practice/tasks/draw.ts';
import type { TaskFile } from '../../practice/tasks/task-file.ts';
import { FIRST_WAIT_MS } from '../../practice/tasks/task-run.ts';
import type { Bench } from './bench.ts';
import { proveBreaches } from './breach-proof.ts';
import { playTrials, witnessTrials, type VariantTrial } from './variant-trials.ts';

const READING_MS = 300_000;
/** Past the eviction of Pods from a lost node, which the grading of a mock exam can reach. */
const EVICTION_MS = 420_000;
/** A mock exam grades a restarted copy of the cluster. */
const STAYS_SOLVED_MS = 30_000;
const COMPILED_SEEDS = 12;
const MIN_STATEMENTS = 4;

export const variantCount = ({ choices }: TaskFile): number => Math.max(1, choices.variants.length);

export const seedsToCompile = (file: TaskFile): number[] => [
  ...Array(Math.max(COMPILED_SEEDS, variantCount(file))).keys(),
];

export function varietyProblems(draws: readonly DrawnTask[]): string[] {
  const { size } = new Set(draws.map(({ markdown, task }) => JSON.stringify([markdown, task.solve, task.checks])));
  return size < MIN_STATEMENTS ? [`${draws.length} seeds give only ${size} different tasks; add vars`] : [];
}

/** What can be proved without a cluster. @throws when a seed does not compile */
export function taskTextProblems(file: TaskFile, chapterIds: readonly string[]): string[] {
  const { id, chapter } = file.summary;
  const problems = new Set<string>();
  if (!chapterIds.includes(chapter)) problems.add(`there is no chapter ${chapter}`);
  if (chapterIds.includes(id) || /^(playground|exam)(-|$)/.test(id))
    problems.add(`the id ${id} belongs to another workspace`);
  const draws = seedsToCompile(file).map((seed) => drawTask(file, seed));
  for (const problem of varietyProblems(draws)) problems.add(problem);
  for (const { task, variant = id } of draws) {
    const { hints = [], solve = [], alternatives = [], wrong = [], checks } = task;
    if (hints.length === 0) problems.add(`${variant} needs a hint`);
    if (checks.every(({ answer }) => answer)) continue;
    if (alternatives.length === 0 || wrong.length === 0)
      problems.add(`${variant} needs an alternative and a wrong solution`);
    const isTold = (line: SolutionLine): boolean =>
      typeof line === 'string' && hints.some((hint) => hint.includes(line));
    if (solve.every(isTold)) problems.add(`the hints of ${variant} contain its solution`);
  }
  return [...problems];
}

export async function rightAnswer({ task: run }: Bench): Promise<Answer | undefined> {
  const spec = run.drawn.task.checks.find((check) => check.answer)?.answer;
  const right = spec && (await rightAnswers(spec, run.context()).catch(() => undefined));
  return spec?.kind === 'order' ? right : right?.[0];
}

/** Plays lines on the open task and grades it. Without `answer`, its question is answered correctly. */
export async function attemptTask(
  bench: Bench,
  { solve = [], answer }: { solve?: readonly SolutionLine[] | undefined; answer?: Answer | undefined },
): Promise<TaskResult> {
  await bench.play(solve, () => Promise.resolve());
  return bench.task.grade(answer ?? (() => rightAnswer(bench)));
}

export const describeResult = ({ points, maxPoints }: TaskResult, bench: Bench): string =>
  `scores ${points} of ${maxPoints} (${bench.explain(bench.task.drawn.task, bench.task.results)})`;

function expectFullScore(result: TaskResult, bench: Bench, when = 'it'): void {
  if (result.score < 1) throw new Error(`${when} ${describeResult(result, bench)}`);
}

async function expectUntouched(bench: Bench, when: string): Promise<void> {
  const atOnce = await bench.task.gradeNow();
  // The fault may be evicting a bystander just now. A learner's grading waits for its replacement.
  const isDisturbed = atOnce.checks.some(({ id, state }) => id === 'nothing-else' && state === 'failing');
  const result = isDisturbed ? await bench.task.grade() : atOnce;
  for (const { id, role, state } of result.checks) {
    if (role !== 'constraint' && state === 'passing') throw new Error(`check ${id} passes untouched, ${when}`);
    if (role === 'constraint' && state === 'failing')
      throw new Error(`constraint ${id} is broken untouched, ${when}: ${describeResult(result, bench)}`);
  }
}

async function expectSolved({ task }: DrawnTask, bench: Bench): Promise<void> {
  const solved = await attemptTask(bench, task);
  expectFullScore(solved, bench);
  if (solved.leftBehind?.length)
    throw new Error(`targets does not cover what it changes: ${solved.leftBehind.join('; ')}`);
}

async function solveSlowly(drawn: DrawnTask, bench: Bench): Promise<void> {
  await bench.pass(FIRST_WAIT_MS);
  await expectUntouched(bench, 'at the start');
  await bench.restart();
  const idleMs = drawn.summary.competencies[0] === 'cka/troubleshoot-nodes' ? EVICTION_MS : READING_MS;
  await bench.pass(idleMs);
  await expectUntouched(bench, `after ${idleMs / 60_000} minutes`);
  await expectSolved(drawn, bench);
  const answer = await rightAnswer(bench);
  await bench.restart();
  await bench.pass(STAYS_SOLVED_MS);
  expectFullScore(await bench.task.grade(answer), bench, 'after a restart, it');
  await proveBreaches(drawn, bench, () => attemptTask(bench, drawn.task));
}

async function solveWrongly(drawn: DrawnTask, bench: Bench, index: number): Promise<void> {
  const route = drawn.task.wrong![index]!;
  const result = await attemptTask(bench, route);
  if (result.score === 1) throw new Error('it gets full marks');
  const silent = result.checks.find(({ state, observed }) => state === 'failing' && !observed);
  if (silent) throw new Error(`${silent.id} does not say what it found: it ${describeResult(result, bench)}`);
  const catcher = result.checks.find(({ id }) => id === route.fails);
  if (catcher && catcher.state !== 'failing')
    throw new Error(`${catcher.id} does not catch it: it ${describeResult(result, bench)}`);
}

const wrongTrials = (drawn: DrawnTask, bench: Bench): VariantTrial[] =>
  (drawn.task.wrong ?? []).map(({ what }, index) => ({
    title: `wrong solution "${what}"`,
    play: () => solveWrongly(drawn, bench, index),
  }));

export function proveTaskSolution(drawn: DrawnTask, bench: Bench, { playsWrong = false } = {}): AsyncIterable<string> {
  const play = async (): Promise<void> => {
    await bench.pass(FIRST_WAIT_MS);
    await expectUntouched(bench, 'at the start');
    await expectSolved(drawn, bench);
  };
  return playTrials(drawn, bench, [{ title: 'the solution', play }, ...(playsWrong ? wrongTrials(drawn, bench) : [])]);
}

export function proveVariant(drawn: DrawnTask, bench: Bench): AsyncIterable<string> {
  const { alternatives = [] } = drawn.task;
  return playTrials(drawn, bench, [
    { title: 'the solution', play: () => solveSlowly(drawn, bench) },
    ...alternatives.map((route) => ({
      title: `alternative "${route.what}"`,
      play: async () => expectFullScore(await attemptTask(bench, route), bench),
    })),
    ...witnessTrials(drawn, bench, () => expectSolved(drawn, bench)),
    ...wrongTrials(drawn, bench),
  ]);
}
