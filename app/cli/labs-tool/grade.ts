import { realpathSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import type { Step } from '../../contracts/lab/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { emptyChapter } from '../../course/index.ts';
import { readInside } from '../../grading/files.ts';
import type { DrawnTask } from '../../practice/index.ts';
import { Filler } from '../../practice/tasks/variables.ts';
import { withoutRequests } from '../../grading/checks/requested.ts';
import type { Bench } from './bench.ts';
import { printed, toldInRep, toldInStep, toldInTask, wordingProblems } from './feedback.ts';
import { attemptTask, describeResult } from './task-proofs.ts';

function toPattern(source: string, context: z.RefinementCtx): RegExp {
  try {
    return new RegExp(source);
  } catch (error) {
    context.addIssue({ code: 'custom', message: (error as Error).message });
    return z.NEVER;
  }
}

/** One regular expression, or several. */
const patterns = z.preprocess((written) => [written ?? []].flat(), z.array(z.string().transform(toPattern))).optional();

const gradingCase = z.object({
  id: z.string(),
  what: z.string().optional(),
  chapter: z.string(),
  step: z.string(),
  before: z.array(z.string()).default([]),
  commands: z.array(z.string()).default([]),
  answer: z.union([z.string(), z.array(z.string())]).optional(),
  whole: z.boolean().optional(),
  call: z.union([z.string(), z.array(z.string())]).default([]),
  wait: z.number().nonnegative().optional(),
  should: z.enum(['pass', 'fail']),
  says: patterns,
  mustNotSay: patterns,
});
export type GradingCase = z.infer<typeof gradingCase>;

const DEFAULT_WAIT_SECONDS = { pass: 15, fail: 5 };

const taskCase = gradingCase.pick({ id: true, what: true, commands: true, answer: true, should: true }).extend({
  task: z.string(),
  seed: z.number().int().nonnegative().default(0),
  points: z.number().optional(),
  says: patterns,
  mustNotSay: patterns,
});
type TaskCase = z.infer<typeof taskCase>;

const mayFail = (line: string): string => (line.startsWith('! ') ? `${line.slice(2)}\ntrue` : line);

export function readCases(file: string): (GradingCase | TaskCase)[] {
  try {
    const { dir, base } = path.parse(realpathSync(file));
    const cases = z.array(z.looseObject({})).parse(JSON.parse(readInside(dir, base)));
    return cases.map((one, index) => {
      const named = 'rep' in one ? { task: one['rep'], ...one } : one;
      const { data, error } = ('task' in named ? taskCase : gradingCase).safeParse(named);
      if (!data) throw new Error(`case ${index + 1}: ${z.prettifyError(error)}`);
      return data;
    });
  } catch (cause) {
    throw new Error(`${file}: ${cause instanceof z.ZodError ? z.prettifyError(cause) : (cause as Error).message}`, {
      cause,
    });
  }
}

/** A draw in which the named incidents come first. */
function drawWith({ chapter }: LoadedChapter, first: readonly string[]): Record<string, string[]> {
  if (first.length === 0) return {};
  const drill = chapter.drills.find(({ pool }) => first.every((id) => pool.some((incident) => incident.id === id)));
  if (!drill) throw new Error(`no drill has the incident ${first.join(' and ')}`);
  return { [drill.id]: [...new Set([...first, ...drill.pool.map(({ id }) => id)])].slice(0, drill.take) };
}

/** A case need not send the requests that its step asks for. If it sends one, they are part of the attempt. */
function asGraded(step: Step, { whole, commands }: GradingCase): Step {
  if (whole) return step;
  const sendsRequest = commands.some((line) => /\blab http\b/.test(line));
  return { ...step, checks: step.checks.filter(({ requested }) => !requested || (sendsRequest && requested.to)) };
}

/** Plays one attempt at a step. Yields a complaint when it is graded differently from what the case says. */
export async function* gradeCase(attempt: GradingCase, loaded: LoadedChapter, bench: Bench): AsyncIterable<string> {
  const steps = loaded.chapter.steps.map((one) =>
    one.id === attempt.step ? asGraded(one, attempt) : withoutRequests(one),
  );
  const graded = { ...loaded, chapter: { ...loaded.chapter, steps } };
  const run = await bench.open(graded, {
    progress: { ...emptyChapter(), drawn: drawWith(loaded, [attempt.call].flat()) },
  });
  for (const line of [...attempt.before, ...attempt.commands]) {
    const [, directive, id = ''] = /^#(done|skip) +(\S+)/.exec(line) ?? [];
    if (directive === undefined) await bench.play([mayFail(line)]);
    else if (directive === 'skip') await run.skip(id);
    else if (!(await bench.completes(run.step(id))) && bench.stepView(id).state !== 'skipped')
      throw new Error(`${line}: ${bench.explain(run.step(id))}`);
  }
  const { step, answer, whole, should, wait = DEFAULT_WAIT_SECONDS[should] } = attempt;
  if (answer !== undefined) {
    await bench.pass(2_000);
    await run.answer(step, answer);
  }
  const passes = async (): Promise<boolean> => {
    // A case without an answer is about the work, so the question must not decide it.
    if (answer === undefined) await bench.answer(run.step(step));
    await bench.check();
    const { state, question } = bench.stepView(step);
    return answer === undefined || whole ? state === 'done' : question?.verdict === 'right';
  };
  // `wait` is the learner's time, and the case may have sped the cluster up.
  const speed = bench.cluster.capability('time')?.state.speed ?? 1;
  const hasPassed = await bench.eventually(passes, wait * 1_000 * speed, 2_000 * speed);
  if (hasPassed && should === 'fail') yield 'should fail, but passes';
  if (!hasPassed && should === 'pass') yield `should pass, but fails: ${bench.explain(run.step(step))}`;
  const told = await toldInStep(bench, step, answer !== undefined);
  bench.notes.push(...printed(told));
  yield* wordingProblems(told, attempt);
}

/** Plays one attempt at a task, which passes with full marks. The case may use the task's variables. */
export async function* gradeTaskCase(
  attempt: TaskCase,
  drawn: DrawnTask,
  bench: Bench,
  isRep = false,
): AsyncIterable<string> {
  const { commands, should, points } = attempt;
  const filler = new Filler(drawn.values);
  const solve = commands.map((line) => mayFail(filler.text(line)));
  const answer = typeof attempt.answer === 'string' ? filler.text(attempt.answer) : attempt.answer;
  if (filler.unfilled[0]) throw new Error(`the task has no variable ${filler.unfilled[0].name}`);
  await bench.openTask(drawn);
  const atStart = isRep && (await bench.task.gradeNow());
  const result = await attemptTask(bench, { solve, answer });
  const told = atStart ? toldInRep(result, atStart, bench, answer) : toldInTask(result);
  bench.notes.push(...printed(told));
  yield* wordingProblems(told, attempt);
  if ((result.score === 1) !== (should === 'pass')) yield `should ${should}, but ${describeResult(result, bench)}`;
  else if (points !== undefined && points !== result.points)
    yield `should score ${points}, but ${describeResult(result, bench)}`;
}
