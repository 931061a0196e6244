import { setMaxListeners } from 'node:events';
import path from 'node:path';
import type { Clock, Random } from '../../base/clock/index.ts';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import { DisposableStore, Emitter, Turns, unlessAborted, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { Notice, ResetPreview } from '../../contracts/ipc/index.ts';
import type { Block, Chapter, ChapterView, Step, StepView } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../../grading/checks/index.ts';
import { KeptLists, type Watches } from '../../grading/checks/kept-lists.ts';
import { fill } from '../../grading/fill.ts';
import { heldBackBy, holdsClues } from '../../shared/map/held-back/open-questions.ts';
import { drillViews, withCalls, withoutDiagnosis } from '../drills.ts';
import { drawCalls } from '../incident-draw.ts';
import { offByPlan } from '../planned-off.ts';
import { progressForNextPlay, startOfNextPlay } from '../play-again.ts';
import { act, type ActionContext } from '../../grading/faults/actions.ts';
import { withFigures } from '../figures/figures.ts';
import { gainOf, isOwnWork, type PlayedChapter } from '../gains.ts';
import type { LoadedChapter } from '../loader/loader.ts';
import { inlineHtml } from '../loader/text.ts';
import { namesOfNodes, whyElsewhere } from '../place.ts';
import { helpSoFar, hintsOpened, withNextHint, withOtherHelp } from '../progress/incident-help.ts';
import { emptyStep, type ChapterProgress, type ProgressSlot, type StepProgress } from '../progress/progress.ts';
import { currentWording, withAddedSteps, withCurrentPosition } from '../progress/revised-chapter.ts';
import { layOutProject } from '../project-files.ts';
import { changesCluster, chapterOn } from '../simulator-only-steps.ts';
import { layOutFiles } from '../workspace.ts';
import { CheckLoop } from './check-loop.ts';
import { Grader, type Grade } from '../../grading/grader.ts';
import { HiddenSetupError, isActive, Scene, type StateOf } from '../../grading/scene.ts';
import { settle } from '../../grading/settle.ts';
import type { RunLine } from './solution.ts';
import { Undo } from './undo.ts';
import { fillBlocks, quizView, stepView, summaryOf } from './views.ts';
import { reconnectGit } from './git-marks.ts';
import { afterRightAnswer, openQuestion, repeatsEarlierAnswer } from './questions.ts';
import { StepReset } from './step-reset.ts';
import { noteIfOutdated } from './outdated-cluster.ts';
import { questionDigests, setupDigests } from '../progress/edition.ts';
import { withFinish } from '../progress/finished-chapter.ts';
import { withRemainingIncidents } from '../progress/moved-incidents.ts';
import { withCurrentAnswers } from '../progress/revised-answers.ts';

/** The cluster's time in which the first step's faults take effect before the chapter opens. */
const FAULT_SETTLE_MS = 5_000;
/** A resumed cluster has no Service rules for a moment, which would pass a check that a request fails. */
const WARM_UP_MS = 1_500;

export interface ChapterRunOptions {
  readonly loaded: LoadedChapter;
  readonly cluster: Cluster;
  /** The folder in which the learner works. */
  readonly files: string;
  /** The editor's unsaved texts in that folder. */
  readonly drafts?: CheckContext['drafts'];
  /** The folder with the bundled kubectl and helm. By default, that of a checkout. */
  readonly tools?: string;
  /** Folders in it that `freshFiles` leaves alone. */
  readonly keptFolders?: readonly string[];
  /** Overwrites the learner's changes to the chapter's files. */
  readonly freshFiles?: boolean;
  readonly progress: ProgressSlot;
  /** Real time. */
  readonly clock: Clock;
  /** The time that checks see on a cluster that reports none. By default, real time. */
  readonly now?: () => number;
  readonly random: Random;
  readonly notify: (notice: Notice) => void;
  /** The chapters that were split off this one. */
  readonly laterHalves?: readonly Chapter[];
  /** The chapters that this one continues, whose checks a step may keep. */
  readonly continued?: readonly PlayedChapter[] | undefined;
  /** False: checks run only when `check` is called. */
  readonly autoCheck?: boolean;
  /** After a step is done, the next one changes the cluster only when `reach` is called. */
  readonly waitsForReader?: boolean;
}

/**
 * One chapter on one cluster. Whoever made the cluster starts, resets and disposes it.
 *
 * Invariants
 * 1. A cluster is set up once. A note stored with it says so, and which faults are in it.
 * 2. A step is done when its checks and constraints pass together. Only a reset or going back in time reopens it.
 * 3. While steps are ticked that this cluster has not seen, the run is `behind` and nothing is checked.
 * 4. Set-up, rounds of checks and resets take turns. Replacing the cluster aborts the turn in progress.
 * 5. A cluster that the chapter is not made for is never touched.
 * 6. A step that waits for its reader is neither set up nor checked. Every start of the run ends that wait.
 * 7. Only the loop's own rounds use kept lists, and never those from before another turn or the end of a step.
 */
export class ChapterRun implements Disposable {
  rehearsals: CheckContext['rehearsals'];
  requests: (() => CheckContext['requests']) | undefined;
  /** Without them, every round lists its objects. */
  watches: (() => Watches | undefined) | undefined;
  /** With its variables filled in and its incidents drawn. */
  readonly chapter: Chapter;
  readonly grader: Grader;
  readonly #options: ChapterRunOptions;
  /** As it is written, with the steps that this cluster leaves out. */
  readonly #whole: Chapter;
  readonly #life = new DisposableStore();
  readonly #onDidChange = new Emitter<ChapterView>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #vars: Readonly<Record<string, string>>;
  readonly #blocks: readonly Block[];
  readonly #scene: Scene;
  readonly #undo: Undo;
  readonly #reset: StepReset;
  readonly #loop: CheckLoop;
  readonly #keptLists: KeptLists;
  readonly #turns = new Turns();
  /** The ids of the steps that wait for their reader. */
  readonly #waiting = new Set<string>();
  /** Steps that only restore what a skipped one would have changed, until their first round. */
  readonly #mayBeNeedless = new Set<string>();
  readonly #stateOf: StateOf = (id) => this.#progressOf(id).state;
  readonly #report = (message: string): void => this.#setState({ state: 'pending', message });
  #abort = new AbortController();
  #setup: ChapterView['setup'];
  #traceFrom = 0;
  #warmAt = 0;
  #announced = '';
  #isStopped = false;

  constructor(options: ChapterRunOptions) {
    const { cluster, progress, random, clock } = options;
    const loaded = chapterOn(cluster.provider, options.loaded, cluster);
    this.#options = { ...options, loaded };
    this.#whole = options.loaded.chapter;
    layOutFiles(path.join(loaded.folder, 'files'), options.files, options.freshFiles ?? false, options.keptFolders);
    const known = withAddedSteps(loaded.chapter, withRemainingIncidents(loaded.chapter, progress.get()));
    layOutProject(loaded, options.files);
    const vars = { ...namesOfNodes(cluster) };
    for (const [name, { pick }] of Object.entries(loaded.chapter.vars)) {
      // Progress can be imported, and values end up in commands: only the chapter's own are taken.
      vars[name] = pick.find((value) => value === known.vars[name]) ?? pick[random.int(pick.length)]!;
    }
    const drawn = drawCalls(loaded.chapter, known.drawn, random, known.scored);
    this.#vars = vars;
    this.#blocks = withFigures(fillBlocks(loaded.blocks, vars), loaded.folder);
    this.chapter = withCalls(fill(loaded.chapter, vars), drawn);
    const today = { steps: this.chapter.steps, blocks: this.#blocks, questions: questionDigests(options.loaded) };
    const revised = withCurrentAnswers(today, withCurrentPosition(loaded, known));
    progress.set(withFinish(loaded.chapter, { ...revised, vars, drawn }, this.#whole));
    const reason = whyElsewhere(this.chapter, cluster);
    this.#setup = reason ? { state: 'elsewhere', message: reason } : { state: 'pending' };
    this.#scene = new Scene(this.chapter, () => this.context(), options.notify, options.laterHalves);
    this.#undo = new Undo(this.#scene, () => this.context());
    this.grader = new Grader(this.#scene, () => this.#announce());
    this.#reset = new StepReset(this.#options, {
      chapter: this.chapter,
      scene: this.#scene,
      grader: this.grader,
      undo: this.#undo,
      stateOf: this.#stateOf,
      report: this.#report,
      step: (id) => this.step(id),
      progressOf: (id) => this.#progressOf(id),
      context: () => this.context(),
      setup: () => this.#setup,
      setState: (setup) => this.#setState(setup),
      update: (change) => this.#update(change),
      reach: (id) => this.reach(id),
      follow: () => this.#follow(),
      inTurn: (work) => this.#inTurn(work),
      restartAfter: (message, work) => this.#restartAfter(message, work),
    });
    this.#keptLists = new KeptLists(clock, () => this.watches?.());
    this.#loop = this.#life.add(new CheckLoop(clock, () => this.#checkUnasked()));
    const changes = cluster.capability('trace')?.onDidAppend(({ kind, object, label }) => {
      if (kind === 'store' && object?.resource !== 'leases' && !label.includes('leases/')) this.#listAgainSoon();
    });
    const switches = cluster.capability('components')?.onDidChange(() => this.#listAgainSoon());
    for (const listener of [changes, switches]) if (listener) this.#life.add(listener);
  }

  /** Sets the cluster up, or resumes on it. Call it when the cluster is up, and whenever it was replaced. Never rejects. */
  async start(): Promise<ChapterView> {
    if (this.#setup.state === 'elsewhere' || this.#isStopped) return this.view();
    this.#interrupt();
    await this.#holdingTerminal(this.#inTurn(() => this.#setUp()));
    // A later start may have interrupted this one.
    await this.#turns.over;
    return this.view();
  }

  /** Something in the cluster changed: check soon. */
  poke(): void {
    if (this.#options.autoCheck !== false) this.#loop.poke();
  }

  async check({ keepsLists = false } = {}): Promise<ChapterView> {
    await this.#inTurn(() => this.#round(keepsLists ? this.#keptLists : undefined), { keepsLists });
    return this.view();
  }

  /** The reader has arrived at a step, so it may be set up. */
  async reach(id: string): Promise<ChapterView> {
    if (!this.#waiting.has(id)) return this.view();
    await this.#inTurn(async () => {
      if (this.#waiting.delete(id) && this.#setup.state === 'ready') await this.#follow();
    });
    this.poke();
    return this.#announce();
  }

  hint(id: string): ChapterView {
    const step = this.step(id);
    const before = this.#progressOf(id);
    if (this.#incidents.includes(step)) return this.#updateStep(id, withNextHint(before, step.hints.length));
    return this.#updateStep(id, { hints: Math.min(step.hints.length, before.hints + 1) });
  }

  /** Costs an incident its score, and opens none of its hints. */
  countHelp(id: string): ChapterView {
    if (!this.#incidents.includes(this.step(id))) return this.view();
    return this.#updateStep(id, withOtherHelp(this.#progressOf(id)));
  }

  /** During an incident of a drill, asking Why counts as a hint. */
  whyMode(): 'on' | 'hint' {
    return this.#unaidedIncident ? 'hint' : 'on';
  }

  countWhyAsHint(): void {
    const incident = this.#unaidedIncident;
    if (incident) this.countHelp(incident.id);
  }

  solution(id: string): ChapterView {
    const { state, solutionShown, wasUnaided } = this.#progressOf(id);
    return this.#updateStep(id, { solutionShown: true, wasUnaided: solutionShown ? wasUnaided : state === 'done' });
  }

  async skip(id: string): Promise<ChapterView> {
    const step = this.step(id);
    await this.reach(id);
    await this.#inTurn(() => this.#close(step, 'skipped'));
    this.poke();
    return this.view();
  }

  /**
   * Reopens a skipped step on the cluster as it is. Later steps keep their ticks. An incident gets its fault back and no
   * longer scores, because its cause was shown; the incident after it waits again.
   */
  async resume(id: string): Promise<ChapterView> {
    const isIncident = this.#incidents.includes(this.step(id));
    const interrupted = isIncident ? this.#incidents.filter((step) => isActive(step, this.#stateOf)) : [];
    if (this.#stateOf(id) === 'skipped' && interrupted.some(({ needs }) => !needs.includes(id)))
      throw new OrreryError('incident-open', 'Another incident is in progress.', { remedy: 'Fix or skip it first.' });
    await this.#inTurn(async () => {
      if (this.#stateOf(id) !== 'skipped') return;
      this.#mayBeNeedless.delete(id);
      this.#scene.forgetObservations([id, ...interrupted.map((step) => step.id)]);
      this.grader.clear();
      this.#updateStep(id, { state: 'open', ...(isIncident && withOtherHelp(this.#progressOf(id))) });
      if (this.#setup.state === 'ready') await this.#follow();
    });
    this.poke();
    return this.view();
  }

  /** Any question can be answered at any time. The answer is stored with its verdict, so no other verdict shows first. */
  async answer(id: string, given: string | readonly string[]): Promise<ChapterView> {
    await this.reach(id);
    const step = this.step(id);
    const before = this.#progressOf(id);
    if (repeatsEarlierAnswer(step, before, given)) return this.view();
    const { passed: isRight, unclear } = await this.#gradeAnswer(step, given);
    const kept = typeof given === 'string' ? given : [...given];
    // The reason against a wrong answer is a hint, so that an incident cannot be scored by trying every answer.
    const help = !unclear && this.#incidents.includes(step) && withOtherHelp(this.#progressOf(id));
    this.#updateStep(id, isRight ? afterRightAnswer(step, before, kept) : { given: kept, isRight, ...help });
    return this.check();
  }

  /** Does the repair that the step offers, if it offers one now. @throws why it failed; the step stays as it is */
  async repair(id: string): Promise<ChapterView> {
    const step = this.step(id);
    const { signal } = this.#abort;
    await this.#turns.take(async () => {
      if (signal.aborted || this.#setup.state !== 'ready' || !this.#stepView(step).repair) return;
      await unlessAborted(this.#scene.repair(step), signal);
    });
    this.#listAgainSoon();
    return this.check();
  }

  /** What Play again keeps when it resets the chapter. */
  progressForNextPlay(drill: string): ChapterProgress {
    return progressForNextPlay(this.#options.loaded, drill, this.#options.progress.get());
  }

  quiz(index: number, given: string): ChapterView {
    return this.#update({ quiz: { ...this.#options.progress.get().quiz, [index]: given } });
  }

  predict(id: string, text: string): ChapterView {
    return this.#update({ predictions: { ...this.#options.progress.get().predictions, [id]: text } });
  }

  keepPosition(position: number): void {
    this.#update({ position });
  }

  async resetStep(id: string, run: RunLine): Promise<ChapterView> {
    await this.#reset.resetStep(id, run);
    return this.view();
  }

  resetPreview(step: string | undefined): Promise<ResetPreview | undefined> {
    return this.#reset.resetPreview(step);
  }

  async catchUp(run?: RunLine): Promise<ChapterView> {
    const seen = this.#scene.note.states;
    const unseen = this.chapter.steps.filter(({ id }) => this.#stateOf(id) === 'done' && seen?.[id] !== 'done');
    const wasBehind = this.#setup.state === 'behind';
    await this.#reset.catchUp(run);
    if (wasBehind && this.#setup.state === 'ready')
      for (const { id } of unseen) this.#updateStep(id, { wasCaughtUp: true });
    return this.#announce();
  }

  /** For a cluster that cannot be replaced: reverts the faults and deletes what the chapter created. */
  async cleanUp(): Promise<void> {
    this.#stop();
    if (this.#setup.state === 'elsewhere') return;
    await this.#turns.take(() => this.#enter().then(() => this.#undo.undoChapter()));
  }

  /** Stops checking. A real cluster gets its faults reverted; a simulated one keeps them for the return. */
  async leave(): Promise<void> {
    this.#stop();
    await this.#turns.over;
    const ownership = this.#options.cluster.capability('ownership');
    if (!ownership) return;
    await this.#scene.revertAll();
    this.#scene.save();
    ownership.leave();
  }

  dispose(): void {
    this.#stop();
    this.#abort.abort();
    this.#onDidChange.dispose();
  }

  view(): ChapterView {
    const { chapter } = this;
    const progress = this.#options.progress.get();
    return {
      ...summaryOf(this.#options.loaded, progress, this.#setup.state !== 'elsewhere'),
      objectives: chapter.objectives.map(inlineHtml),
      blocks: this.#blocks,
      workspace: this.#options.files,
      setup: this.#setup,
      canCatchUp: this.#reset.canCatchUp,
      outdated: this.#outdated,
      position: progress.position ?? 0,
      predictions: progress.predictions,
      steps: chapter.steps.map((step) => this.#stepView(step)),
      quiz: chapter.quiz.map((question, index) => quizView(question, currentWording(question, progress.quiz[index]))),
      drills: drillViews(chapter, progress),
    };
  }

  step(id: string): Step {
    const found = this.chapter.steps.find((step) => step.id === id);
    if (found) return found;
    throw new OrreryError('no-step', `Chapter ${this.chapter.id} has no step ${id}.`);
  }

  /** What the chapter's checks and actions run against. */
  context(step?: Step): ActionContext & CheckContext {
    const { cluster, loaded, clock } = this.#options;
    return {
      cluster,
      clock,
      folder: loaded.folder,
      files: this.#options.files,
      drafts: this.#options.drafts,
      tools: this.#options.tools,
      vars: this.#vars,
      signal: this.#abort.signal,
      rehearsals: this.rehearsals,
      requests: this.requests?.(),
      gainOf: (reference) => gainOf(reference, this.#playedChapters),
      traceFrom: this.#traceFrom,
      captured: step && this.#scene.note.captured[step.id],
      given: undefined,
      now: this.#options.now?.() ?? clock.now(),
      memory: new Map(),
    };
  }

  #stepView(step: Step): StepView {
    const saved = this.#progressOf(step.id);
    const progress = this.#incidents.includes(step) ? { ...saved, hints: hintsOpened(saved) } : saved;
    const shown = this.#isOfEarlierPlay(step) ? { ...step, visitors: undefined } : this.#asBegun(step);
    const card = this.#blocks.find((block) => block.type === 'task' && block.step === step.id);
    const task = card?.type === 'task' ? card.html : '';
    const view = stepView(shown, progress, isActive(step, this.#stateOf), this.grader, task);
    return {
      ...view,
      ...(this.#waiting.has(step.id) ? { waitsForReader: true } : {}),
      // Their counts would tell the incidents apart.
      ...(holdsClues(view) && this.#incidents.includes(step) ? { visitors: false } : {}),
    };
  }

  /** Play again begins on a fresh cluster, which lacks the apps that the faults of the steps before the drill brought. */
  #isOfEarlierPlay(step: Step): boolean {
    const isClosedStep = this.#stateOf(step.id) !== 'open' && !this.#incidents.includes(step);
    const lacksFault = step.faults.some((id) => !(id in this.#scene.note.footprints));
    return this.#options.progress.get().scored !== undefined && isClosedStep && lacksFault;
  }

  /** An incident that was started or finished before it had questions gets none. */
  #asBegun(step: Step): Step {
    const { state, isRight } = this.#progressOf(step.id);
    const isUnasked = this.#scene.beganUnasked(step.id) || (state === 'done' && !isRight);
    return isUnasked && this.#incidents.includes(step) ? withoutDiagnosis(step) : step;
  }

  get #playedChapters(): readonly PlayedChapter[] {
    const didStep = (id: string): boolean => isOwnWork(this.#progressOf(id));
    return [{ chapter: this.chapter, didStep }, ...(this.#options.continued ?? [])];
  }

  get #begunSteps(): readonly Step[] {
    return this.chapter.steps.filter((step) => isActive(step, this.#stateOf) && !this.#waiting.has(step.id));
  }

  /** A changed set-up matters only while there is a step to do. */
  get #outdated(): ChapterView['outdated'] {
    const { outdated } = this.#scene.note;
    const hasWork = this.#setup.state === 'behind' || this.chapter.steps.some(({ id }) => this.#stateOf(id) === 'open');
    return outdated === 'setup' && !hasWork ? undefined : outdated;
  }

  get #incidents(): readonly Step[] {
    return this.chapter.steps.slice(this.#options.loaded.chapter.steps.length);
  }

  get #unaidedIncident(): Step | undefined {
    return this.#incidents.find((step) => this.#begunSteps.includes(step) && this.#progressOf(step.id).hints === 0);
  }

  /** Interrupts the turn in progress, and starts the run again after `work`. */
  #restartAfter(message: string, work: () => Promise<void>): Promise<void> {
    this.#interrupt();
    this.#report(message);
    return this.#holdingTerminal(this.#turns.take(() => this.#enter().then(work)).finally(() => this.start()));
  }

  async #setUp(): Promise<void> {
    const { cluster, clock } = this.#options;
    const { signal } = this.#abort;
    const { steps, setup } = this.chapter;
    this.grader.clear(this.requests?.());
    this.#waiting.clear();
    const hasNewObjects = await this.#enter();
    const isResumed = this.#scene.recall();
    if (hasNewObjects) this.#scene.forgetObservations(steps.map(({ id }) => id));
    if (isResumed) await this.#reconnectGit();
    if (isResumed) this.#warmAt = clock.now() + WARM_UP_MS;
    else {
      if (this.#setup.state !== 'failed') this.#setState({ state: 'pending' });
      if (this.#setup.state !== 'failed') await this.#loadImages();
      signal.throwIfAborted();
      await act(setup, this.context());
      const opensWithChanges = steps.some((step) => step.needs.length === 0 && (step.setup || step.faults.length > 0));
      await settle(cluster, clock, signal, opensWithChanges ? FAULT_SETTLE_MS : 0);
      signal.throwIfAborted();
      this.#scene.note.states = {};
      this.#scene.note.setups = setupDigests(this.#options.loaded);
    }
    this.#compareWithChapter();
    this.#traceFrom = cluster.capability('trace')?.last ?? 0;
    const seen = this.#scene.note.states;
    if (seen && this.#setup.state === 'ready') {
      // The learner travelled in time: the ticks follow the cluster.
      const stateThen: StateOf = (id) => seen[id] ?? (this.#progressOf(id).isNew ? 'skipped' : 'open');
      const entries = steps.map((step) => [step.id, this.#movedTo(step, stateThen(step.id))] as const);
      this.#update({ steps: Object.fromEntries(entries) });
    }
    const nextPlay = startOfNextPlay(this.chapter, this.#options.progress.get());
    if (nextPlay && !isResumed && this.#options.waitsForReader) this.#waiting.add(nextPlay);
    // A context has no record of the questions that were answered while it was read-only.
    const recorded =
      cluster.provider === 'context' && this.chapter.opensReadOnly ? steps.filter(changesCluster) : steps;
    if (!nextPlay && seen && recorded.some(({ id }) => this.#stateOf(id) === 'done' && seen[id] !== 'done'))
      return this.#setState({ state: 'behind', message: this.#reset.catchUpOffer });
    // The next incident would come on top of a fault that nothing reverts.
    if (this.#outdated === 'incident') return this.#setState({ state: 'behind', message: this.#reset.catchUpOffer });
    if ((await this.#scene.follow(this.#stateOf, this.#waiting)) && !isResumed)
      await cluster.capability('time')?.advance(FAULT_SETTLE_MS);
    await this.#markActiveSteps();
    signal.throwIfAborted();
    this.#setState({ state: 'ready' });
  }

  /** Going back in time does not make the learner forget the cause of an incident that they skipped. */
  #movedTo(step: Step, state: StepProgress['state']): StepProgress {
    const before = this.#progressOf(step.id);
    const isReopened = state === 'open' && before.state === 'skipped' && this.#incidents.includes(step);
    return { ...before, ...(isReopened && helpSoFar(before)), state };
  }

  #compareWithChapter(): void {
    const { loaded, progress, cluster } = this.#options;
    noteIfOutdated(this.#scene, loaded, progress.get(), cluster.provider);
    this.#scene.save();
    if (progress.get().redrawn) this.#update({ redrawn: undefined });
  }

  /** On a real cluster, sets other workspaces aside. @returns whether this chapter's objects were created again */
  async #enter(): Promise<boolean> {
    const { id, title } = this.chapter;
    const report = this.#setup.state === 'failed' ? undefined : this.#report;
    const ownership = this.#options.cluster.capability('ownership');
    return (await ownership?.enter({ id, title }, { signal: this.#abort.signal, report })) ?? false;
  }

  async #reconnectGit(): Promise<void> {
    const { cluster, files, notify } = this.#options;
    await reconnectGit(cluster, this.chapter, files).catch(({ message }: Error) =>
      notify({ id: 'git', severity: 'warning', title: 'Git is not connected to the chapter’s repository', message }),
    );
  }

  async #loadImages(): Promise<void> {
    const { cluster, notify } = this.#options;
    const { signal } = this.#abort;
    await cluster
      .capability('images')
      ?.load(this.chapter.cluster.images, { report: this.#report }, signal)
      .catch((error: Error) => {
        if (signal.aborted) return;
        notify({
          id: 'images',
          severity: 'info',
          title: 'The nodes pull images themselves',
          message: `${error.message} Pods start once their node has the image.`,
          isAboutObjects: true,
        });
      });
  }

  #listAgainSoon(): void {
    this.#keptLists.forget();
    this.poke();
  }

  async #checkUnasked(): Promise<void> {
    if (this.#options.clock.now() < this.#warmAt) return;
    await this.#inTurn(() => this.#round(this.#keptLists), { keepsLists: true });
  }

  async #round(keptLists?: KeptLists): Promise<void> {
    if (this.#options.cluster.status.state === 'starting') return;
    // The learner may have removed the cause, by starting the API server again for example.
    if (this.#setup.state === 'failed') await this.#holdingTerminal(this.#setUp());
    if (this.#setup.state !== 'ready') return;
    const { signal } = this.#abort;
    // Steps that open during this round wait for the next: their faults have not taken effect yet.
    for (const step of this.#begunSteps) {
      const isOffByPlan = offByPlan(this.chapter, step, this.#scene.note.injected, this.#options.cluster);
      const isWorkDone = await this.grader.gradeWork(step, { ...this.context(), keptLists, isOffByPlan });
      const isAnswered = await this.#isAnswered(step, keptLists);
      signal.throwIfAborted();
      const hadNothingToDo = this.#mayBeNeedless.delete(step.id);
      if (isWorkDone && isAnswered) await this.#close(step, hadNothingToDo ? 'skipped' : 'done');
    }
    this.#announce();
  }

  async #isAnswered(step: Step, keptLists?: KeptLists): Promise<boolean> {
    const before = this.#progressOf(step.id);
    const { given, isRight } = before;
    if (isRight || !this.#asBegun(step).checks.some((check) => check.answer)) return true;
    if (given === undefined || !(await this.#gradeAnswer(step, given, keptLists)).passed) return false;
    this.#updateStep(step.id, afterRightAnswer(step, before, given));
    return this.#progressOf(step.id).isRight === true;
  }

  async #gradeAnswer(step: Step, given: string | readonly string[], keptLists?: KeptLists): Promise<Grade> {
    const check = openQuestion(step, this.#progressOf(step.id));
    if (!check) throw new OrreryError('no-question', `Step ${step.id} asks no question.`);
    return this.grader.grade(step, check, { ...this.context(step), given, keptLists });
  }

  async #close(step: Step, state: 'done' | 'skipped'): Promise<void> {
    if (this.#stateOf(step.id) !== 'open') return;
    if (this.#options.waitsForReader) this.#letNextStepsWait(step, state);
    this.#updateStep(step.id, { state });
    for (const { id, needs, checks } of this.#restsOnSkip(step.id) ? this.chapter.steps : [])
      if (needs.includes(step.id) && checks.every(({ given }) => given)) this.#mayBeNeedless.add(id);
    if (this.#setup.state === 'ready') await this.#follow();
    this.#listAgainSoon();
  }

  /** The step was skipped, or one that leads up to it. What a later step removes may then never have been there. */
  #restsOnSkip(id: string): boolean {
    return this.#stateOf(id) === 'skipped' || this.step(id).needs.some((need) => this.#restsOnSkip(need));
  }

  /**
   * The result that the learner has just earned stays in view. A skip moves on at once, but not past an added step. A
   * search folds the map, so the learner always starts it.
   */
  #letNextStepsWait(closed: Step, state: 'done' | 'skipped'): void {
    const stateAfter: StateOf = (id) => (id === closed.id ? state : this.#stateOf(id));
    const isSearch = ({ holdsBack }: Step): boolean => heldBackBy(holdsBack).includes('map');
    const next = this.chapter.steps.filter((step) => isActive(step, stateAfter));
    for (const [index, step] of next.entries()) {
      const mayWait = state === 'done' || isSearch(step) || next.slice(0, index).some(({ added }) => added);
      const beginsSearch = isSearch(step) && !isSearch(closed);
      if (beginsSearch || (mayWait && this.#scene.isChangedBy(step))) this.#waiting.add(step.id);
    }
  }

  #follow(): Promise<void> {
    return this.#holdingTerminal(this.#scene.follow(this.#stateOf, this.#waiting).then(() => this.#markActiveSteps()));
  }

  /** On a real cluster a step takes a while to begin. What the learner types meanwhile belongs to the step. */
  #holdingTerminal(setUp: Promise<void>): Promise<void> {
    this.#options.cluster.capability('ownership')?.holdTerminal(unlessAborted(setUp, this.#abort.signal));
    return setUp;
  }

  async #markActiveSteps(): Promise<void> {
    const active = this.#begunSteps;
    for (const step of active) await this.#scene.capture(step);
    if (active[0]) await this.#undo.markStep(active[0].id);
  }

  /** A failure becomes the state of the run. */
  #inTurn(work: () => Promise<void>, { keepsLists = false } = {}): Promise<void> {
    const { signal } = this.#abort;
    return this.#turns.take(async () => {
      if (signal.aborted || this.#isStopped) return;
      if (!keepsLists || this.#setup.state !== 'ready') this.#keptLists.forget();
      try {
        await unlessAborted(work(), signal);
      } catch (error) {
        const hidden = error instanceof HiddenSetupError && { spoiler: error.spoiler };
        this.#setState({ state: 'failed', message: toErrorData(error).message, ...hidden });
      }
    });
  }

  /** A check that waits for a cluster that is gone would never end. */
  #interrupt(): void {
    this.#abort.abort();
    this.#abort = new AbortController();
    // A real cluster is asked for many objects at once.
    setMaxListeners(0, this.#abort.signal);
  }

  #stop(): void {
    this.#isStopped = true;
    this.#life.dispose();
    this.#interrupt();
  }

  #setState(setup: ChapterView['setup']): void {
    if (setup.state !== this.#setup.state) this.poke();
    this.#setup = setup;
    this.#announce();
  }

  #progressOf(step: string): StepProgress {
    return this.#options.progress.get().steps[step] ?? emptyStep();
  }

  #updateStep(id: string, change: Partial<StepProgress>): ChapterView {
    const { steps } = this.#options.progress.get();
    return this.#update({ steps: { ...steps, [this.step(id).id]: { ...this.#progressOf(id), ...change } } });
  }

  #update(change: Partial<ChapterProgress>): ChapterView {
    const { progress, loaded } = this.#options;
    if (!this.#isStopped) progress.set(withFinish(loaded.chapter, { ...progress.get(), ...change }, this.#whole));
    return this.#announce();
  }

  #announce(): ChapterView {
    const view = this.view();
    const text = JSON.stringify([view.steps, view.setup, view.outdated, view.quiz, view.drills]);
    const isNews = text !== this.#announced && !this.#isStopped;
    this.#announced = text;
    if (isNews) this.#onDidChange.fire(view);
    return view;
  }
}
