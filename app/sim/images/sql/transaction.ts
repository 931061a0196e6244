import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Change, Databases } from './databases.ts';
import { Refusal } from './refusals.ts';
import type { SqlStore } from './store.ts';
import { Writer } from './writer.ts';

/** `BEGIN`, `START TRANSACTION`, `COMMIT`, `END`, `ROLLBACK`, `ABORT` and nothing else, as the word that PostgreSQL answers. */
export function boundaryOf(sql: string): 'BEGIN' | 'COMMIT' | 'ROLLBACK' | undefined {
  const word = /^(begin|start\s+transaction|commit|end|rollback|abort)(?:\s+(?:work|transaction))?\s*;?$/i
    .exec(sql.trim())?.[1]
    ?.toLowerCase();
  if (word === undefined) return undefined;
  return /^(begin|start)/.test(word) ? 'BEGIN' : /^(commit|end)$/.test(word) ? 'COMMIT' : 'ROLLBACK';
}

/**
 * What one client sees and changes. Between BEGIN and COMMIT its changes are its own: they are taken out of the databases
 * while another client works, and put back afterwards.
 */
export class Transaction {
  /** MySQL's `foreign_key_checks`, which a dump switches off. */
  checksForeignKeys = true;
  readonly #store: SqlStore;
  #changes: Change[] = [];
  #isOpen = false;

  constructor(store: SqlStore) {
    this.#store = store;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  read(): Databases {
    return this.#store.holding(this.#changes) ?? this.#resume();
  }

  /** One statement, which changes all or nothing. */
  run<T>(statement: (writer: Writer) => T): T {
    const databases = this.read();
    const { bytes } = databases;
    const start = this.#changes.length;
    try {
      const writer = this.#writer(databases);
      const result = statement(writer);
      writer.checkKeys(this.#changes.slice(start));
      this.#store.checkSize(bytes);
      if (!this.#isOpen) this.commit();
      return result;
    } catch (error) {
      for (const change of this.#changes.splice(start).reverse()) databases.undo(change);
      throw error;
    }
  }

  begin(): void {
    this.#isOpen = true;
  }

  commit(): void {
    try {
      this.read();
      this.#store.commit();
    } finally {
      this.rollback();
    }
  }

  /** The store undoes what it still holds before the next statement, also when the client just goes. */
  rollback(): void {
    this.#changes = [];
    this.#isOpen = false;
  }

  #writer(databases: Databases): Writer {
    return new Writer(databases, this.#changes, this.#store.dialect, this.checksForeignKeys);
  }

  /** A real server would have let the other client wait for this one's locks. */
  #resume(): Databases {
    const databases = this.#store.read();
    const earlier = this.#changes;
    this.#store.hold((this.#changes = []));
    const writer = this.#writer(databases);
    try {
      for (const change of earlier) {
        if (!databases.canApply(change)) break;
        writer.apply(change);
      }
      writer.checkKeys(this.#changes);
      if (this.#changes.length === earlier.length) return databases;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    this.#changes = [];
    const remedy = 'Another client has changed the same rows, so this transaction was rolled back.';
    throw new NotSimulatedError('limit', 'waiting for a lock on rows', remedy);
  }
}
