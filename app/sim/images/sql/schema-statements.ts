// CREATE, ALTER, DROP and TRUNCATE.
import type { Databases, Reference } from './databases.ts';
import { checkDefinition } from './definition-checks.ts';
import { notSimulated, SqlError } from './error.ts';
import type { Reader } from './lexer.ts';
import { DefinitionReader } from './read-definition.ts';
import * as refusals from './refusals.ts';
import {
  columnIndex,
  isForeignKey,
  isSameTable,
  isUniqueKey,
  type Definition,
  type Dialect,
  type ForeignKey,
  type TableName,
  type Value,
} from './schema.ts';
import { done, readTableName, type Session, type SqlResult } from './session.ts';
import { withoutQuoted } from './statements.ts';
import { Table } from './table.ts';
import { typeOf, type Family } from './types.ts';
import type { Writer } from './writer.ts';

/** MySQL's options of a table or database that ask for what holds anyway. */
const PLAIN_OPTIONS =
  /engine\s*=?\s*innodb|(default\s+)?(charset|character\s+set)\s*=?\s*utf8(mb4)?\b|(default\s+)?collate\s*=?\s*utf8mb4_0900_ai_ci\b|comment\s*=?\s*'(''|[^'])*'|auto_increment\s*=?\s*\d+|\/\*[^]*?\*\/|,/gi;

/** What MySQL gives old rows in a new column that is NOT NULL. */
const IMPLICIT_DEFAULTS: Partial<Record<Family, string>> = {
  integer: '0',
  decimal: '0',
  float: '0',
  text: '',
  padded: '',
};

/** MySQL tells the case of names apart. A table that an earlier release stored in lower case answers to any. */
export function findTable(place: TableName, databases: Databases, dialect: Dialect): Table | undefined {
  const exact = databases.table(place);
  if (exact || dialect === 'postgres') return exact;
  return [place.database, place.database.toLowerCase()]
    .map((database) => databases.table({ database, table: place.table.toLowerCase() }))
    .find((table) => table && !table.keepsCase);
}

export function tableAt(place: TableName, databases: Databases, session: Session): Table {
  const table = findTable(place, databases, session.dialect);
  const isElsewhere = place.database !== session.database;
  if (session.dialect === 'postgres' && isElsewhere) {
    if (!table) throw new SqlError('no-table', `${place.database}.${place.table}`);
    noteSchema(session);
  }
  if (table) return table;
  if (isElsewhere && session.dialect === 'mysql' && !databases.tablesOf(place.database))
    throw new SqlError('no-database', place.database);
  throw new SqlError('no-table', isElsewhere ? `${place.database}.${place.table}` : place.table);
}

