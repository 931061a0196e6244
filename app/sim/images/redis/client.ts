import type { Connection } from '../../machinery/streams.ts';
import { DialError } from '../../network/network.ts';
import { NotSimulatedError, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readBytes, readLine } from '../../userland/tools/input.ts';
import { encode, fromUtf8, isError, NO_LIST, RespReader, toBytes, type Reply } from './protocol.ts';
import { isRealClientOption } from './real-redis.ts';
import { quoted, splitWords } from './split-words.ts';

interface Settings {
  host: string;
  port: number;
  password: string | undefined;
  database: number;
  /** As for people, with quotes and types. */
  isFormatted: boolean;
  failsOnError: boolean;
  readsLast: boolean;
  repeats: number;
  intervalMs: number;
  words: string[];
}

/** `redis-cli [options] [command …]`. models src/redis-cli.c */
export const redisClient =
  (version: string) =>
  async (process: Process): Promise<number> => {
    const settings = parse(process);
    if (typeof settings === 'string') return (process.error(`${settings}\n`), 1);
    if (settings.words[0] === '--version') return (process.print(`redis-cli ${version}\n`), 0);
    const client = await connect(process, settings);
    if (!client) return 1;
    try {
      if (settings.words.length === 0) return await converse(process, settings, client);
      const last = settings.readsLast ? [Buffer.from(await readBytes(process, process.stdin)).toString('latin1')] : [];
      const words = [...settings.words.map(fromUtf8), ...last];
      for (let turn = 0; turn < settings.repeats; turn++) {
        if (turn > 0) await process.sleep(settings.intervalMs);
        if ((await ask(process, settings, client, words)) === undefined) return 1;
      }
      return 0;
    } finally {
      client.connection.close();
    }
  };

/** @returns the settings, or what is wrong with them */
function parse(process: Process): Settings | string {
  const settings: Settings = {
    host: '127.0.0.1',
    port: 6379,
    password: process.env['REDISCLI_AUTH'],
    database: 0,
    isFormatted: process.tty,
    failsOnError: false,
    readsLast: false,
    repeats: 1,
    intervalMs: 0,
    words: [],
  };
  const args = process.argv.slice(1);
  let password: string | undefined;
  let warnsOfPassword = true;
  const valued: Readonly<Record<string, (value: string) => void>> = {
    '-h': (value) => (settings.host = value),
    '-p': (value) => (settings.port = leadingInteger(value)),
    '-n': (value) => (settings.database = leadingInteger(value)),
    '-r': (value) => (settings.repeats = leadingInteger(value) < 0 ? Infinity : leadingInteger(value)),
    '-i': (value) => (settings.intervalMs = (Number.parseFloat(value) || 0) * 1000),
    '-a': (value) => (password = value),
  };
  while (args[0]?.startsWith('-')) {
    const option = args.shift()!;
    const take = valued[option === '--pass' ? '-a' : option];
    if (take && args.length > 0) take(args.shift()!);
    else if (option === '--raw' || option === '--no-raw') settings.isFormatted = option === '--no-raw';
    else if (option === '-e') settings.failsOnError = true;
    else if (option === '-x') settings.readsLast = true;
    else if (option === '--version' || option === '-v') return { ...settings, words: ['--version'] };
    else if (option === '--no-auth-warning') warnsOfPassword = false;
    else if (!take && isRealClientOption(option)) throw new NotSimulatedError('flag', `the redis-cli option ${option}`);
    else return `Unrecognized option or bad number of args for: '${option}'`;
  }
  if (settings.port < 0 || settings.port > 65_535) return 'Invalid server port.';
  if (password !== undefined && warnsOfPassword)
    process.error(
      "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
    );
  settings.password = password ?? settings.password;
  settings.words = args;
  return settings;
}

/** models atoi */
const leadingInteger = (text: string): number => Number.parseInt(text, 10) || 0;

interface Client {
  readonly connection: Connection;
  readonly reader: RespReader;
}

