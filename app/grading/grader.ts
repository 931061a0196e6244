import type { Check, CheckSpecs } from '../contracts/lab/index.ts';
import { adviseOn } from './advice/advise.ts';
import { leftOff, outageOf, type Outage } from './advice/switched-off.ts';
import { adviseOnFiles, type FileAdvice } from './advice/unapplied-file.ts';
import { remarkOnAnswer } from './advice/wrong-answer.ts';
import { rightAnswers } from './checks/answer.ts';
import { evaluateOver, fillExpressions } from './checks/expression.ts';
import { runCheck, type CheckContext, type CheckResult } from './checks/index.ts';
import { hurriedLister } from './checks/named-objects.ts';
import { listObjects } from './checks/objects.ts';
import { runOnNode } from './checks/on-node.ts';
import { unreadManifest } from './findings/unread-manifest.ts';
import { RoundTimes, watchForEdits } from './one-moment.ts';
import type { Goal, Scene } from './scene.ts';
import { withStateOfPods } from './sightings/state-of-pods.ts';

export interface Grade extends CheckResult, Partial<FileAdvice> {
  /** A remark on what was found, from the author or from `advice/`. */
  readonly hint?: string | undefined;
  /** The remark did not apply when the step began, so it is about something that the learner did. */
  readonly isHintNew?: boolean;
  /** An `always` check was broken. */
  readonly needsReset?: boolean;
  /** It failed while this component, without which the API serves nothing, did not run. */
  readonly outage?: Outage | undefined;
  /** Markdown. Which component or node that it needs the learner has left off. */
  readonly leftOff?: string | undefined;
}

const WAS_BROKEN = { fallback: 'This stopped being true at some point during the step.' };

/** A script that never stops writing must not keep right work from passing. It has then passed this often in a row. */
const MOST_ROUNDS = 3;

type Graded = readonly [Check, Grade];

const canBeAdvised = ([, { passed, isUnreachable, needsReset }]: Graded): boolean =>
  !passed && !isUnreachable && !needsReset;

/** Nothing in the cluster helps with a rehearsal that the learner has yet to run. */
const isAboutCluster = ([check]: Graded): boolean => !check.rehearsal?.byLearner;

/** By check id. */
export type Results = ReadonlyMap<string, Grade>;

/** Runs checks, and keeps the latest grade of each. */
export class Grader {
  readonly #scene: Scene;
  readonly #grades = new Map<Check, Grade>();
  readonly #memories = new Map<Check | 'files', Map<string, unknown>>();
  readonly #progress = new Map<Check, string>();
  /** By step: the learner's requests from before its work was done. */
  readonly #earlyRequests = new Map<string, CheckContext['requests']>();
  #forgottenRequests: NonNullable<CheckContext['requests']> = [];
  readonly #onProgress: (() => void) | undefined;

  /** @param onProgress called in the middle of a round, when a slow check reports something new */
  constructor(scene: Scene, onProgress?: () => void) {
    this.#scene = scene;
    this.#onProgress = onProgress;
  }

  gradeOf(check: Check): Grade | undefined {
    return this.#grades.get(check);
  }

  /** What a check is doing or waiting for, while its next verdict is on the way. */
  progressOf(check: Check): string | undefined {
    const grade = this.#grades.get(check);
    return this.#progress.get(check) ?? (grade?.isWaiting ? grade.observed : undefined);
  }

  /** The latest grades of a goal's checks and constraints. One that has not run is missing. */
  resultsOf({ checks, constraints }: Pick<Goal, 'checks' | 'constraints'>): Results {
    const results = new Map<string, Grade>();
    for (const check of [...checks, ...constraints]) {
      const grade = this.#grades.get(check);
      if (grade) results.set(check.id, grade);
    }
    return results;
  }

  /** @param sentSoFar the learner's requests, which count for no step from now on */
  clear(sentSoFar?: CheckContext['requests']): void {
    this.#forgottenRequests = sentSoFar ?? this.#forgottenRequests;
    this.#grades.clear();
    this.#memories.clear();
    this.#progress.clear();
  }

  /**
   * Whether all checks and constraints of the step pass at one moment, its question aside.
   * @param options.isScored single checks earn points, so a round that fails must be about one moment too
   */
  async gradeWork(step: Goal, context: CheckContext, { isScored = false } = {}): Promise<boolean> {
    for (let rounds = 1; ; rounds++) {
      const wasEdited = watchForEdits(context);
      const times = new RoundTimes(context.cluster);
      let isReached = await this.#round(step, context, (check, judge) => times.measure(check, judge));
      if (isReached && !wasEdited()) isReached = await this.#stillPass(times.checksToRepeat(), step, context);
      const isFinal = !(isReached || isScored) || rounds === MOST_ROUNDS || context.signal.aborted;
      if (isFinal || !wasEdited()) return isReached;
      context.keptLists?.forget();
    }
  }

