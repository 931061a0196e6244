import { DialError } from '../../network/network.ts';
import type { Connection } from '../../machinery/streams.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readAll, readLine, toolName } from '../../userland/tools/input.ts';
import type { Rows } from '../sql/session.ts';
import { statementsOf, withoutComments } from '../sql/statements.ts';
import type { Greeting, Reply } from './session.ts';
import { notSimulatedOption } from '../../userland/tools/real-flags.ts';

interface Options extends Omit<Greeting, 'isSocket'> {
  readonly host: string | undefined;
  readonly port: number;
  readonly script: string | undefined;
  readonly hasNames: boolean;
  readonly asTable: boolean;
  readonly isRaw: boolean;
  readonly operands: readonly string[];
}

const VALUED: Readonly<Record<string, string>> = {
  '-h': 'host',
  '--host': 'host',
  '-u': 'user',
  '--user': 'user',
  '-P': 'port',
  '--port': 'port',
  '-e': 'execute',
  '--execute': 'execute',
  '-D': 'database',
  '--database': 'database',
};
/** They ask for what holds anyway: one connection at once, without TLS, in UTF-8. */
const CONNECTION_FLAGS =
  /^--(skip-ssl|wait(=.*)?|connect[-_]timeout=.*|protocol=(tcp|socket)|default-character-set=utf8(mb4)?|ssl-mode=(disabled|preferred))$/i;
/** The same letter means something else in another tool. A dump is always consistent, and has no tablespaces. */
const CLIENT_FLAGS = /^(-[ABNnrst]|--(skip-column-names|table|batch|raw|silent|no-auto-rehash|quick))$/;
const DUMP_FLAGS = /^--(single-transaction|quick|no-tablespaces)$/;
const ADMIN_FLAGS = /^(-s|--silent)$/;
const encoder = new TextEncoder();

/** `-uroot`, `-u root`, `--user=root`; a bare `-p` asks. */
export async function readOptions(process: Process): Promise<Options> {
  const tool = toolName(process);
  const isClient = !/(dump|admin)$/.test(tool);
  const ownFlags = isClient ? CLIENT_FLAGS : tool.endsWith('dump') ? DUMP_FLAGS : ADMIN_FLAGS;
  const args = process.argv.slice(1);
  const values: Record<string, string> = {};
  const flags = new Set<string>();
  const operands: string[] = [];
  let password: string | undefined;
  while (args.length > 0) {
    const arg = args.shift()!;
    const [long, ...rest] = arg.split('=');
    if (!isClient && /^(-[eD]|--(execute|database)(=|$))/.test(arg)) throw notSimulatedOption(process, long!);
    if (/^-p./.test(arg)) password = arg.slice(2);
    else if (long === '--password' && rest.length > 0) password = rest.join('=');
    else if (arg === '-p' || arg === '--password') password = await askPassword(process);
    else if (VALUED[arg]) values[VALUED[arg]] = args.shift() ?? '';
    else if (rest.length > 0 && VALUED[long!]) values[VALUED[long!]!] = rest.join('=');
    else if (VALUED[arg.slice(0, 2)] && !arg.startsWith('--')) values[VALUED[arg.slice(0, 2)]!] = arg.slice(2);
    else if (/^-[BENnrstv]./.test(arg)) args.unshift(arg.slice(0, 2), `-${arg.slice(2)}`);
    else if (CONNECTION_FLAGS.test(arg) || ownFlags.test(arg))
      flags.add(arg.startsWith('--') ? arg.toLowerCase() : arg);
    else if (arg.startsWith('-')) throw notSimulatedOption(process, long!);
    else operands.push(arg);
  }
  if (password !== undefined && !process.argv.includes('-p'))
    process.error(
      `${process.argv[0]!.split('/').pop()}: [Warning] Using a password on the command line interface can be insecure.\n`,
    );
  const has = (...names: string[]): boolean => names.some((name) => flags.has(name));
  const host = values['host'] ?? process.env['MYSQL_HOST'] ?? 'localhost';
  return {
    user: values['user'] ?? 'root',
    password: password ?? process.env['MYSQL_PWD'],
    database: values['database'] ?? operands[0],
    host: flags.has('--protocol=tcp') && host === 'localhost' ? '127.0.0.1' : host,
    port: Number(values['port'] ?? (process.env['MYSQL_TCP_PORT'] || 3306)),
    script: values['execute'],
    hasNames: !has('-N', '--skip-column-names'),
    asTable: has('-t', '--table') || (process.tty && !has('-B', '--batch', '-s', '--silent')),
    isRaw: has('-r', '--raw'),
    operands,
  };
}

