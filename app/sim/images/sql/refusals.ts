// How each server words a statement that it understands and refuses.
import type { Check, Constraint, ForeignKey, Row, TableName, UniqueKey } from './schema.ts';
import { constraintText } from './schema-text.ts';

type MysqlWords = readonly [code: number, state: string, message: string];

interface Words {
  readonly postgres: string;
  /** What psql's mark points at in the statement. */
  readonly near?: string;
  /** The same as an offset, where it is known. */
  readonly at?: number | undefined;
  readonly mysql: MysqlWords;
  /** Where it differs from MySQL. */
  readonly mariadb?: MysqlWords;
}

export class Refusal extends Error {
  readonly words: Words;
  constructor(words: Words) {
    super(words.postgres);
    this.words = words;
  }
}

/** Where a value is put. `row` counts the statement's rows from 1. */
export interface Cell extends TableName {
  readonly column: string;
  readonly row: number;
}

const at = ({ column, row }: Cell): string => `for column '${column}' at row ${row}`;
const ticked = ({ database, table }: TableName): string => `\`${database}\`.\`${table}\``;
const listed = (row: Row): string => row.map((value) => value ?? 'null').join(', ');
const failingRow = (row: Row): string =>
  `\nDETAIL:  Failing row contains (${listed(row.map((value) => value && value.replace(/^(.{64}).+/s, '$1...')))}).`;
const key = (columns: readonly string[], values: Row): string => `Key (${columns.join(', ')})=(${listed(values)})`;

/** For mistakes that MySQL does not refuse, or whose message is not simulated there. */
const ofPostgres = (postgres: string, more: Partial<Words> = {}): Refusal =>
  new Refusal({ postgres, mysql: [1105, 'HY000', postgres], ...more });

export const ofMysql = (...mysql: MysqlWords): Refusal => new Refusal({ postgres: mysql[2], mysql });

// ── names and types ──

/** As MySQL's messages name it. To MySQL, those of one word are a field list too. */
export type Clause = keyof typeof MARIADB_CLAUSES;

const MARIADB_CLAUSES = {
  'field list': 'SELECT',
  set: 'SET',
  insert: 'INSERT INTO',
  values: 'VALUES',
  'on clause': 'ON',
  'where clause': 'WHERE',
  'group statement': 'GROUP BY',
  'having clause': 'HAVING',
  'order clause': 'ORDER BY',
};

/** @param subject PostgreSQL's words for the column */
export const noColumn = (name: string, clause: Clause, subject: string, at?: number): Refusal =>
  new Refusal({
    postgres: `${subject} does not exist`,
    at,
    mysql: [1054, '42S22', `Unknown column '${name}' in '${clause.includes(' ') ? clause : 'field list'}'`],
    mariadb: [1054, '42S22', `Unknown column '${name}' in '${MARIADB_CLAUSES[clause]}'`],
  });

/** @param hasAlias the statement reads that table under another name */
export const noSource = ({ words }: Refusal, table: string, hasAlias: boolean): Refusal =>
  new Refusal({
    ...words,
    postgres: `${hasAlias ? 'invalid reference to' : 'missing'} FROM-clause entry for table "${table}"`,
  });

export const ambiguousColumn = (name: string, clause: Clause, at: number): Refusal =>
  new Refusal({
    postgres: `column reference "${name}" is ambiguous`,
    at,
    mysql: [1052, '23000', `Column '${name}' in ${clause} is ambiguous`],
    mariadb: [1052, '23000', `Column '${name}' in ${MARIADB_CLAUSES[clause]} is ambiguous`],
  });

export const ungroupedColumn = (name: string): Refusal =>
  ofPostgres(`column "${name}" must appear in the GROUP BY clause or be used in an aggregate function`);

export const noOperator = (left: string, sign: string, right: string): Refusal =>
  ofPostgres(
    `operator does not exist: ${left} ${sign} ${right}\nHINT:  No operator matches the given name and argument types. You might need to add explicit type casts.`,
  );

export const notBoolean = (clause: string, type: string): Refusal =>
  ofPostgres(`argument of ${clause} must be type boolean, not type ${type}`);

export const wrongColumnType = (column: string, type: string, given: string, what = 'expression'): Refusal =>
  ofPostgres(
    `column "${column}" is of type ${type} but ${what} is of type ${given}\nHINT:  You will need to rewrite or cast the expression.`,
  );

