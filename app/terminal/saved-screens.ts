import * as z from 'zod';
import { SavedState } from './saved-state.ts';

const storedScreen = z.object({
  cwd: z.string().optional(),
  /** The learner's own folder that was open: `cwd` does not apply with another one. */
  folder: z.string().optional(),
  /** Only versions up to 0.16.0 wrote it. */
  scrollback: z.string().optional(),
});

export type SavedScreen = z.infer<typeof storedScreen>;

/** In characters. A terminal that is full of wide tables has about a million. */
const SCROLLBACK_BUDGET = 20_000_000;

/** What is kept of each terminal when its shell ends: its folder on disk, and what it printed only in memory. */
export class SavedScreens {
  readonly #state: SavedState;
  readonly #budget: number;
  /** By workspace and terminal. The workspace that was left longest ago comes first. */
  readonly #scrollbacks = new Map<string, Map<string, string>>();

  constructor(data: string, budget = SCROLLBACK_BUDGET) {
    this.#state = new SavedState(data);
    this.#budget = budget;
  }

  folderOf(workspace: string): string {
    return this.#state.folderOf(workspace);
  }

  /** Another process frees or deletes a workspace by removing its files, so without the file there is no scrollback. */
  read(workspace: string, id: string): SavedScreen | undefined {
    const stored = this.#state.read(workspace, `screen-${id}`, storedScreen);
    return stored && { ...stored, scrollback: this.#scrollbacks.get(workspace)?.get(id) ?? stored.scrollback };
  }

  writeFolder(workspace: string, id: string, { cwd, folder }: Omit<SavedScreen, 'scrollback'>): void {
    this.#state.write(workspace, `screen-${id}`, { cwd, folder });
  }

  /** @param scrollback undefined if the terminal was not used, and still has what it started with */
  noteLeft(workspace: string, id: string, scrollback: string | undefined): void {
    const terminals = this.#scrollbacks.get(workspace) ?? new Map<string, string>();
    if (scrollback !== undefined) terminals.set(id, scrollback);
    this.#scrollbacks.delete(workspace);
    this.#scrollbacks.set(workspace, terminals);
    for (const oldest of this.#scrollbacks.keys()) {
      if (oldest !== workspace && this.#size() > this.#budget) this.#scrollbacks.delete(oldest);
    }
  }

  remove(workspace: string, id: string): void {
    this.#scrollbacks.get(workspace)?.delete(id);
    this.#state.remove(workspace, `screen-${id}`);
  }

  removeAll(workspace: string): void {
    this.#scrollbacks.delete(workspace);
    this.#state.removeAll(workspace, 'screen-');
  }

  #size(): number {
    const texts = [...this.#scrollbacks.values()].flatMap((terminals) => [...terminals.values()]);
    return texts.reduce((sum, text) => sum + text.length, 0);
  }
}
