import * as z from 'zod';
import { SavedState } from './saved-state.ts';

/** `folder` is the learner's own folder that was open: `cwd` does not apply with another one. */
const savedScreen = z.object({ scrollback: z.string(), cwd: z.string().optional(), folder: z.string().optional() });

export type SavedScreen = z.infer<typeof savedScreen> & {
  /** Set if `scrollback` leaves out the output of someone's own cluster: all lines. They never reach the disk. */
  readonly wholeScrollback?: string | undefined;
};

/** What is kept of each terminal when its shell ends. */
export class SavedScreens {
  readonly #state: SavedState;
  /** By workspace and terminal. */
  readonly #wholeScrollbacks = new Map<string, Map<string, string | undefined>>();

  constructor(data: string) {
    this.#state = new SavedState(data);
  }

  folderOf(workspace: string): string {
    return this.#state.folderOf(workspace);
  }

  read(workspace: string, id: string): SavedScreen | undefined {
    const saved = this.#state.read(workspace, `screen-${id}`, savedScreen);
    return saved && { ...saved, wholeScrollback: this.#wholeScrollbacks.get(workspace)?.get(id) };
  }

  write(workspace: string, id: string, { wholeScrollback, ...saved }: SavedScreen): void {
    const inMemory = this.#wholeScrollbacks.get(workspace) ?? new Map<string, string | undefined>();
    this.#wholeScrollbacks.set(workspace, inMemory.set(id, wholeScrollback));
    this.#state.write(workspace, `screen-${id}`, saved);
  }

  remove(workspace: string, id: string): void {
    this.#wholeScrollbacks.get(workspace)?.delete(id);
    this.#state.remove(workspace, `screen-${id}`);
  }

  removeAll(workspace: string): void {
    this.#wholeScrollbacks.delete(workspace);
    this.#state.removeAll(workspace, 'screen-');
  }
}
