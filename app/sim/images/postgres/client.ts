import type { Connection } from '../../machinery/streams.ts';
import { DialError } from '../../network/network.ts';
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readAll, readLine } from '../../userland/tools/input.ts';
import type { Rows, SqlResult } from '../sql/session.ts';
import { statementsOf, withoutComments } from '../sql/statements.ts';
import type { Catalogue } from './catalogue.ts';
import { ConnectionStringError, targetOf, type Target } from './connection-string.ts';
import { expandedText } from './expanded.ts';
import { readOptions, reportIgnored, type Options } from './options.ts';
import { releaseOf, type Batched, type Greeting, type Reply, type Request } from './session.ts';

const encoder = new TextEncoder();

/** Where a tool connects. The name of its database may be a URL, which overrides the other options. @throws PostgresError */
export function withTarget(options: Options): Options & { database: string } {
  const named = options.database ?? options.operands[0];
  try {
    const merged = { ...options, database: undefined, ...(named ? targetOf(named) : {}) };
    return { ...merged, database: merged.database ?? options.defaultDatabase ?? merged.user };
  } catch (error) {
    throw error instanceof ConnectionStringError ? new PostgresError(error.message) : error;
  }
}

export class PostgresError extends Error {
  /** `LINE 1: …` with a mark under the place. */
  readonly place: string;
  constructor(message: string, place = '') {
    super(message);
    this.place = place;
  }
}

/** A connection that has been let in. */
export class PostgresConnection {
  readonly #connection: Connection;
  readonly greeting: Greeting;

  private constructor(connection: Connection, greeting: Greeting) {
    this.#connection = connection;
    this.greeting = greeting;
  }

  /** Throws {@link PostgresError} with the words of libpq. */
  static async open(
    process: Process,
    {
      host,
      port,
      user,
      password,
      sslMode,
      ignored = [],
    }: Pick<Options, 'host' | 'port' | 'user' | 'password'> &
      Pick<Target, 'ignored'> & { sslMode?: string | undefined },
    database: string,
  ): Promise<PostgresConnection> {
    for (const name of ignored) reportIgnored(process, `the connection option ${name}`);
    const { network } = process.world;
    const isLocal = host === undefined || host === '' || host.startsWith('/');
    const socket = `/var/run/postgresql/.s.PGSQL.${port}`;
    if (isLocal && !network.sockets.some(({ state, local }) => state === 'LISTEN' && local.port === port))
      throw new PostgresError(
        `connection to server on socket "${socket}" failed: No such file or directory\n\tIs the server running locally and accepting connections on that socket?`,
      );
    let connection: Connection;
    try {
      connection = await network.dial(isLocal ? '127.0.0.1' : host, port);
    } catch (error) {
      if (!(error instanceof DialError)) throw error;
      if (error.code === 'ENOTFOUND')
        throw new PostgresError(`could not translate host name "${host}" to address: Name or service not known`);
      throw new PostgresError(
        `connection to server at "${host}" (${error.address ?? host}), port ${port} failed: ${error.code === 'ECONNREFUSED' ? 'Connection refused' : 'Connection timed out'}\n\tIs the server running on that host and accepting TCP/IP connections?`,
      );
    }
    const place = isLocal
      ? `on socket "${socket}"`
      : `at "${host}" (${connection.remoteAddress.split(':')[0]}), port ${port}`;
    if (!isLocal && /^(require|verify)/.test(sslMode ?? '')) reportIgnored(process, `sslmode=${sslMode}`);
    const own = new PostgresConnection(connection, { user, password, database });
    const reply = await own.#ask(own.greeting);
    if (reply.kind !== 'error') return own;
    if (reply.message !== 'password')
      throw new PostgresError(`connection to server ${place} failed: FATAL:  ${reply.message}`);
    if (!process.tty)
      throw new PostgresError(`connection to server ${place} failed: fe_sendauth: no password supplied`);
    const typed = await askPassword(process, `Password for user ${user}: `);
    return PostgresConnection.open(process, { host, port, user, password: typed }, database);
  }

  /** How the last statement left the transaction: part of the prompt. */
  block: Reply['block'];

  async run(request: string | Batched): Promise<SqlResult & Pick<Reply, 'warnings'>> {
    const sql = typeof request === 'string' ? request : request.sql;
    const reply = await this.#ask(request);
    this.block = reply.block;
    if (reply.kind !== 'error') return reply;
    const { at } = reply;
    if (at === undefined) throw new PostgresError(reply.message);
    const before = sql.slice(0, at).split('\n');
    const line = sql.split('\n')[before.length - 1]!;
    const head = `LINE ${before.length}: `;
    throw new PostgresError(
      reply.message,
      `${head}${line}\n${' '.repeat(head.length + before[before.length - 1]!.length)}^\n`,
    );
  }

