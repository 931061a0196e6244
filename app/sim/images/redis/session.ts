import type { Connection } from '../../machinery/streams.ts';
import { commands } from './commands/index.ts';
import { integer } from './commands/command.ts';
import { RedisError } from './database.ts';
import { information } from './information.ts';
import { encode, OK, RespReader, toBytes, type Reply } from './protocol.ts';
import { wrongNumber, type RedisServer } from './server.ts';

/** Allowed to those who have not said the password. */
const OPEN = new Set(['auth', 'quit', 'hello', 'reset']);

/** One client's connection: what it has chosen, and the commands that concern the server or itself. */
export class Session {
  readonly #server: RedisServer;
  readonly #connection: Connection;
  #database = 0;
  #isKnown: boolean;
  #name = '';
  /** Commands between MULTI and EXEC. */
  #queued: string[][] | undefined;

  constructor(server: RedisServer, connection: Connection) {
    this.#server = server;
    this.#connection = connection;
    this.#isKnown = server.configuration.get('requirepass') === '';
  }

  async run(): Promise<void> {
    await this.#server.process.contain(this.#serve());
    this.close();
  }

  async #serve(): Promise<void> {
    const reader = new RespReader(this.#connection.input);
    this.#server.sessions.add(this);
    for (let words = await reader.command(); words && !this.#server.process.ended; words = await reader.command()) {
      await this.#server.process.pace(0.02, this.#connection.output);
      if (words.length === 0) continue;
      const reply = await this.#answer(words);
      if (reply !== undefined) this.tell(reply);
      if (words[0]!.toLowerCase() === 'quit') break;
    }
    if (reader.protocolError) this.tell({ error: `ERR Protocol error: ${reader.protocolError}` });
    this.#server.sessions.delete(this);
    this.#server.replication.followers.delete(this);
    for (const listeners of this.#server.channels.values()) listeners.delete(this);
    this.#connection.close();
  }

  close(): void {
    this.#connection.close();
  }

  tell(reply: Reply): void {
    this.#connection.output.write(toBytes(encode(reply)));
  }

  async #answer(words: string[]): Promise<Reply | undefined> {
    const name = words[0]!.toLowerCase();
    this.#server.served++;
    if (!this.#isKnown && !OPEN.has(name)) return { error: 'NOAUTH Authentication required.' };
    if (this.#queued) this.#server.process.reserve(this.#queued.length * 256);
    if (this.#queued && !['exec', 'discard', 'multi'].includes(name))
      return (this.#queued.push(words), { status: 'QUEUED' });
    try {
      return await this.#execute(name, words);
    } catch (error) {
      if (!(error instanceof RedisError)) throw error;
      return { error: error.message };
    }
  }

  #execute(name: string, words: readonly string[]): Reply | undefined | Promise<Reply | undefined> {
    const own = commands[name] ? undefined : this.#own[name];
    if (!own) return this.#server.execute(this.#database, words);
    const [least, most, run] = own;
    if (words.length < least || words.length > most) throw wrongNumber(words[0]!);
    return run(words.slice(1));
  }

  readonly #own: Readonly<
    Record<
      string,
      readonly [
        least: number,
        most: number,
        run: (args: readonly string[]) => Reply | undefined | Promise<Reply | undefined>,
      ]
    >
  > = {
    ping: [1, 2, ([text]) => text ?? { status: 'PONG' }],
    echo: [2, 2, ([text]) => text!],
    quit: [1, 1, () => OK],
    auth: [2, 3, (args) => this.#authenticate(args)],
    select: [
      2,
      2,
      ([index]) => {
        if (!this.#server.databases[integer(index!)]) throw new RedisError('ERR DB index is out of range');
        this.#database = integer(index!);
        return OK;
      },
    ],
    client: [
      2,
      9,
      ([what = '', name = '']) => {
        if (what.toLowerCase() === 'setname') this.#name = name;
        return what.toLowerCase() === 'getname'
          ? this.#name || null
          : what.toLowerCase() === 'list'
            ? `id=3 addr=${this.#connection.remoteAddress} name=${this.#name} db=${this.#database}\n`
            : OK;
      },
    ],
    config: [2, 99, (args) => this.#configure(args)],
    info: [1, 9, (sections) => information(this.#server, sections)],
    time: [
      1,
      1,
      () => {
        const now = this.#server.process.world.clock.now();
        return [String(Math.floor(now / 1000)), String((now % 1000) * 1000)];
      },
    ],
    role: [
      1,
      1,
      () => {
        const { leader, isLinked, offset, followers } = this.#server.replication;
        return leader
          ? ['slave', leader.host, leader.port, isLinked ? 'connected' : 'connect', offset]
          : ['master', offset, [...followers.values()].map((address) => [address, '6379', String(offset)])];
      },
    ],
    replicaof: [3, 3, (args) => this.#follow(args)],
    slaveof: [3, 3, (args) => this.#follow(args)],
    psync: [3, 3, () => void this.#server.replication.admit(this, this.#connection.remoteAddress.split(':')[0]!)],
    lastsave: [1, 1, () => Math.floor(this.#server.savedAt / 1000)],
    save: [1, 1, () => (this.#server.save(), OK)],
    bgsave: [1, 2, () => (this.#server.save(), { status: 'Background saving started' })],
    shutdown: [
      1,
      3,
      (words) => void this.#server.shutDown(words[0] === undefined ? undefined : words[0].toLowerCase() === 'save'),
    ],
    multi: [
      1,
      1,
      () => {
        if (this.#queued) throw new RedisError('ERR MULTI calls can not be nested');
        this.#queued = [];
        return OK;
      },
    ],
    discard: [
      1,
      1,
      () => {
        if (!this.#queued) throw new RedisError('ERR DISCARD without MULTI');
        this.#queued = undefined;
        return OK;
      },
    ],
    exec: [1, 1, () => this.#transaction()],
    blpop: [3, 99, (args) => this.#waitFor('lpop', args)],
    brpop: [3, 99, (args) => this.#waitFor('rpop', args)],
    publish: [
      3,
      3,
      ([channel, message]) => {
        const listeners = this.#server.channels.get(channel!) ?? new Set();
        for (const listener of listeners) listener.tell(['message', channel!, message!]);
        return listeners.size;
      },
    ],
    subscribe: [
      2,
      99,
      (channels) => {
        for (const [index, channel] of channels.entries()) {
          this.#server.channels.set(channel, (this.#server.channels.get(channel) ?? new Set()).add(this));
          this.tell(['subscribe', channel, index + 1]);
        }
        return undefined;
      },
    ],
  };

  #follow([host = '', port = '']: readonly string[]): Reply {
    const isAlone = host.toLowerCase() === 'no' && port.toLowerCase() === 'one';
    this.#server.replication.follow(isAlone ? undefined : { host, port: integer(port) });
    if (isAlone) this.#server.log('MASTER MODE enabled (user request)');
    return OK;
  }

  #authenticate(args: readonly string[]): Reply {
    const password = this.#server.configuration.get('requirepass');
    if (password === '' && args.length === 1)
      throw new RedisError(
        'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
      );
    if ((args.length === 2 && args[0] !== 'default') || args.at(-1) !== password)
      throw new RedisError('WRONGPASS invalid username-password pair or user is disabled.');
    this.#isKnown = true;
    return OK;
  }

  #configure([what = '', ...args]: readonly string[]): Reply {
    const { configuration } = this.#server;
    switch (what.toLowerCase()) {
      case 'get':
        if (args.length === 0) throw wrongNumber('config|get');
        return configuration.matching(args);
      case 'set': {
        if (args.length < 2) throw wrongNumber('config|set');
        const wrong = configuration.set(args[0]!.toLowerCase(), args[1]!);
        if (wrong === 'unknown')
          throw new RedisError(`ERR Unknown option or number of arguments for CONFIG SET - '${args[0]}'`);
        if (wrong !== undefined)
          throw new RedisError(`ERR CONFIG SET failed (possibly related to argument '${args[0]}') - ${wrong}`);
        return OK;
      }
      case 'rewrite':
        throw new RedisError('ERR The server is running without a config file');
      case 'resetstat':
        return OK;
      default:
        throw new RedisError(`ERR unknown subcommand '${what}'. Try CONFIG HELP.`);
    }
  }

  async #transaction(): Promise<Reply> {
    const queued = this.#queued;
    if (!queued) throw new RedisError('ERR EXEC without MULTI');
    this.#queued = undefined;
    const replies: Reply[] = [];
    for (const words of queued) replies.push((await this.#answer(words)) ?? null);
    return replies;
  }

  /** An item from the first list that has one, or nothing when the time is over. */
  async #waitFor(pop: string, args: readonly string[]): Promise<Reply> {
    const { clock } = this.#server.process.world;
    const seconds = Number(args.at(-1));
    const until = seconds === 0 ? Infinity : clock.now() + seconds * 1000;
    for (;;) {
      for (const key of args.slice(0, -1)) {
        const item = this.#server.execute(this.#database, [pop, key]);
        if (item !== null) return [key, item];
      }
      if (clock.now() >= until || this.#connection.input.closed) return null;
      await Promise.race([this.#server.nextWrite(), ...(until === Infinity ? [] : [clock.sleep(until - clock.now())])]);
    }
  }
}
