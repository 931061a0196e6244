import type { Clock } from '../base/clock/index.ts';
import { OrreryError } from '../base/errors/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Handlers, Push } from '../contracts/ipc/host.ts';
import type { Explanations } from '../explain/explanations.ts';
import type { AssistanceRules } from '../workspaces/gate.ts';
import type { OpenStep } from '../workspaces/step-brief.ts';
import type { Activity } from '../workspaces/workspace-kind.ts';
import { chapterRules } from './chapter-rules.ts';
import { noteEarlySwitches } from './early-switches.ts';
import type { LoadedChapter } from './loader/loader.ts';
import { openStepOf } from './open-step.ts';
import { hasPacedChecks, PacedChecks } from './paced-checks.ts';
import type { ChapterRun } from './run/chapter-run.ts';
import type { RunLine } from './run/solution.ts';
import type { ChapterView } from '../contracts/lab/index.ts';

interface ChapterActivityOptions {
  readonly loaded: LoadedChapter;
  readonly run: ChapterRun;
  readonly clock: Clock;
  /** Makes a shell that replays solutions. */
  readonly solutionShell: () => RunLine;
  readonly push: Push;
  /** Further requests that only this chapter answers. */
  readonly handlers?: Handlers | undefined;
}

/** A chapter in the open workspace. */
export class ChapterActivity implements Activity {
  readonly loaded: LoadedChapter;
  readonly rules: AssistanceRules;
  readonly handlers: Handlers;
  readonly #run: ChapterRun;
  readonly #solutionShell: () => RunLine;
  readonly #subscription: Disposable;
  readonly #pacedChecks: PacedChecks | undefined;
  #explanations: Explanations | undefined;

  constructor({ loaded, run, clock, solutionShell, push, handlers }: ChapterActivityOptions) {
    this.loaded = loaded;
    this.#run = run;
    this.#solutionShell = solutionShell;
    this.rules = chapterRules(run, loaded);
    this.handlers = {
      ...handlers,
      ...chapterHandlers((id) => this.runOf(id)),
      'workspace:reset-preview': ({ step }) => run.resetPreview(step),
    };
    this.#subscription = run.onDidChange((view) => push('lab:changed', view));
    const { cluster } = run.context();
    if (hasPacedChecks(cluster))
      this.#pacedChecks = new PacedChecks({
        run,
        clock,
        objects: () => this.#explanations?.objects.all() ?? [],
        hasCreated: (uid) => cluster.capability('ownership')?.hasCreated(uid) ?? false,
      });
    // The chapter can be read while its cluster starts.
    push('lab:changed', run.view());
  }

  /** A request names its chapter, because it may arrive after the learner has opened another. */
  runOf(id: string): ChapterRun {
    if (this.#run.chapter.id === id) return this.#run;
    throw chapterNotOpen(id);
  }

  async start(): Promise<void> {
    await this.#run.start();
  }

  resetStep(step: string): Promise<unknown> {
    return this.#run.resetStep(step, (line, cwd) => this.#solutionShell()(line, cwd));
  }

  catchUp(chapter: string, replay: boolean): Promise<ChapterView> {
    return this.runOf(chapter).catchUp(replay ? this.#solutionShell() : undefined);
  }

  openStep(id?: string): OpenStep | undefined {
    return openStepOf(this.#run.view(), id);
  }

  cleanUp(): Promise<void> {
    return this.#run.cleanUp();
  }

  onConnect(explanations: Explanations): void {
    this.#explanations = explanations;
    this.#run.rehearsals = explanations.rehearsals;
    this.#run.requests = () => explanations.sentRequests.latest;
    this.#run.watches = () => explanations.existingObjects;
  }

  onClusterChange(): void {
    noteEarlySwitches(this.#run);
    this.#run.poke();
  }

  leave(): Promise<void> {
    this.#subscription.dispose();
    this.#pacedChecks?.dispose();
    return this.#run.leave().finally(() => this.#run.dispose());
  }
}

export function chapterNotOpen(id: string): OrreryError {
  return new OrreryError('chapter-not-open', `Chapter ${id} is not open.`, { remedy: 'Open it first.' });
}

function chapterHandlers(run: (chapter: string) => ChapterRun): Handlers {
  return {
    'lab:reach': ({ chapter, step }) => run(chapter).reach(step),
    async 'lab:check'({ chapter, step }) {
      await run(chapter).reach(step);
      return run(chapter).check();
    },
    'lab:count-help': ({ chapter, step }) => run(chapter).countHelp(step),
    'lab:hint': ({ chapter, step }) => run(chapter).hint(step),
    'lab:solution': ({ chapter, step }) => run(chapter).solution(step),
    'lab:skip': ({ chapter, step }) => run(chapter).skip(step),
    'lab:resume': ({ chapter, step }) => run(chapter).resume(step),
    'lab:repair': ({ chapter, step }) => run(chapter).repair(step),
    'lab:answer': ({ chapter, step, answer }) => run(chapter).answer(step, answer),
    'lab:quiz': ({ chapter, index, answer }) => run(chapter).quiz(index, answer),
    'lab:predict': ({ chapter, id, text }) => run(chapter).predict(id, text),
    'lab:position': ({ chapter, position }) => run(chapter).keepPosition(position),
  };
}
