import type { Collation } from './collation.ts';
import type { Reader } from './lexer.ts';
import type { Dialect, Row, TableName, Value } from './schema.ts';
import type { Transaction } from './transaction.ts';

export interface Rows {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  /** Clients align these columns to the right. */
  readonly areNumbers?: readonly boolean[];
}

/** What a statement led to: rows, or how many it changed. `tag` is PostgreSQL's word for it. */
export type SqlResult =
  | { readonly kind: 'rows'; readonly rows: Rows; /** Of what was changed besides. */ readonly tag?: string }
  | { readonly kind: 'done'; readonly tag: string; readonly count: number };

export const done = (tag: string, count = 0): SqlResult => ({ kind: 'done', tag, count });

/** What decides the value of an expression. */
export interface Server {
  readonly dialect: Dialect;
  /** 8.4 */
  readonly release: number;
  readonly collation: Collation;
  /** `version()`, `now()`, `@@hostname` */
  readonly known: (name: string) => Value | undefined;
}

/** Where a statement runs. */
export interface Session extends Server {
  readonly transaction: Transaction;
  readonly database: string;
  /** Runs a statement that changes a password, which each server words in its own way. False: it is another statement. */
  alterAccount(sql: string): boolean;
  /** The statement runs, but this part of it is not simulated. */
  notice(what: string, remedy: string): void;
  /** Orrery tells the client what the real server would keep to itself. */
  warn(text: string): void;
  /** A NOTICE of PostgreSQL. */
  inform?(text: string): void;
}

/** `test.messages`, or a table of the database in use. */
export function readTableName(reader: Reader, database: string): TableName {
  const first = reader.name();
  if (!reader.has('.')) return { database, table: first };
  return { database: first === 'public' && reader.dialect === 'postgres' ? database : first, table: reader.anyName() };
}
