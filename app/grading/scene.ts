import { RealClock } from '../base/clock/index.ts';
import { OrreryError, toErrorData } from '../base/errors/index.ts';
import type { Notice } from '../contracts/ipc/index.ts';
import type { Chapter, OutdatedReason, Step, StepState } from '../contracts/lab/index.ts';
import { heldBackBy } from '../shared/map/held-back/open-questions.ts';
import { evaluateOver, withoutBigInts } from './checks/expression.ts';
import type { CheckContext } from './checks/index.ts';
import { act, type ActionContext } from './faults/actions.ts';
import { injectFault, revertFault, type Footprint } from './faults/faults.ts';
import { switchBackOn } from './faults/switch-back-on.ts';
import { settle } from './settle.ts';
import type { Work } from './unapplied/file-uses.ts';
import { digestsOfFiles } from './unapplied/written-files.ts';

/** What is graded together: a step of a chapter, or a whole task. */
export type Goal = Pick<Step, 'id' | 'checks' | 'constraints' | 'capture'> & Work;

/** What decides whether one of the learner's files may be named in a step. */
export interface StepFiles {
  readonly digestsAtStart: readonly string[];
  readonly otherSteps: readonly Work[];
  readonly hasFault: boolean;
  /** The learner is to find a fault, so a given file that repairs it would be the solution. */
  readonly hidesFault: boolean;
  /** `resource/namespace/name` of the objects with a fault that the learner is not to repair. */
  readonly faulted: readonly string[];
  readonly hidesDetails: boolean;
}

/** A name, a value or a reason could be the cause that the learner is to find, or the answer to the question. */
export function hidesDetails({
  faults,
  holdsBack = [],
  checks,
}: Pick<Step, 'faults' | 'holdsBack' | 'checks'>): boolean {
  return faults.length > 0 || holdsBack.length > 0 || checks.some(({ answer }) => answer);
}

/** A task has no steps or faults. */
type Scenario = Pick<Chapter, 'id' | 'steps' | 'faults' | 'removedSteps'> & Partial<Pick<Chapter, 'setup'>>;

export type StateOf = (step: string) => StepState;

/** Stored with the cluster, and rewound with a simulated one. Version 0.1 stored only `chapter` and `injected`. */
export interface ChapterNote {
  chapter: string;
  injected: string[];
  footprints: Record<string, Footprint>;
  /** The faults whose step had a question when they were first injected. */
  asked: string[];
  /** The steps whose `setup` has run. */
  prepared: string[];
  captured: Record<string, Record<string, unknown>>;
  /** The steps as far as this cluster has seen them. */
  states?: Record<string, StepState>;
  /** The cluster's time when each step became the current one. */
  begunAt: Record<string, number>;
  /** `step/check`: edge checks that happened, and `always` checks that were broken. */
  latched: string[];
  /** By `step/check`: the remark that applied before the learner did anything, or an empty text. */
  firstHints: Record<string, string>;
  /** By open step: digests of the learner's manifests when it began. */
  filesAtStart?: Record<string, readonly string[]>;
  /** Digests of the chapter's set-ups and faults when it was last opened. */
  setups?: Readonly<Record<string, string>>;
  outdated?: OutdatedReason | undefined;
}
const NOTE = 'chapter';

type LaterHalf = Pick<Chapter, 'title' | 'splitFrom'>;

function stepsMoved(steps: readonly string[], laterHalves: readonly LaterHalf[]): Notice {
  const titles = laterHalves
    .filter(({ splitFrom }) => splitFrom?.steps.some((id) => steps.includes(id)))
    .map(({ title }) => `“${title}”`);
  const place = titles.length > 0 ? `now in ${titles.join(' and ')}` : 'no longer in this chapter';
  return {
    id: 'steps-moved',
    severity: 'info',
    title: `Some steps that you did are ${place}`,
    message: 'What you changed for them is still in this cluster.',
    remedy: 'You can continue. If it gets in your way, reset the chapter.',
    isAboutObjects: true,
  };
}

/** An action was aimed at an object or a component that does not exist. */
const lacksSubject = (error: unknown): error is OrreryError =>
  error instanceof OrreryError && ['missing-object', 'unknown-part', 'no-container'].includes(error.code);