  /** Names of databases or tables, or the columns of one. */
  async list(asked: Catalogue): Promise<Rows['rows']> {
    const reply = await this.#ask(asked);
    return reply.kind === 'rows' ? reply.rows.rows : [];
  }

  close(): void {
    this.#connection.close();
  }

  async #ask(what: Greeting | Request): Promise<Reply> {
    this.#connection.output.write(encoder.encode(`${JSON.stringify(what)}\n`));
    const line = await readLine(this.#connection.input);
    if (line === undefined)
      throw new PostgresError(
        'server closed the connection unexpectedly\n\tThis probably means the server terminated abnormally\n\tbefore or while processing the request.',
      );
    return JSON.parse(line) as Reply;
  }
}

async function askPassword(process: Process, prompt: string): Promise<string> {
  process.error(prompt);
  if (process.terminal) process.terminal.echoes = false;
  const line = await readLine(process.stdin);
  if (process.terminal) process.terminal.echoes = true;
  process.error('\n');
  return line ?? '';
}

/** psql: statements and backslash commands from -c, a file, standard input, or a person. models src/bin/psql */
export async function psql(process: Process): Promise<number> {
  const given = readOptions(process);
  try {
    const options = withTarget(given);
    const connection = await PostgresConnection.open(process, options, options.database);
    return await new Psql(process, options, connection).run();
  } catch (error) {
    if (!(error instanceof PostgresError)) throw error;
    return (process.error(`psql: error: ${error.message}\n`), 2);
  }
}

class Psql {
  readonly #process: Process;
  readonly #options: Options;
  #connection: PostgresConnection;
  #expanded = false;
  /** ON_ERROR_STOP is set, and there was one. */
  #hasStopped = false;

  constructor(process: Process, options: Options, connection: PostgresConnection) {
    this.#process = process;
    this.#options = options;
    this.#connection = connection;
  }

  async run(): Promise<number> {
    const { commands, file } = this.#options;
    let status = 0;
    for (const command of commands) {
      status = await this.#batch(command);
      if (status !== 0 && this.#options.stopsAtError) return (this.#connection.close(), status);
    }
    if (file !== undefined && file !== '-')
      await this.#all(
        this.#process.world.files.readText(file.startsWith('/') ? file : `${this.#process.cwd}/${file}`),
        `psql:${file}:`,
      );
    else if (commands.length === 0 || file === '-')
      await (this.#process.tty ? this.#converse() : this.#all(await readAll(this.#process)));
    this.#connection.close();
    return this.#hasStopped ? 3 : status;
  }

  /** The statements of one -c end at the first error. */
  async #batch(text: string): Promise<number> {
    if (text.trim().startsWith('\\')) return this.#all(text);
    const { whole, rest } = statementsOf(text, 'postgres');
    const all = [...whole.map((sql) => `${sql};`), rest.trim()].filter(
      (sql) => withoutComments(sql, 'postgres').trim() !== '',
    );
    if (all.length === 1) return this.#statement(all[0]!);
    for (const [index, sql] of all.entries())
      if ((await this.#statement({ sql, isLast: index === all.length - 1 })) !== 0) return 1;
    return 0;
  }

  /** Statements end with a semicolon, backslash commands with their line. `place`: of which file, for errors. */
  async #all(text: string, place = ''): Promise<number> {
    let status = 0;
    let pending = '';
    for (const [index, line] of text.split('\n').entries()) {
      if (line.trim().startsWith('\\') && pending.trim() === '') {
        status = await this.#command(line.trim());
        continue;
      }
      pending += `${line}\n`;
      // A long statement is not split again at each of its lines.
      if (!line.includes(';')) continue;
      const { whole, rest } = statementsOf(pending, 'postgres');
      pending = rest;
      for (const sql of whole) {
        status = await this.#statement(`${sql};`, place && `${place}${index + 1}: `);
        this.#hasStopped = status !== 0 && this.#options.stopsAtError;
        if (this.#hasStopped) return status;
      }
    }
    return pending.trim() === '' ? status : this.#statement(pending.trim());
  }

  async #converse(): Promise<number> {
    const process = this.#process;
    process.print(`psql (${releaseOf(process)})\nType "help" for help.\n\n`);
    let pending = '';
    for (;;) {
      await process.pace(0.02);
      const prompt = `${this.#connection.greeting.database}${pending === '' ? '=' : '-'}${this.#connection.block ?? ''}# `;
      const typed = process.terminal
        ? await process.terminal.readLine(prompt, () => [])
        : await readLine(process.stdin).then((line) => (line === undefined ? undefined : { line }));
      if (typed === undefined) return (process.print('\\q\n'), 0);
      if (typed === 'interrupt') {
        pending = '';
        continue;
      }
      const line = typed.line.trim();
      if (pending === '' && (line === '\\q' || line === 'exit' || line === 'quit')) return 0;
      if (pending === '' && line.startsWith('\\')) {
        await this.#command(line);
        continue;
      }
      const { whole, rest } = statementsOf(`${pending}${typed.line}\n`, 'postgres');
      pending = rest.trim() === '' ? '' : rest;
      for (const sql of whole) await this.#statement(`${sql};`);
    }
  }

  async #statement(sql: string | Batched, place = ''): Promise<number> {
    try {
      const result = await this.#connection.run(sql);
      for (const warning of result.warnings ?? []) this.#process.error(`${place}${warning}\n`);
      if (result.kind === 'rows') this.#show(result.rows);
      if (result.tag && !this.#options.quiet) this.#process.print(`${result.tag}\n`);
      return 0;
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      const [message, ...details] = error.message.split(/\n(?=DETAIL:|HINT:)/);
      this.#process.error(`${place}ERROR:  ${message}\n${error.place}${details.map((line) => `${line}\n`).join('')}`);
      return 1;
    }
  }

  async #changePassword(role: string): Promise<number> {
    const process = this.#process;
    const password = await askPassword(process, `Enter new password for user "${role}": `);
    if (password !== (await askPassword(process, 'Enter it again: ')))
      return (process.error("Passwords didn't match.\n"), 1);
    try {
      await this.#connection.run(`ALTER USER "${role}" PASSWORD '${password.replaceAll("'", "''")}'`);
      return 0;
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      return (process.error(`ERROR:  ${error.message}\n`), 1);
    }
  }

