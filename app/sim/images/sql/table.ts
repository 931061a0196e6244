import { billSteps } from '../../linux/processes/step-budget.ts';
import { noColumn } from './refusals.ts';
import {
  columnIndex,
  type Column,
  type Constraint,
  type Definition,
  type Dialect,
  type Row,
  type TableName,
} from './schema.ts';
import { typeOf, type SqlType } from './types.ts';
import { keyOf, shown } from './values.ts';

export type NumberedRow = readonly [id: number, row: Row];

const NONE: ReadonlySet<number> = new Set();

interface Index {
  readonly positions: readonly number[];
  readonly ids: Map<string, Set<number>>;
}

/** Rows under one definition. ALTER TABLE makes another table. */
export class Table implements Definition {
  readonly place: TableName;
  readonly columns: readonly Column[];
  readonly constraints: readonly Constraint[];
  readonly keepsCase: boolean | undefined;
  readonly types: readonly (SqlType | undefined)[];
  /** The next number that a column gives itself. Like a sequence, it is not rolled back. */
  next = 1;
  nextId = 0;
  readonly #dialect: Dialect;
  readonly #rows = new Map<number, Row>();
  /** Made at the first look-up by some columns. */
  readonly #indexes = new Map<string, Index>();

  constructor(place: TableName, { columns, constraints, keepsCase }: Definition, dialect: Dialect) {
    this.place = place;
    this.columns = columns;
    this.constraints = constraints;
    this.keepsCase = keepsCase;
    this.types = columns.map(({ type }) => typeOf(type, dialect));
    this.#dialect = dialect;
  }

  get size(): number {
    return this.#rows.size;
  }

  position(column: string): number {
    const at = columnIndex(this.columns, column);
    if (at < 0) throw noColumn(column, 'field list', `column "${column}" of relation "${this.place.table}"`);
    return at;
  }

  valuesOf(row: Row, columns: readonly string[]): Row {
    return columns.map((column) => row[this.position(column)] ?? null);
  }

  shown(row: Row): Row {
    return row.map((value, at) => (this.types[at] ? shown(value, this.types[at]) : value));
  }

  get(id: number): Row | undefined {
    return this.#rows.get(id);
  }

  /** In the order of their insertion. */
  all(): NumberedRow[] {
    billSteps(this.#rows.size * 50);
    return [...this.#rows].sort(([a], [b]) => a - b);
  }

  /** The rows with these values. Null equals nothing. */
  find(columns: readonly string[], values: Row): NumberedRow[] {
    return [...this.#idsWith(columns, values)].sort((a, b) => a - b).map((id) => [id, this.#rows.get(id)!]);
  }

  count(columns: readonly string[], values: Row): number {
    return this.#idsWith(columns, values).size;
  }

  /** Without a row, removes it. */
  put(id: number, row: Row | undefined): void {
    const before = this.#rows.get(id);
    for (const index of this.#indexes.values()) {
      if (before) leave(index, id, this.#keyIn(index, before));
      if (row) enter(index, id, this.#keyIn(index, row));
    }
    if (row) this.#rows.set(id, row);
    else this.#rows.delete(id);
    this.nextId = Math.max(this.nextId, id + 1);
  }

  #idsWith(columns: readonly string[], values: Row): ReadonlySet<number> {
    if (values.includes(null)) return NONE;
    const index = this.#index(columns);
    return index.ids.get(this.#key(index, values)) ?? NONE;
  }

  #key({ positions }: Index, values: Row): string {
    return JSON.stringify(
      values.map((value, index) => value && keyOf(value, this.types[positions[index]!], this.#dialect)),
    );
  }

  #keyIn(index: Index, row: Row): string {
    return this.#key(
      index,
      index.positions.map((at) => row[at] ?? null),
    );
  }

  #index(columns: readonly string[]): Index {
    const positions = columns.map((column) => this.position(column));
    const known = this.#indexes.get(positions.join());
    if (known) return known;
    const index: Index = { positions, ids: new Map() };
    for (const [id, row] of this.all()) enter(index, id, this.#keyIn(index, row));
    this.#indexes.set(positions.join(), index);
    return index;
  }
}

function enter(index: Index, id: number, key: string): void {
  index.ids.set(key, (index.ids.get(key) ?? new Set<number>()).add(id));
}

function leave(index: Index, id: number, key: string): void {
  const ids = index.ids.get(key)!;
  ids.delete(id);
  if (ids.size === 0) index.ids.delete(key);
}
