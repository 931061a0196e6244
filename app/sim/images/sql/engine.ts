import { readExpression, type Expression, type Scope } from './expressions.ts';
import { Reader } from './lexer.ts';
import { generatedValue, wrongValueCount } from './refusals.ts';
import { rowScope, type RowScope, type Source } from './row-scope.ts';
import { columnIndex, type Dialect, type Row, type Value } from './schema.ts';
import { readTable, SchemaStatement } from './schema-statements.ts';
import { done, type Rows, type Session, type SqlResult } from './session.ts';
import type { NumberedRow, Table } from './table.ts';
import { compare, isTrue } from './values.ts';
import type { Writer } from './writer.ts';

/** Dumps have it in a comment that only MySQL runs, and set it back from a variable. */
const FOREIGN_KEY_CHECKS = /^(?:\/\*!\d*\s*)?set\s.*\bforeign_key_checks\s*=\s*(\w*)/is;

/**
 * One statement: tables, rows, conditions, groups, joins. What people type by hand, not all of SQL.
 * @throws SqlError, Refusal or NotSimulatedError, and has then changed nothing
 */
export function runSql(sql: string, session: Session): SqlResult {
  if (session.alterAccount(sql)) return done('ALTER ROLE');
  const reader = new Reader(sql.trim().replace(/;\s*$/, ''), session.dialect);
  if (session.dialect !== 'postgres') {
    const checks = FOREIGN_KEY_CHECKS.exec(sql.replace(/^(\s*--.*\n)*\s*/, ''))?.[1];
    if (checks !== undefined) {
      session.transaction.checksForeignKeys = !/^(0|off)$/i.test(checks);
      return done('SET');
    }
  }
  // Only comments, as at the end of a dump.
  if (reader.next.type === 'end') return done('');
  return session.transaction.run((writer) => {
    writer.known = (name) => session.known(name);
    const result = new Statement(reader, session, writer).run();
    reader.expectEnd();
    return result;
  });
}

class Statement {
  readonly #reader: Reader;
  readonly #session: Session;
  readonly #writer: Writer;
  /** What `*` stands for. */
  #sources: Table[] = [];

  constructor(reader: Reader, session: Session, writer: Writer) {
    this.#reader = reader;
    this.#session = session;
    this.#writer = writer;
  }

  run(): SqlResult {
    const reader = this.#reader;
    if (reader.has('select')) return { kind: 'rows', rows: this.#select() };
    if (reader.has('insert', 'into')) return this.#insert();
    if (reader.has('update')) return this.#update();
    if (reader.has('delete', 'from')) return this.#delete();
    return new SchemaStatement(reader, this.#session, this.#writer).run();
  }

  #table(): Table {
    return readTable(this.#reader, this.#writer.databases, this.#session.database);
  }

  #insert(): SqlResult {
    const reader = this.#reader;
    const table = this.#table();
    const named = reader.has('(') ? reader.names().map((name) => table.position(name)) : undefined;
    const overrides = reader.has('overriding', 'system', 'value');
    const given = reader.has('select') ? this.#select().rows : this.#values();
    // Otherwise a clause that is not simulated, such as ON CONFLICT, would show as a broken constraint.
    if (!reader.isNext('returning')) reader.expectEnd();
    const order = named ?? table.columns.map((_, at) => at);
    const mayOmit = !named && reader.dialect === 'postgres';
    const added = given.map((values, index): Row => {
      const hasMore = values.length > order.length;
      if (hasMore || (values.length < order.length && !mayOmit)) throw wrongValueCount(index + 1, hasMore);
      const assignments = new Map<number, Value>();
      for (const [at, value] of values.entries()) if (value !== undefined) assignments.set(order[at]!, value);
      const generated = table.columns.find(({ alwaysCounts }, at) => alwaysCounts && assignments.has(at));
      if (generated && !overrides) throw generatedValue(generated.name);
      return this.#writer.insert(table, assignments);
    });
    this.#sources = [table];
    if (reader.has('returning'))
      return {
        kind: 'rows',
        rows: this.#shown(
          this.#choices(),
          added.map((row) => this.#scope([{ table, row }])),
        ),
        tag: `INSERT 0 ${added.length}`,
      };
    return done(`INSERT 0 ${added.length}`, added.length);
  }

  /** Undefined stands for DEFAULT. */
  #values(): (Value | undefined)[][] {
    const reader = this.#reader;
    if (!reader.has('values')) reader.expect('value');
    const scope = this.#scope([]);
    const rows: (Value | undefined)[][] = [];
    do {
      const values: (Value | undefined)[] = [];
      reader.expect('(');
      do values.push(reader.has('default') ? undefined : readExpression(reader)(scope));
      while (reader.has(','));
      reader.expect(')');
      rows.push(values);
    } while (reader.has(','));
    return rows;
  }