async function askPassword(process: Process): Promise<string> {
  process.error('Enter password: ');
  if (process.terminal) process.terminal.echoes = false;
  const line = await readLine(process.stdin);
  if (process.terminal) process.terminal.echoes = true;
  process.error('\n');
  return line ?? '';
}

export class MysqlError extends Error {
  readonly code: number;
  constructor(code: number, state: string, message: string) {
    super(`ERROR ${code} (${state}): ${message}`);
    this.code = code;
  }
}

/** Stands for the Unix socket, through which a local client needs no port. */
export const localServerPort = ({ network }: Process['world']): number | undefined =>
  network.sockets.find(({ state, process }) => state === 'LISTEN' && /^(mysqld|mariadbd)$/.test(process))?.local.port;

/** A connection that has been let in. */
export class MysqlConnection {
  readonly #connection: Connection;

  private constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Throws {@link MysqlError} with the client's words. */
  static async open({ world }: Process, { host, port, user, password, database }: Options): Promise<MysqlConnection> {
    const isLocal = host === undefined || host === 'localhost';
    const reached = isLocal ? localServerPort(world) : port;
    if (reached === undefined)
      throw new MysqlError(
        2002,
        'HY000',
        "Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)",
      );
    let connection: Connection;
    try {
      connection = await world.network.dial(isLocal ? '127.0.0.1' : host, reached);
    } catch (error) {
      if (!(error instanceof DialError)) throw error;
      throw error.code === 'ENOTFOUND'
        ? new MysqlError(2005, 'HY000', `Unknown MySQL server host '${host}' (-2)`)
        : new MysqlError(
            2003,
            'HY000',
            `Can't connect to MySQL server on '${host}:${port}' (${error.code === 'ECONNREFUSED' ? 111 : error.code === 'EHOSTUNREACH' ? 113 : 110})`,
          );
    }
    const own = new MysqlConnection(connection);
    await own.#ask({ user, password, database, isSocket: isLocal });
    return own;
  }

  run(sql: string): Promise<Exclude<Reply, { kind: 'error' }>> {
    return this.#ask(sql);
  }

  close(): void {
    this.#connection.close();
  }

  async #ask(what: Greeting | string): Promise<Exclude<Reply, { kind: 'error' }>> {
    this.#connection.output.write(encoder.encode(`${JSON.stringify(what)}\n`));
    const line = await readLine(this.#connection.input);
    if (line === undefined) throw new MysqlError(2013, 'HY000', 'Lost connection to MySQL server during query');
    const reply = JSON.parse(line) as Reply;
    if (reply.kind === 'error') throw new MysqlError(reply.code, reply.state, reply.message);
    return reply;
  }
}

/** `mysql [-h HOST] [-u USER] [-pPASSWORD] [-e SQL] [DATABASE]`. models client/mysql.cc */
export async function mysql(process: Process): Promise<number> {
  const options = await readOptions(process);
  let connection: MysqlConnection;
  try {
    connection = await MysqlConnection.open(process, options);
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    return (process.error(`${error.message}\n`), 1);
  }
  try {
    if (options.script === undefined && process.tty) return await converse(process, connection, options);
    return await batch(process, connection, options);
  } finally {
    connection.close();
  }
}

/** A script ends at its first error. */
async function batch(process: Process, connection: MysqlConnection, options: Options): Promise<number> {
  const script = options.script ?? (await readAll(process));
  const { whole, rest } = statementsOf(script, 'mysql');
  let end = 0;
  for (const sql of [...whole, rest.trim()].filter((text) => text !== '')) {
    const start = script.indexOf(sql, end);
    end = start + sql.length;
    try {
      const reply = await connection.run(sql);
      showWarnings(process, reply);
      if (reply.kind === 'rows') show(process, reply.rows, options);
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      const line = script.slice(0, start + withoutComments(sql, 'mysql').search(/\S|$/)).split('\n').length;
      return (process.error(`${error.message.replace('):', `) at line ${line}:`)}\n`), 1);
    }
  }
  return 0;
}

const HELP =
  '\nFor information about MySQL products and services, visit:\n   http://www.mysql.com/\n\nList of all client commands:\nclear     (\\c) Clear the current input statement.\nexit      (\\q) Exit mysql. Same as quit.\nhelp      (\\h) Display this help.\nquit      (\\q) Quit mysql.\nuse       (\\u) Use another database. Takes database name as argument.\n\n';

