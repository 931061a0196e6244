import type { Disposable } from '../../base/lifecycle/index.ts';

/** Things that live for as long as they are wanted, by key. */
export class Kept<T extends Disposable> implements Disposable {
  readonly #things = new Map<string, T>();

  get(key: string): T | undefined {
    return this.#things.get(key);
  }

  /** Disposes of those that are wanted no more, then makes those that are missing. One that cannot be made is tried again the next time. */
  follow(wanted: Iterable<readonly [key: string, make: () => T | undefined]>): void {
    const makers = new Map(wanted);
    for (const [key, thing] of this.#things) {
      if (makers.has(key)) continue;
      this.#things.delete(key);
      thing.dispose();
    }
    for (const [key, make] of makers) {
      const thing = this.#things.get(key) ?? make();
      if (thing) this.#things.set(key, thing);
    }
  }

  dispose(): void {
    this.follow([]);
  }
}
