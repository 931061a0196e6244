/** Each may start a program on a node, so the replicas of a large workload are only sampled. */
const READS_PER_ROUND = 8;

/** A fact that takes a request to learn. Undefined: it has not been read, or could not be. */
export type LookUp = <T>(key: string, read: () => Promise<T>) => T | undefined;

/** Analyzers cannot wait. This collects what they ask for, so that it is there when they run again. */
export class LookUps {
  readonly #known = new Map<string, unknown>();
  readonly #wanted = new Map<string, () => Promise<unknown>>();

  readonly get: LookUp = <T>(key: string, read: () => Promise<T>) => {
    if (!this.#known.has(key)) this.#wanted.set(key, read);
    return this.#known.get(key) as T | undefined;
  };

  get isComplete(): boolean {
    return this.#wanted.size === 0;
  }

  async read(): Promise<void> {
    const reads = [...this.#wanted].slice(0, READS_PER_ROUND);
    this.#wanted.clear();
    await Promise.all(reads.map(async ([key, read]) => this.#known.set(key, await read().catch(() => undefined))));
  }
}
