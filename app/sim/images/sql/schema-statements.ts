// CREATE, ALTER, DROP and TRUNCATE.
import type { Databases, Reference } from './databases.ts';
import { SqlError } from './error.ts';
import type { Reader } from './lexer.ts';
import { DefinitionReader } from './read-definition.ts';
import * as refusals from './refusals.ts';
import {
  columnIndex,
  isForeignKey,
  isSameTable,
  isUniqueKey,
  type Definition,
  type ForeignKey,
  type TableName,
  type Value,
} from './schema.ts';
import { done, readTableName, type Session, type SqlResult } from './session.ts';
import { Table } from './table.ts';
import { typeOf, type Family } from './types.ts';
import type { Writer } from './writer.ts';

/** MySQL's table options that change no result here. A collation that ignores case is the default. */
const PLAIN_OPTIONS =
  /engine\s*=?\s*innodb|(default\s+)?(charset|character\s+set)\s*=?\s*\w+|(default\s+)?collate\s*=?\s*\w+_ci\b|comment\s*=?\s*'(''|[^'])*'|auto_increment\s*=?\s*\d+|\/\*[^]*?\*\/|,/gi;

/** What MySQL gives old rows in a new column that is NOT NULL. */
const IMPLICIT_DEFAULTS: Partial<Record<Family, string>> = {
  integer: '0',
  decimal: '0',
  float: '0',
  text: '',
  padded: '',
};

export function readTable(reader: Reader, databases: Databases, database: string): Table {
  const place = readTableName(reader, database);
  const table = databases.table(place);
  if (table) return table;
  const hasDatabase = place.database === database || databases.tablesOf(place.database);
  throw hasDatabase ? new SqlError('no-table', place.table) : new SqlError('no-database', place.database);
}

export class SchemaStatement {
  readonly #reader: Reader;
  readonly #session: Session;
  readonly #writer: Writer;
  readonly #databases: Databases;

  constructor(reader: Reader, session: Session, writer: Writer) {
    this.#reader = reader;
    this.#session = session;
    this.#writer = writer;
    this.#databases = writer.databases;
  }

  run(): SqlResult {
    const reader = this.#reader;
    if (reader.has('create', 'table')) return this.#createTable();
    if (reader.has('create', 'database') || reader.has('create', 'schema')) return this.#createDatabase();
    if (reader.has('drop', 'table')) return this.#dropTables();
    if (reader.has('drop', 'database')) return this.#dropDatabase();
    if (reader.has('alter', 'table')) return this.#alter();
    if (reader.has('truncate')) return this.#truncate();
    return reader.fail();
  }

  #table(): Table {
    return readTable(this.#reader, this.#databases, this.#session.database);
  }

  #createDatabase(): SqlResult {
    const isQuiet = this.#reader.has('if', 'not', 'exists');
    const name = this.#reader.name();
    this.#reader.rest();
    if (!this.#databases.tablesOf(name))
      this.#writer.apply({ kind: 'database', name, before: undefined, after: new Map() });
    else if (!isQuiet) throw new SqlError('database-exists', name);
    return done('CREATE DATABASE', 1);
  }

