// What a table is declared to be. Definitions are stored as they stand here, so a new field is optional.

export type Dialect = 'postgres' | 'mysql' | 'mariadb';

export type Value = string | null;
export type Row = readonly Value[];

export interface Column {
  readonly name: string;
  /** As it was written: `varchar(20)`. */
  readonly type: string;
  readonly isRequired?: boolean;
  /** Numbers itself. */
  readonly counts?: boolean;
  /** `GENERATED ALWAYS`: takes no number from a statement. */
  readonly alwaysCounts?: boolean;
  /** As it was written. */
  readonly byDefault?: string;
}

export interface TableName {
  readonly database: string;
  readonly table: string;
}

export interface UniqueKey {
  readonly kind: 'primary' | 'unique';
  readonly name: string;
  readonly columns: readonly string[];
}

export interface Check {
  readonly kind: 'check';
  readonly name: string;
  /** Those that the condition reads. */
  readonly columns: readonly string[];
  /** As it was written. */
  readonly condition: string;
}

export const ACTIONS = ['no action', 'restrict', 'cascade', 'set null', 'set default'] as const;
export type Action = (typeof ACTIONS)[number];

export interface ForeignKey {
  readonly kind: 'foreign';
  readonly name: string;
  readonly columns: readonly string[];
  readonly parent: TableName;
  readonly parentColumns: readonly string[];
  readonly onDelete: Action;
  readonly onUpdate: Action;
}

export type Constraint = UniqueKey | Check | ForeignKey;

export interface Definition {
  readonly columns: readonly Column[];
  readonly constraints: readonly Constraint[];
  /** Without it, the table is from a release up to 0.15.0, which put MySQL's unquoted names in lower case. */
  readonly keepsCase?: boolean | undefined;
}

export const isUniqueKey = (constraint: Constraint): constraint is UniqueKey =>
  constraint.kind === 'primary' || constraint.kind === 'unique';

export const isForeignKey = (constraint: Constraint): constraint is ForeignKey => constraint.kind === 'foreign';

export const isSameTable = (a: TableName, b: TableName): boolean => a.database === b.database && a.table === b.table;

/** @param isExact as in PostgreSQL, which has folded unquoted names already @returns -1 without one */
export function columnIndex(columns: readonly Column[], name: string, isExact = false): number {
  const exact = columns.findIndex((column) => column.name === name);
  return exact >= 0 || isExact
    ? exact
    : columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
}