export const unevenValues = (): Refusal => ofPostgres('VALUES lists must all be the same length');

// ── values ──

export const invalidValue = (cell: Cell, value: string, postgresType: string, mysqlType: string): Refusal => {
  const code = /date|time/.test(mysqlType) ? 1292 : 1366;
  const start = `Incorrect ${mysqlType} value: '${value}'`;
  return new Refusal({
    postgres: `invalid input syntax for type ${postgresType}: "${value}"`,
    near: `'${value}'`,
    mysql: [code, code === 1292 ? '22007' : 'HY000', `${start} ${at(cell)}`],
    mariadb: [code, '22007', `${start} for column ${ticked(cell)}.\`${cell.column}\` at row ${cell.row}`],
  });
};

export const invalidTime = (cell: Cell, value: string, mysqlType: string): Refusal =>
  new Refusal({
    ...invalidValue(cell, value, '', mysqlType).words,
    postgres: `date/time field value out of range: "${value}"`,
  });

export const invalidJson = (cell: Cell, value: string): Refusal =>
  new Refusal({
    postgres: 'invalid input syntax for type json',
    near: `'${value}'`,
    mysql: [3140, '22032', `Invalid JSON text in value for column '${cell.table}.${cell.column}'.`],
    mariadb: [4025, '23000', `CONSTRAINT \`${cell.table}.${cell.column}\` failed for ${ticked(cell)}`],
  });

export const notInEnum = (cell: Cell, value: string): Refusal =>
  new Refusal({
    postgres: `invalid input value for enum: "${value}"`,
    mysql: [1265, '01000', `Data truncated ${at(cell)}`],
  });

export const outOfRange = (cell: Cell, postgres: string): Refusal =>
  new Refusal({ postgres, mysql: [1264, '22003', `Out of range value ${at(cell)}`] });

export const tooLong = (cell: Cell, type: string): Refusal =>
  new Refusal({ postgres: `value too long for type ${type}`, mysql: [1406, '22001', `Data too long ${at(cell)}`] });

export const divisionByZero = (): Refusal =>
  new Refusal({ postgres: 'division by zero', mysql: [1365, '22012', 'Division by 0'] });

export const wrongValueCount = (row: number, hasMore: boolean): Refusal =>
  new Refusal({
    postgres: `INSERT has more ${hasMore ? 'expressions than target columns' : 'target columns than expressions'}`,
    mysql: [1136, '21S01', `Column count doesn't match value count at row ${row}`],
  });

export const generatedValue = (column: string): Refusal =>
  new Refusal({
    postgres: `cannot insert a non-DEFAULT value into column "${column}"\nDETAIL:  Column "${column}" is an identity column defined as GENERATED ALWAYS.\nHINT:  Use OVERRIDING SYSTEM VALUE to override.`,
    mysql: [3105, 'HY000', `The value specified for generated column '${column}' is not allowed.`],
  });

// ── constraints. `isOld`: ALTER TABLE found it in a row that was there before. ──

export const missingValue = (cell: Cell, row: Row, how: 'omitted' | 'null' | 'old'): Refusal =>
  new Refusal({
    postgres:
      how === 'old'
        ? `column "${cell.column}" of relation "${cell.table}" contains null values`
        : `null value in column "${cell.column}" of relation "${cell.table}" violates not-null constraint${failingRow(row)}`,
    mysql:
      how === 'omitted'
        ? [1364, 'HY000', `Field '${cell.column}' doesn't have a default value`]
        : [1048, '23000', `Column '${cell.column}' cannot be null`],
  });

export const failedCheck = (place: TableName, { name }: Check, row: Row, isOld: boolean): Refusal =>
  new Refusal({
    postgres: isOld
      ? `check constraint "${name}" of relation "${place.table}" is violated by some row`
      : `new row for relation "${place.table}" violates check constraint "${name}"${failingRow(row)}`,
    mysql: [3819, 'HY000', `Check constraint '${name}' is violated.`],
    mariadb: [4025, '23000', `CONSTRAINT \`${name}\` failed for ${ticked(place)}`],
  });

