import type { Connection } from '../../machinery/streams.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readLine } from '../../userland/tools/input.ts';
import { dateParts } from '../../userland/dates.ts';
import { runSql } from '../sql/engine.ts';
import { notSimulated, SqlError } from '../sql/error.ts';
import { Refusal } from '../sql/refusals.ts';
import type { Dialect } from '../sql/schema.ts';
import { findTable } from '../sql/schema-statements.ts';
import { mysqlTableText } from '../sql/schema-text.ts';
import type { Rows, Session } from '../sql/session.ts';
import { SqlStore } from '../sql/store.ts';
import { withoutComments } from '../sql/statements.ts';
import { boundaryOf, Transaction } from '../sql/transaction.ts';
import { isUnmodelled, reportLimit, reportUnmodelled, warningsTo } from '../sql/unmodelled.ts';
import { describeTable } from './describe.ts';
import { settingsOf } from './settings.ts';
import { accountFor, alterUser, DATA, isMariaDb, mayUse, usersOf } from './users.ts';

/** Who connects, and to which database. The first line on the wire. */
export interface Greeting {
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string | undefined;
  readonly isSocket: boolean;
}

/** What the server answers a greeting or a statement: lines of JSON take the place of MySQL's packets. */
export type Reply =
  | { readonly kind: 'error'; readonly code: number; readonly state: string; readonly message: string }
  | { readonly kind: 'done'; readonly count: number; readonly warnings?: readonly string[] }
  | { readonly kind: 'use'; readonly database: string }
  | { readonly kind: 'rows'; readonly rows: Rows; readonly warnings?: readonly string[] };

type Failure = Extract<Reply, { kind: 'error' }>;

export const SYSTEM_DATABASES = ['information_schema', 'mysql', 'performance_schema', 'sys'];

const encoder = new TextEncoder();

const failure = (code: number, state: string, message: string): Failure => ({ kind: 'error', code, state, message });

const dialectOf = (process: Process): Dialect => (isMariaDb(process) ? 'mariadb' : 'mysql');

export const storeOf = (process: Process): SqlStore => SqlStore.of(process, `${DATA}/data.json`, dialectOf(process));

/** Undefined: may come in. */
function refused(process: Process, account: string, { user, password }: Greeting, from: string): Reply | undefined {
  return usersOf(process).read().passwords[account] === (password ?? '')
    ? undefined
    : failure(
        1045,
        '28000',
        `Access denied for user '${user}'@'${from}' (using password: ${password === undefined ? 'NO' : 'YES'})`,
      );
}

/** Comes before "Unknown database", so that a user cannot find out which databases exist. */
function missingGrant(process: Process, account: string, database: string | undefined): Failure | undefined {
  if (database === undefined || mayUse(usersOf(process), account, database)) return undefined;
  return failure(1044, '42000', `Access denied for user '${account.replace('@', "'@'")}' to database '${database}'`);
}

