import type { DiskContent, FileContent, FileRef } from '../../../app/contracts/ipc/editor.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { bridge } from '../../bridge/bridge.ts';
import { editRejection } from './edit-rejection.ts';
import { isAbsolute } from './paths.ts';

/**
 * A file in the editor.
 *
 * Invariants
 * 1. Unsaved text is replaced only when the learner says so. Text without changes follows the disk.
 * 2. A change on disk is overwritten only when the learner says so.
 * 3. Reads and writes take turns, so that an older read cannot undo a save.
 */
export class OpenFile {
  readonly ref: FileRef;
  text = $state('');
  disk = $state.raw<DiskContent>({ text: '' });
  /** The version on disk that `text` started from. */
  baseVersion = $state<string>();
  /** Why the file cannot be read now. */
  problem = $state<string>();
  /** The id of the `kubectl edit` or `lab edit --wait` that waits for this file. */
  waitingRequest = $state<number>();
  readonly isDirty = $derived(this.text !== this.disk.text);
  readonly exists = $derived(this.disk.version !== undefined);
  readonly hasConflict = $derived(this.isDirty && this.exists && this.disk.version !== this.baseVersion);
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(ref: FileRef, disk: DiskContent, draft: FileContent = disk) {
    this.ref = ref;
    this.disk = disk;
    this.text = draft.text;
    this.baseVersion = draft.version;
  }

  /** Why `kubectl edit` sent its temporary file back. */
  get rejection(): string | undefined {
    return isAbsolute(this.ref.path) ? editRejection(this.disk.text) : undefined;
  }

  /** A rejected edit counts: it is saved only in a temporary file. */
  get hasUnsavedWork(): boolean {
    return this.isDirty || this.rejection !== undefined;
  }

  refresh(): Promise<void> {
    return this.#inTurn(() => this.#read());
  }

  /** False when the file changed on disk and the learner has to choose. */
  save({ overwrite = false, toLf = false } = {}): Promise<boolean> {
    return this.#inTurn(async () => {
      if (overwrite) this.baseVersion = this.disk.version;
      await this.#read();
      if (this.hasConflict) return false;
      if (this.exists && !this.isDirty && !toLf) return true;
      this.disk = await bridge.request('terminal:files:write', {
        ...this.ref,
        text: this.text,
        version: this.baseVersion,
        ...(toLf && { toLf }),
      });
      this.baseVersion = this.disk.version;
      return true;
    });
  }

  revert(): void {
    this.text = this.disk.text;
    this.baseVersion = this.disk.version;
  }

  async #read(): Promise<void> {
    try {
      const disk = await bridge.request('terminal:files:read', this.ref);
      const follows = !this.isDirty || disk.text === this.text;
      // A deleted file keeps its text on screen, to be saved again.
      this.disk = disk.version === undefined ? { text: this.disk.text } : disk;
      if (follows) this.revert();
      this.problem = undefined;
    } catch (error) {
      this.problem = reasonOf(error);
    }
  }

  #inTurn<T>(action: () => Promise<T>): Promise<T> {
    const turn = this.#lastTurn.then(action, action);
    this.#lastTurn = turn;
    return turn;
  }
}