  async #command(line: string): Promise<number> {
    const [command = '', name, ...others] = line.replace(/;$/, '').trim().split(/\s+/);
    const process = this.#process;
    const { user } = this.#connection.greeting;
    const takesName = /^\\(c|connect|password|d\+?|x)$/.test(command) && !/[*?]/.test(name ?? '');
    if (others.length > 0 || (name !== undefined && !takesName)) return this.#refuse(`${command} with these arguments`);
    if (command === '\\c' || command === '\\connect') return this.#connect(name ?? this.#connection.greeting.database);
    if (command === '\\password') return this.#changePassword(name ?? user);
    if (command === '\\x' && !/^(on|off)$/.test(name ?? 'on')) return this.#refuse(`\\x ${name}`);
    if (command === '\\x') {
      this.#expanded = name === undefined ? !this.#expanded : name === 'on';
      if (!this.#options.quiet) process.print(`Expanded display is ${this.#expanded ? 'on' : 'off'}.\n`);
      return 0;
    }
    if (command === '\\conninfo')
      return (
        process.print(
          `You are connected to database "${this.#connection.greeting.database}" as user "${user}" via socket in "/var/run/postgresql" at port "5432".\n`,
        ),
        0
      );
    if (command === '\\du')
      return (
        this.#show(
          {
            columns: ['Role name', 'Attributes'],
            rows: [[user, 'Superuser, Create role, Create DB, Replication, Bypass RLS']],
          },
          '                             List of roles',
          '',
        ),
        0
      );
    if (command === '\\dn')
      return (
        this.#show({ columns: ['Name', 'Owner'], rows: [['public', 'pg_database_owner']] }, '      List of schemas'),
        0
      );
    const names = (await this.#connection.list({ list: command === '\\l' ? 'databases' : 'tables' })).map(
      (row) => row[0]!,
    );
    if (command === '\\l') return (this.#databases(names, user), 0);
    if (/^\\dt?\+?$/.test(command) && name === undefined) {
      if (names.length === 0) return (process.error('Did not find any relations.\n'), 0);
      return (
        this.#show(
          { columns: ['Schema', 'Name', 'Type', 'Owner'], rows: names.map((item) => ['public', item, 'table', user]) },
          parseInt(releaseOf(process)) >= 18 && command.startsWith('\\dt') ? 'List of tables' : 'List of relations',
        ),
        0
      );
    }
    if (/^\\d\+?$/.test(command)) return this.#describe(name!);
    return this.#refuse(command);
  }

  #refuse(command: string): number {
    this.#process.error(
      `${reportNotSimulated(this.#process, { kind: 'syntax', what: `the psql command ${command}` })}\n`,
    );
    return 1;
  }

  async #connect(database: string): Promise<number> {
    try {
      const { password } = this.#connection.greeting;
      const next = await PostgresConnection.open(this.#process, { ...this.#options, password }, database);
      this.#connection.close();
      this.#connection = next;
      this.#process.print(`You are now connected to database "${database}" as user "${next.greeting.user}".\n`);
      return 0;
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      return (this.#process.error(`${error.message}\nPrevious connection kept\n`), 2);
    }
  }

  #databases(names: readonly string[], owner: string): void {
    const locale = 'en_US.utf8';
    const rights = (name: string): string => (/^template[01]$/.test(name) ? `=c/${owner}\n${owner}=CTc/${owner}` : '');
    this.#show(
      {
        columns: [
          'Name',
          'Owner',
          'Encoding',
          'Locale Provider',
          'Collate',
          'Ctype',
          'Locale',
          'ICU Rules',
          'Access privileges',
        ],
        rows: names.map((name) => [name, owner, 'UTF8', 'libc', locale, locale, '', '', rights(name)]),
      },
      'List of databases',
    );
  }

  async #describe(name: string): Promise<number> {
    const of = name.replace(/^public\./, '');
    const columns = await this.#connection.list({ list: 'columns', of });
    const footer = (await this.#connection.list({ list: 'constraints', of }))
      .map(([heading, line], at, all) => `${heading === all[at - 1]?.[0] ? '' : `${heading}:\n`}    ${line}\n`)
      .join('');
    if (columns.length === 0) return (this.#process.error(`Did not find any relation named "${name}".\n`), 1);
    this.#show(
      { columns: ['Column', 'Type', 'Collation', 'Nullable', 'Default'], rows: columns },
      `Table "public.${name}"`,
      footer,
    );
    return 0;
  }

  /** @param footer in place of the number of rows */
  #show({ columns, rows, areNumbers = [] }: Rows, title?: string, footer?: string): void {
    const { bare, aligned } = this.#options;
    const text = (cell: string | null): string => cell ?? '';
    if (this.#expanded && title === undefined)
      return this.#process.print(expandedText({ columns, rows }, this.#options));
    if (!aligned)
      return this.#process.print(
        [...(bare ? [] : [columns]), ...rows].map((row) => `${row.map(text).join('|')}\n`).join('') +
          (bare ? '' : `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`),
      );
    const widthOf = (cell: string): number => Math.max(...cell.split('\n').map(({ length }) => length));
    const widths = columns.map((name, index) =>
      rows.reduce((width, row) => Math.max(width, widthOf(text(row[index]!))), name.length),
    );
    const center = (word: string, width: number): string =>
      `${' '.repeat(Math.floor((width - word.length) / 2))}${word}`.padEnd(width);
    const line = (cells: readonly string[]): string => `${cells.map((cell) => ` ${cell} `).join('|')}`;
    const body = rows
      .flatMap((row) => linesOfRow(row.map(text)))
      .map(
        (cells) =>
          `${cells
            .map(({ part, goesOn }, index) => {
              const isLast = index === cells.length - 1;
              const padded = areNumbers[index]
                ? part.padStart(widths[index]!)
                : isLast && !goesOn
                  ? part
                  : part.padEnd(widths[index]!);
              return ` ${padded}${goesOn ? '+' : isLast ? '' : ' '}`;
            })
            .join('|')}\n`,
      )
      .join('');
    if (bare) return this.#process.print(`${body}\n`);
    const head = line(columns.map((name, index) => center(name, widths[index]!)));
    const heading =
      title === undefined ? '' : `${title.startsWith(' ') ? title : center(title, head.length).trimEnd()}\n`;
    this.#process.print(
      `${heading}${head}\n${widths.map((width) => '-'.repeat(width + 2)).join('+')}\n${body}${footer ?? `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`}\n`,
    );
  }
}

/** A cell with several lines takes several rows of the table; `+` says that it goes on. */
function linesOfRow(row: readonly string[]): { part: string; goesOn: boolean }[][] {
  const cells = row.map((cell) => cell.split('\n'));
  return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, index) =>
    cells.map((lines) => ({ part: lines[index] ?? '', goesOn: index < lines.length - 1 })),
  );
}
