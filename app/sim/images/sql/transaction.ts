import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { Change, Databases } from './databases.ts';
import { checkChildren, checkParents, checkUnique } from './keys.ts';
import { Refusal } from './refusals.ts';
import type { Dialect } from './schema.ts';
import type { Server } from './session.ts';
import { withoutComments } from './statements.ts';
import type { SqlStore } from './store.ts';
import { Writer } from './writer.ts';

/** `BEGIN`, `START TRANSACTION`, `COMMIT`, `END`, `ROLLBACK`, `ABORT` and nothing else, as the word that PostgreSQL answers. */
export function boundaryOf(sql: string, dialect: Dialect): 'BEGIN' | 'COMMIT' | 'ROLLBACK' | undefined {
  const pattern =
    dialect === 'postgres'
      ? /^(start(?=\s+transaction)|begin|commit|end|rollback|abort)(?:\s+(?:work|transaction))?\s*;?$/i
      : /^(start\s+transaction(?!\s+work)|begin|commit|rollback)(?:\s+work)?\s*;?$/i;
  const word = pattern.exec(withoutComments(sql, dialect).trim())?.[1]?.toLowerCase();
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
  run<T>(server: Server, statement: (writer: Writer) => T): T {
    const databases = this.read();
    const { bytes } = databases;
    const start = this.#changes.length;
    const writer = new Writer(databases, this.#changes, server, this.checksForeignKeys);
    try {
      const result = statement(writer);
      writer.checkForeignKeys(this.#changes.slice(start));
      this.#store.checkSize(bytes);
      if (!this.#isOpen) this.commit();
      return result;
    } catch (error) {
      for (const change of this.#changes.splice(start).reverse()) databases.undo(change);
      if (!(error instanceof Refusal)) writer.restoreCounters();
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

  /** Another client may have used or removed a key meanwhile. */
  #checkKeys(databases: Databases): void {
    for (const change of this.#changes) {
      if (change.kind !== 'row' || databases.table(change.table.place) !== change.table) continue;
      const { table, id, before, after } = change;
      const isCurrent = after !== undefined && table.get(id) === after;
      if (isCurrent) checkUnique(table, after, before, false);
      if (!this.checksForeignKeys) continue;
      if (isCurrent) checkParents(table, after, databases, before);
      if (before) checkChildren(table, before, databases);
    }
  }

  /** A real server would have let the other client wait for this one's locks. */
  #resume(): Databases {
    const databases = this.#store.read();
    const earlier = this.#changes;
    this.#store.hold((this.#changes = []));
    try {
      for (const change of earlier) {
        if (!databases.canApply(change)) break;
        databases.apply(change);
        this.#changes.push(change);
      }
      this.#checkKeys(databases);
      if (this.#changes.length === earlier.length) return databases;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
    this.#changes = [];
    const remedy = 'Another client has changed the same rows, so this transaction was rolled back.';
    throw new NotSimulatedError('limit', 'waiting for a lock on rows', remedy);
  }
}
