import { billSteps } from '../../linux/processes/step-budget.ts';
import { isNumber } from './decimal.ts';
import { SqlError } from './error.ts';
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
import { compare } from './values.ts';

export type NumberedRow = readonly [id: number, row: Row];

/** Values that any comparison calls equal have the same key. */
const indexKey = (values: Row): string =>
  values.map((value) => (value !== null && isNumber(value) ? Number(value) : value?.trimEnd().toLowerCase())).join();

interface Index {
  readonly positions: readonly number[];
  readonly ids: Map<string, Set<number>>;
}

/** Rows under one definition. ALTER TABLE makes another table. */
export class Table implements Definition {
  readonly place: TableName;
  readonly columns: readonly Column[];
  readonly constraints: readonly Constraint[];
  readonly types: readonly (SqlType | undefined)[];
  /** The next number that a column gives itself. Like a sequence, it is not rolled back. */
  next = 1;
  nextId = 0;
  readonly #dialect: Dialect;
  readonly #rows = new Map<number, Row>();
  /** Made at the first look-up by some columns. */
  readonly #indexes = new Map<string, Index>();

  constructor(place: TableName, { columns, constraints }: Definition, dialect: Dialect) {
    this.place = place;
    this.columns = columns;
    this.constraints = constraints;
    this.types = columns.map(({ type }) => typeOf(type, dialect));
    this.#dialect = dialect;
  }

  get size(): number {
    return this.#rows.size;
  }

  position(column: string): number {
    const at = columnIndex(this.columns, column);
    if (at < 0) throw new SqlError('no-column', column);
    return at;
  }

  valuesOf(row: Row, columns: readonly string[]): Row {
    return columns.map((column) => row[this.position(column)] ?? null);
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
    if (values.includes(null)) return [];
    const { positions, ids } = this.#index(columns);
    const isEqual = (row: Row, at: number, value: string): boolean =>
      row[at] !== null && compare(row[at]!, value, this.#dialect, this.types[at]?.family) === 0;
    return [...(ids.get(indexKey(values)) ?? [])]
      .sort((a, b) => a - b)
      .map((id): NumberedRow => [id, this.#rows.get(id)!])
      .filter(([, row]) => positions.every((at, index) => isEqual(row, at, values[index]!)));
  }

  /** Without a row, removes it. */
  put(id: number, row: Row | undefined): void {
    const before = this.#rows.get(id);
    for (const index of this.#indexes.values()) {
      if (before) leave(index, id, before);
      if (row) enter(index, id, row);
    }
    if (row) this.#rows.set(id, row);
    else this.#rows.delete(id);
    this.nextId = Math.max(this.nextId, id + 1);
  }

  #index(columns: readonly string[]): Index {
    const positions = columns.map((column) => this.position(column));
    const known = this.#indexes.get(positions.join());
    if (known) return known;
    const index: Index = { positions, ids: new Map() };
    for (const [id, row] of this.all()) enter(index, id, row);
    this.#indexes.set(positions.join(), index);
    return index;
  }
}

const keyIn = ({ positions }: Index, row: Row): string => indexKey(positions.map((at) => row[at] ?? null));

function enter(index: Index, id: number, row: Row): void {
  const key = keyIn(index, row);
  index.ids.set(key, (index.ids.get(key) ?? new Set<number>()).add(id));
}

function leave(index: Index, id: number, row: Row): void {
  const key = keyIn(index, row);
  const ids = index.ids.get(key)!;
  ids.delete(id);
  if (ids.size === 0) index.ids.delete(key);
}
