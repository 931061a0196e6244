// SELECT, INSERT, UPDATE and DELETE. Each is read to its end before any name is looked up, so that a clause which is not
// simulated never shows as a missing column or a broken constraint.
import { bind, bindCondition, columnType, type Scope } from './binder.ts';
import { assigned } from './conversions.ts';
import { notSimulated } from './error.ts';
import { computeConstants, ifEvaluated, isConstant, NO_ROWS, type Context, type Expression } from './expression.ts';
import type { Reader } from './lexer.ts';
import { readExpression, type Syntax } from './read-expression.ts';
import { readChoices, readSelect, type Select } from './read-select.ts';
import { generatedValue, noColumn, unevenValues, wrongValueCount } from './refusals.ts';
import { candidates, meets } from './scan.ts';
import { columnIndex, type TableName, type Value } from './schema.ts';
import { tableAt } from './schema-statements.ts';
import { bindChoices, Query, resultOf } from './select.ts';
import { done, readTableName, type Session, type SqlResult } from './session.ts';
import type { NumberedRow, Table } from './table.ts';
import { needsValue, type Assignments, type Writer } from './writer.ts';

/** Undefined stands for DEFAULT. */
type Given = Syntax | undefined;

const scopeOf = (table: Table, { table: alias }: TableName, clause: Scope['clause']): Scope => ({
  sources: [{ table, alias }],
  clause,
});

export class RowStatement {
  readonly #reader: Reader;
  readonly #session: Session;
  readonly #writer: Writer;
  readonly #context: Context;
  readonly #isPostgres: boolean;

  constructor(reader: Reader, session: Session, writer: Writer) {
    this.#reader = reader;
    this.#session = session;
    this.#writer = writer;
    this.#context = writer.context;
    this.#isPostgres = session.dialect === 'postgres';
  }

  /** Undefined: it is another statement. */
  run(): SqlResult | undefined {
    const reader = this.#reader;
    if (reader.has('select')) return this.#select();
    if (reader.has('insert', 'into')) return this.#insert();
    if (reader.has('update')) return this.#update();
    return reader.has('delete', 'from') ? this.#delete() : undefined;
  }

  #table(place: TableName): Table {
    return tableAt(place, this.#writer.databases, this.#session);
  }