const NAMED_DATABASE =
  /^(?:use|show\s+tables\s+(?:from|in)|(?:create|drop)\s+(?:database|schema)(?:\s+if(?:\s+not)?\s+exists)?)\s+[`"]?([\w-]+)/i;
const QUALIFIED_TABLE = /\b(?:from|join|into|update|table|exists|describe|desc)\s+`?([\w-]+)`?\.`?(\w+)/gi;

function deniedStatement(process: Process, sql: string, user: string, account: string): Failure | undefined {
  const code = sql.replace(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g, "''");
  const denied = [...code.matchAll(QUALIFIED_TABLE)].find(([, name]) => !mayUse(usersOf(process), account, name!));
  if (!denied) return missingGrant(process, account, NAMED_DATABASE.exec(sql)?.[1]);
  const verb = /\w+/.exec(sql)![0].toUpperCase();
  return failure(
    1142,
    '42000',
    `${verb} command denied to user '${user.replace('@', "'@'")}' for table '${denied[2]}'`,
  );
}

/** One client: its greeting, then its statements, until it goes. */
export async function serveClient(process: Process, connection: Connection): Promise<void> {
  await process.contain(serveStatements(process, connection));
  connection.close();
}

async function serveStatements(process: Process, connection: Connection): Promise<void> {
  const answer = (reply: Reply): void => void connection.output.write(encoder.encode(`${JSON.stringify(reply)}\n`));
  const first = await readLine(connection.input);
  const greeting = first?.startsWith('{') ? (JSON.parse(first) as Greeting) : undefined;
  if (!greeting) return connection.close();
  const address = connection.remoteAddress.split(':')[0]!;
  const from = greeting.isSocket ? 'localhost' : address;
  const account = accountFor(usersOf(process), greeting.user, greeting.isSocket);
  let { database } = greeting;
  const no =
    refused(process, account, greeting, from) ??
    missingGrant(process, account, database) ??
    (database !== undefined && !storeOf(process).read().tablesOf(database)
      ? failure(1049, '42000', `Unknown database '${database}'`)
      : undefined);
  answer(no ?? { kind: 'done', count: 0 });
  if (no) return connection.close();
  const transaction = new Transaction(storeOf(process));
  for (
    let line = await readLine(connection.input);
    line !== undefined && !process.ended;
    line = await readLine(connection.input)
  ) {
    await process.compute(0.1);
    const sql = JSON.parse(line) as string;
    let reply: Reply;
    try {
      reply = execute(process, sql, database, { user: `${greeting.user}@${from}`, account }, transaction);
    } catch (error) {
      reply = failureOf(process, sql, database, error);
    }
    if (reply.kind === 'use') ({ database } = reply);
    answer(reply);
  }
  connection.close();
}

const one = (column: string, values: readonly (string | null)[]): Reply => ({
  kind: 'rows',
  rows: { columns: [column], rows: values.map((value) => [value]) },
});

/** What changes tables themselves ends a transaction first, as in MySQL. */
const ENDS_TRANSACTION = /^(create|drop|alter|truncate)\b/i;

const DESCRIBED =
  /^(?:describe|desc|explain|show\s+columns\s+from|(show\s+create\s+table))\s+(?:`?([\w-]+)`?\.)?(`[^`]+`|\w+)$/i;

function execute(
  process: Process,
  written: string,
  database: string | undefined,
  { user, account }: { user: string; account: string },
  store: Transaction,
): Reply {
  const dialect = dialectOf(process);
  const sql = withoutComments(written, dialect).trim();
  const boundary = boundaryOf(sql, dialect);
  if (boundary === 'ROLLBACK') store.rollback();
  else if (boundary || ENDS_TRANSACTION.test(sql)) store.commit();
  if (boundary === 'BEGIN') store.begin();
  if (boundary) return { kind: 'done', count: 0 };
  const denied = deniedStatement(process, sql, user, account);
  if (denied) return denied;
  const databases = store.read();
  const use = /^use\s+[`"]?([\w-]+)[`"]?$/i.exec(sql);
  if (use)
    return databases.tablesOf(use[1]!)
      ? { kind: 'use', database: use[1]! }
      : failure(1049, '42000', `Unknown database '${use[1]}'`);
  if (/^show\s+(databases|schemas)$/i.test(sql)) {
    const visible = databases.names().filter((name) => mayUse(usersOf(process), account, name));
    return one('Database', visible);
  }
  const tables = /^show\s+tables(?:\s+(?:from|in)\s+`?([\w-]+)`?)?$/i.exec(sql);
  if (tables) {
    const name = tables[1] ?? database;
    if (name === undefined) return failure(1046, '3D000', 'No database selected');
    if (SYSTEM_DATABASES.includes(name)) notSimulated(`the tables of the database ${name}`);
    const found = databases.tablesOf(name);
    return found
      ? one(`Tables_in_${name}`, [...found.keys()].sort())
      : failure(1049, '42000', `Unknown database '${name}'`);
  }
  const described = DESCRIBED.exec(sql);
  if (described) {
    const [, asText, place = database, quoted = ''] = described;
    const name = quoted.replaceAll('`', '');
    const table = findTable({ database: place ?? '', table: name }, databases, dialect);
    if (!table) throw new SqlError('no-table', place === database ? name : `${place}.${name}`);
    const created = { columns: ['Table', 'Create Table'], rows: [[name, mysqlTableText(table, table.place)]] };
    return { kind: 'rows', rows: asText ? created : describeTable(table, dialect, parseFloat(versionOf(process))) };
  }
  const variable = /^show\s+variables\s+like\s+['"](hostname|version)['"]$/i.exec(sql)?.[1]?.toLowerCase();
  if (variable) {
    const value = knownTo(process, `@@${variable}`, database, user)!;
    return { kind: 'rows', rows: { columns: ['Variable_name', 'Value'], rows: [[variable, value]] } };
  }
  const warnings: string[] = [];
  const result = runSql(
    written,
    sessionOf(process, { database, user, account }, store, (text) => warnings.push(text)),
  );
  return result.kind === 'rows' ? { ...result, warnings } : { kind: 'done', count: result.count, warnings };
}

