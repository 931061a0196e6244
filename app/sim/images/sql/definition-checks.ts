// What a server refuses in the columns and keys of a new or altered table.
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { notSimulated } from './error.ts';
import { NO_ROWS } from './expression.ts';
import type { DefinitionReader } from './read-definition.ts';
import { ofMysql, Refusal } from './refusals.ts';
import { isUniqueKey, type Column, type Constraint } from './schema.ts';
import type { Session } from './session.ts';
import type { Table } from './table.ts';
import type { Writer } from './writer.ts';

const MYSQL_LARGE_TYPE = /^((tiny|medium|long)?(text|blob)|json)$/;
/** Any other default needs parentheses. */
const MYSQL_PLAIN_DEFAULT = /^(-?[\d.e]+|'(''|\\.|[^'\\])*'|"[^"]*"|null|true|false|\(.*\))$/is;
const MYSQL_NOW = /^(now\(\)|current_timestamp(\(\))?)$/i;
/** Spellings that a real server refuses, or reads as another type. */
const ODD_POSTGRES_TYPE =
  /^((small|big)?(int|serial)\w*|text|bool\w*|date|uuid|json\w*|real)\s*\(|\(\s*0\s*[,)](?<!time.*)/;
const ODD_MYSQL_TYPE =
  /^(varchar|char\w* varying|(small|big)serial)$|^(\w*text|bool\w*|date|json)\s*\(|^char\w*\s*\(\d{4}|^varchar\s*\((?!1[0-5])\d{5}/;

function checkMysqlDefault({ name, type, byDefault = '', counts, isRequired }: Column, { dialect }: Session): void {
  const isNull = /^null$/i.test(byDefault);
  const isNow = MYSQL_NOW.test(byDefault);
  if (counts || (isNull && isRequired)) notSimulated(`this default of the column ${name}`);
  if (dialect === 'mariadb' || byDefault.startsWith('(') || isNull) return;
  if (isNow ? !/^(datetime|timestamp)$/.test(type) : !MYSQL_PLAIN_DEFAULT.test(byDefault))
    notSimulated(`this default of the column ${name}`, 'MySQL needs parentheses around an expression.');
  if (MYSQL_LARGE_TYPE.test(type))
    throw ofMysql(1101, '42000', `BLOB, TEXT, GEOMETRY or JSON column '${name}' can't have a default value`);
}

function checkDefault(table: Table, at: number, writer: Writer, session: Session): void {
  const column = table.columns[at]!;
  const isPostgres = session.dialect === 'postgres';
  if (!isPostgres) checkMysqlDefault(column, session);
  else if (column.counts) notSimulated(`this default of the column ${column.name}`);
  try {
    const value = writer.boundDefault(table, at)!;
    if (!isPostgres && !column.byDefault!.startsWith('(')) writer.accepted(table, at, value.run(NO_ROWS));
  } catch (error) {
    if (error instanceof NotSimulatedError)
      return session.notice(`the default of the column ${column.name}`, 'Give that column a value in each row.');
    if (!(error instanceof Refusal)) throw error;
    if (!isPostgres) throw ofMysql(1067, '42000', `Invalid default value for '${column.name}'`);
    throw new Refusal({
      ...error.words,
      postgres: error.words.postgres.replace('but expression', 'but default expression'),
    });
  }
}

function checkKeys(table: Table, added: readonly Constraint[], written: DefinitionReader, { dialect }: Session): void {
  for (const key of added) {
    if (key.kind === 'check') continue;
    for (const name of key.columns) {
      const { type } = table.columns[table.position(name)]!;
      if (type === 'json') notSimulated('a key on a json column');
      const needsLength = dialect === 'mysql' || (dialect === 'mariadb' && key.kind !== 'unique');
      if (needsLength && MYSQL_LARGE_TYPE.test(type) && !written.hasPrefix)
        throw ofMysql(1170, '42000', `BLOB/TEXT column '${name}' used in key specification without a key length`);
      const setsNull = !isUniqueKey(key) && [key.onDelete, key.onUpdate].includes('set null');
      if (setsNull && dialect !== 'postgres' && table.columns[table.position(name)]!.isRequired)
        notSimulated('SET NULL on a column that is NOT NULL');
    }
  }
}

/** @param earlier what ALTER TABLE adds to. It is not judged again, because an earlier release may have stored it. */
export function checkDefinition(
  table: Table,
  earlier: Table | undefined,
  written: DefinitionReader,
  writer: Writer,
  session: Session,
): void {
  const isPostgres = session.dialect === 'postgres';
  for (const [at, column] of table.columns.entries()) {
    if (at < (earlier?.columns.length ?? 0)) continue;
    const { name, type, counts, byDefault } = column;
    if ((isPostgres ? ODD_POSTGRES_TYPE : ODD_MYSQL_TYPE).test(type)) notSimulated(`the SQL type ${type}`);
    if (byDefault !== undefined) checkDefault(table, at, writer, session);
    if (!counts) continue;
    if (table.types[at]?.family !== 'integer') notSimulated('a counter that is no integer');
    const isSecond = table.columns.some((other) => other.counts && other !== column);
    if (isSecond && isPostgres) notSimulated('a table with two counters');
    const isKey =
      written.isIndexed(name) || table.constraints.some((key) => key.kind !== 'check' && key.columns[0] === name);
    if (!isPostgres && (isSecond || !isKey))
      throw ofMysql(
        1075,
        '42000',
        'Incorrect table definition; there can be only one auto column and it must be defined as a key',
      );
  }
  const added = table.constraints.slice(earlier?.constraints.length ?? 0);
  checkKeys(table, added, written, session);
}
