import type { WorkspaceStore } from './store.ts';
import { UndoCopy } from './undo-copy.ts';
import type { WorkspaceDefinition } from './workspace-kind.ts';

/**
 * Resets the stored data of a workspace whose simulated cluster is stopped, or undoes that. Both change the cluster, the
 * progress and the files, so the intent is recorded first, and every step can be repeated after a kill.
 *
 * ```
 *   reset ──cluster and progress──▶ fresh-files ──the next start──▶ done
 *   undo ──progress, files and cluster──▶ done
 * ```
 */
export class StoredReset {
  readonly #store: WorkspaceStore;
  readonly #definition: WorkspaceDefinition;

  constructor(store: WorkspaceStore, definition: WorkspaceDefinition) {
    this.#store = store;
    this.#definition = definition;
  }

  /** The undo copy must be on disk. */
  run(operation: 'reset' | 'undo'): void {
    this.#store.update(this.#definition.id, { unfinished: operation });
    this.finish();
  }

  /** Completes what was begun. An error ends the operation: it would only happen again at every start. */
  finish(): void {
    const { id } = this.#definition;
    const { unfinished } = this.#store.read(id);
    try {
      if (unfinished === 'reset') this.#reset();
      if (unfinished === 'undo') this.#undo();
    } catch (error) {
      this.#store.update(id, { unfinished: undefined });
      throw error;
    }
  }

  get needsFreshFiles(): boolean {
    return this.#store.read(this.#definition.id).unfinished === 'fresh-files';
  }

  filesAreFresh(): void {
    if (this.needsFreshFiles) this.#store.update(this.#definition.id, { unfinished: undefined });
  }

  #reset(): void {
    const { id } = this.#definition;
    new UndoCopy(this.#store.folders(id)).takeCluster();
    this.#definition.progress?.('sim').clear();
    this.#store.update(id, { uncleanRuns: 0, clock: undefined, unfinished: 'fresh-files' });
  }

  #undo(): void {
    const { id } = this.#definition;
    const copy = new UndoCopy(this.#store.folders(id));
    // The copy is deleted last, so without its note all has been restored.
    const note = copy.read();
    if (note) copy.restore(() => this.#definition.progress?.('sim').restore(note.progress));
    this.#store.update(id, { unfinished: undefined });
  }
}
