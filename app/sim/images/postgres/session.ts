import type { Connection } from '../../machinery/streams.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readLine } from '../../userland/tools/input.ts';
import { dateParts } from '../../userland/dates.ts';
import { runSql } from '../sql/engine.ts';
import { SqlError } from '../sql/error.ts';
import { Refusal } from '../sql/refusals.ts';
import type { Session, SqlResult } from '../sql/session.ts';
import { SqlStore } from '../sql/store.ts';
import { boundaryOf, Transaction } from '../sql/transaction.ts';
import { isUnmodelled, reportLimit, reportUnmodelled, warningsTo } from '../sql/unmodelled.ts';
import { listed, type Catalogue } from './catalogue.ts';
import { alterRole, DATA, rolesOf } from './roles.ts';
import { portOf, settingsOf } from './settings.ts';

/** Who connects, and to which database. The first line on the wire. */
export interface Greeting {
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
}

/** One of the statements that psql -c sends together. They are one transaction, unless they say otherwise. */
export interface Batched {
  readonly sql: string;
  readonly isLast: boolean;
}

export type Request = string | Batched | Catalogue;

/** Lines of JSON take the place of PostgreSQL's messages. `at`: where in the statement the trouble is. */
export type Reply = ({ readonly kind: 'error'; readonly message: string; readonly at?: number } | SqlResult) & {
  /** Each begins with its level, such as `NOTICE:`. */
  readonly warnings?: readonly string[];
  /** In a transaction, or in one that an error has ended: what psql shows in its prompt. */
  readonly block?: '*' | '!';
};

const encoder = new TextEncoder();

export function storeOf(process: Process): SqlStore {
  return SqlStore.of(process, `${process.env['PGDATA'] ?? DATA}/base.json`, 'postgres');
}

/** Those on the same machine are trusted, as the image's pg_hba.conf has it. */
function refused(process: Process, { user, password, database }: Greeting, address: string): string | undefined {
  const roles = rolesOf(process);
  const { passwords, trustsAll } = roles.read();
  const isTrusted = address === '127.0.0.1' || trustsAll;
  if (!isTrusted && !(roles.has(user) && passwords[user] === password))
    return password === undefined ? 'password' : `password authentication failed for user "${user}"`;
  if (!roles.has(user)) return `role "${user}" does not exist`;
  return storeOf(process).read().tablesOf(database) ? undefined : `database "${database}" does not exist`;
}

/** One client: its greeting, then its statements, until it goes. */
export async function serveClient(
  process: Process,
  connection: Connection,
  log: (text: string) => void,
): Promise<void> {
  await process.contain(serveStatements(process, connection, log));
  connection.close();
}

async function serveStatements(process: Process, connection: Connection, log: (text: string) => void): Promise<void> {
  const answer = (reply: Reply): void => void connection.output.write(encoder.encode(`${JSON.stringify(reply)}\n`));
  const first = await readLine(connection.input);
  const greeting = first?.startsWith('{') ? (JSON.parse(first) as Greeting) : undefined;
  if (!greeting) return connection.close();
  const no = refused(process, greeting, connection.remoteAddress.split(':')[0]!);
  if (no !== undefined) {
    if (no !== 'password') log(`FATAL:  ${no}`);
    answer({ kind: 'error', message: no });
    return connection.close();
  }
  answer({ kind: 'done', tag: '', count: 0 });
  const client = new Client(process, greeting);
  for (
    let line = await readLine(connection.input);
    line !== undefined && !process.ended;
    line = await readLine(connection.input)
  ) {
    await process.compute(0.1);
    const request = JSON.parse(line) as Request;
    const reply = client.answer(request);
    if (reply.kind === 'error')
      log(
        `ERROR:  ${reply.message}${reply.at === undefined ? '' : ` at character ${reply.at + 1}`}\nSTATEMENT:  ${sqlOf(request)}`,
      );
    answer(reply);
  }
  connection.close();
}

function sqlOf(request: Request): string {
  if (typeof request === 'string') return request;
  return 'sql' in request ? request.sql : '';
}

/** One client's statements, and the transaction that they stand in. models src/backend/access/transam/xact.c */
class Client {
  readonly #process: Process;
  readonly #greeting: Greeting;
  readonly #transaction: Transaction;
  #hasFailed = false;
  /** The open transaction is that of a batch, and ends with it. */
  #isImplicit = false;

