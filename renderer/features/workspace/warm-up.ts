import type { WarmUpScope } from '../../../app/contracts/ipc/workspaces.ts';
import { logDefect } from '../../../app/shared/defect.ts';

/** At the start, Home is drawn first. */
const USUAL_AFTER_MS = 300;
/** By then the learner is reading. */
const ALL_AFTER_MS = 3_000;

/** Has clusters and templates built while the learner reads, so that opening a chapter does not wait for them. */
export class WarmUp {
  readonly #request: (scope: WarmUpScope) => Promise<void>;
  #timers: ReturnType<typeof setTimeout>[] = [];
  /** Asked for only once: a cluster that ends its process must not do so again and again. */
  #lastPrepared: Promise<void> | undefined;

  constructor(request: (scope: WarmUpScope) => Promise<void>) {
    // The workspace that needs a failed cluster or template builds it again, and reports the failure.
    this.#request = (scope) => request(scope).catch(logDefect);
  }

  schedule({ isUrgent }: { isUrgent: boolean }): void {
    this.cancel();
    this.#after(isUrgent ? 0 : USUAL_AFTER_MS, 'usual');
    this.#after(ALL_AFTER_MS, 'all');
  }

  cancel(): void {
    for (const timer of this.#timers.splice(0)) clearTimeout(timer);
  }

  #after(delayMs: number, scope: WarmUpScope): void {
    const ask = async (): Promise<void> => {
      // They share one thread, and continuing is the most likely.
      await (this.#lastPrepared ??= this.#request('last'));
      if (this.#timers.includes(timer)) await this.#request(scope);
    };
    const timer = setTimeout(() => void ask(), delayMs);
    this.#timers.push(timer);
  }
}