  #dropDatabase(): SqlResult {
    const isQuiet = this.#reader.has('if', 'exists');
    const name = this.#reader.name();
    const before = this.#databases.tablesOf(name);
    if (!before && !isQuiet) throw new SqlError('no-database', name);
    for (const table of [...(before?.values() ?? [])]) this.#remove(table);
    if (before) this.#writer.apply({ kind: 'database', name, before, after: undefined });
    return done('DROP DATABASE');
  }

  #createTable(): SqlResult {
    const reader = this.#reader;
    const isQuiet = reader.has('if', 'not', 'exists');
    const place = readTableName(reader, this.#session.database);
    const definition = new DefinitionReader(reader, this.#session, place);
    reader.expect('(');
    do definition.readItem();
    while (reader.has(','));
    reader.expect(')');
    const options = reader.rest();
    if (!this.#databases.tablesOf(place.database)) throw new SqlError('no-database', place.database);
    if (this.#databases.table(place)) {
      if (isQuiet) return done('CREATE TABLE');
      throw new SqlError('exists', place.table);
    }
    const after = this.#tableOf(place, definition.finish());
    after.next = Number(/auto_increment\s*=?\s*(\d+)/i.exec(options)?.[1] ?? 1);
    const ignored = options.replace(PLAIN_OPTIONS, '').trim();
    if (ignored) this.#session.notice(`the table option ${ignored}`, 'It has no effect here.');
    this.#writer.apply({ kind: 'table', place, before: undefined, after });
    return done('CREATE TABLE');
  }

  #tableOf(place: TableName, definition: Definition): Table {
    const constraints = definition.constraints.map((one) =>
      isForeignKey(one) ? this.#linked(place, definition, one) : one,
    );
    return new Table(place, { columns: definition.columns, constraints }, this.#session.dialect);
  }

  /** Checks a foreign key against the table that it names, whose primary key it means by default. */
  #linked(place: TableName, child: Definition, written: ForeignKey): ForeignKey {
    const { dialect } = this.#session;
    const parent = isSameTable(written.parent, place) ? child : this.#databases.table(written.parent);
    if (!parent && !this.#writer.checksForeignKeys && written.parentColumns.length > 0) return written;
    if (!parent) throw refusals.noParentTable(place, written);
    const missing = written.parentColumns.find((name) => columnIndex(parent.columns, name) < 0);
    if (missing !== undefined) throw refusals.noParentColumn(place, written, missing);
    const primary = parent.constraints.find(({ kind }) => kind === 'primary');
    const parentColumns = written.parentColumns.length > 0 ? written.parentColumns : primary?.columns;
    const isKey = parent.constraints
      .filter(isUniqueKey)
      .some(
        ({ columns }) =>
          columns.length === parentColumns?.length && columns.every((name) => parentColumns.includes(name)),
      );
    // MySQL is content with any index, and those are not kept.
    if (!parentColumns || (!isKey && dialect === 'postgres')) throw refusals.noParentKey(place, written);
    if (!isKey) this.#session.notice('checking for an index on the referenced columns', 'A real server needs one.');
    const key = { ...written, parentColumns };
    if (key.columns.length !== parentColumns.length) throw refusals.keyLengthsDiffer(key);
    const kindOf = ({ columns }: Definition, name: string): string | undefined => {
      const { type } = columns[columnIndex(columns, name)]!;
      const known = typeOf(type, dialect);
      if (known?.family === 'integer' && dialect !== 'postgres') return `${known.name} ${/unsigned|serial/.test(type)}`;
      return known?.family.replace('padded', 'text').replace('decimal', 'integer');
    };
    const different = key.columns.findIndex((name, at) => kindOf(child, name) !== kindOf(parent, parentColumns[at]!));
    if (different >= 0) throw refusals.keyTypesDiffer(place, key, different);
    return key;
  }

  /** `a, b CASCADE`. MySQL reads that word and ignores it. */
  #readTables(isQuiet: boolean): { tables: Table[]; cascades: boolean } {
    const reader = this.#reader;
    const tables: (Table | undefined)[] = [];
    do tables.push(isQuiet ? this.#databases.table(readTableName(reader, this.#session.database)) : this.#table());
    while (reader.has(','));
    const cascades = reader.has('cascade') && reader.dialect === 'postgres';
    return { tables: [...new Set(tables)].filter((table) => table !== undefined), cascades };
  }

  #referencesFromOutside(tables: readonly Table[]): Reference[] {
    if (!this.#writer.checksForeignKeys) return [];
    return tables
      .flatMap(({ place }) => this.#databases.referencesTo(place))
      .filter(({ child }) => !tables.includes(child));
  }

  #dropTables(): SqlResult {
    const { tables, cascades } = this.#readTables(this.#reader.has('if', 'exists'));
    for (const { child, key } of this.#referencesFromOutside(tables)) {
      if (!cascades) throw refusals.dropsParent(child.place, key);
      const current = this.#databases.table(child.place)!;
      this.#replace(current, { ...current, constraints: current.constraints.filter(({ name }) => name !== key.name) });
    }
    for (const table of tables) this.#remove(table);
    return done('DROP TABLE');
  }

  #truncate(): SqlResult {
    this.#reader.has('table');
    const { tables, cascades } = this.#readTables(false);
    for (;;) {
      const [reference] = this.#referencesFromOutside(tables);
      if (!reference) break;
      if (!cascades) throw refusals.truncatesParent(reference.child.place, reference.key);
      tables.push(reference.child);
    }
    for (const table of tables) {
      if (this.#session.dialect !== 'postgres') table.next = 1;
      this.#writer.empty(table);
    }
    return done('TRUNCATE TABLE');
  }

  #remove(table: Table): void {
    this.#writer.empty(table);
    this.#writer.apply({ kind: 'table', place: table.place, before: table, after: undefined });
  }

  #alter(): SqlResult {
    const reader = this.#reader;
    reader.has('only');
    const table = this.#table();
    const { size } = table;
    if (reader.has('add')) {
      reader.has('column');
      const definition = new DefinitionReader(reader, this.#session, table.place, table);
      definition.readItem();
      this.#replace(table, this.#tableOf(table.place, definition.finish()));
    } else if (reader.has('drop', 'constraint') || reader.has('drop', 'foreign', 'key')) this.#dropConstraint(table);
    else {
      reader.expect('drop');
      reader.has('column');
      this.#dropColumn(table);
    }
    return done('ALTER TABLE', size);
  }

  #dropConstraint(table: Table): void {
    const name = this.#reader.name();
    const dropped = table.constraints.find((one) => one.name.toLowerCase() === name.toLowerCase());
    if (!dropped) throw refusals.noConstraint(table.place, name);
    for (const { child, key } of this.#databases.referencesTo(table.place))
      if (isUniqueKey(dropped) && key.parentColumns.join() === dropped.columns.join())
        throw refusals.dropsParentKey(child.place, key, `constraint ${name} on table ${table.place.table}`);
    this.#replace(table, { ...table, constraints: table.constraints.filter((one) => one !== dropped) });
  }

  /** Its constraints go with it. */
  #dropColumn(table: Table): void {
    const at = table.position(this.#reader.name());
    const { name } = table.columns[at]!;
    for (const { child, key } of this.#databases.referencesTo(table.place))
      if (key.parentColumns.some((column) => table.position(column) === at))
        throw refusals.dropsParentKey(child.place, key, `column ${name} of table ${table.place.table}`);
    const constraints = table.constraints.filter(({ columns }) => !columns.includes(name));
    this.#replace(table, { columns: table.columns.toSpliced(at, 1), constraints });
  }

  /** Moves the rows into a table with another definition, which checks each of them. */
  #replace(before: Table, definition: Definition): void {
    const { place } = before;
    const after = Object.assign(new Table(place, definition, this.#session.dialect), { next: before.next });
    const sources = after.columns.map(({ name }) => before.columns.findIndex((column) => column.name === name));
    const added = sources.indexOf(-1);
    const rows = this.#writer.empty(before);
    this.#writer.apply({ kind: 'table', place, before, after });
    for (const [, row] of rows) {
      const kept = sources.map((at) => row[at] ?? null);
      this.#writer.carryOver(after, kept, new Map(added < 0 ? [] : [[added, this.#valueForOldRow(after, added)]]));
    }
  }

  #valueForOldRow(table: Table, at: number): Value {
    const isImplicit = table.columns[at]!.isRequired && this.#session.dialect !== 'postgres';
    const implicit = isImplicit ? IMPLICIT_DEFAULTS[table.types[at]?.family ?? 'text'] : undefined;
    return this.#writer.defaultOf(table, at) ?? implicit ?? null;
  }
}
