// Reads the columns and constraints of CREATE TABLE and ALTER TABLE.
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { bindCondition } from './binder.ts';
import { notSimulated, SqlError } from './error.ts';
import type { Context, Expression } from './expression.ts';
import { Reader } from './lexer.ts';
import { readExpression, readValue } from './read-expression.ts';
import { noKeyColumn, Refusal, repeatedColumn, repeatedConstraint, secondPrimaryKey } from './refusals.ts';
import {
  ACTIONS,
  columnIndex,
  type Action,
  type Column,
  type Constraint,
  type Definition,
  type TableName,
} from './schema.ts';
import { readTableName, type Session } from './session.ts';
import { Table } from './table.ts';
import { readTypeText, typeOf } from './types.ts';

type Unnamed<T> = T extends unknown ? Omit<T, 'name'> : never;

/** A constraint as it was written. `inColumn`: it stood in that column's definition. */
interface Clause {
  readonly rule: Unnamed<Constraint>;
  readonly name: string | undefined;
  readonly inColumn: string | undefined;
}

export class DefinitionReader {
  readonly #reader: Reader;
  readonly #session: Session;
  readonly #place: TableName;
  readonly #earlier: Definition | undefined;
  readonly #columns: Column[];
  readonly #clauses: Clause[] = [];
  readonly #indexed: string[][] = [];

  /** @param earlier what ALTER TABLE adds to */
  constructor(reader: Reader, session: Session, place: TableName, earlier?: Definition) {
    this.#reader = reader;
    this.#session = session;
    this.#place = place;
    this.#earlier = earlier;
    this.#columns = [...(earlier?.columns ?? [])];
  }

  /** Whether an index that is not unique starts with this column. */
  isIndexed(column: string): boolean {
    return this.#indexed.some(([first]) => first!.toLowerCase() === column.toLowerCase());
  }

  /** Whether a key compares only the start of a column. */
  hasPrefix = false;