function notSetUp(reason: string): Notice {
  return {
    id: 'step-not-set-up',
    severity: 'info',
    title: 'This step builds on steps that you skipped',
    message: `It could not be set up: ${reason}`,
    remedy: 'Go back and choose Resume step on each of them, or skip this step too.',
    isAboutObjects: true,
  };
}

/** A step with a hidden fault could not be set up. The reason may name that fault, so the message leaves it out. */
export class HiddenSetupError extends OrreryError {
  readonly spoiler: string;

  constructor(cause: unknown) {
    super('hidden-setup', 'The fault of this step could not be set up.');
    this.spoiler = toErrorData(cause).message;
  }
}

const isSearch = ({ holdsBack }: Step): boolean => heldBackBy(holdsBack).includes('map');

export const isActive = (step: Step, stateOf: StateOf): boolean =>
  stateOf(step.id) === 'open' && step.needs.every((id) => stateOf(id) !== 'open');

/** What a chapter has done to its cluster: step set-ups and faults, which follow the active steps. */
export class Scene {
  readonly #chapter: Scenario;
  readonly #context: () => ActionContext & CheckContext;
  readonly #notify: (notice: Notice) => void;
  readonly #laterHalves: readonly LaterHalf[];
  /** The steps that lacked what a skipped one would have made. Each is tried again only while it is open. */
  readonly #lacking = new Set<string>();
  note: ChapterNote;

  constructor(
    chapter: Scenario,
    context: () => ActionContext & CheckContext,
    notify: (notice: Notice) => void,
    laterHalves: readonly LaterHalf[] = [],
  ) {
    this.#chapter = chapter;
    this.#context = context;
    this.#notify = notify;
    this.#laterHalves = laterHalves;
    this.note = this.#emptyNote();
  }