  #where(): Expression | undefined {
    return this.#reader.has('where') ? readExpression(this.#reader) : undefined;
  }

  /** The rows that may meet a condition: by an index if it asks for one value of a column, otherwise all. */
  #candidates(table: Table, condition: Expression | undefined): NumberedRow[] {
    const { column = '', value = '' } = condition?.requires ?? {};
    const at = columnIndex(table.columns, column);
    const isPlain = /^(integer|decimal|text)$/.test(table.types[at]?.family ?? '');
    return isPlain ? table.find([column], [value]) : table.all();
  }

  /** Reads the end of UPDATE or DELETE. */
  #hits(table: Table): NumberedRow[] {
    const condition = this.#where();
    this.#reader.expectEnd();
    return this.#candidates(table, condition).filter(
      ([, row]) => !condition || isTrue(condition(this.#scope([{ table, row }]))),
    );
  }

  #update(): SqlResult {
    const table = this.#table();
    this.#reader.expect('set');
    const changes: [number, Expression][] = [];
    do {
      const at = table.position(this.#reader.name());
      this.#reader.expect('=');
      const byDefault = (): Value => this.#writer.defaultOf(table, at);
      changes.push([at, this.#reader.has('default') ? byDefault : readExpression(this.#reader)]);
    } while (this.#reader.has(','));
    const hits = this.#hits(table);
    for (const [id, row] of hits)
      this.#writer.update(table, id, new Map(changes.map(([at, value]) => [at, value(this.#scope([{ table, row }]))])));
    return done(`UPDATE ${hits.length}`, hits.length);
  }

  #delete(): SqlResult {
    const table = this.#table();
    const hits = this.#hits(table);
    for (const [id] of hits) this.#writer.delete(table, id);
    return done(`DELETE ${hits.length}`, hits.length);
  }

  #select(): Rows {
    const reader = this.#reader;
    const isDistinct = reader.has('distinct');
    const choices = this.#choices();
    const source = reader.has('from') ? this.#from() : () => [this.#scope([])];
    const condition = this.#where();
    let scopes: Scope[] = source(condition).filter((scope) => !condition || isTrue(condition(scope)));
    const groups = reader.has('group', 'by') ? this.#expressions() : undefined;
    const having = reader.has('having') ? readExpression(reader) : undefined;
    if (groups || choices.some((choice) => choice.expression?.isAggregate)) scopes = grouped(scopes, groups ?? []);
    if (having) scopes = scopes.filter((scope) => isTrue(having(scope)));
    if (reader.has('order', 'by')) scopes = this.#ordered(scopes, choices);
    const shown = this.#shown(choices, scopes);
    const limit = reader.has('limit') ? Number(reader.take().text) : Infinity;
    const offset = reader.has('offset') ? Number(reader.take().text) : 0;
    const rows = isDistinct ? [...new Map(shown.rows.map((row) => [JSON.stringify(row), row])).values()] : shown.rows;
    return { columns: shown.columns, rows: rows.slice(offset, offset + limit) };
  }

  #expressions(): Expression[] {
    const all = [readExpression(this.#reader)];
    while (this.#reader.has(',')) all.push(readExpression(this.#reader));
    return all;
  }

  #ordered(scopes: readonly Scope[], choices: readonly Choice[]): Scope[] {
    const keys: { value: Expression; sign: number }[] = [];
    do {
      const start = this.#reader.next;
      const expression = readExpression(this.#reader);
      const text = this.#reader.textSince(start);
      const named = /^\d+$/.test(text) ? choices[Number(text) - 1] : choices.find(({ title }) => title === text);
      keys.push({ value: named?.expression ?? expression, sign: this.#reader.has('desc') ? -1 : 1 });
      this.#reader.has('asc');
    } while (this.#reader.has(','));
    return [...scopes].sort((a, b) => {
      for (const { value, sign } of keys) {
        const order = compare(value(a) ?? '', value(b) ?? '', this.#session.dialect, value.type?.(a)?.family);
        if (order !== 0) return order * sign;
      }
      return 0;
    });
  }

  #choices(): Choice[] {
    const reader = this.#reader;
    const all: Choice[] = [];
    do {
      if (reader.has('*')) {
        all.push({ title: '*' });
        continue;
      }
      const start = reader.next;
      const expression = readExpression(reader);
      const written = reader
        .textSince(start)
        .replace(/^\w+\.(\w+)$/, '$1')
        .replace(/^["`](.*)["`]$/, '$1');
      const isNamed =
        reader.has('as') ||
        (['word', 'name'].includes(reader.next.type) && !CLAUSES.has(reader.next.text.toLowerCase()));
      all.push({ title: isNamed ? reader.name() : written, expression, isNamed });
    } while (reader.has(','));
    return all;
  }

  /** `FROM a JOIN b ON …`: every row with every fitting one. One table alone is read once WHERE is known. */
  #from(): (condition: Expression | undefined) => Scope[] {
    const reader = this.#reader;
    const first = this.#source();
    let found: Source[][] | undefined;
    for (;;) {
      const isLeft = reader.has('left');
      if (isLeft) reader.has('outer');
      else reader.has('inner');
      if (!reader.has('join') && !reader.has(','))
        return (where) => (found ?? first(where).map((row) => [row])).map((rows) => this.#scope(rows));
      const others = this.#source()();
      const condition = reader.has('on') ? readExpression(reader) : undefined;
      found = (found ?? first().map((row) => [row])).flatMap((rows) => {
        const pairs = others
          .map((other) => [...rows, other])
          .filter((pair) => !condition || isTrue(condition(this.#scope(pair))));
        return pairs.length === 0 && isLeft && others[0]
          ? [[...rows, { ...others[0], row: others[0].row.map(() => null) }]]
          : pairs;
      });
    }
  }

  #source(): (condition?: Expression) => Source[] {
    const table = this.#table();
    this.#sources.push(table);
    this.#reader.has('as');
    const alias =
      ['word', 'name'].includes(this.#reader.next.type) && !CLAUSES.has(this.#reader.next.text.toLowerCase())
        ? this.#reader.name()
        : table.place.table.toLowerCase();
    return (condition) => this.#candidates(table, condition).map(([, row]) => ({ table, row, alias }));
  }

  #shown(choices: readonly Choice[], scopes: readonly Scope[]): Rows {
    const every = this.#sources.flatMap((table, index) =>
      table.columns.map((column, at) => ({
        title: column.name,
        expression: (scope: Scope) => (scope as RowScope).sources[index]!.row[at] ?? null,
      })),
    );
    const columns = choices.flatMap((choice): { title: string; expression: (scope: Scope) => Value }[] =>
      choice.expression
        ? [
            {
              title: choice.isNamed ? choice.title : titleOf(choice.title, this.#session.dialect),
              expression: choice.expression,
            },
          ]
        : every,
    );
    return {
      columns: columns.map(({ title }) => title),
      rows: scopes.map((scope) => columns.map(({ expression }) => expression(scope))),
    };
  }

  #scope(sources: readonly Source[]): RowScope {
    return rowScope(sources, this.#writer.known);
  }
}

const CLAUSES: ReadonlySet<string> = new Set([
  'from',
  'where',
  'group',
  'having',
  'order',
  'limit',
  'offset',
  'join',
  'left',
  'inner',
  'on',
  'as',
  'set',
  'asc',
  'desc',
  'returning',
]);

interface Choice {
  readonly title: string;
  readonly expression?: Expression;
  readonly isNamed?: boolean;
}

/** MySQL shows an expression as it was written, PostgreSQL the function's name. */
function titleOf(written: string, dialect: Dialect): string {
  if (dialect !== 'postgres' || /^\w+$/.test(written))
    return /^\d+$/.test(written) && dialect === 'postgres' ? '?column?' : written.replace(/^'(.*)'$/, '$1');
  return /^(\w+)\s*\(/.exec(written)?.[1]?.toLowerCase() ?? '?column?';
}

/** One scope for each group, with its rows; without keys all are one, even none. */
function grouped(scopes: readonly Scope[], keys: readonly Expression[]): Scope[] {
  const groups = new Map<string, Scope[]>(keys.length === 0 ? [['[]', []]] : []);
  for (const scope of scopes) {
    const key = JSON.stringify(keys.map((value) => value(scope)));
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(scope);
  }
  const empty: RowScope = { sources: [], column: () => ({ value: null }), known: () => undefined };
  return [...groups.values()].map((group) => ({ ...(group[0] ?? empty), group }));
}
