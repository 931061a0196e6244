// Plays a generated session against a server, simulated or real, and gives its replies in a form that can be compared.
import { createHash } from 'node:crypto';
import { TestContainer } from '../../../container-runtime/engine/testing.ts';
import type { GeneratedSession, Step } from './generator.ts';

export interface PlayedServer {
  /** Starts the server on the files that it left, and connects to it. */
  start(): Promise<void>;
  stop(signal: 'SIGKILL' | 'SIGTERM'): Promise<void>;
  wait(milliseconds: number): Promise<void>;
  /** Sends bytes, and gives all that came until `isComplete`. */
  exchange(request: string, isComplete: (received: string) => boolean): Promise<string>;
}

const WAIT_MS = 1_200;
/** In place of a reply that says "not simulated". */
export const REFUSED = '-';

type Parsed = string | Parsed[];

/** The complete replies at the start of a text. It shares no code with the server, whose encoding it checks. */
function parseReplies(text: string): Parsed[] {
  let at = 0;
  const next = (): Parsed | undefined => {
    const end = text.indexOf('\r\n', at);
    if (end < 0) return undefined;
    const line = text.slice(at, end);
    const length = Number(line.slice(1));
    at = end + 2;
    if (line.startsWith('$') && length >= 0) {
      at += length + 2;
      return at > text.length ? undefined : `$${text.slice(end + 2, at - 2)}`;
    }
    if (!line.startsWith('*') || length < 0) return line === '$-1' ? 'nil' : line;
    const items = Array.from({ length }, next);
    return items.every((item) => item !== undefined) ? items : undefined;
  };
  const replies: Parsed[] = [];
  for (let reply = next(); reply !== undefined; reply = next()) replies.push(reply);
  return replies;
}

/** Leaves out what Redis does not promise, such as the order of a set, its replication offset, and the time of the run. */
function comparable([command = '']: readonly string[], reply: Parsed): Parsed {
  const name = command.toLowerCase();
  if (typeof reply !== 'string') {
    if (name === 'scan') return [reply[0]!, comparable(['keys'], reply[1]!)];
    if (name === 'role') return reply.toSpliced(1, 1);
    if (name === 'config') return reply.flatMap((item, at) => (at % 2 ? [] : String([item, reply[at + 1]]))).sort();
    return /^(keys|smembers|sinter|sunion|sdiff|spop)$/.test(name) ? reply.toSorted() : reply;
  }
  if (name === 'randomkey' && reply.startsWith('$')) return 'a key';
  // After a restart the count of changes depends on the words in the append-only file.
  if (name === 'info')
    return /aof_enabled:1|rdb_changes_since_last_save:\d+(?![^]*aof_enabled:1)/.exec(reply)?.[0] ?? reply;
  if (!/^p?ttl$/.test(name) || !/^:\d/.test(reply)) return reply;
  const seconds = Number(reply.slice(1)) / (name === 'pttl' ? 1000 : 1);
  return seconds > 1e8 ? 'years' : `about ${Math.round(seconds / 100) * 100} s`;
}

const request = (words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

/** Sends the commands at once, so that a busy machine lets no key expire between them. */
async function ask(server: PlayedServer, commands: readonly (readonly string[])[]): Promise<Parsed[]> {
  if (commands.length === 0) return [];
  const isComplete = (received: string): boolean => parseReplies(received).length >= commands.length;
  const replies = parseReplies(await server.exchange(commands.map(request).join(''), isComplete));
  return commands.map((_, index) => replies[index] ?? 'no reply');
}

export const commandsOf = (steps: readonly Step[]): (readonly string[])[] =>
  steps.filter((step) => typeof step !== 'string');

/** @returns one text for each command. It ends early at a refusal inside EXEC, after which the data may differ. */
export async function play(server: PlayedServer, steps: readonly Step[]): Promise<string[]> {
  const replies: Parsed[] = [];
  let pending: (readonly string[])[] = [];
  await server.start();
  for (const step of steps) {
    if (typeof step !== 'string') {
      pending.push(step);
      continue;
    }
    replies.push(...(await ask(server, pending)));
    pending = [];
    if (step === 'wait') await server.wait(WAIT_MS);
    else await server.stop(step === 'kill' ? 'SIGKILL' : 'SIGTERM').then(() => server.start());
  }
  replies.push(...(await ask(server, pending)));
  await server.stop('SIGKILL');
  return texts(commandsOf(steps), replies);
}

function texts(commands: readonly (readonly string[])[], replies: readonly Parsed[]): string[] {
  const result: string[] = [];
  let queued: (readonly string[])[] = [];
  for (const [index, words] of commands.entries()) {
    const reply = replies[index]!;
    const name = words[0]!.toLowerCase();
    const isRefused = String(reply).includes('is not simulated');
    if (isRefused && name === 'exec') break;
    if (name === 'multi' && reply === '+OK') queued = [];
    if (reply === '+QUEUED') queued.push(words);
    const isTransaction = name === 'exec' && typeof reply !== 'string';
    const shown = isTransaction ? reply.map((one, at) => comparable(queued[at] ?? [], one)) : comparable(words, reply);
    result.push(isRefused ? REFUSED : JSON.stringify(shown));
  }
  return result;
}

export async function playSimulated({ options, steps }: GeneratedSession): Promise<string[]> {
  const box = new TestContainer('redis:7');
  let connection: Awaited<ReturnType<typeof box.namespace.dial>>;
  let received = '';
  const server: PlayedServer = {
    async start() {
      await box.exec(['sh', '-c', 'redis-server "$@" >/dev/null & echo $! >/tmp/pid', 'sh', ...options]);
      await box.clock.advance(10);
      const { input } = (connection = await box.namespace.dial('127.0.0.1', 6379));
      void (async () => {
        for await (const chunk of input) received += Buffer.from(chunk).toString('latin1');
      })();
    },
    stop: async (signal) => void (await box.sh(`kill -${signal.slice(3)} $(cat /tmp/pid); sleep 0.01`)),
    wait: async (milliseconds) => void (await box.clock.advance(milliseconds)),
    async exchange(bytes, isComplete) {
      received = '';
      connection.output.write(Buffer.from(bytes, 'latin1'));
      for (let turn = 0; turn < 50 && !isComplete(received); turn++) await box.clock.advance(10);
      return received;
    },
  };
  try {
    return await play(server, steps);
  } finally {
    box.dispose();
  }
}

/** Three characters for each reply. */
export const digest = (reply: string): string =>
  reply === REFUSED ? REFUSED.repeat(3) : createHash('sha256').update(reply).digest('base64').slice(0, 3);
