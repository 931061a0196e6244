import type { Connection } from '../../machinery/streams.ts';
import { DialError } from '../../network/network.ts';
import type { Process } from '../../linux/processes/process.ts';
import { readAll, readLine } from '../../userland/tools/input.ts';
import { encode, fromUtf8, isError, RespReader, toBytes, type Reply } from './protocol.ts';
import { splitWords } from './split-words.ts';

interface Settings {
  host: string;
  port: number;
  password: string | undefined;
  database: string | undefined;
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
    if (typeof settings === 'string')
      return (process.error(`Unrecognized option or bad number of args for: '${settings}'\n`), 1);
    if (settings.words[0] === '--version') return (process.print(`redis-cli ${version}\n`), 0);
    const client = await connect(process, settings);
    if (!client) return 1;
    if (settings.words.length === 0) return converse(process, settings, client);
    const last = settings.readsLast ? [await readAll(process)] : [];
    let failed = false;
    for (let turn = 0; turn < settings.repeats; turn++) {
      if (turn > 0) await process.sleep(settings.intervalMs);
      failed = !(await ask(process, settings, client, [...settings.words, ...last]));
    }
    client.connection.close();
    return failed && settings.failsOnError ? 1 : 0;
  };

function parse(process: Process): Settings | string {
  const settings: Settings = {
    host: '127.0.0.1',
    port: 6379,
    password: process.env['REDISCLI_AUTH'],
    database: undefined,
    isFormatted: process.tty,
    failsOnError: false,
    readsLast: false,
    repeats: 1,
    intervalMs: 0,
    words: [],
  };
  const args = process.argv.slice(1);
  const valued: Readonly<Record<string, (value: string) => void>> = {
    '-h': (value) => (settings.host = value),
    '-p': (value) => (settings.port = Number(value)),
    '-n': (value) => (settings.database = value),
    '-r': (value) => (settings.repeats = Number(value) < 0 ? Infinity : Number(value)),
    '-i': (value) => (settings.intervalMs = Number(value) * 1000),
    '-a': (value) => {
      settings.password = value;
      if (!args.includes('--no-auth-warning'))
        process.error(
          "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
        );
    },
  };
  while (args[0]?.startsWith('-')) {
    const option = args.shift()!;
    const take = valued[option === '--pass' ? '-a' : option];
    if (take && args.length > 0) take(args.shift()!);
    else if (option === '--raw' || option === '--no-raw') settings.isFormatted = option === '--no-raw';
    else if (option === '-e') settings.failsOnError = true;
    else if (option === '-x') settings.readsLast = true;
    else if (option === '--version' || option === '-v') return { ...settings, words: ['--version'] };
    else if (option !== '--no-auth-warning') return option;
  }
  settings.words = args;
  return settings;
}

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
  if (password !== undefined) {
    const reply = await send(client, ['AUTH', password]);
    if (isError(reply)) process.error(`AUTH failed: ${reply.error}\n`);
  }
  if (database !== undefined) await send(client, ['SELECT', database]);
  return client;
}

function send({ connection, reader }: Client, words: readonly string[]): Promise<Reply> {
  connection.output.write(toBytes(encode(words.map(fromUtf8))));
  return reader.reply();
}

/** Sends one command and prints the answer. @returns whether all went well */
async function ask(
  process: Process,
  { isFormatted }: Settings,
  client: Client,
  words: readonly string[],
): Promise<boolean> {
  try {
    const reply = await send(client, words);
    const isReport = /^(info|client list)\b/i.test(words.join(' ')) && typeof reply === 'string';
    await process.write(toBytes(isReport ? reply : `${isFormatted ? formatted(reply) : raw(reply)}\n`));
    // Whoever subscribes hears until he leaves.
    if (words[0]!.toLowerCase() === 'subscribe')
      for (;;)
        await process.write(
          toBytes(`${isFormatted ? formatted(await client.reader.reply()) : raw(await client.reader.reply())}\n`),
        );
    return !isError(reply);
  } catch (error) {
    if (words[0]!.toLowerCase() === 'shutdown') return true;
    process.error(`Error: ${(error as Error).message}\n`);
    return false;
  }
}

/** Commands line by line, with a prompt for people. */
async function converse(process: Process, settings: Settings, client: Client): Promise<number> {
  const { host, port } = settings;
  let database = settings.database ?? '0';
  for (;;) {
    if (process.tty) process.print(`${host}:${port}${database === '0' ? '' : `[${database}]`}> `);
    await process.pace(0.02);
    const line = await readLine(process.stdin);
    if (line === undefined) break;
    const words = splitWords(line);
    if (!words) process.print('Invalid argument(s)\n');
    if (!words?.length) continue;
    if (['exit', 'quit'].includes(words[0]!.toLowerCase())) break;
    const went = await ask(process, settings, client, words);
    if (went && words[0]!.toLowerCase() === 'select') database = words[1]!;
  }
  client.connection.close();
  return 0;
}

/** For programs: nothing but the content. models cliFormatReplyRaw */
function raw(reply: Reply): string {
  if (reply === null) return '';
  if (typeof reply !== 'object') return String(reply);
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `${reply.error}\n`;
  return reply.map(raw).join('\n');
}

/** models cliFormatReplyTTY */
function formatted(reply: Reply, indent = ''): string {
  if (reply === null) return '(nil)';
  if (typeof reply === 'number') return `(integer) ${reply}`;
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

/** models sds.c: sdscatrepr */
function quoted(text: string): string {
  const escapes: Readonly<Record<string, string>> = {
    '\\': '\\\\',
    '"': '\\"',
    '\n': '\\n',
    '\r': '\\r',
    '\t': '\\t',
    '\u0007': '\\a',
    '\b': '\\b',
  };
  return `"${text.replace(/[^ !#-[\]-~]/g, (character) => escapes[character] ?? `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;
}
