import { OrreryError } from '../../base/errors/index.ts';
import type { ComponentsCapability } from '../../cluster/cluster.ts';
import type { ActionContext } from '../../grading/faults/actions.ts';
import type { Scene } from '../../grading/scene.ts';
import { markGit, restoreGit } from './git-marks.ts';

/** Takes the learner's work back. A simulated cluster is rewound; on a real one, the chapter's own objects are deleted. */
export class Undo {
  readonly #scene: Scene;
  readonly #context: () => ActionContext;

  constructor(scene: Scene, context: () => ActionContext) {
    this.#scene = scene;
    this.#context = context;
  }

  async markStep(id: string): Promise<void> {
    const { cluster, files } = this.#context();
    const time = cluster.capability('time');
    if (!time || id in this.#scene.note.begunAt) return;
    await markGit(cluster, id, files);
    this.#scene.note.begunAt[id] = time.state.now;
    this.#scene.save();
    // Otherwise what the learner does next would belong to the same moment.
    await time.advance(1);
  }

  async undoChapter(report?: (step: string) => void): Promise<void> {
    const { cluster, signal } = this.#context();
    await this.#repair();
    await cluster.capability('ownership')?.clear({ signal, report });
  }

  /** Goes back to where the first of the steps began. @returns false if that is unknown, so the learner's changes stay */
  async undoSteps(ids: readonly string[]): Promise<boolean> {
    const [first = ''] = ids;
    const { cluster, files } = this.#context();
    const snapshots = cluster.capability('snapshots');
    const at = this.#scene.note.begunAt[first];
    if (snapshots && at !== undefined && at >= snapshots.span.first.at) {
      // Otherwise Flux would bring the step's commits back.
      await restoreGit(cluster, first, files);
      await snapshots.goTo({ at }, new AbortController().signal);
      cluster.capability('time')?.resume();
      return true;
    }
    await this.#repair();
    this.#scene.forget(ids);
    this.#scene.save();
    return false;
  }

  /** Starts the components that were stopped, and reverts the faults. */
  async #repair(): Promise<void> {
    const { cluster, signal } = this.#context();
    const ownership = cluster.capability('ownership');
    if (ownership) await ownership.startComponents({ signal });
    else startAll(cluster.capability('components'));
    cluster.capability('time')?.resume();
    await this.#scene.revertAll();
  }
}

function startAll(components: ComponentsCapability | undefined): void {
  for (const { id, running } of components?.list() ?? []) {
    try {
      if (!running) components?.start(id);
    } catch (error) {
      // Its switch is already on. Reverting the faults repairs its manifest.
      if (!(error instanceof OrreryError && error.code === 'no-container')) throw error;
    }
  }
}