  #select(): SqlResult {
    const select = readSelect(this.#reader, this.#session.database);
    this.#reader.expectEnd();
    const context = { ...this.#context, isWriting: false };
    const query = new Query(select, (place) => this.#table(place), context);
    return { kind: 'rows', rows: query.read((frames) => resultOf(query.outputs, frames, context)) };
  }

  #readGiven(): Given {
    return this.#reader.has('default') ? undefined : readExpression(this.#reader);
  }

  #readValues(): Given[][] {
    const reader = this.#reader;
    if (this.#isPostgres || !reader.has('value')) reader.expect('values');
    const rows: Given[][] = [];
    do {
      const values: Given[] = [];
      reader.expect('(');
      do values.push(this.#readGiven());
      while (reader.has(','));
      reader.expect(')');
      rows.push(values);
    } while (reader.has(','));
    return rows;
  }

  #positions(table: Table, names: readonly string[], clause: Scope['clause']): number[] {
    const positions = names.map((name) => {
      const at = columnIndex(table.columns, name, this.#isPostgres);
      if (at < 0) throw noColumn(name, clause, `column "${name}" of relation "${table.place.table}"`);
      return at;
    });
    if (new Set(positions).size < positions.length) notSimulated('setting a column twice');
    return positions;
  }

  #assigned(expression: Expression, table: Table, at: number): Expression {
    return assigned(expression, table.columns[at]!.name, columnType(table, at), this.#context);
  }

  #insert(): SqlResult {
    const reader = this.#reader;
    const { database, dialect } = this.#session;
    const place = readTableName(reader, database);
    const names = reader.has('(') ? reader.names() : undefined;
    const overrides = this.#isPostgres && reader.has('overriding', 'system', 'value');
    const source = reader.has('select') ? readSelect(reader, database) : this.#readValues();
    const returning = dialect !== 'mysql' && reader.has('returning') ? readChoices(reader) : undefined;
    reader.expectEnd();

    const table = this.#table(place);
    const order = names ? this.#positions(table, names, 'insert') : table.columns.map((_, at) => at);
    const target = { table, order, mayOmit: !names && this.#isPostgres, overrides };
    const compute = Array.isArray(source) ? this.#bindValues(source, target) : this.#bindSelect(source, target);
    const outputs = returning && bindChoices(returning, scopeOf(table, place, 'field list'), this.#context);
    const added = this.#writer.insert(table, compute(), Array.isArray(source));
    const tag = `INSERT 0 ${added.length}`;
    if (!outputs) return done(tag, added.length);
    return {
      kind: 'rows',
      tag,
      rows: resultOf(
        outputs,
        added.map((row) => ({ rows: [row] })),
        this.#context,
      ),
    };
  }

  /** @param rowNumber counts from 1 */
  #bindRow(values: readonly (Expression | undefined)[], target: Target, rowNumber: number): Map<number, Expression> {
    const { table, order, mayOmit } = target;
    const hasMore = values.length > order.length;
    if (hasMore || (values.length < order.length && !mayOmit)) throw wrongValueCount(rowNumber, hasMore);
    const row = new Map<number, Expression>();
    for (const [index, value] of values.entries()) {
      const at = order[index]!;
      if (value) row.set(at, this.#assigned(value, table, at));
      else if (!this.#isPostgres && needsValue(table.columns[at]!)) notSimulated('DEFAULT for a column that has none');
    }
    if (this.#session.dialect === 'mariadb') this.#writer.expectValues(table, row);
    return row;
  }

  #checkIdentity(rows: readonly ReadonlyMap<number, Expression>[], { table, overrides }: Target): void {
    const generated = table.columns.find(({ alwaysCounts }, at) => alwaysCounts && rows.some((row) => row.has(at)));
    if (generated && !overrides) throw generatedValue(generated.name);
  }

  #bindValues(lists: readonly Given[][], target: Target): () => (() => Assignments)[] {
    const scope: Scope = {
      sources: [],
      clause: 'values',
      aliased: (name) =>
        !this.#isPostgres && columnIndex(target.table.columns, name) >= 0
          ? notSimulated('a column in VALUES')
          : undefined,
    };
    const later: Scope = { ...scope, clause: 'field list' };
    const rows = lists.map((list, index) => {
      const values = list.map((syntax) => syntax && bind(syntax, index === 0 ? scope : later, this.#context));
      if (this.#isPostgres && list.length !== lists[0]!.length) throw unevenValues();
      return this.#bindRow(values, target, index + 1);
    });
    return () => {
      this.#checkIdentity(rows, target);
      for (const row of rows) this.#acceptConstants(target.table, row);
      return rows.map((row) => () => new Map([...row].map(([at, { run }]) => [at, run(NO_ROWS)])));
    };
  }

  #bindSelect(select: Select, target: Target): () => (() => Assignments)[] {
    const query = new Query(select, (place) => this.#table(place), this.#context);
    const row = this.#bindRow(
      query.outputs.map(({ expression }) => expression),
      target,
      1,
    );
    return () => {
      this.#checkIdentity([row], target);
      this.#acceptConstants(target.table, row);
      // A real server inserts each row as it finds it, so a constraint might fail first.
      const all = ifEvaluated(() =>
        query.read((frames) => frames.map((frame) => new Map([...row].map(([at, { run }]) => [at, run(frame)])))),
      );
      return all.map((values) => () => values);
    };
  }

  /** PostgreSQL does so while it plans, even if there is no row. */
  #acceptConstants(table: Table, values: ReadonlyMap<number, Expression | undefined>): void {
    if (!this.#isPostgres) return;
    for (const [at, value] of [...values].sort(([a], [b]) => a - b)) {
      if (!value) continue;
      if (isConstant(value)) this.#writer.accepted(table, at, value.run(NO_ROWS));
      else computeConstants(value);
    }
  }

  #readWhere(): Syntax | undefined {
    const where = this.#reader.has('where') ? readExpression(this.#reader) : undefined;
    this.#reader.expectEnd();
    return where;
  }

  #bindWhere(where: Syntax | undefined, table: Table, place: TableName): Expression | undefined {
    return where && bindCondition(where, 'WHERE', scopeOf(table, place, 'where clause'), this.#context);
  }

  #hits(table: Table, condition: Expression | undefined): NumberedRow[] {
    if (condition && this.#isPostgres) computeConstants(condition);
    return ifEvaluated(() =>
      candidates(table, 0, [condition], this.#context)(NO_ROWS).filter(([, row]) => meets(condition, { rows: [row] })),
    );
  }

  #update(): SqlResult {
    const reader = this.#reader;
    const place = readTableName(reader, this.#session.database);
    reader.expect('set');
    const written: { name: string; given: Given }[] = [];
    do {
      const name = reader.name();
      reader.expect('=');
      written.push({ name, given: this.#readGiven() });
    } while (reader.has(','));
    const where = this.#readWhere();

    const table = this.#table(place);
    const condition = this.#bindWhere(where, table, place);
    // MySQL looks the columns up before their values, and PostgreSQL after them.
    const names = written.map(({ name }) => name);
    if (!this.#isPostgres) this.#positions(table, names, 'set');
    const values = written.map(({ given }) => given && bind(given, scopeOf(table, place, 'set'), this.#context));
    const positions = this.#positions(table, names, 'set');
    const changes = new Map(
      positions.map((at, index) => [at, values[index] && this.#assigned(values[index], table, at)]),
    );
    for (const [at, value] of changes) {
      const column = table.columns[at]!;
      if (value ? column.alwaysCounts : !this.#isPostgres && (column.counts || needsValue(column)))
        notSimulated(`setting the column ${column.name} in this way`);
    }
    this.#acceptConstants(table, changes);
    const hits = this.#hits(table, condition);
    const changed = hits.filter(([id]) => this.#updateRow(table, id, changes));
    return done(`UPDATE ${hits.length}`, changed.length);
  }

  /** In MySQL, each assignment sees those before it. @returns whether the row has changed */
  #updateRow(table: Table, id: number, changes: ReadonlyMap<number, Expression | undefined>): boolean {
    const before = table.get(id) ?? notSimulated('updating a row that the same statement changed by a foreign key');
    const after: Value[] = [...before];
    const frame = { rows: [this.#isPostgres ? before : after] };
    this.#writer.nextRow();
    for (const [at, value] of this.#isPostgres ? [...changes].sort(([a], [b]) => a - b) : changes)
      after[at] = this.#writer.accepted(table, at, value ? value.run(frame) : this.#writer.defaultOf(table, at));
    return this.#writer.update(table, id, after);
  }

  #delete(): SqlResult {
    const place = readTableName(this.#reader, this.#session.database);
    const where = this.#readWhere();
    const table = this.#table(place);
    const hits = this.#hits(table, this.#bindWhere(where, table, place));
    const count = this.#writer.delete(
      table,
      hits.map(([id]) => id),
    );
    return done(`DELETE ${count}`, count);
  }
}

interface Target {
  readonly table: Table;
  /** The positions of the columns that get the values. */
  readonly order: readonly number[];
  readonly mayOmit: boolean;
  readonly overrides: boolean;
}