  /** One column, constraint or index. */
  readItem(): void {
    const reader = this.#reader;
    if (this.#readConstraint(undefined)) return;
    const isIndex = reader.dialect !== 'postgres' && (reader.has('key') || reader.has('index'));
    // An index that is not unique changes no result.
    if (isIndex) this.#indexed.push(this.#readIndexColumns().columns);
    else this.#readColumn();
  }

  /** A constraint may name a column that comes after it, so they are completed last. */
  finish(context: Context): Definition {
    const isPostgres = context.dialect === 'postgres';
    const repeated = this.#columns.find(
      ({ name }, at) => columnIndex(this.#columns.slice(0, at), name, isPostgres) >= 0,
    );
    if (repeated) throw repeatedColumn(this.#place, repeated.name, !this.#earlier);
    for (const name of this.#indexed.flat()) this.#columnNamed(name, false);
    const constraints = [...(this.#earlier?.constraints ?? [])];
    for (const clause of this.#clauses) {
      const rule = this.#resolved(clause, context);
      if (!rule) continue;
      const isSecondKey = rule.kind === 'primary' && constraints.some(({ kind }) => kind === 'primary');
      if (isSecondKey) throw secondPrimaryKey(this.#place);
      const constraint = { ...rule, name: this.#nameOf({ ...clause, rule }, constraints) };
      if (constraints.some(({ name }) => name === constraint.name)) throw repeatedConstraint(this.#place, constraint);
      constraints.push(constraint);
    }
    const primary = constraints.find(({ kind }) => kind === 'primary')?.columns ?? [];
    const columns = this.#columns.map((one) => (primary.includes(one.name) ? { ...one, isRequired: true } : one));
    return { columns, constraints, keepsCase: this.#earlier ? this.#earlier.keepsCase : true };
  }

  #readColumn(): void {
    const reader = this.#reader;
    const isPostgres = reader.dialect === 'postgres';
    const name = reader.name();
    const type = readTypeText(reader);
    if (!typeOf(type, reader.dialect))
      this.#session.notice(`the SQL type ${type}`, `The column ${name} takes any text, without a check.`);
    let column: Column = {
      name,
      type,
      ...(/^(small|big)?serial$/.test(type) ? { counts: true, isRequired: true } : {}),
    };
    if (type === 'serial' && !isPostgres)
      this.#clauses.push({ rule: { kind: 'unique', columns: [name] }, name: undefined, inColumn: name });
    for (;;) {
      if (reader.has('not', 'null')) column = { ...column, isRequired: true };
      else if (!isPostgres && reader.has('auto_increment')) column = { ...column, counts: true, isRequired: true };
      else if (isPostgres && reader.has('generated')) {
        const alwaysCounts = reader.has('always');
        if (!alwaysCounts) reader.expect('by', 'default');
        reader.expect('as', 'identity');
        column = { ...column, counts: true, isRequired: true, alwaysCounts };
      } else if (reader.has('default')) {
        const from = reader.next;
        if (column.byDefault !== undefined) reader.fail();
        readValue(reader);
        column = { ...column, byDefault: reader.textSince(from) };
      } else if (reader.has('null')) {
        if (column.isRequired) reader.fail();
      } else if (!this.#readConstraint(name)) break;
    }
    this.#columns.push(column);
  }

  /** @returns whether one came next */
  #readConstraint(inColumn: string | undefined): boolean {
    const reader = this.#reader;
    const isPostgres = reader.dialect === 'postgres';
    let name = reader.has('constraint') ? reader.name() : undefined;
    const keyColumns = (): string[] => {
      if (inColumn !== undefined) return [inColumn];
      const index = this.#readIndexColumns();
      name ??= index.name;
      return index.columns;
    };
    let rule: Clause['rule'];
    if (reader.has('primary', 'key')) rule = { kind: 'primary', columns: keyColumns() };
    else if ((!isPostgres && (reader.has('unique', 'key') || reader.has('unique', 'index'))) || reader.has('unique'))
      rule = { kind: 'unique', columns: keyColumns() };
    else if (reader.has('check')) rule = { kind: 'check', columns: [], condition: reader.enclosedText() };
    else if (inColumn === undefined ? reader.has('foreign', 'key') : reader.isNext('references'))
      rule = this.#readReference(keyColumns());
    else return name === undefined ? false : reader.fail();
    this.#clauses.push({ rule, name, inColumn });
    return true;
  }

  /** `name (a, b(10) DESC)`, where MySQL allows the name, a prefix's length and an order. */
  #readIndexColumns(): { name: string | undefined; columns: string[] } {
    const reader = this.#reader;
    const name = reader.dialect === 'postgres' || reader.isNext('(') ? undefined : reader.name();
    const columns: string[] = [];
    reader.expect('(');
    do {
      columns.push(reader.name());
      if (reader.dialect === 'postgres') continue;
      if (reader.isNext('(')) {
        this.hasPrefix = true;
        this.#session.notice(`an index on the first ${reader.enclosedText()} characters`, 'Whole values are compared.');
      }
      if (!reader.has('asc')) reader.has('desc');
    } while (reader.has(','));
    reader.expect(')');
    if (reader.dialect !== 'postgres' && reader.has('using')) reader.name();
    return { name, columns };
  }

  #readReference(columns: readonly string[]): Clause['rule'] {
    const reader = this.#reader;
    reader.expect('references');
    const parent = readTableName(reader, this.#place.database);
    const parentColumns = reader.has('(') ? reader.names() : [];
    const action = (): Action => ACTIONS.find((words) => reader.has(...words.split(' '))) ?? reader.fail();
    let [onDelete, onUpdate]: Action[] = [];
    for (;;) {
      if (reader.has('on', 'delete')) onDelete = action();
      else if (reader.has('on', 'update')) onUpdate = action();
      else break;
    }
    return {
      kind: 'foreign',
      columns,
      parent,
      parentColumns,
      onDelete: onDelete ?? 'no action',
      onUpdate: onUpdate ?? 'no action',
    };
  }

  #columnNamed(name: string, isForeign: boolean): string {
    const column = this.#columns[columnIndex(this.#columns, name, this.#session.dialect === 'postgres')];
    if (!column) throw noKeyColumn(name, isForeign);
    return column.name;
  }

  /** Undefined: it is not enforced, and the client has been told. */
  #resolved({ rule, inColumn }: Clause, context: Context): Clause['rule'] | undefined {
    const { dialect, release } = this.#session;
    const ignored =
      (rule.kind === 'check' && release < 8 && 'CHECK') ||
      (rule.kind === 'foreign' && inColumn && release < 9 && "REFERENCES in a column's definition; use FOREIGN KEY");
    if (dialect === 'mysql' && ignored) {
      this.#session.warn(
        `A constraint is not enforced. Like the real MySQL ${release.toFixed(1)}, this server ignores ${ignored}.`,
      );
      return undefined;
    }
    const columns = rule.kind === 'check' ? this.#columnsReadBy(rule.condition, context) : rule.columns;
    if (dialect === 'mysql' && rule.kind === 'check' && inColumn && columns?.some((name) => name !== inColumn))
      notSimulated("a column's CHECK that names another column");
    return (
      columns && {
        ...rule,
        columns: [...new Set(columns.map((name) => this.#columnNamed(name, rule.kind === 'foreign')))],
      }
    );
  }

  #columnsReadBy(condition: string, context: Context): string[] | undefined {
    const table = new Table(this.#place, { columns: this.#columns, constraints: [] }, context.dialect);
    const namesIn = ({ column, parts }: Expression): string[] =>
      column ? [this.#columns[column.at]!.name] : parts.flatMap(namesIn);
    try {
      const reader = new Reader(condition, context.dialect);
      const syntax = readExpression(reader);
      reader.expectEnd();
      const isTest = syntax.kind === 'operator' && !/^([-+*/%]|negate)$/.test(syntax.sign);
      if (context.dialect === 'mysql' && !isTest) reader.fail();
      const scope = { sources: [{ table, alias: this.#place.table }], clause: 'field list' } as const;
      return namesIn(bindCondition(syntax, 'CHECK', scope, context));
    } catch (error) {
      if (error instanceof Refusal && context.dialect !== 'postgres')
        notSimulated('this condition of a CHECK constraint');
      if (!(error instanceof NotSimulatedError || error instanceof SqlError)) throw error;
      this.#session.notice('this condition of a CHECK constraint', 'The constraint is not enforced.');
      return undefined;
    }
  }

  /** Each server has its own way to name what has no name. */
  #nameOf({ rule: { kind, columns }, name, inColumn }: Clause, others: readonly Constraint[]): string {
    const { dialect } = this.#session;
    const { table } = this.#place;
    if (kind === 'primary' && dialect !== 'postgres') return 'PRIMARY';
    const candidate = (number: number): string => {
      if (dialect === 'postgres') {
        const suffix = { primary: 'pkey', unique: 'key', check: 'check', foreign: 'fkey' }[kind];
        const isAboutTable = kind === 'primary' || (kind === 'check' && columns.length !== 1);
        return [table, ...(isAboutTable ? [] : columns), `${suffix}${number - 1 || ''}`].join('_');
      }
      if (kind === 'unique') return number === 1 ? columns[0]! : `${columns[0]}_${number}`;
      if (kind === 'foreign') return `${table}_ibfk_${number}`;
      if (dialect === 'mysql') return `${table}_chk_${number}`;
      return inColumn !== undefined && number === 1 ? `${table}.${inColumn}` : `CONSTRAINT_${number}`;
    };
    let number = 1;
    while (others.some((other) => other.name === candidate(number))) number++;
    return name ?? candidate(number);
  }
}
