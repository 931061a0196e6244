// The one way in which pending work ends when the learner has moved on. The work holds an `AbortSignal`, and awaits
// through `unlessCancelled`. The signal comes from `screenChoice`, or in a component's effect from Svelte's
// `getAbortSignal`. Run it in `notices.attempt`, which says nothing of cancelled work.
import { logDefect } from '../../app/shared/defect.ts';

class Cancelled extends Error {}

/** How the cluster host refuses a request whose workspace, chapter, task or rep has been left. */
const LEFT_CODES: ReadonlySet<unknown> = new Set([
  'nothing-open',
  'workspace-not-open',
  'chapter-not-open',
  'task-not-open',
  'rep-not-open',
]);

export const isCancellation = (error: unknown): boolean =>
  error instanceof Cancelled || LEFT_CODES.has((error as { code?: unknown } | undefined)?.code);

export function throwIfCancelled(signal: AbortSignal): void {
  if (signal.aborted) throw new Cancelled('The learner has moved on.');
}

/** Waits for the work. If the signal was aborted meanwhile, it throws in place of the result or the failure, and only logs a defect. */
export function unlessCancelled<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  const logged = work.catch((error: unknown) => {
    if (signal.aborted) logDefect(error);
    throw error;
  });
  return logged.finally(() => throwIfCancelled(signal));
}

/** The screen that the learner chose last: Home, a page in its place, the reader or a workspace. */
class ScreenChoice {
  #latest = new AbortController();

  /** For work that belongs to the present screen. The next choice aborts it. */
  get signal(): AbortSignal {
    return this.#latest.signal;
  }

  /** Call it at the learner's act, before any wait. It cancels the work of every earlier choice. */
  begin(): AbortSignal {
    this.#latest.abort();
    this.#latest = new AbortController();
    return this.signal;
  }
}

export const screenChoice = new ScreenChoice();