  constructor(process: Process, greeting: Greeting) {
    this.#process = process;
    this.#greeting = greeting;
    this.#transaction = new Transaction(storeOf(process));
  }

  answer(asked: Request): Reply {
    let reply: Reply;
    try {
      if (typeof asked === 'string') reply = this.#run(asked);
      else reply = 'sql' in asked ? this.#runBatched(asked) : this.#list(asked);
    } catch (error) {
      reply = failureOf(this.#process, sqlOf(asked), error);
    }
    if (reply.kind === 'error' && this.#isImplicit) this.#cross('ROLLBACK');
    if (reply.kind === 'error') this.#hasFailed = this.#transaction.isOpen;
    return this.#transaction.isOpen ? { ...reply, block: this.#hasFailed ? '!' : '*' } : reply;
  }

  #runBatched({ sql, isLast }: Batched): Reply {
    if (!this.#transaction.isOpen) {
      this.#transaction.begin();
      this.#isImplicit = true;
    }
    const reply = this.#run(sql);
    if (isLast && this.#isImplicit && reply.kind !== 'error') this.#cross('COMMIT');
    return reply;
  }

  #run(sql: string): Reply {
    const boundary = boundaryOf(sql, 'postgres');
    if (boundary) {
      const reply = this.#cross(boundary);
      return reply.kind === 'done' && /^\s*start/i.test(sql) ? { ...reply, tag: 'START TRANSACTION' } : reply;
    }
    if (this.#hasFailed) return ABORTED;
    if (this.#isImplicit && alterRole(this.#process, sql, this.#greeting.user))
      return { kind: 'done', tag: 'ALTER ROLE', count: 0 };
    return execute(this.#process, sql, this.#greeting, this.#transaction);
  }

  #list(asked: Catalogue): Reply {
    return {
      kind: 'rows',
      rows: { columns: [], rows: listed(asked, this.#transaction.read(), this.#greeting.database) },
    };
  }

  #cross(boundary: 'BEGIN' | 'COMMIT' | 'ROLLBACK'): Reply {
    const isOpen = this.#transaction.isOpen && !this.#isImplicit;
    this.#isImplicit = false;
    const done = (tag: string, warning?: string): Reply => ({
      kind: 'done',
      tag,
      count: 0,
      ...(warning === undefined ? {} : { warnings: [`WARNING:  ${warning}`] }),
    });
    if (boundary === 'BEGIN') {
      if (this.#hasFailed) return ABORTED;
      if (isOpen) return done(boundary, 'there is already a transaction in progress');
      this.#transaction.begin();
      return done(boundary);
    }
    const tag = this.#hasFailed ? 'ROLLBACK' : boundary;
    if (tag === 'COMMIT') this.#transaction.commit();
    else this.#transaction.rollback();
    this.#hasFailed = false;
    return done(tag, isOpen ? undefined : 'there is no transaction in progress');
  }
}

const ABORTED: Reply = {
  kind: 'error',
  message: 'current transaction is aborted, commands ignored until end of transaction block',
};

function execute(process: Process, sql: string, greeting: Greeting, transaction: Transaction): Reply {
  const told = /^show\s+(\w+)\s*;?$/i.exec(sql);
  const settings: Readonly<Record<string, string>> = {
    server_version: versionOf(process),
    max_connections: '100',
    port: String(portOf(process)),
    data_directory: process.env['PGDATA'] ?? DATA,
    hba_file: `${process.env['PGDATA'] ?? DATA}/pg_hba.conf`,
    shared_buffers: '128MB',
  };
  if (told) {
    const name = told[1]!.toLowerCase();
    // A setting that was given has no effect, so neither its value nor the default would be true.
    const isIgnored = name !== 'port' && settingsOf(process).has(name);
    if (isIgnored || !Object.hasOwn(settings, name))
      return { kind: 'error', message: reportUnmodelled(process, sql, 'postgres') };
    return { kind: 'rows', rows: { columns: [name], rows: [[settings[name]!]] } };
  }
  const warnings: string[] = [];
  const session = sessionOf(process, greeting, transaction, (line) => warnings.push(line));
  return { ...runSql(sql, session), warnings };
}

/** @param tell gets a warning or notice with its level */
export function sessionOf(
  process: Process,
  { database, user }: Pick<Greeting, 'database' | 'user'>,
  transaction: Transaction,
  tell: (line: string) => void,
): Session {
  return {
    transaction,
    database,
    dialect: 'postgres',
    release: parseFloat(versionOf(process)),
    collation: process.world.image.userland === 'busybox' ? 'bytes' : 'en_US',
    known: (name) => knownTo(process, name, database, user),
    // A password cannot be rolled back here.
    alterAccount: (statement) => !transaction.isOpen && alterRole(process, statement, user),
    ...warningsTo(process, (text) => tell(`WARNING:  ${text}`)),
    inform: (text) => tell(`NOTICE:  ${text}`),
  };
}

function failureOf(process: Process, sql: string, error: unknown): Reply {
  if (!(error instanceof SqlError || error instanceof Refusal))
    return { kind: 'error', message: reportLimit(process, error) };
  if (isUnmodelled(sql, error, 'postgres'))
    return { kind: 'error', message: reportUnmodelled(process, sql, 'postgres') };
  const endsEarly = error instanceof SqlError && error.kind === 'syntax' && error.subject === '' && sql.endsWith(';');
  const mistake = endsEarly ? new SqlError('syntax', ';') : error;
  const at = placeOf(mistake, sql);
  return { kind: 'error', message: wordsOf(mistake), ...(at >= 0 ? { at } : {}) };
}

/** @returns -1 if psql shows no mark */
function placeOf(error: SqlError | Refusal, sql: string): number {
  const find = (near: string): number => sql.toLowerCase().lastIndexOf(near.toLowerCase());
  if (error instanceof SqlError) return /^(syntax|no-table)$/.test(error.kind) ? find(error.subject) : -1;
  const { at, near } = error.words;
  return at ?? (near === undefined ? -1 : find(near));
}

export function versionOf({ world }: Process): string {
  return world.image.env['PG_VERSION']!.split('-')[0]!;
}

/** Debian's package adds its own version. On Alpine, PostgreSQL is built from source. */
export function releaseOf({ world: { image } }: Process): string {
  const debian = image.env['PG_VERSION'] ?? '17.6-1.pgdg12+1';
  const version = debian.split('-')[0]!;
  return image.userland === 'busybox' ? version : `${version} (Debian ${debian})`;
}

export function buildOf(process: Process): string {
  const toolchain =
    process.world.image.userland === 'busybox'
      ? 'linux-musl, compiled by gcc (Alpine 14.2.0) 14.2.0'
      : 'linux-gnu, compiled by gcc (Debian 12.2.0-14+deb12u1) 12.2.0';
  return `PostgreSQL ${releaseOf(process)} on x86_64-pc-${toolchain}, 64-bit`;
}

function knownTo(process: Process, name: string, database: string, user: string): string | null | undefined {
  if (name === 'gen_random_uuid()')
    return process.world.ids.hex(30).replace(/^(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-');
  const now = process.world.clock.now();
  const { year, month, day, time } = dateParts(now);
  const date = `${year}-${month}-${day}`;
  const values: Readonly<Record<string, string>> = {
    'version()': buildOf(process),
    'now()': `${date} ${time}.${String(Math.floor(now) % 1000).padStart(3, '0')}+00`,
    current_timestamp: `${date} ${time}.${String(Math.floor(now) % 1000).padStart(3, '0')}+00`,
    current_date: date,
    'current_database()': database,
    current_user: user,
    'pg_is_in_recovery()': 'f',
    'inet_server_addr()': process.world.network.addresses[0] ?? '',
  };
  return values[name];
}

export function wordsOf(error: SqlError | Refusal): string {
  if (error instanceof Refusal) return error.words.postgres;
  const { kind, subject } = error;
  switch (kind) {
    case 'no-table':
      return `relation "${subject}" does not exist`;
    case 'exists':
      return `relation "${subject}" already exists`;
    case 'no-database':
      return `database "${subject}" does not exist`;
    case 'database-exists':
      return `database "${subject}" already exists`;
    case 'no-account':
      return `role "${subject}" does not exist`;
    case 'account-exists':
      return `role "${subject}" already exists`;
    case 'denied':
      return 'permission denied';
    case 'syntax':
      return subject === ''
        ? 'syntax error at end of input'
        : `syntax error at or near "${/^\w+|^./.exec(subject)![0]}"`;
  }
}
