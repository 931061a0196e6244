import type { Connection } from '../../machinery/streams.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readLine } from '../../userland/tools/input.ts';
import { dateParts } from '../../userland/dates.ts';
import { runSql, type Rows } from '../sql/engine.ts';
import { SqlError } from '../sql/error.ts';
import { SqlStore } from '../sql/store.ts';
import { boundaryOf, Transaction } from '../sql/transaction.ts';
import { isUnmodelled, reportUnmodelled } from '../sql/unmodelled.ts';
import { settingsOf } from './settings.ts';
import { accountFor, alterUser, DATA, mayUse, usersOf } from './users.ts';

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
  | { readonly kind: 'done'; readonly count: number }
  | { readonly kind: 'use'; readonly database: string }
  | { readonly kind: 'rows'; readonly rows: Rows };

type Failure = Extract<Reply, { kind: 'error' }>;

const encoder = new TextEncoder();

const failure = (code: number, state: string, message: string): Failure => ({ kind: 'error', code, state, message });

export const storeOf = (process: Process): SqlStore => new SqlStore(process.world.files, `${DATA}/data.json`);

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
    (database !== undefined && !storeOf(process).read()[database]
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
    const reply = execute(
      process,
      JSON.parse(line) as string,
      database,
      { user: `${greeting.user}@${from}`, account },
      transaction,
    );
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

function execute(
  process: Process,
  sql: string,
  database: string | undefined,
  { user, account }: { user: string; account: string },
  store: Transaction,
): Reply {
  const boundary = boundaryOf(sql);
  if (boundary === 'ROLLBACK') store.rollback();
  else if (boundary || ENDS_TRANSACTION.test(sql)) store.commit();
  if (boundary === 'BEGIN') store.begin();
  if (boundary) return { kind: 'done', count: 0 };
  const denied = deniedStatement(process, sql, user, account);
  if (denied) return denied;
  const databases = store.read();
  const use = /^use\s+[`"]?([\w-]+)/i.exec(sql);
  if (use)
    return databases[use[1]!]
      ? { kind: 'use', database: use[1]! }
      : failure(1049, '42000', `Unknown database '${use[1]}'`);
  if (/^show\s+(databases|schemas)/i.test(sql)) {
    const visible = Object.keys(databases).filter((name) => mayUse(usersOf(process), account, name));
    return one('Database', visible.sort());
  }
  const tables = /^show\s+tables(?:\s+(?:from|in)\s+[`"]?([\w-]+))?/i.exec(sql);
  if (tables) {
    const name = tables[1] ?? database;
    return name === undefined
      ? failure(1046, '3D000', 'No database selected')
      : one(`Tables_in_${name}`, Object.keys(databases[name] ?? {}).sort());
  }
  const described = /^(?:describe|desc|explain|show\s+columns\s+from)\s+(?:[`"]?(\w+)[`"]?\.)?[`"]?(\w+)/i.exec(sql);
  if (described)
    return describeTable(
      databases[described[1] ?? database ?? '']?.[described[2]!.toLowerCase()],
      described[1] ?? database ?? '',
      described[2]!,
    );
  if (/^show\s+variables/i.test(sql))
    return {
      kind: 'rows',
      rows: {
        columns: ['Variable_name', 'Value'],
        rows: [
          ['hostname', process.world.hostname],
          ['version', versionOf(process)],
        ].filter(([name]) => sql.includes(name!) || !/like/i.test(sql)),
      },
    };
  try {
    const result = runSql(sql, {
      databases,
      database: database ?? '',
      dialect: 'mysql',
      known: (name) => (name === 'current_user()' ? account : knownTo(process, name, database, user)),
      alterAccount: (statement) => alterUser(process, statement, account),
    });
    if (result.kind === 'rows') return result;
    store.write(databases);
    return { kind: 'done', count: result.count };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return isUnmodelled(sql, error) ? failure(1235, '42000', reportUnmodelled(process, sql)) : wordsOf(error, database);
  }
}

export function versionOf({ world }: Process): string {
  return (world.image.env['MYSQL_VERSION'] ?? world.image.env['MARIADB_VERSION'] ?? '').split('-')[0]!;
}

export function knownTo(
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
    case 'current_user()':
      return user;
    case '@@hostname':
      return hostname;
    case '@@server_id':
      return settingsOf(process).get('server-id') ?? '1';
    default:
      return undefined;
  }
}

function describeTable(
  table: ReturnType<SqlStore['read']>[string][string] | undefined,
  database: string,
  name: string,
): Reply {
  if (!table)
    return database === ''
      ? failure(1046, '3D000', 'No database selected')
      : failure(1146, '42S02', `Table '${database}.${name}' doesn't exist`);
  const rows = table.columns.map(({ name: column, type, isKey, isRequired, byDefault, counts }) => [
    column,
    type === 'integer' ? 'int' : type,
    isRequired ? 'NO' : 'YES',
    isKey ? 'PRI' : '',
    byDefault?.replace(/^'(.*)'$/, '$1') ?? null,
    counts ? 'auto_increment' : '',
  ]);
  return { kind: 'rows', rows: { columns: ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'], rows } };
}

export function wordsOf({ kind, subject }: SqlError, database: string | undefined): Failure {
  if (database === undefined && kind === 'no-table') return failure(1046, '3D000', 'No database selected');
  switch (kind) {
    case 'no-table':
      return failure(1146, '42S02', `Table '${database}.${subject}' doesn't exist`);
    case 'no-column':
      return failure(1054, '42S22', `Unknown column '${subject}' in 'field list'`);
    case 'exists':
      return failure(1050, '42S01', `Table '${subject}' already exists`);
    case 'no-database':
      return failure(1049, '42000', `Unknown database '${subject}'`);
    case 'database-exists':
      return failure(1007, 'HY000', `Can't create database '${subject}'; database exists`);
    case 'duplicate':
      return failure(1062, '23000', `Duplicate entry '${subject}' for key 'PRIMARY'`);
    case 'null':
      return failure(1364, 'HY000', `Field '${subject}' doesn't have a default value`);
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
