// The command line and the variables of psql and the other tools.
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { toolName } from '../../userland/tools/input.ts';
import { notSimulatedOption } from '../../userland/tools/real-flags.ts';

export interface Options {
  host: string | undefined;
  port: number;
  user: string;
  password: string | undefined;
  sslMode: string | undefined;
  database: string | undefined;
  readonly defaultDatabase: string | undefined;
  readonly commands: string[];
  file: string | undefined;
  bare: boolean;
  aligned: boolean;
  quiet: boolean;
  stopsAtError: boolean;
  readonly operands: string[];
}

const COMMON = { host: 'h', port: 'p', username: 'U' };
const PASSWORDS = { password: 'W', 'no-password': 'w' };
/** The options that each tool obeys here. The same letter means something else in another tool. */
const OPTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  psql: {
    ...COMMON,
    ...PASSWORDS,
    dbname: 'd',
    command: 'c',
    file: 'f',
    set: 'v',
    variable: 'v',
    'tuples-only': 't',
    'no-align': 'A',
    quiet: 'q',
    list: 'l',
    'no-psqlrc': 'X',
  },
  pg_dump: { ...COMMON, ...PASSWORDS, dbname: 'd', file: 'f' },
  pg_isready: { ...COMMON, dbname: 'd', quiet: 'q', timeout: 't' },
  createdb: { ...COMMON, ...PASSWORDS },
  dropdb: { ...COMMON, ...PASSWORDS },
};
/** libpq's variables that are obeyed, and those that only the server reads. */
const VARIABLES = /^PG(HOST|PORT|USER|PASSWORD|DATABASE|DATA|SSLMODE|CONNECT_TIMEOUT|APPNAME|_.*)$/;
/** Other programs have variables that begin with PG too, such as those of a Service named pgbouncer. */
const LIBPQ_VARIABLE = /^PG([A-Z]+)$/;

/** `-U postgres`, `-Upostgres`, `--username=postgres`, `-tAc SQL`, `postgresql://user:password@host/database` */
export function readOptions(process: Process): Options {
  const { env } = process;
  // Its -t is a timeout, and a server answers at once.
  const isReadyCheck = toolName(process) === 'pg_isready';
  const options: Options = {
    host: env['PGHOST'],
    port: Number(env['PGPORT'] ?? 5432),
    user: env['PGUSER'] ?? 'root',
    password: env['PGPASSWORD'],
    sslMode: env['PGSSLMODE'],
    database: undefined,
    defaultDatabase: env['PGDATABASE'],
    commands: [],
    file: undefined,
    bare: false,
    aligned: true,
    quiet: false,
    stopsAtError: false,
    operands: [],
  };
  const valued: Readonly<Record<string, (value: string) => void>> = {
    h: (value) => (options.host = value),
    p: (value) => (options.port = Number(value)),
    U: (value) => (options.user = value),
    d: (value) => (options.database = value),
    c: (value) => {
      if (options.file !== undefined) throw notSimulatedOption(process, '-c after -f');
      options.commands.push(value);
    },
    f: (value) => {
      if (options.file !== undefined) throw notSimulatedOption(process, 'a second -f');
      options.file = value;
    },
    v: (value) => {
      const [name, setting = ''] = value.split('=');
      if (name === 'ON_ERROR_STOP') options.stopsAtError = /^(|1|on|true|yes)$/i.test(setting);
      else reportIgnored(process, `the psql variable ${name}`);
    },
    ...(isReadyCheck ? { t: () => {} } : {}),
  };
  const long = OPTIONS[toolName(process)]!;
  const isObeyed = (letter: string): boolean => Object.values(long).includes(letter);
  const flags: Readonly<Record<string, () => void>> = {
    t: () => (options.bare = true),
    A: () => (options.aligned = false),
    q: () => (options.quiet = true),
    l: () => options.commands.push('\\l'),
    // A password is asked for when it is needed, and there is no .psqlrc.
    W: () => {},
    w: () => {},
    X: () => {},
  };
  const setFlag = (letter: string, typed: string): void => {
    if (!flags[letter] || !isObeyed(letter)) throw notSimulatedOption(process, typed);
    flags[letter]();
  };
  const args = process.argv.slice(1);
  while (args.length > 0) {
    const arg = args.shift()!;
    const [, name, value] = /^--([\w-]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name !== undefined) {
      const letter = long[name] ?? '';
      if (valued[letter]) valued[letter](value ?? args.shift() ?? '');
      else setFlag(letter, `--${name}`);
    } else if (!arg.startsWith('-') || arg === '-') options.operands.push(arg);
    else
      for (let at = 1; at < arg.length; at++) {
        const take = isObeyed(arg[at]!) ? valued[arg[at]!] : undefined;
        if (!take) setFlag(arg[at]!, `-${arg[at]}`);
        else {
          take(at + 1 < arg.length ? arg.slice(at + 1) : (args.shift() ?? ''));
          break;
        }
      }
  }
  const user = options.operands[options.database === undefined ? 1 : 0];
  if (toolName(process) === 'psql' && user !== undefined && !process.argv.some((word) => /^(-U|--username)/.test(word)))
    options.user = user;
  for (const name of Object.keys(env))
    if (LIBPQ_VARIABLE.test(name) && !VARIABLES.test(name)) reportIgnored(process, `the variable ${name}`);
  return options;
}

export function reportIgnored(process: Process, what: string): void {
  process.error(`${reportNotSimulated(process, { kind: 'flag', what, remedy: 'It has no effect here.' })}\n`);
}
