// The grammar of SELECT.
import type { Reader } from './lexer.ts';
import { readExpression, readExpressions, type Syntax } from './read-expression.ts';
import type { Dialect, TableName } from './schema.ts';
import { readTableName } from './session.ts';

/** An entry of the select list. Without an expression, it is `*`. */
export interface Choice {
  readonly syntax?: Syntax;
  readonly title: string;
}

export interface Joined {
  readonly place: TableName;
  readonly alias: string;
  readonly isLeft: boolean;
  readonly on?: Syntax;
}

export interface Select {
  readonly isDistinct: boolean;
  readonly choices: readonly Choice[];
  readonly from: readonly Joined[];
  readonly where: Syntax | undefined;
  readonly groupBy: readonly Syntax[];
  readonly having: Syntax | undefined;
  readonly orderBy: readonly { readonly syntax: Syntax; readonly isDescending: boolean }[];
  readonly limit: number;
  readonly offset: number;
}

/** PostgreSQL takes these as a column's title only after AS. */
const NEEDS_AS = /^(char|character|day|filter|hour|minute|month|over|precision|second|varying|within|without|year)$/i;

/** The names under which PostgreSQL's catalogue has the types that SQL spells otherwise. */
const CATALOGUE_TYPES: readonly (readonly [written: RegExp, name: string])[] = [
  [/^int(eger)?$/, 'int4'],
  [/^smallint/, 'int2'],
  [/^bigint/, 'int8'],
  [/^dec/, 'numeric'],
  [/^real/, 'float4'],
  [/^(double|float$)/, 'float8'],
  [/^bool/, 'bool'],
  [/^char\w* varying/, 'varchar'],
  [/^char/, 'bpchar'],
  [/^timestamp.* with time zone/, 'timestamptz'],
];

function ownTitle(syntax: Syntax): string | undefined {
  if (syntax.kind === 'cast') return ownTitle(syntax.operand);
  if (syntax.kind === 'call' && syntax.name === 'trim') return 'btrim';
  return 'name' in syntax ? syntax.name : undefined;
}

function postgresTitle(syntax: Syntax): string {
  if (syntax.kind !== 'cast') return ownTitle(syntax) ?? '?column?';
  const { type } = syntax;
  return ownTitle(syntax) ?? CATALOGUE_TYPES.find(([written]) => written.test(type))?.[1] ?? /\w+/.exec(type)![0];
}

function mysqlTitle(syntax: Syntax, written: string, dialect: Dialect): string {
  if (syntax.kind === 'column') return syntax.name;
  if (syntax.kind === 'null' || (syntax.kind === 'boolean' && dialect === 'mariadb')) return syntax.text.toUpperCase();
  if (syntax.kind === 'text') return syntax.text.trimStart();
  return syntax.kind === 'number' && !syntax.text.startsWith('-') ? syntax.text : written.slice(0, 255);
}

export function readChoices(reader: Reader): Choice[] {
  const isPostgres = reader.dialect === 'postgres';
  const all: Choice[] = [];
  do {
    if ((isPostgres || all.length === 0) && reader.has('*')) {
      all.push({ title: '*' });
      continue;
    }
    const start = reader.next;
    const syntax = readExpression(reader);
    let title = isPostgres ? postgresTitle(syntax) : mysqlTitle(syntax, reader.textSince(start), reader.dialect);
    if (reader.has('as')) title = isPostgres ? reader.anyName() : reader.name();
    else if (reader.isNameNext && !(isPostgres && NEEDS_AS.test(reader.next.text))) title = reader.name();
    all.push({ syntax, title });
  } while (reader.has(','));
  return all;
}

function readFrom(reader: Reader, database: string): Joined[] {
  const readSource = (isLeft: boolean): Joined => {
    const place = readTableName(reader, database);
    return { place, isLeft, alias: reader.has('as') || reader.isNameNext ? reader.name() : place.table };
  };
  const all = [readSource(false)];
  for (;;) {
    const isLeft = reader.has('left', 'join') || reader.has('left', 'outer', 'join');
    if (!isLeft && !reader.has('inner', 'join') && !reader.has('join')) break;
    const source = readSource(isLeft);
    if (isLeft || reader.dialect === 'postgres' || reader.isNext('on')) {
      reader.expect('on');
      all.push({ ...source, on: readExpression(reader) });
    } else all.push(source);
  }
  // A JOIN after a comma would not see the tables before the comma.
  while (reader.has(',')) all.push(readSource(false));
  return all;
}

function readOrder(reader: Reader): Select['orderBy'] {
  const all = [];
  do all.push({ syntax: readExpression(reader), isDescending: !reader.has('asc') && reader.has('desc') });
  while (reader.has(','));
  return all;
}

function readCount(reader: Reader): number {
  if (reader.next.type !== 'number' || !/^\d{1,18}$/.test(reader.next.text)) reader.fail();
  return Number(reader.take().text);
}

/** Reads what follows the word SELECT. */
export function readSelect(reader: Reader, database: string): Select {
  const isDistinct = reader.has('distinct');
  const choices = readChoices(reader);
  const from = reader.has('from') ? readFrom(reader, database) : [];
  const where = reader.has('where') ? readExpression(reader) : undefined;
  const groupBy = reader.has('group', 'by') ? readExpressions(reader) : [];
  const having = reader.has('having') ? readExpression(reader) : undefined;
  const orderBy = reader.has('order', 'by') ? readOrder(reader) : [];
  const limit = reader.has('limit') ? readCount(reader) : Infinity;
  const allowsOffset = reader.dialect === 'postgres' || limit < Infinity;
  const offset = allowsOffset && reader.has('offset') ? readCount(reader) : 0;
  return { isDistinct, choices, from, where, groupBy, having, orderBy, limit, offset };
}
