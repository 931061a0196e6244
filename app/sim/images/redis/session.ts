import { NotSimulatedError, reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Connection } from '../../machinery/streams.ts';
import { notSimulated, RedisError, syntaxError, wrongNumber } from './errors.ts';
import { findCommand, type Call } from './find-command.ts';
import { isDataCommand } from './keyspace.ts';
import { parseDouble, position } from './numbers.ts';
import { encode, NO_LIST, OK, RespReader, toBytes, type Reply } from './protocol.ts';
import { isOlder, own } from './real-redis.ts';
import { serverCommands } from './server-commands.ts';
import type { RedisServer } from './server.ts';

const DENIED =
  "DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface. If you want to connect from external computers to Redis you may adopt one of the following solutions: 1) Just disable protected mode sending the command 'CONFIG SET protected-mode no' from the loopback interface by connecting to Redis from the same host the server is running, however MAKE SURE Redis is not publicly accessible from internet if you do so. Use CONFIG REWRITE to make this change permanent. 2) Alternatively you can just disable the protected mode by editing the Redis configuration file, and setting the protected mode option to 'no', and then restarting the server. 3) If you started the server manually just for testing, restart it with the '--protected-mode no' option. 4) Set up an authentication password for the default user. NOTE: You only need to do one of the above things in order for the server to start accepting connections from the outside.";

const NEVER_QUEUED = ['exec', 'discard', 'multi', 'quit'];
const WHILE_SUBSCRIBED = /^([ps]?(un)?subscribe|ping|quit|reset)$/;

/** Undefined: the command has answered by itself, or has no reply. */
type Answer = Reply | undefined;

/** One client's connection: what it has chosen, and the commands that concern itself. models processCommand in src/server.c */
export class Session {
  readonly #server: RedisServer;
  readonly #connection: Connection;
  readonly #number: number;
  #database = 0;
  #isKnown: boolean;
  #name = '';
  readonly #channels = new Set<string>();
  /** Between MULTI and EXEC. It is aborted by a command that could not be queued. */
  #transaction: { readonly calls: Call[]; isAborted: boolean } | undefined;

  constructor(server: RedisServer, connection: Connection) {
    this.#server = server;
    this.#connection = connection;
    this.#number = ++server.lastClient;
    this.#isKnown = server.configuration.get('requirepass') === '';
  }

  async run(): Promise<void> {
    if (this.#isDenied()) this.tell({ error: DENIED });
    else await this.#server.process.contain(this.#serve());
    this.close();
  }

  close(): void {
    this.#connection.close();
  }

  tell(reply: Reply): void {
    this.#connection.output.write(toBytes(encode(reply)));
  }

  /** Before Redis 7, a `bind` of any kind also ended protected mode. */
  #isDenied(): boolean {
    const { configuration, version } = this.#server;
    if (isOlder(version, '7') && 'bind' in configuration.values) return false;
    const isLocal = this.#connection.remoteAddress.startsWith('127.');
    return configuration.get('protected-mode') === 'yes' && this.#isKnown && !isLocal;
  }

