import { randomUUID } from 'node:crypto';
import path from 'node:path';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { logDefect } from '../../shared/defect.ts';
import { PreparedRep, type Drawn, type PreparationOptions } from './prepared-rep.ts';

/** The rep that has just begun is drawn first. */
const QUIET_MS = 700;

/** The clusters of the reps that may come next, and of those that are over. Both take their time while the learner reads. */
export class RepStock {
  readonly #folder: string;
  readonly #options: PreparationOptions;
  /** By the rep's id. */
  readonly #waiting = new Map<string, PreparedRep>();
  readonly #retired = new Set<PreparedRep>();
  #timer: Disposable | undefined;
  #wishCount = 0;

  constructor(folder: string, options: PreparationOptions) {
    this.#folder = folder;
    this.#options = options;
  }

  create(drawn: Drawn): PreparedRep {
    return new PreparedRep(drawn, path.join(this.#folder, randomUUID()), this.#options);
  }

  /** The caller owns it from now on. */
  take(rep: string, draw: (rep: string) => Drawn): PreparedRep {
    this.#cancel();
    const prepared = this.#waiting.get(rep) ?? this.create(draw(rep));
    this.#waiting.delete(rep);
    return prepared;
  }

  /** It is stopped later. */
  retire(prepared: PreparedRep): void {
    this.#retired.add(prepared);
  }

  /** Soon has exactly these reps ready, one after the other. */
  wish(reps: () => readonly string[], draw: (rep: string) => Drawn): void {
    this.#cancel();
    const count = this.#wishCount;
    const restock = async (): Promise<void> => {
      const wanted = reps();
      await this.#keepOnly(wanted);
      for (const rep of wanted) {
        if (count !== this.#wishCount) return;
        if (!this.#waiting.has(rep)) this.#waiting.set(rep, this.create(draw(rep)));
        await this.#waiting.get(rep)?.ready;
      }
    };
    // A rep that cannot be drawn is reported when its turn comes.
    this.#timer = this.#options.clock.schedule(QUIET_MS, () => void restock().catch(logDefect));
  }

  clear(): Promise<void> {
    this.#cancel();
    return this.#keepOnly([]);
  }

  #cancel(): void {
    this.#wishCount++;
    this.#timer?.dispose();
  }

  async #keepOnly(wanted: readonly string[]): Promise<void> {
    for (const [rep, prepared] of this.#waiting) {
      if (wanted.includes(rep)) continue;
      this.#waiting.delete(rep);
      this.#retired.add(prepared);
    }
    await Promise.all([...this.#retired].map((one) => one.stop().finally(() => this.#retired.delete(one))));
  }
}