async function converse(process: Process, connection: MysqlConnection, options: Options): Promise<number> {
  const isMaria = process.world.image.env['MARIADB_VERSION'] !== undefined;
  const version = await connection.run('select version()');
  process.print(
    `Welcome to the ${isMaria ? 'MariaDB' : 'MySQL'} monitor.  Commands end with ; or \\g.\nYour ${isMaria ? 'MariaDB' : 'MySQL'} connection id is 8\nServer version: ${version.kind === 'rows' ? version.rows.rows[0]![0] : ''} ${isMaria ? 'mariadb.org binary distribution' : 'MySQL Community Server - GPL'}\n\nCopyright (c) 2000, 2025, Oracle${isMaria ? ', MariaDB Corporation Ab' : ''} and/or its\naffiliates. Other names may be trademarks of their respective\nowners.\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n`,
  );
  let pending = '';
  let { database } = options;
  for (;;) {
    await process.pace(0.02);
    const prompt = pending !== '' ? '    -> ' : isMaria ? `MariaDB [${database ?? '(none)'}]> ` : 'mysql> ';
    const typed = process.terminal
      ? await process.terminal.readLine(prompt, () => [])
      : await readLine(process.stdin).then((line) => (line === undefined ? undefined : { line }));
    if (
      typed === undefined ||
      (typeof typed === 'object' && pending === '' && /^\s*(exit|quit|\\q)\s*;?\s*$/i.test(typed.line))
    )
      return (process.print('Bye\n'), 0);
    if (typed === 'interrupt' || /\\c\s*$/.test(typed.line)) {
      pending = '';
      continue;
    }
    if (pending === '' && /^\s*(help|\\h)\s*;?\s*$/i.test(typed.line)) {
      process.print(HELP);
      continue;
    }
    // `use` needs no semicolon.
    pending += `${typed.line.replace(/\\g\s*$/, ';')}${/^\s*use\s+\S+\s*$/i.test(typed.line) ? ';' : ''}\n`;
    const { whole, rest } = statementsOf(pending, 'mysql');
    pending = rest.trim() === '' ? '' : rest;
    for (const sql of whole) {
      const reply = await tell(process, connection, sql);
      if (reply?.kind === 'use') ({ database } = reply);
    }
  }
}

async function tell(process: Process, connection: MysqlConnection, sql: string): Promise<Reply | undefined> {
  const startedAt = process.world.clock.now();
  try {
    const reply = await connection.run(sql);
    showWarnings(process, reply);
    const seconds = `(${((process.world.clock.now() - startedAt) / 1000).toFixed(2)} sec)`;
    if (reply.kind === 'use') process.print('Database changed\n');
    else if (reply.kind === 'done')
      process.print(`Query OK, ${reply.count} row${reply.count === 1 ? '' : 's'} affected ${seconds}\n\n`);
    else if (reply.rows.rows.length === 0) process.print(`Empty set ${seconds}\n\n`);
    else {
      show(process, reply.rows, { asTable: true, hasNames: true, isRaw: true });
      process.print(`${reply.rows.rows.length} row${reply.rows.rows.length === 1 ? '' : 's'} in set ${seconds}\n\n`);
    }
    return reply;
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    process.error(`${error.message}\n`);
    return undefined;
  }
}

function showWarnings(process: Process, reply: Reply): void {
  if ('warnings' in reply) for (const warning of reply.warnings ?? []) process.error(`Orrery: ${warning}\n`);
}

const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\0': '\\0' };

/** A box on a terminal, tabs elsewhere. */
function show(
  process: Process,
  { columns, rows, areNumbers = [] }: Rows,
  { asTable, hasNames, isRaw }: Pick<Options, 'asTable' | 'hasNames' | 'isRaw'>,
): void {
  if (rows.length === 0) return;
  if (!asTable) {
    const escaped = (cell: string): string => (isRaw ? cell : cell.replace(/[\\\n\t\0]/g, (sign) => ESCAPES[sign]!));
    const lines = rows.map((row) => row.map((cell) => escaped(cell ?? 'NULL')));
    return process.print([...(hasNames ? [columns] : []), ...lines].map((cells) => `${cells.join('\t')}\n`).join(''));
  }
  const widths = columns.map((name, index) =>
    rows.reduce((width, row) => Math.max(width, (row[index] ?? 'NULL').length), hasNames ? name.length : 0),
  );
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (cells: readonly (string | null)[], isHead = false): string =>
    `|${cells.map((cell, index) => ` ${areNumbers[index] && !isHead ? (cell ?? 'NULL').padStart(widths[index]!) : (cell ?? 'NULL').padEnd(widths[index]!)} `).join('|')}|\n`;
  process.print(
    `${border}${hasNames ? `${line(columns, true)}${border}` : ''}${rows.map((row) => line(row)).join('')}${border}`,
  );
}