  /** @returns whether this cluster is already set up for the chapter */
  recall(): boolean {
    const { cluster } = this.#context();
    const snapshots = cluster.capability('snapshots');
    const ownership = cluster.capability('ownership');
    if (!snapshots && !ownership) return this.note.states !== undefined;
    const stored = (snapshots?.recall(NOTE) ?? ownership?.recall()) as Partial<ChapterNote> | undefined;
    const isOurs = stored?.chapter === this.#chapter.id;
    this.note = { ...this.#emptyNote(), ...(isOurs ? structuredClone(stored) : {}) };
    return isOurs;
  }

  save(): void {
    const { cluster, signal } = this.#context();
    if (signal.aborted) return;
    cluster.capability('snapshots')?.remember(NOTE, structuredClone(this.note));
    if (this.note.states) cluster.capability('ownership')?.remember(this.note);
  }

  /** Whether preparing the step would change more than the clock. */
  isChangedBy({ id, setup = [], faults }: Step): boolean {
    const isForClock = (action: object): boolean => Object.keys(action).every((key) => key.startsWith('clock.'));
    const hasSetup = !this.note.prepared.includes(id) && !setup.every(isForClock);
    const endsFault = this.note.injected.some((fault) => this.#lingers(fault) && !faults.includes(fault));
    return hasSetup || endsFault || faults.some((fault) => !this.note.injected.includes(fault));
  }

  #lingers(fault: string): boolean {
    return this.#chapter.faults.some(({ id, lingers }) => id === fault && lingers);
  }

  /**
   * Reverts the faults that no active step names, and prepares the active steps.
   * @param waiting the ids of active steps that are not prepared yet
   * @returns whether anything was added
   */
  async follow(stateOf: StateOf, waiting: ReadonlySet<string> = new Set()): Promise<boolean> {
    const { steps, faults } = this.#chapter;
    const { note } = this;
    const active = steps.filter((step) => isActive(step, stateOf));
    const wanted = new Set(active.flatMap((step) => step.faults));
    for (const id of note.injected.filter((one) => !wanted.has(one))) {
      if (this.#lingers(id) && active.some((step) => waiting.has(step.id))) continue;
      const last = steps.findLast((step) => step.faults.includes(id) && stateOf(step.id) !== 'open');
      await this.#revert(id, last !== undefined && stateOf(last.id) === 'done');
    }
    const begun = active.filter(({ id }) => !waiting.has(id));
    const unprepared = this.#withNeeded(begun)
      .filter(({ id, setup }) => setup && !note.prepared.includes(id))
      .filter(({ id }) => !this.#lacking.has(id) || stateOf(id) === 'open');
    const missing = [...new Set(begun.flatMap((step) => step.faults))].filter((id) => !note.injected.includes(id));
    const moved = this.#movedSteps();
    if (moved.length > 0) this.#notify(stepsMoved(moved, this.#laterHalves));
    note.states = Object.fromEntries(steps.map(({ id }) => [id, stateOf(id)]));
    try {
      const beginning = begun.filter((step) => step.faults.some((id) => missing.includes(id)));
      // With a second fault beside the hidden one, a right diagnosis would be graded wrong.
      if (note.injected.length === 0 && beginning.some((step) => step.needs.length > 0 && this.#hidesFault(step)))
        await this.#switchBackOn([this.#chapter.setup, steps]);
      for (const step of unprepared) {
        await this.#prepare(step, stateOf, async () => {
          await act(step.setup ?? [], this.#context());
          note.prepared.push(step.id);
        });
      }
      for (const id of missing) {
        const step = begun.find((one) => one.faults.includes(id))!;
        const fault = faults.find((one) => one.id === id)!;
        await this.#prepare(step, stateOf, async () => {
          const isFirst = !(id in note.footprints);
          note.footprints[id] = await injectFault(fault, this.#context());
          if (isFirst && step.checks.some(({ answer }) => answer)) note.asked.push(id);
          note.injected.push(id);
        });
      }
    } finally {
      this.save();
    }
    return unprepared.length + missing.length > 0;
  }

  /** Whether the fault was first injected by a release in which its step had no question. */
  beganUnasked(fault: string): boolean {
    return fault in this.note.footprints && !this.note.asked.includes(fault);
  }

  /** Evaluates a step's `capture`. A value whose object does not exist yet is taken as soon as it does. */
  async capture(step: Goal): Promise<void> {
    this.#noteFiles(step);
    for (const [name, expression] of Object.entries(step.capture)) {
      const values = (this.note.captured[step.id] ??= {});
      if (name in values) continue;
      const value = await evaluateOver(expression, this.#context()).catch(() => undefined);
      if (value === undefined) continue;
      values[name] = withoutBigInts(value);
      this.save();
    }
  }

  filesOf({ id }: Goal): StepFiles {
    const { steps, faults } = this.#chapter;
    const { filesAtStart = {}, injected, footprints } = this.note;
    const step = steps.find((one) => one.id === id);
    const lasting = faults.filter((fault) => injected.includes(fault.id) && !fault.repairedByLearner);
    return {
      digestsAtStart: filesAtStart[id] ?? [],
      otherSteps: steps.filter((one) => one !== step),
      hasFault: injected.length > 0,
      hidesFault: step !== undefined && this.#hidesFault(step),
      faulted: lasting.flatMap((fault) => Object.keys(footprints[fault.id] ?? {})),
      hidesDetails: step !== undefined && hidesDetails(step),
    };
  }

  /** A reset leaves the learner's files as they are, so it does not make the step take them anew. */
  #noteFiles({ id }: Goal): void {
    const { filesAtStart = {}, states = {} } = this.note;
    if (filesAtStart[id]) return;
    const open = Object.entries(filesAtStart).filter(([step]) => states[step] === 'open');
    this.note.filesAtStart = { ...Object.fromEntries(open), [id]: digestsOfFiles(this.#context()) };
    this.save();
  }

  /** Takes the step's faults back while it is open. They stay in the note, or `follow` would inject them again. */
  async repair(step: Step): Promise<void> {
    for (const { id, revert } of this.#chapter.faults)
      if (step.faults.includes(id) && this.note.injected.includes(id)) await act(revert, this.#context());
  }

  async revertAll(): Promise<void> {
    for (const id of [...this.note.injected]) await this.#revert(id, false);
  }

  /** Makes the steps start over on the cluster as it is. */
  forget(steps: readonly string[]): void {
    this.note.prepared = this.note.prepared.filter((id) => !steps.includes(id));
    for (const id of steps) delete this.note.begunAt[id];
    this.forgetObservations(steps);
  }

  /** Drops what the checks of these steps have seen so far. */
  forgetObservations(steps: readonly string[]): void {
    const isOfSteps = (key: string): boolean => steps.includes(key.split('/')[0]!);
    this.note.latched = this.note.latched.filter((key) => !isOfSteps(key));
    for (const key of Object.keys(this.note.firstHints).filter(isOfSteps)) delete this.note.firstHints[key];
    for (const id of steps) delete this.note.captured[id];
  }

  /** What a skipped step would have made can be missing. The chapter then goes on, and the next `follow` tries again. */
  async #prepare(step: Step, stateOf: StateOf, work: () => Promise<void>): Promise<void> {
    try {
      await work().catch(async (error: unknown) => {
        const inEffect = this.#chapter.faults.filter(({ id }) => this.note.injected.includes(id));
        const coming = this.#faultsOf(step).map(({ inject }) => inject);
        if (lacksSubject(error) || !(await this.#switchBackOn([step, inEffect, coming]))) throw error;
        await work();
      });
    } catch (error) {
      const followsSkip = this.#withNeeded([step]).some(({ id }) => stateOf(id) !== 'done' && id !== step.id);
      if (!followsSkip || !lacksSubject(error))
        throw step.faults.length > 0 || isSearch(step) ? new HiddenSetupError(error) : error;
      this.#lacking.add(step.id);
      if (stateOf(step.id) === 'open') this.#notify(notSetUp(error.message));
    }
  }

  #faultsOf(step: Step): Scenario['faults'] {
    return this.#chapter.faults.filter(({ id }) => step.faults.includes(id));
  }

  #hidesFault(step: Step): boolean {
    return isSearch(step) || this.#faultsOf(step).some(({ repairedByLearner }) => repairedByLearner);
  }

  /** @returns whether anything was off that `intended` does not name */
  async #switchBackOn(intended: readonly unknown[]): Promise<boolean> {
    const { cluster, signal, clock = new RealClock() } = this.#context();
    const notice = signal.aborted ? undefined : await switchBackOn(cluster, intended);
    if (!notice) return false;
    this.#notify(notice);
    await settle(cluster, clock, signal);
    return true;
  }

  async #revert(id: string, isSolved: boolean): Promise<void> {
    // A stored note may name a fault that the chapter no longer has.
    const fault = this.#chapter.faults.find((one) => one.id === id);
    const context = this.#context();
    const failures = fault ? await revertFault(fault, { isSolved, footprint: this.note.footprints[id] }, context) : [];
    if (context.signal.aborted) return;
    this.note.injected = this.note.injected.filter((one) => one !== id);
    if (failures.length === 0) return;
    this.#notify({
      id: 'faults-left',
      severity: 'warning',
      title: 'The chapter could not undo a fault that it caused',
      message: failures.join(' '),
      remedy: 'You can continue. If it gets in your way, reset the chapter.',
    });
  }

  /** Done on this cluster, and now unknown to the chapter. */
  #movedSteps(): string[] {
    const { steps, removedSteps = [] } = this.#chapter;
    const known = [...steps.map(({ id }) => id), ...removedSteps];
    return Object.entries(this.note.states ?? {})
      .filter(([id, state]) => state === 'done' && !known.includes(id))
      .map(([id]) => id);
  }

  /** A step that was skipped before it opened still provides its set-up to the steps that need it. */
  #withNeeded(active: readonly Step[]): Step[] {
    const { steps } = this.#chapter;
    const ids = new Set(active.map(({ id }) => id));
    for (const id of ids) for (const needed of steps.find((step) => step.id === id)?.needs ?? []) ids.add(needed);
    return steps.filter(({ id }) => ids.has(id));
  }

  #emptyNote(): ChapterNote {
    return {
      chapter: this.#chapter.id,
      injected: [],
      footprints: {},
      asked: [],
      prepared: [],
      captured: {},
      begunAt: {},
      latched: [],
      firstHints: {},
    };
  }
}
