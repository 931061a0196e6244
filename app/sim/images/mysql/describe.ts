// DESCRIBE, which spells types and defaults in the server's own way.
import { Reader } from '../sql/lexer.ts';
import type { Column, Dialect, Value } from '../sql/schema.ts';
import type { Rows } from '../sql/session.ts';
import type { Table } from '../sql/table.ts';
import type { SqlType } from '../sql/types.ts';
import { rounded } from '../sql/decimal.ts';

/** What MariaDB and MySQL 5 show for a signed and an unsigned integer. */
const WIDTHS: Readonly<Record<string, readonly number[]>> = {
  tinyint: [4, 3],
  smallint: [6, 5],
  mediumint: [9, 8],
  int: [11, 10],
  bigint: [20, 20],
};
const NOW = /^(now|current_timestamp)(\(\))?$/i;

function typeText(written: string, type: SqlType | undefined, showsWidth: boolean): string {
  if (/^(bool|tinyint\s*\(1\)$)/.test(written)) return 'tinyint(1)';
  const sign = type?.isUnsigned ? ' unsigned' : '';
  if (type?.family === 'integer') {
    const name = type.name.replace('integer', 'int');
    const width = /\((\d+)\)/.exec(written)?.[1] ?? WIDTHS[name]![Number(type.isUnsigned)];
    return `${name}${showsWidth ? `(${width})` : ''}${sign}`;
  }
  if (type?.family === 'decimal') return type.name.replace('numeric', 'decimal') + sign;
  if (type?.family === 'float') return type.name === 'real' ? 'float' : 'double';
  if (type?.name.startsWith('character'))
    return type.name.replace('character varying', 'varchar').replace('character', 'char');
  return written.replace(/', '/g, "','");
}

function defaultText({ byDefault }: Column, type: SqlType | undefined, dialect: Dialect): Value {
  if (byDefault === undefined || /^null$/i.test(byDefault)) return null;
  if (NOW.test(byDefault)) return dialect === 'mariadb' ? 'current_timestamp()' : 'CURRENT_TIMESTAMP';
  if (/^(true|false)$/i.test(byDefault)) return String(Number(/true/i.test(byDefault)));
  const { next } = new Reader(byDefault, dialect);
  const text = next.type === 'text' ? next.text : byDefault;
  return type?.scale !== undefined && /^-?\d+(\.\d+)?$/.test(text) ? rounded(text, type.scale) : text;
}

export function describeTable({ columns, constraints, types }: Table, dialect: Dialect, release: number): Rows {
  const isModernMysql = dialect === 'mysql' && release >= 8;
  const isRequired = (name: string): boolean => columns.some((column) => column.name === name && column.isRequired);
  // Without a primary key, InnoDB takes the first unique key that has no NULL.
  const primary =
    constraints.find(({ kind }) => kind === 'primary') ??
    constraints.find((one) => one.kind === 'unique' && one.columns.every(isRequired));
  const keyOf = (column: string): string => {
    const starting = constraints.filter((one) => one.kind !== 'check' && one.columns[0] === column);
    if (primary?.columns.includes(column)) return 'PRI';
    if (starting.some((one) => one.kind === 'unique' && one.columns.length === 1)) return 'UNI';
    return starting.length > 0 ? 'MUL' : '';
  };
  const extraOf = ({ counts, byDefault = '' }: Column): string => {
    if (counts) return 'auto_increment';
    return isModernMysql && (NOW.test(byDefault) || byDefault.startsWith('(')) ? 'DEFAULT_GENERATED' : '';
  };
  const rows = columns.map((column, at) => [
    column.name,
    typeText(column.type, types[at], !isModernMysql),
    column.isRequired ? 'NO' : 'YES',
    keyOf(column.name),
    defaultText(column, types[at], dialect),
    extraOf(column),
  ]);
  return { columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'], rows };
}