  /** While a slow check waits, the cluster can change unseen: by a controller, or on a real node. */
  async #stillPass(repeated: readonly Check[], step: Goal, context: CheckContext): Promise<boolean> {
    if (repeated.length === 0 || context.signal.aborted) return true;
    context.keptLists?.forget();
    return this.#round(step, context, async (check, judge) => {
      const earlier = repeated.includes(check) ? undefined : this.#grades.get(check);
      return earlier ?? judge();
    });
  }

  /** @param gradeOf gives a check's grade, usually by calling `judge` */
  async #round(
    step: Goal,
    context: CheckContext,
    gradeOf: (check: Check, judge: () => Promise<Grade>) => Promise<Grade>,
  ): Promise<boolean> {
    await this.#scene.capture(step);
    const captured = this.#scene.note.captured[step.id];
    const gradeAll = async (checks: readonly Check[], advice?: 'all' | 'files'): Promise<boolean> => {
      const early = [...this.#forgottenRequests, ...(this.#earlyRequests.get(step.id) ?? [])];
      const requests = context.requests?.filter((request) => !early.includes(request));
      const round = { ...context, captured, requests, lists: new Map() };
      const graded = await Promise.all(
        checks.map(async (check) => {
          const grade = await gradeOf(check, () => this.#judge(step, check, round));
          // A pass needs no advice, so it does not wait for slower checks.
          if (grade.passed) this.#keep(check, grade, context);
          return [check, grade] as const;
        }),
      );
      const advised = advice === 'all' ? await this.#advised(step, graded, round) : graded;
      const grades = advice ? await this.#withFileAdvice(step, advised, round) : advised;
      for (const [check, grade] of grades) this.#keep(check, grade, context);
      return grades.every(([, { passed }]) => passed);
    };
    const work = step.checks.filter((check) => !check.answer && !check.requested);
    const kept = work.filter((check) => check.keeps);
    const own = work.filter((check) => !check.keeps);
    const isOwnWorkDone = await gradeAll(own, 'all');
    // While the learner takes things apart, nothing is lost yet. Repeated checks may also take seconds.
    const isKeptDue = own.every((check) => check.manifests ?? this.#grades.get(check)?.passed);
    if (!isKeptDue) for (const check of kept) this.#forget(check);
    const isWorkDone = isKeptDue && (await gradeAll(kept)) && isOwnWorkDone;
    if (!isWorkDone) this.#earlyRequests.set(step.id, context.requests);
    const experiments = step.checks.filter((check) => check.requested);
    const isReached = (await gradeAll(experiments)) && isWorkDone;
    // Constraints come last, on fresh lists: the change that reached the goal may be the one that broke them.
    if (isReached && step.constraints.length > 0) context.keptLists?.forget();
    return (await gradeAll(step.constraints, isOwnWorkDone ? 'files' : undefined)) && isReached;
  }

  async grade(step: Goal, check: Check, context: CheckContext): Promise<Grade> {
    const grade = await this.#judge(step, check, context);
    this.#keep(check, grade, context);
    return grade;
  }

  #keep(check: Check, grade: Grade, { signal }: CheckContext): void {
    if (signal.aborted) return;
    this.#grades.set(check, grade);
    this.#progress.delete(check);
  }

  #forget(check: Check): void {
    this.#grades.delete(check);
    this.#progress.delete(check);
  }

  #memoryOf(owner: Check | 'files'): CheckContext['memory'] {
    const memory = this.#memories.get(owner) ?? new Map<string, unknown>();
    this.#memories.set(owner, memory);
    return memory;
  }

  async #advised(step: Goal, graded: readonly Graded[], context: CheckContext): Promise<readonly Graded[]> {
    const failing = graded
      .filter(canBeAdvised)
      .map(([check, { hint, isHintNew = false }]) => ({ check, hasHint: hint !== undefined, hasNewHint: isHintNew }));
    // Advice is an extra: a kind that cannot be listed leaves the author's messages.
    const advice = await adviseOn(
      failing,
      (kind) => listObjects({ kind }, context),
      (check, current) => (context.signal.aborted ? current : this.#firstHint(`${step.id}/${check.id}/near`, current)),
    ).catch(() => undefined);
    const open = graded.filter(canBeAdvised).filter(isAboutCluster);
    const off = await leftOff(open, context).catch(() => undefined);
    return graded.map(([check, grade]) => [
      check,
      {
        ...grade,
        ...advice?.get(check),
        ...(check === off?.check && { leftOff: off.sentence }),
      },
    ]);
  }

  async #withFileAdvice(step: Goal, graded: readonly Graded[], context: CheckContext): Promise<readonly Graded[]> {
    const open = graded.filter(canBeAdvised).filter(isAboutCluster);
    const withMemory = { ...context, memory: this.#memoryOf('files') };
    const told = await adviseOnFiles(step, this.#scene.filesOf(step), open, withMemory).catch(() => undefined);
    const { check: beside, ...advice } = told ?? {};
    return graded.map(([check, grade]) => [check, check === beside ? { ...grade, ...advice } : grade]);
  }

  async #judge(step: Goal, check: Check, context: CheckContext): Promise<Grade> {
    const memory = this.#memoryOf(check);
    const key = `${step.id}/${check.id}`;
    const reportProgress = (text: string): void => {
      if (context.signal.aborted || this.#progress.get(check) === text) return;
      this.#progress.set(check, text);
      this.#onProgress?.();
    };
    const isConstraint = step.constraints.includes(check);
    const outcome = await this.#run(key, check, { ...context, memory, reportProgress, isConstraint });
    const outage = outcome.passed ? undefined : outageOf(check, step.checks, context);
    const seen = outcome.passed || outage ? undefined : await withStateOfPods(outcome.seen, context);
    const result = { ...outcome, ...(outage && { outage }), ...(seen && { seen }) };
    const asRead = { ...context, memory, ...(result.read && { given: result.read }) };
    const hint = result.passed ? undefined : (result.unclear ?? (await nearMiss(check, asRead)));
    if (context.signal.aborted) return { ...result, hint };
    const firstHint = check.hints_when.length > 0 ? this.#firstHint(key, hint) : '';
    return hint ? { ...result, hint, isHintNew: hint !== firstHint } : result;
  }

  #firstHint(key: string, current = ''): string {
    const { firstHints } = this.#scene.note;
    if (firstHints[key] !== undefined) return firstHints[key];
    firstHints[key] = current;
    this.#scene.save();
    return current;
  }

  async #run(key: string, check: Check, context: CheckContext): Promise<Grade> {
    const { latched } = this.#scene.note;
    const needsReset = check.mode === 'always';
    if (latched.includes(key)) return { passed: !needsReset, needsReset, expected: '', observed: '', seen: WAS_BROKEN };
    const result = await runCheck(check, context);
    if (result.passed) context.memory.set('hasHeld', true);
    // An `always` check is armed once it has held, and an unreachable API server does not break it.
    const isBroken = needsReset && !result.passed && !result.error && context.memory.has('hasHeld');
    const hasHappened = check.mode === 'edge' && result.passed;
    if ((isBroken || hasHappened) && !context.signal.aborted) {
      latched.push(key);
      this.#scene.save();
    }
    const cause = result.passed || context.isConstraint ? undefined : unreadManifest(check, context);
    return { ...(cause ?? result), needsReset: isBroken };
  }
}