const noteSchema = (session: Session): void =>
  session.notice('a schema other than public', 'The database of that name takes its place.');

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
    if (reader.has('create', 'database')) return this.#createDatabase('DATABASE');
    if (reader.has('create', 'schema')) return this.#createDatabase('SCHEMA');
    if (reader.has('drop', 'table')) return this.#dropTables();
    if (reader.has('drop', 'database')) return this.#dropDatabase();
    if (reader.has('alter', 'table')) return this.#alter();
    if (reader.has('truncate')) return this.#truncate();
    return reader.fail();
  }

  get #isPostgres(): boolean {
    return this.#session.dialect === 'postgres';
  }

  #find(place: TableName): Table | undefined {
    return findTable(place, this.#databases, this.#session.dialect);
  }

  #noteOptions(owner: string, options: string): void {
    const ignored = this.#isPostgres ? options : options.replace(PLAIN_OPTIONS, '').trim();
    if (ignored) this.#session.notice(`the ${owner} option ${ignored}`, 'It has no effect here.');
  }

  #createDatabase(word: 'DATABASE' | 'SCHEMA'): SqlResult {
    const isSchema = this.#isPostgres && word === 'SCHEMA';
    const isQuiet = (isSchema || !this.#isPostgres) && this.#reader.has('if', 'not', 'exists');
    const name = this.#reader.name();
    if (this.#reader.isNext('not') || this.#reader.next.type === 'sign') this.#reader.fail();
    this.#noteOptions('database', this.#reader.rest());
    if (isSchema) noteSchema(this.#session);
    else this.#expectNoTransaction('CREATE DATABASE');
    if (!this.#databases.tablesOf(name))
      this.#writer.apply({ kind: 'database', name, before: undefined, after: new Map() });
    else if (!isQuiet) throw new SqlError('database-exists', name);
    return done(`CREATE ${word}`, 1);
  }

  #expectNoTransaction(statement: string): void {
    if (this.#isPostgres && this.#session.transaction.isOpen) throw refusals.insideTransaction(statement);
  }

  #dropDatabase(): SqlResult {
    const isQuiet = this.#reader.has('if', 'exists');
    const name = this.#reader.name();
    this.#reader.expectEnd();
    this.#expectNoTransaction('DROP DATABASE');
    if (this.#isPostgres && name === this.#session.database) throw refusals.dropsOpenDatabase();
    const before = this.#databases.tablesOf(name);
    if (!before && !isQuiet) throw refusals.noDatabaseToDrop(name);
    if (!before) this.#session.inform?.(`database "${name}" does not exist, skipping`);
    const count = before?.size;
    for (const table of [...(before?.values() ?? [])]) this.#remove(table);
    if (before) this.#writer.apply({ kind: 'database', name, before, after: undefined });
    return done('DROP DATABASE', count);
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
    if (/\b(select|inherits)\b/i.test(withoutQuoted(options, reader.dialect)))
      notSimulated('a table made from another');
    if (this.#isPostgres && place.database !== this.#session.database) {
      if (!this.#databases.tablesOf(place.database)) notSimulated('a schema other than public');
      noteSchema(this.#session);
    }
    if (!this.#databases.tablesOf(place.database)) throw new SqlError('no-database', place.database);
    if (this.#find(place)) {
      if (!isQuiet) throw new SqlError('exists', place.table);
      this.#session.inform?.(`relation "${place.table}" already exists, skipping`);
      return done('CREATE TABLE');
    }
    const after = this.#tableOf(place, definition);
    after.next = Number(/auto_increment\s*=?\s*(\d+)/i.exec(options)?.[1] ?? 1) || 1;
    this.#noteOptions('table', options);
    this.#writer.apply({ kind: 'table', place, before: undefined, after });
    return done('CREATE TABLE');
  }

  #tableOf(place: TableName, written: DefinitionReader, earlier?: Table): Table {
    const definition = written.finish(this.#writer.context);
    const constraints = definition.constraints.map((one) =>
      isForeignKey(one) && !earlier?.constraints.includes(one) ? this.#linked(place, definition, one) : one,
    );
    const table = new Table(place, { ...definition, constraints }, this.#session.dialect);
    checkDefinition(table, earlier, written, this.#writer, this.#session);
    return table;
  }

  /** Checks a foreign key against the table that it names, whose primary key it means by default. */
  #linked(place: TableName, child: Definition, written: ForeignKey): ForeignKey {
    const { dialect } = this.#session;
    const parent = isSameTable(written.parent, place) ? child : this.#find(written.parent);
    if (!parent && !this.#writer.checksForeignKeys && written.parentColumns.length > 0) return written;
    if (!parent) throw refusals.noParentTable(place, written);
    const missing = written.parentColumns.find((name) => columnIndex(parent.columns, name, this.#isPostgres) < 0);
    if (missing !== undefined) throw refusals.noParentColumn(place, written, missing);
    const primary = parent.constraints.find(({ kind }) => kind === 'primary');
    const parentColumns =
      written.parentColumns.length > 0
        ? written.parentColumns.map((name) => parent.columns[columnIndex(parent.columns, name)]!.name)
        : primary?.columns;
    if (written.parentColumns.length === 0 && dialect === 'mysql' && this.#session.release < 9)
      notSimulated('REFERENCES without a list of columns');
    const isKey = parent.constraints
      .filter(isUniqueKey)
      .some(
        ({ columns }) =>
          columns.length === parentColumns?.length && columns.every((name) => parentColumns.includes(name)),
      );
    // MySQL is content with any index, and those are not kept.
    if (!parentColumns || (!isKey && dialect === 'postgres')) throw refusals.noParentKey(place, written);
    if (!isKey) this.#session.notice('checking for an index on the referenced columns', 'A real server needs one.');
    const key = { ...written, parent: this.#find(written.parent)?.place ?? place, parentColumns };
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
  #readTables(): { places: TableName[]; cascades: boolean } {
    const reader = this.#reader;
    const places: TableName[] = [];
    do places.push(readTableName(reader, this.#session.database));
    while (reader.has(','));
    const cascades = reader.has('cascade') && this.#isPostgres;
    reader.expectEnd();
    return { places, cascades };
  }

  #referencesFromOutside(tables: readonly Table[]): Reference[] {
    if (!this.#writer.checksForeignKeys) return [];
    return tables
      .flatMap(({ place }) => this.#databases.referencesTo(place))
      .filter(({ child }) => !tables.includes(child));
  }

  #dropTables(): SqlResult {
    const isQuiet = this.#reader.has('if', 'exists');
    const { places, cascades } = this.#readTables();
    if (places.some(({ database }) => database === '')) throw new SqlError('no-database', '');
    const missing = places.filter((place) => !this.#find(place));
    if (missing.length > 0 && !isQuiet) throw refusals.noTableToDrop(missing);
    for (const { table } of missing) this.#session.inform?.(`table "${table}" does not exist, skipping`);
    const tables = [...new Set(places.flatMap((place) => this.#find(place) ?? []))];
    for (const { child, key } of this.#referencesFromOutside(tables)) {
      if (!cascades) throw refusals.dropsParent(child.place, key);
      this.#session.inform?.(`drop cascades to constraint ${key.name} on table ${child.place.table}`);
      const current = this.#databases.table(child.place)!;
      this.#replace(current, { ...current, constraints: current.constraints.filter(({ name }) => name !== key.name) });
    }
    for (const table of tables) this.#remove(table);
    return done('DROP TABLE');
  }

  #truncate(): SqlResult {
    this.#reader.has('table');
    const { places, cascades } = this.#readTables();
    if (places.length > 1 && !this.#isPostgres) notSimulated('TRUNCATE of several tables');
    const tables = [...new Set(places.map((place) => tableAt(place, this.#databases, this.#session)))];
    for (;;) {
      const [reference] = this.#referencesFromOutside(tables);
      if (!reference) break;
      if (!cascades) throw refusals.truncatesParent(reference.child.place, reference.key);
      this.#session.inform?.(`truncate cascades to table "${reference.child.place.table}"`);
      tables.push(reference.child);
    }
    for (const table of tables) {
      if (!this.#isPostgres) table.next = 1;
      this.#writer.empty(table);
      this.#writer.saveCounter(table);
    }
    return done('TRUNCATE TABLE');
  }

  #remove(table: Table): void {
    this.#writer.empty(table);
    this.#writer.apply({ kind: 'table', place: table.place, before: table, after: undefined });
  }

  #alter(): SqlResult {
    const reader = this.#reader;
    if (this.#isPostgres) reader.has('only');
    const place = readTableName(reader, this.#session.database);
    if (reader.has('add')) this.#add(place);
    else if (reader.has('drop', 'constraint')) this.#dropConstraint(place, false);
    else if (!this.#isPostgres && reader.has('drop', 'foreign', 'key')) this.#dropConstraint(place, true);
    else {
      reader.expect('drop');
      reader.has('column');
      this.#dropColumn(place);
    }
    return done('ALTER TABLE');
  }

  #add(place: TableName): void {
    const reader = this.#reader;
    reader.has('column');
    const definition = new DefinitionReader(
      reader,
      this.#session,
      this.#find(place)?.place ?? place,
      this.#find(place),
    );
    definition.readItem();
    reader.expectEnd();
    const table = tableAt(place, this.#databases, this.#session);
    this.#replace(table, this.#tableOf(table.place, definition, table));
  }

  #readDropped(place: TableName): { table: Table; name: string } {
    const name = this.#reader.name();
    this.#reader.expectEnd();
    return { table: tableAt(place, this.#databases, this.#session), name };
  }

  #dropConstraint(place: TableName, isForeign: boolean): void {
    const { table, name } = this.#readDropped(place);
    const fold = (text: string): string => (this.#isPostgres ? text : text.toLowerCase());
    const dropped = table.constraints.find((one) => fold(one.name) === fold(name));
    if (isForeign && dropped?.kind !== 'foreign') notSimulated('dropping a foreign key that the table does not have');
    if (!dropped && this.#isPostgres && name.endsWith('_not_null')) notSimulated('dropping NOT NULL');
    if (!dropped) throw refusals.noConstraint(table.place, name);
    for (const { child, key } of this.#databases.referencesTo(table.place))
      if (isUniqueKey(dropped) && key.parentColumns.join() === dropped.columns.join())
        throw refusals.dropsParentKey(child.place, key, `constraint ${name} on table ${table.place.table}`);
    this.#replace(table, { ...table, constraints: table.constraints.filter((one) => one !== dropped) });
  }

  /** Its constraints go with it. */
  #dropColumn(place: TableName): void {
    const { table, name: written } = this.#readDropped(place);
    const at = columnIndex(table.columns, written, this.#isPostgres);
    if (at < 0) throw refusals.noColumnToDrop(table.place, written);
    if (table.columns.length === 1) notSimulated('a table without columns');
    const { name } = table.columns[at]!;
    const isShared = table.constraints.some(
      ({ kind, columns }) => columns.includes(name) && (columns.length > 1 || kind === 'foreign'),
    );
    const isReferenced = this.#databases.referencesTo(table.place).some(({ key }) => key.parentColumns.includes(name));
    if (!this.#isPostgres && (isShared || isReferenced)) notSimulated('dropping a column that a constraint needs');
    for (const { child, key } of this.#databases.referencesTo(table.place))
      if (key.parentColumns.some((column) => table.position(column) === at))
        throw refusals.dropsParentKey(child.place, key, `column ${name} of table ${table.place.table}`);
    const constraints = table.constraints.filter(({ columns }) => !columns.includes(name));
    this.#replace(table, { columns: table.columns.toSpliced(at, 1), constraints });
  }

  /** Moves the rows into a table with another definition, which checks each of them. */
  #replace(before: Table, definition: Definition): void {
    const { place } = before;
    const { columns, constraints } = definition;
    const after = new Table(place, { columns, constraints, keepsCase: before.keepsCase }, this.#session.dialect);
    after.next = before.columns.some(({ counts }) => counts) ? before.next : 1;
    const sources = after.columns.map(({ name }) => before.columns.findIndex((column) => column.name === name));
    const rows = this.#writer.empty(before);
    this.#writer.apply({ kind: 'table', place, before, after });
    for (const [, row] of rows)
      this.#writer.carryOver(
        after,
        sources.map((from, at) => (from < 0 ? this.#valueForOldRow(after, at) : (row[from] ?? null))),
      );
  }

  #valueForOldRow(table: Table, at: number): Value {
    const value = this.#writer.defaultOf(table, at);
    if (value !== null || this.#isPostgres || !table.columns[at]!.isRequired)
      return this.#writer.accepted(table, at, value);
    const type = table.types[at];
    const implicit = type?.labels?.[0] ?? IMPLICIT_DEFAULTS[type?.family ?? 'other'];
    return this.#writer.accepted(table, at, implicit ?? notSimulated('the value of this new column in the old rows'));
  }
}