export const duplicateKey = (place: TableName, { name, columns }: UniqueKey, values: Row, isOld: boolean): Refusal =>
  new Refusal({
    postgres: isOld
      ? `could not create unique index "${name}"\nDETAIL:  ${key(columns, values)} is duplicated.`
      : `duplicate key value violates unique constraint "${name}"\nDETAIL:  ${key(columns, values)} already exists.`,
    mysql: [1062, '23000', `Duplicate entry '${values.join('-')}' for key '${place.table}.${name}'`],
    mariadb: [1062, '23000', `Duplicate entry '${values.join('-')}' for key '${name}'`],
  });

function failedKey(
  code: number,
  what: string,
  child: TableName,
  foreign: ForeignKey,
): Pick<Words, 'mysql' | 'mariadb'> {
  const message = `Cannot ${what} row: a foreign key constraint fails (${ticked(child)}, ${constraintText(foreign, child, 'mysql')})`;
  return { mysql: [code, '23000', message], mariadb: [code, '23000', message.replace(/ ON \w+ RESTRICT/g, '')] };
}

export const missingParent = (child: TableName, foreign: ForeignKey, values: Row): Refusal =>
  new Refusal({
    postgres: `insert or update on table "${child.table}" violates foreign key constraint "${foreign.name}"\nDETAIL:  ${key(foreign.columns, values)} is not present in table "${foreign.parent.table}".`,
    ...failedKey(1452, 'add or update a child', child, foreign),
  });

/** @param isRestrict PostgreSQL has words of its own for that action since version 18 */
export const stillReferenced = (child: TableName, foreign: ForeignKey, values: Row, isRestrict: boolean): Refusal =>
  new Refusal({
    postgres: `update or delete on table "${foreign.parent.table}" violates ${isRestrict ? 'RESTRICT setting of ' : ''}foreign key constraint "${foreign.name}" on table "${child.table}"\nDETAIL:  ${key(foreign.parentColumns, values)} is ${isRestrict ? '' : 'still '}referenced from table "${child.table}".`,
    ...failedKey(1451, 'delete or update a parent', child, foreign),
  });

// ── definitions ──

const badForeignKey = (child: TableName, postgres: string, code: number, mysql: string): Refusal =>
  new Refusal({
    postgres,
    mysql: [code, 'HY000', mysql],
    mariadb: [
      1005,
      'HY000',
      `Can't create table ${ticked(child)} (errno: 150 "Foreign key constraint is incorrectly formed")`,
    ],
  });

export const noParentTable = (child: TableName, { parent: { table } }: ForeignKey): Refusal =>
  badForeignKey(child, `relation "${table}" does not exist`, 1824, `Failed to open the referenced table '${table}'`);

export const noParentColumn = (child: TableName, { name, parent }: ForeignKey, column: string): Refusal =>
  badForeignKey(
    child,
    `column "${column}" referenced in foreign key constraint does not exist`,
    3734,
    `Failed to add the foreign key constraint. Missing column '${column}' for constraint '${name}' in the referenced table '${parent.table}'`,
  );

export const noParentKey = (child: TableName, { name, parent, parentColumns }: ForeignKey): Refusal =>
  badForeignKey(
    child,
    `there is no ${parentColumns.length === 0 ? 'primary key' : 'unique constraint matching given keys'} for referenced table "${parent.table}"`,
    1822,
    `Failed to add the foreign key constraint. Missing index for constraint '${name}' in the referenced table '${parent.table}'`,
  );

export const keyLengthsDiffer = ({ name }: ForeignKey): Refusal =>
  new Refusal({
    postgres: 'number of referencing and referenced columns for foreign key disagree',
    mysql: [
      1239,
      '42000',
      `Incorrect foreign key definition for '${name}': Key reference and table reference don't match`,
    ],
  });

export const keyTypesDiffer = (
  child: TableName,
  { name, columns, parentColumns }: ForeignKey,
  index: number,
): Refusal =>
  badForeignKey(
    child,
    `foreign key constraint "${name}" cannot be implemented`,
    3780,
    `Referencing column '${columns[index]}' and referenced column '${parentColumns[index]}' in foreign key constraint '${name}' are incompatible.`,
  );

const dependsOn = (child: TableName, { name }: ForeignKey, what: string): string =>
  `cannot drop ${what} because other objects depend on it\nDETAIL:  constraint ${name} on table ${child.table} depends on ${what}\nHINT:  Use DROP ... CASCADE to drop the dependent objects too.`;

