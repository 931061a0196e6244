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

/** Who connects, and to which database. The first line on the wire. */
export interface Greeting {
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
}

/** Lines of JSON take the place of PostgreSQL's messages. `at`: where in the statement the trouble is. */
export type Reply = ({ readonly kind: 'error'; readonly message: string; readonly at?: number } | SqlResult) & {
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
    const sql = JSON.parse(line) as string | Catalogue;
    const reply = client.answer(sql);
    if (reply.kind === 'error')
      log(
        `ERROR:  ${reply.message}${reply.at === undefined ? '' : ` at character ${reply.at + 1}`}\nSTATEMENT:  ${sql}`,
      );
    answer(reply);
  }
  connection.close();
}

/** One client's statements, and the transaction that they stand in. models src/backend/access/transam/xact.c */
class Client {
  readonly #process: Process;
  readonly #greeting: Greeting;
  readonly #transaction: Transaction;
  #hasFailed = false;

  constructor(process: Process, greeting: Greeting) {
    this.#process = process;
    this.#greeting = greeting;
    this.#transaction = new Transaction(storeOf(process));
  }

  answer(asked: string | Catalogue): Reply {
    let reply: Reply;
    try {
      reply = typeof asked === 'string' ? this.#run(asked) : this.#list(asked);
    } catch (error) {
      reply = failureOf(this.#process, typeof asked === 'string' ? asked : '', error);
    }
    if (reply.kind === 'error') this.#hasFailed = this.#transaction.isOpen;
    return this.#transaction.isOpen ? { ...reply, block: this.#hasFailed ? '!' : '*' } : reply;
  }

  #run(sql: string): Reply {
    const boundary = boundaryOf(sql);
    if (boundary) return this.#cross(boundary);
    return this.#hasFailed ? ABORTED : execute(this.#process, sql, this.#greeting, this.#transaction);
  }

  #list(asked: Catalogue): Reply {
    return {
      kind: 'rows',
      rows: { columns: [], rows: listed(asked, this.#transaction.read(), this.#greeting.database) },
    };
  }

  #cross(boundary: 'BEGIN' | 'COMMIT' | 'ROLLBACK'): Reply {
    const { isOpen } = this.#transaction;
    const done = (tag: string, warning?: string): Reply => ({
      kind: 'done',
      tag,
      count: 0,
      ...(warning === undefined ? {} : { warnings: [warning] }),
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
  const told = /^show\s+(\w+)/i.exec(sql);
  const settings: Readonly<Record<string, string>> = {
    server_version: versionOf(process),
    max_connections: '100',
    port: String(portOf(process)),
    data_directory: process.env['PGDATA'] ?? DATA,
    hba_file: `${process.env['PGDATA'] ?? DATA}/pg_hba.conf`,
    shared_buffers: '128MB',
  };
  if (told)
    return settings[told[1]!.toLowerCase()] === undefined
      ? { kind: 'error', message: reportUnmodelled(process, sql) }
      : { kind: 'rows', rows: { columns: [told[1]!.toLowerCase()], rows: [[settings[told[1]!.toLowerCase()]!]] } };
  const warnings: string[] = [];
  return {
    ...runSql(
      sql,
      sessionOf(process, greeting, transaction, (text) => warnings.push(text)),
    ),
    warnings,
  };
}

export function sessionOf(
  process: Process,
  { database, user }: Pick<Greeting, 'database' | 'user'>,
  transaction: Transaction,
  warn: Session['warn'],
): Session {
  return {
    transaction,
    database,
    dialect: 'postgres',
    release: parseFloat(versionOf(process)),
    known: (name) => knownTo(process, name, database, user),
    // A password cannot be rolled back here.
    alterAccount: (statement) => !transaction.isOpen && alterRole(process, statement, user),
    ...warningsTo(process, warn),
  };
}

function failureOf(process: Process, sql: string, error: unknown): Reply {
  if (!(error instanceof SqlError || error instanceof Refusal))
    return { kind: 'error', message: reportLimit(process, error) };
  if (isUnmodelled(sql, error)) return { kind: 'error', message: reportUnmodelled(process, sql) };
  const near =
    error instanceof Refusal
      ? error.words.near
      : /^(syntax|no-table|no-column)$/.test(error.kind)
        ? error.subject
        : undefined;
  const at = near === undefined ? -1 : sql.toLowerCase().lastIndexOf(near.toLowerCase());
  return { kind: 'error', message: wordsOf(error), ...(at >= 0 ? { at } : {}) };
}

/** `-p 5433`, `-c port=5433`, `--port=5433`, or else PGPORT. */
export function portOf({ argv, env }: Process): number {
  return Number(/(?:^| )(?:-p ?|-c ?port=|--port=)(\d+)/.exec(argv.join(' '))?.[1] ?? (env['PGPORT'] || 5432));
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
    'gen_random_uuid()': process.world.ids.hex(32).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  };
  return values[name];
}

export function wordsOf(error: SqlError | Refusal): string {
  if (error instanceof Refusal) return error.words.postgres;
  const { kind, subject } = error;
  switch (kind) {
    case 'no-table':
      return `relation "${subject}" does not exist`;
    case 'no-column':
      return `column "${subject}" does not exist`;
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