async function connect(process: Process, { host, port, password, database }: Settings): Promise<Client | undefined> {
  let connection: Connection;
  try {
    connection = await process.world.network.dial(host, port);
  } catch (error) {
    if (!(error instanceof DialError)) throw error;
    process.error(`Could not connect to Redis at ${host}:${port}: ${error.message}\n`);
    return undefined;
  }
  const client = { connection, reader: new RespReader(connection.input) };
  const prepare = async (title: string, words: readonly string[]): Promise<void> => {
    const reply = await send(client, words);
    if (isError(reply)) process.error(`${title} failed: ${reply.error}\n`);
  };
  if (password !== undefined) await prepare('AUTH', ['AUTH', fromUtf8(password)]).catch(() => {});
  if (database !== 0) await prepare(`SELECT ${database}`, ['SELECT', String(database)]).catch(() => {});
  return client;
}

function send({ connection, reader }: Client, words: readonly string[]): Promise<Reply> {
  connection.output.write(toBytes(encode(words)));
  return reader.reply();
}

/** Sends one command and prints the reply. @returns undefined after a failure that ends the program */
async function ask(
  process: Process,
  { isFormatted, failsOnError }: Settings,
  client: Client,
  words: readonly string[],
): Promise<Reply | undefined> {
  const name = words[0]!.toLowerCase();
  const print = (reply: Reply): Promise<void> =>
    process.write(toBytes(`${isFormatted ? formatted(reply) : raw(reply)}\n`));
  try {
    const reply = await send(client, words);
    if (isError(reply) && failsOnError) return void process.error(`${reply.error}\n`);
    const isReport = /^(info|client list)\b/i.test(words.join(' ')) && typeof reply === 'string';
    await (isReport ? process.write(toBytes(reply)) : print(reply));
    // Whoever subscribes hears until he leaves.
    while (name === 'subscribe' && !isError(reply)) await print(await client.reader.reply());
    return reply;
  } catch (error) {
    if (name === 'shutdown') return null;
    process.error(`Error: ${(error as Error).message}\n`);
    return undefined;
  }
}

/** What redis-cli does by itself, and a number that repeats the command after it. */
const OWN_COMMAND = /^(help|\?|clear|connect|\d+|:.*)$/i;

/** Commands line by line, with a prompt for people. */
async function converse(process: Process, settings: Settings, client: Client): Promise<number> {
  const { host, port } = settings;
  let { database } = settings;
  for (;;) {
    if (process.tty) process.print(`${host}:${port}${database === 0 ? '' : `[${database}]`}> `);
    await process.pace(0.02);
    const line = await readLine(process.stdin);
    if (line === undefined) return 0;
    const words = splitWords(fromUtf8(line));
    if (!words) process.print('Invalid argument(s)\n');
    if (!words?.length) continue;
    const name = words[0]!.toLowerCase();
    if (name === 'exit' || name === 'quit') return 0;
    if (OWN_COMMAND.test(name)) {
      process.print(`${reportNotSimulated(process, { kind: 'tool', what: `"${name}" at the prompt of redis-cli` })}\n`);
      continue;
    }
    const reply = await ask(process, settings, client, words);
    if (reply === undefined && settings.failsOnError) return 1;
    if (reply && !isError(reply) && name === 'select') database = Number(words[1]);
  }
}

/** For programs: nothing but the content. models cliFormatReplyRaw */
function raw(reply: Reply): string {
  if (reply === null || reply === NO_LIST) return '';
  if (typeof reply !== 'object') return String(reply);
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `${reply.error}\n`;
  return reply.map(raw).join('\n');
}

/** models cliFormatReplyTTY */
function formatted(reply: Reply, indent = ''): string {
  if (reply === null || reply === NO_LIST) return '(nil)';
  if (typeof reply === 'number' || typeof reply === 'bigint') return `(integer) ${reply}`;
  if (typeof reply === 'string') return quoted(reply);
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `(error) ${reply.error}`;
  if (reply.length === 0) return '(empty array)';
  const width = String(reply.length).length;
  return reply
    .map(
      (item, index) =>
        `${index === 0 ? '' : indent}${String(index + 1).padStart(width)}) ${formatted(item, `${indent}${' '.repeat(width + 2)}`)}`,
    )
    .join('\n');
}
