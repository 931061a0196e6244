import type { Kept } from '../../userland/shell/saved/tables.ts';
import type { NodeRecords } from './node-records.ts';

/** In characters of JSON. A key of its own costs about a third of this. */
const LARGEST_INLINE = 200;
/** In JSON a quote within a text is escaped, so this matches no text of a script. */
const REFERENCE = /\{"\$":(\d+)\}/g;

/** The large values of a record that changes often, such as a script's text. Each is stored once, while the record has it. */
export class SavedValues {
  readonly #records: Pick<NodeRecords, 'put' | 'delete'>;
  readonly #key: string;
  // Each is made at its first use: most containers have no large value.
  /** By the text, or by the very object. */
  #numbers: Map<unknown, number> | undefined;
  #values: Map<number, unknown> | undefined;
  #used: Set<number> | undefined;
  #nextNumber = 0;

  constructor(records: Pick<NodeRecords, 'put' | 'delete'>, key: string) {
    this.#records = records;
    this.#key = key;
  }

  addStored(number: number, record: object): void {
    this.#add(number, (record as { readonly value: unknown }).value);
  }

  /** Whether it has each value to which a record's JSON refers. */
  hasAllOf(json: string): boolean {
    return [...json.matchAll(REFERENCE)].every(([, number]) => this.#values?.has(Number(number)));
  }

  read<T>(kept: Kept<T>): T {
    const isReference = typeof kept === 'object' && kept !== null && '$' in kept;
    return (isReference ? this.#values?.get(kept.$) : kept) as T;
  }

  readonly store = <T>(value: T): Kept<T> => {
    let number = this.#numbers?.get(value);
    if (number === undefined) {
      if (roomAfter(value, LARGEST_INLINE) >= 0) return value;
      number = this.#nextNumber;
      this.#add(number, value);
      this.#records.put(`${this.#key}/${number}`, { value });
    }
    (this.#used ??= new Set()).add(number);
    return { $: number };
  };

  /** Deletes those that were not stored again since the last call. */
  dropUnused(): void {
    for (const [number, value] of this.#values ?? []) {
      if (this.#used?.has(number)) continue;
      this.#values?.delete(number);
      this.#numbers?.delete(value);
      this.#records.delete(`${this.#key}/${number}`);
    }
    this.#used?.clear();
  }

  #add(number: number, value: unknown): void {
    (this.#numbers ??= new Map()).set(value, number);
    (this.#values ??= new Map()).set(number, value);
    this.#nextNumber = Math.max(this.#nextNumber, number + 1);
  }
}

/** What is left of the room once a value's JSON is in it, roughly. It stops counting below zero. */
function roomAfter(value: unknown, room: number): number {
  if (typeof value === 'string') return room - value.length - 3;
  if (typeof value !== 'object' || value === null) return room - 5;
  const isList = Array.isArray(value);
  let left = room;
  for (const part of isList ? (value as unknown[]) : Object.values(value)) {
    left = roomAfter(part, isList ? left : left - 10);
    if (left < 0) break;
  }
  return left;
}