async function nearMiss(check: Check, context: CheckContext): Promise<string | undefined> {
  if (check.answer?.kind === 'text' && typeof context.given === 'string')
    return answerRemark(check.answer, context.given, context);
  for (const { say, ...condition } of check.hints_when) {
    if (!(await holds(condition, context).catch(() => false))) continue;
    // Double braces that hold no CEL are text, such as a Helm template.
    return fillExpressions(say, context).catch(() => say);
  }
  return undefined;
}

async function holds(
  { cel, onNode }: Omit<Check['hints_when'][number], 'say'>,
  context: CheckContext,
): Promise<boolean> {
  if (cel !== undefined && (await evaluateOver(cel, context)) !== true) return false;
  return !onNode || (await runOnNode(onNode, context)).code === 0;
}

/** A wrong answer is graded again in every round, so its remark is remembered rather than listed for again. */
async function answerRemark(
  spec: CheckSpecs['answer'],
  given: string,
  context: CheckContext,
): Promise<string | undefined> {
  const { memory } = context;
  const right = await rightAnswers(spec, context).catch(() => []);
  const key = JSON.stringify([given, right]);
  if (memory.get('remarkedOn') !== key) {
    const remark = await remarkOnAnswer(given, right, spec, hurriedLister(context));
    if (context.signal.aborted) return remark;
    memory.set('remarkedOn', key).set('remark', remark);
  }
  return memory.get('remark') as string | undefined;
}
