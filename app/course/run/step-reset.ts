import path from 'node:path';
import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import type { Notice, ResetPreview } from '../../contracts/ipc/index.ts';
import type { Chapter, ChapterView, Step } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../../grading/checks/index.ts';
import { incidentStepIds } from '../drills.ts';
import { helpSoFar } from '../progress/incident-help.ts';
import { emptyStep, type ChapterProgress, type StepProgress } from '../progress/progress.ts';
import { layOutFiles } from '../workspace.ts';
import { replaySteps } from './catch-up.ts';
import { reconnectGit, repositoryOf } from './git-marks.ts';
import type { Grader } from '../../grading/grader.ts';
import type { Scene, StateOf } from '../../grading/scene.ts';
import type { RunLine } from './solution.ts';
import type { Undo } from './undo.ts';
import type { ChapterRunOptions } from './chapter-run.ts';

const CHANGES_STAY: Notice = {
  id: 'step-not-rewound',
  severity: 'warning',
  title: 'Your changes are still in the cluster',
  message: 'The step is open again, but Orrery cannot return the cluster to its start.',
  remedy: 'For a clean start, reset the chapter.',
};

/** What a reset needs of its `ChapterRun`. */
interface Run {
  readonly chapter: Chapter;
  readonly scene: Scene;
  readonly grader: Grader;
  readonly undo: Undo;
  readonly stateOf: StateOf;
  readonly report: (message: string) => void;
  step(id: string): Step;
  progressOf(id: string): StepProgress;
  context(): CheckContext;
  setup(): ChapterView['setup'];
  setState(setup: ChapterView['setup']): void;
  update(change: Partial<ChapterProgress>): void;
  reach(id: string): Promise<unknown>;
  follow(): Promise<void>;
  inTurn(work: () => Promise<void>): Promise<void>;
  restartAfter(message: string, work: () => Promise<void>): Promise<void>;
}

/** Takes a chapter's cluster back to the start of a step, or forward to the steps that are ticked. */
export class StepReset {
  readonly #options: ChapterRunOptions;
  readonly #run: Run;

  constructor(options: ChapterRunOptions, run: Run) {
    this.#options = options;
    this.#run = run;
  }

  get canCatchUp(): boolean {
    return !this.#options.loaded.isUntrusted && this.#options.cluster.provider !== 'context';
  }

  /** What catching up would do to the learner's work. */
  get catchUpOffer(): string {
    if (!this.canCatchUp) return '';
    return repositoryOf(this.#run.chapter)
      ? 'Catch up runs their solutions for you, which changes the repository. Your own commits stay in a branch whose name starts with before-reset.'
      : 'Catch up runs their solutions for you and keeps your files.';
  }

  /**
   * Reopens a step and those after it. A simulated cluster is rewound. A real one is cleared, set up again and caught up
   * with `run`. The learner's files stay. Calling it again completes a reset that was interrupted.
   */
  async resetStep(id: string, run: RunLine): Promise<void> {
    const { steps } = this.#run.chapter;
    const reopened = steps.slice(steps.indexOf(this.#run.step(id))).map((step) => step.id);
    if (this.#run.setup().state === 'elsewhere') return;
    const startsOver = this.#startsOver(id);
    await reconnectGit(this.#options.cluster, this.#run.chapter, this.#options.files);
    await this.#run.reach(id);
    await this.#run.restartAfter('Resetting the step', () => this.#reopen(reopened, startsOver));
    if (startsOver) await this.#catchUp(run);
  }

  /** What a reset of the chapter or of a step would delete from a real cluster. Undefined: nothing. */
  async resetPreview(step: string | undefined): Promise<ResetPreview | undefined> {
    if (step !== undefined && !this.#startsOver(step)) return undefined;
    return this.#options.cluster.capability('ownership')?.preview({ signal: new AbortController().signal });
  }

  /** Brings a cluster that is `behind` up to the ticks by replaying solutions. Without `run`, takes the cluster as it is. */
  async catchUp(run?: RunLine): Promise<void> {
    if (run && !this.canCatchUp)
      throw new OrreryError('no-catch-up', 'Solutions of this chapter are not run on this cluster.', {
        remedy: 'Restart the chapter instead.',
      });
    await this.#catchUp(run);
  }

  #catchUp(run: RunLine | undefined): Promise<void> {
    return this.#run.inTurn(async () => {
      if (!run && this.#run.scene.note.outdated) {
        this.#run.scene.note.outdated = undefined;
        this.#run.scene.save();
      }
      if (this.#run.setup().state !== 'behind') return;
      const { clock, cluster, files, loaded } = this.#options;
      const ownership = cluster.capability('ownership');
      try {
        if (run)
          await replaySteps({
            steps: this.#run.chapter.steps,
            stateOf: this.#run.stateOf,
            scene: this.#run.scene,
            grader: this.#run.grader,
            context: () => this.#run.context(),
            run: (line, cwd) => ownership?.guarded(() => run(line, cwd)) ?? run(line, cwd),
            files,
            loaded,
            clock,
            report: this.#run.report,
          });
      } catch (error) {
        return this.#run.setState({ state: 'behind', message: toErrorData(error).message });
      }
      await this.#run.follow();
      this.#run.setState({ state: 'ready' });
    });
  }

  /** Where solutions are not run, the work on earlier steps could not be made again. */
  #startsOver(id: string): boolean {
    const earlier = this.#run.chapter.steps.slice(0, this.#run.chapter.steps.indexOf(this.#run.step(id)));
    const needsSolutions = earlier.some((step) => this.#run.stateOf(step.id) === 'done' && step.solve.length > 0);
    return this.#options.cluster.capability('ownership') !== undefined && (this.canCatchUp || !needsSolutions);
  }

  async #reopen(ids: readonly string[], startsOver: boolean): Promise<void> {
    const { notify, progress, loaded, files } = this.#options;
    // A reset that is repeated may come before the first set-up.
    if (!this.#run.scene.note.states) this.#run.scene.recall();
    if (startsOver) await this.#run.undo.undoChapter(this.#run.report);
    else if (!(await this.#run.undo.undoSteps(ids))) notify(CHANGES_STAY);
    const emptied = Object.fromEntries(ids.map((id) => [id, this.#emptied(id)]));
    this.#run.update({ steps: { ...progress.get().steps, ...this.#skippedAgain(), ...emptied } });
    layOutFiles(path.join(loaded.folder, 'files'), files, false);
  }

  /** A step that is optional for this learner stays so. An incident stays the same one, so its help still counts. */
  #emptied(id: string): StepProgress {
    const before = this.#run.progressOf(id);
    const isIncident = this.#run.chapter.drills.flatMap(incidentStepIds).includes(id);
    return { ...emptyStep(), isNew: before.isNew, ...(isIncident && helpSoFar(before)) };
  }

  /** After a rewind, work on a step that was resumed since then is gone. */
  #skippedAgain(): Record<string, StepProgress> {
    this.#run.scene.recall();
    const skipped = this.#run.chapter.steps.filter(({ id }) => this.#run.scene.note.states?.[id] === 'skipped');
    return Object.fromEntries(skipped.map(({ id }) => [id, { ...this.#run.progressOf(id), state: 'skipped' }]));
  }
}
