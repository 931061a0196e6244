import { billSteps } from '../../../linux/processes/step-budget.ts';

const ELEMENT_SIZE = 24;

/** A bash array: associative, or indexed and possibly sparse. */
export class ShellArray {
  readonly isAssociative: boolean;
  readonly #elements = new Map<string, string>();
  /** Characters held, for the memory limit. */
  size = 0;
  nextIndex = 0;
  #entries: readonly (readonly [key: string, value: string])[] | undefined;

  constructor(isAssociative = false) {
    this.isAssociative = isAssociative;
  }

  static of(values: readonly string[]): ShellArray {
    const array = new ShellArray();
    for (const [index, value] of values.entries()) array.set(String(index), value);
    return array;
  }

  get(key: string): string | undefined {
    return this.#elements.get(key);
  }

  set(key: string, value: string): void {
    billSteps(20);
    const before = this.get(key);
    this.size += value.length + (before === undefined ? ELEMENT_SIZE + key.length : -before.length);
    this.#elements.set(key, value);
    this.#entries = undefined;
    if (!this.isAssociative) this.nextIndex = Math.max(this.nextIndex, Number(key) + 1);
  }

  delete(key: string): void {
    const before = this.get(key);
    if (before === undefined) return;
    this.size -= ELEMENT_SIZE + key.length + before.length;
    this.#elements.delete(key);
    this.#entries = undefined;
    if (!this.isAssociative) this.nextIndex = Number(this.keys().at(-1) ?? -1) + 1;
  }

  /** The same list until an element changes. */
  get entries(): readonly (readonly [key: string, value: string])[] {
    return (this.#entries ??= [...this.#elements]);
  }

  keys(): string[] {
    billSteps(this.#elements.size * 20);
    const keys = [...this.#elements.keys()];
    return this.isAssociative ? keys : keys.sort((a, b) => Number(a) - Number(b));
  }

  values(): string[] {
    return this.keys().map((key) => this.get(key)!);
  }

  copy(): ShellArray {
    const copy = new ShellArray(this.isAssociative);
    for (const [key, value] of this.#elements) copy.set(key, value);
    return copy;
  }
}