  async #serve(): Promise<void> {
    const server = this.#server;
    const reader = new RespReader(this.#connection.input);
    server.sessions.add(this);
    server.statistics.connections++;
    for (let words = await reader.command(); words; words = await reader.command()) {
      await server.process.pace(0.02, this.#connection.output);
      if (server.process.ended) break;
      if (words.length === 0) continue;
      const answer = this.#answer(words);
      server.finishCommand();
      const reply = await answer;
      if (reply !== undefined) this.tell(reply);
      if (words[0]!.toLowerCase() === 'quit') break;
    }
    if (reader.protocolError) this.tell({ error: `ERR Protocol error: ${reader.protocolError}` });
    server.sessions.delete(this);
    server.replication.followers.delete(this);
    for (const channel of this.#channels) server.channels.get(channel)!.delete(this);
  }

  #answer(words: readonly string[]): Answer | Promise<Reply> {
    let call: Call;
    try {
      call = findCommand(words, this.#server.version);
      this.#admit(call);
    } catch (error) {
      return this.#reject(words, this.#asReply(error));
    }
    if (this.#transaction && !NEVER_QUEUED.includes(call.name)) {
      this.#server.process.reserve(this.#transaction.calls.push(call) * 256);
      return { status: 'QUEUED' };
    }
    const reply = this.#execute(call);
    return reply === NO_LIST && /^b[lr]pop$/.test(call.name) ? this.#block(call) : reply;
  }

  #admit(call: Call): void {
    const { name, flags } = call;
    const needsPassword = !this.#isKnown && this.#server.configuration.get('requirepass') !== '';
    if (needsPassword && !flags.includes('no_auth')) throw new RedisError('NOAUTH Authentication required.');
    if (!isDataCommand(name) && !own(this.#own, name) && !own(serverCommands, name))
      throw notSimulated(`the Redis command ${name.replace('|', ' ').toUpperCase()}`);
    if (this.#transaction && flags.includes('no_multi'))
      throw new RedisError('ERR Command not allowed inside a transaction');
    if (this.#transaction && /^(subscribe|bgsave|replicaof|slaveof)$/.test(name))
      throw notSimulated(`${name.toUpperCase()} inside MULTI`);
    this.#server.admit(call);
    if (this.#channels.size > 0 && !WHILE_SUBSCRIBED.test(name))
      throw new RedisError(
        `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      );
  }

  /** models rejectCommand */
  #reject([name = '']: readonly string[], reply: { error: string }): Reply {
    if (this.#transaction) this.#transaction.isAborted = true;
    if (name.toLowerCase() !== 'exec') return reply;
    this.#transaction = undefined;
    return { error: `EXECABORT Transaction discarded because of: ${reply.error.replace(/^ERR /, '')}` };
  }

  #execute({ name, args, words }: Call): Answer {
    const server = this.#server;
    server.statistics.commands++;
    try {
      if (!isDataCommand(name))
        return own(this.#own, name) ? this.#own[name]!(args) : serverCommands[name]!(server, args);
      const reply = server.keyspace.execute(this.#database, words);
      if (name === 'flushall' && server.snapshotFile.hasSavePoints) server.snapshotFile.save();
      return reply;
    } catch (error) {
      return this.#asReply(error);
    }
  }

  #asReply(error: unknown): { error: string } {
    if (error instanceof RedisError) return { error: error.message };
    if (!(error instanceof NotSimulatedError)) throw error;
    return { error: `ERR ${reportNotSimulated(this.#server.process, error.notice)}` };
  }

  readonly #own: Readonly<Record<string, (args: readonly string[]) => Answer>> = {
    ping: ([text, ...rest]) => {
      if (rest.length > 0) throw wrongNumber('ping');
      return this.#channels.size > 0 ? ['pong', text ?? ''] : (text ?? { status: 'PONG' });
    },
    quit: () => OK,
    auth: (args) => this.#authenticate(args),
    select: ([text = '']) => {
      const index = position(text);
      if (index !== (index | 0))
        throw new RedisError('ERR value is out of range, value must between -2147483648 and 2147483647');
      if (!this.#server.keyspace.databases[index]) throw new RedisError('ERR DB index is out of range');
      this.#database = index;
      return OK;
    },
    'client|setname': ([name = '']) => {
      if (/[^!-~]/.test(name))
        throw new RedisError('ERR Client names cannot contain spaces, newlines or special characters.');
      this.#name = name;
      return OK;
    },
    'client|getname': () => this.#name || null,
    'client|list': (args) => {
      if (args.length > 0) throw notSimulated('CLIENT LIST with a filter');
      return [...this.#server.sessions].map((peer) => peer.describe()).join('');
    },
    psync: () => void this.#server.replication.admit(this, this.#connection.remoteAddress.split(':')[0]!),
    multi: () => {
      if (this.#transaction) throw new RedisError('ERR MULTI calls can not be nested');
      this.#transaction = { calls: [], isAborted: false };
      return OK;
    },
    discard: () => (this.#endTransaction('DISCARD'), OK),
    exec: () => {
      const { calls, isAborted } = this.#endTransaction('EXEC');
      if (isAborted) throw new RedisError('EXECABORT Transaction discarded because of previous errors.');
      return calls.map((call) => this.#execute(call) ?? null);
    },
    blpop: (args) => this.#popFirst('lpop', args),
    brpop: (args) => this.#popFirst('rpop', args),
    subscribe: (channels) => {
      for (const channel of channels) {
        this.#server.channels.set(channel, (this.#server.channels.get(channel) ?? new Set()).add(this));
        this.tell(['subscribe', channel, this.#channels.add(channel).size]);
      }
      return undefined;
    },
  };

  describe(): string {
    return `id=${this.#number} addr=${this.#connection.remoteAddress} name=${this.#name} db=${this.#database}\n`;
  }

  #endTransaction(command: string): { calls: Call[]; isAborted: boolean } {
    const transaction = this.#transaction;
    if (!transaction) throw new RedisError(`ERR ${command} without MULTI`);
    this.#transaction = undefined;
    return transaction;
  }

  #authenticate(args: readonly string[]): Reply {
    const password = this.#server.configuration.get('requirepass');
    if (args.length > 2) throw syntaxError();
    if (password === '' && args.length === 1)
      throw new RedisError(
        'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
      );
    if ((args.length === 2 && args[0] !== 'default') || (password !== '' && args.at(-1) !== password))
      throw new RedisError('WRONGPASS invalid username-password pair or user is disabled.');
    this.#isKnown = true;
    return OK;
  }

  /** An item from the first list that has one. */
  #popFirst(pop: string, args: readonly string[]): Reply {
    timeoutMs(args.at(-1)!);
    for (const key of args.slice(0, -1)) {
      const item = this.#server.keyspace.execute(this.#database, [pop, key]);
      if (item !== null) return [key, item];
    }
    return NO_LIST;
  }

  /** Waits until one of the lists has an item, or until the time is over. */
  #block({ name, args }: Call): Promise<Reply> {
    const { blocked, keyspace, process } = this.#server;
    const waitMs = timeoutMs(args.at(-1)!);
    return new Promise((resolve) => {
      const finish = (reply: Reply): void => {
        blocked.delete(tryToTake);
        timer?.dispose();
        resolve(reply);
      };
      const tryToTake = (): void => {
        // A client that has left takes nothing.
        if (this.#connection.input.closed) return finish(NO_LIST);
        const key = args.slice(0, -1).find((one) => Array.isArray(keyspace.databases[this.#database]!.value(one)));
        if (key !== undefined) finish([key, keyspace.execute(this.#database, [name.slice(1), key])]);
      };
      const timer = waitMs === 0 ? undefined : process.world.clock.scheduleInFlight(waitMs, () => finish(NO_LIST));
      blocked.add(tryToTake);
    });
  }
}

function timeoutMs(text: string): number {
  const milliseconds = Math.ceil(parseDouble(text) * 1000);
  if (Number.isNaN(milliseconds)) throw new RedisError('ERR timeout is not a float or out of range');
  if (milliseconds >= 2 ** 63) throw new RedisError('ERR timeout is out of range');
  if (milliseconds < 0) throw new RedisError('ERR timeout is negative');
  return milliseconds;
}