export function sessionOf(
  process: Process,
  { database, user, account }: { database: string | undefined; user: string; account: string },
  transaction: Transaction,
  warn: Session['warn'],
): Session {
  return {
    transaction,
    database: database ?? '',
    dialect: dialectOf(process),
    release: parseFloat(versionOf(process)),
    collation: parseFloat(versionOf(process)) >= (isMariaDb(process) ? 11.4 : 8) ? 'unicode' : 'general',
    known: (name) => (name === 'current_user()' ? account : knownTo(process, name, database, user)),
    alterAccount: (statement) => alterUser(process, statement, account),
    ...warningsTo(process, warn),
  };
}

function failureOf(process: Process, sql: string, database: string | undefined, error: unknown): Failure {
  if (!(error instanceof SqlError || error instanceof Refusal))
    return failure(1235, '42000', reportLimit(process, error));
  const isAboutSystem =
    error instanceof SqlError && error.kind === 'no-table' && SYSTEM_DATABASES.includes(database ?? '');
  return isAboutSystem || isUnmodelled(sql, error, dialectOf(process))
    ? failure(1235, '42000', reportUnmodelled(process, sql, dialectOf(process)))
    : wordsOf(process, error, database);
}

export function versionOf({ world }: Process): string {
  return (world.image.env['MYSQL_VERSION'] ?? world.image.env['MARIADB_VERSION'] ?? '').split('-')[0]!;
}

function knownTo(
  process: Process,
  name: string,
  database: string | undefined,
  user: string,
): string | null | undefined {
  const { clock, hostname } = process.world;
  const { year, month, day, time } = dateParts(clock.now());
  switch (name) {
    case 'version()':
    case '@@version':
      return versionOf(process);
    case 'now()':
    case 'current_timestamp()':
    case 'current_timestamp':
      return `${year}-${month}-${day} ${time}`;
    case 'curdate()':
      return `${year}-${month}-${day}`;
    case 'database()':
      return database ?? null;
    case 'user()':
      return user;
    case '@@hostname':
      return hostname;
    case '@@server_id':
      return settingsOf(process).get('server-id') ?? '1';
    default:
      return undefined;
  }
}

export function wordsOf(process: Process, error: SqlError | Refusal, database: string | undefined): Failure {
  if (error instanceof Refusal) return failure(...((isMariaDb(process) && error.words.mariadb) || error.words.mysql));
  const { kind, subject } = error;
  const isQualified = subject.includes('.');
  const needsDatabase = (kind === 'no-table' && !isQualified) || (kind === 'no-database' && subject === '');
  if (database === undefined && needsDatabase) return failure(1046, '3D000', 'No database selected');
  switch (kind) {
    case 'no-table':
      return failure(1146, '42S02', `Table '${isQualified ? '' : `${database}.`}${subject}' doesn't exist`);
    case 'exists':
      return failure(1050, '42S01', `Table '${subject}' already exists`);
    case 'no-database':
      return failure(1049, '42000', `Unknown database '${subject}'`);
    case 'database-exists':
      return failure(1007, 'HY000', `Can't create database '${subject}'; database exists`);
    case 'no-account':
      return failure(1396, 'HY000', `Operation ALTER USER failed for '${subject.replace('@', "'@'")}'`);
    case 'account-exists':
      return failure(1396, 'HY000', `Operation CREATE USER failed for '${subject.replace('@', "'@'")}'`);
    case 'denied':
      return failure(
        1227,
        '42000',
        `Access denied; you need (at least one of) the ${subject} privilege(s) for this operation`,
      );
    case 'syntax':
      return failure(
        1064,
        '42000',
        `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${subject}' at line 1`,
      );
  }
}