export const dropsParent = (child: TableName, foreign: ForeignKey): Refusal =>
  new Refusal({
    postgres: dependsOn(child, foreign, `table ${foreign.parent.table}`),
    mysql: [
      3730,
      'HY000',
      `Cannot drop table '${foreign.parent.table}' referenced by a foreign key constraint '${foreign.name}' on table '${child.table}'.`,
    ],
    mariadb: [1451, '23000', 'Cannot delete or update a parent row: a foreign key constraint fails'],
  });

export const dropsParentKey = (child: TableName, foreign: ForeignKey, what: string): Refusal =>
  new Refusal({
    postgres: dependsOn(child, foreign, what),
    mysql: [1553, 'HY000', `Cannot drop ${what}: needed in a foreign key constraint`],
  });

export const truncatesParent = (child: TableName, { name, parent, columns, parentColumns }: ForeignKey): Refusal =>
  new Refusal({
    postgres: `cannot truncate a table referenced in a foreign key constraint\nDETAIL:  Table "${child.table}" references "${parent.table}".\nHINT:  Truncate table "${child.table}" at the same time, or use TRUNCATE ... CASCADE.`,
    mysql: [
      1701,
      '42000',
      `Cannot truncate a table referenced in a foreign key constraint (${ticked(child)}, CONSTRAINT \`${name}\`)`,
    ],
    mariadb: [
      1701,
      '42000',
      `Cannot truncate a table referenced in a foreign key constraint (${ticked(child)}, CONSTRAINT \`${name}\` FOREIGN KEY (\`${columns.join('`, `')}\`) REFERENCES ${ticked(parent)} (\`${parentColumns.join('`, `')}\`))`,
    ],
  });

export const noTableToDrop = (missing: readonly TableName[]): Refusal =>
  new Refusal({
    postgres: `table "${missing[0]!.table}" does not exist`,
    mysql: [1051, '42S02', `Unknown table '${missing.map(({ database, table }) => `${database}.${table}`).join()}'`],
  });

export const noDatabaseToDrop = (name: string): Refusal =>
  new Refusal({
    postgres: `database "${name}" does not exist`,
    mysql: [1008, 'HY000', `Can't drop database '${name}'; database doesn't exist`],
  });

export const noColumnToDrop = ({ table }: TableName, name: string): Refusal =>
  new Refusal({
    postgres: `column "${name}" of relation "${table}" does not exist`,
    mysql: [1091, '42000', `Can't DROP '${name}'; check that column/key exists`],
    mariadb: [1091, '42000', `Can't DROP COLUMN \`${name}\`; check that it exists`],
  });

export const noKeyColumn = (name: string, isForeign: boolean): Refusal =>
  new Refusal({
    postgres: `column "${name}" ${isForeign ? 'referenced in foreign key constraint' : 'named in key'} does not exist`,
    mysql: [1072, '42000', `Key column '${name}' doesn't exist in table`],
  });

export const dropsOpenDatabase = (): Refusal => ofPostgres('cannot drop the currently open database');

export const insideTransaction = (statement: string): Refusal =>
  ofPostgres(`${statement} cannot run inside a transaction block`);

export const secondPrimaryKey = ({ table }: TableName): Refusal =>
  new Refusal({
    postgres: `multiple primary keys for table "${table}" are not allowed`,
    near: 'primary',
    mysql: [1068, '42000', 'Multiple primary key defined'],
  });

export const repeatedColumn = ({ table }: TableName, column: string, isNewTable: boolean): Refusal =>
  new Refusal({
    postgres: `column "${column}" ${isNewTable ? 'specified more than once' : `of relation "${table}" already exists`}`,
    mysql: [1060, '42S21', `Duplicate column name '${column}'`],
  });

export const repeatedConstraint = ({ table }: TableName, { name }: Constraint): Refusal =>
  new Refusal({
    postgres: `constraint "${name}" for relation "${table}" already exists`,
    mysql: [1061, '42000', `Duplicate key name '${name}'`],
  });

export const noConstraint = ({ table }: TableName, name: string): Refusal =>
  new Refusal({
    postgres: `constraint "${name}" of relation "${table}" does not exist`,
    mysql: [3940, 'HY000', `Constraint '${name}' does not exist.`],
    mariadb: [1091, '42000', `Can't DROP CONSTRAINT \`${name}\`; check that it exists`],
  });

export const notWritten = (path: string, reason: string): Refusal =>
  new Refusal({
    postgres: `could not write to file "${path}": ${reason}`,
    mysql: [1026, 'HY000', `Error writing file '${path}' (${reason})`],
  });
