import { keepMemory, type KeptMemory } from '../linux/processes/kept-memory.ts';
import type { Process } from '../linux/processes/process.ts';
import type { Connection } from '../machinery/streams.ts';
import { image, tags } from './image.ts';
import { releases } from './releases.ts';
import { boundAddress, flag, serveUntilTold } from './until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';

interface Item {
  readonly flags: string;
  readonly value: string;
}

/** A key without an item was deleted. */
type Change = readonly [key: string, item?: Item];

/** The cache, which lasts as long as the process. */
class Items {
  readonly #items: Map<string, Item>;
  readonly #memory: KeptMemory<[string, Item][], Change>;

  constructor(process: Process, port: number) {
    this.#memory = keepMemory(process, `memcached:${port}`, () => [...this.#items]);
    this.#items = new Map(this.#memory.earlier?.state);
    for (const change of this.#memory.earlier?.changes ?? []) this.#apply(change);
  }

  get size(): number {
    return this.#items.size;
  }

  get(key: string): Item | undefined {
    return this.#items.get(key);
  }

  change(...change: Change): void {
    this.#apply(change);
    this.#memory.saveChange(change);
  }

  clear(): void {
    this.#items.clear();
    this.#memory.saveState();
  }

  #apply([key, item]: Change): void {
    if (item) this.#items.set(key, item);
    else this.#items.delete(key);
  }
}

/** The text protocol: set, add, replace, get, delete, incr, decr, stats, version, flush_all. */
async function serve(connection: Connection, items: Items): Promise<void> {
  const say = (text: string): void => void connection.output.write(new TextEncoder().encode(`${text}\r\n`));
  let buffered = '';
  for await (const chunk of connection.input) {
    buffered += new TextDecoder().decode(chunk);
    for (let end = buffered.indexOf('\n'); end >= 0; end = buffered.indexOf('\n')) {
      const [command = '', key = '', flags = '0', , length = '0'] = buffered.slice(0, end).trim().split(' ');
      const isStore = ['set', 'add', 'replace'].includes(command);
      if (isStore && buffered.length < end + 1 + Number(length) + 1) break;
      const value = isStore ? buffered.slice(end + 1, end + 1 + Number(length)) : '';
      buffered = isStore ? buffered.slice(end + 1 + Number(length)).replace(/^\r?\n/, '') : buffered.slice(end + 1);
      if (command === 'quit') return connection.close();
      say(isStore ? store(items, command, key, { flags, value }) : answer(items, command, key, flags));
    }
  }
  connection.close();
}

function store(items: Items, command: string, key: string, item: Item): string {
  if ((command === 'add' && items.get(key)) || (command === 'replace' && !items.get(key))) return 'NOT_STORED';
  items.change(key, item);
  return 'STORED';
}

function answer(items: Items, command: string, key: string, amount: string): string {
  const item = items.get(key);
  switch (command) {
    case 'get':
    case 'gets':
      return item ? `VALUE ${key} ${item.flags} ${item.value.length}\r\n${item.value}\r\nEND` : 'END';
    case 'delete':
      if (!item) return 'NOT_FOUND';
      items.change(key);
      return 'DELETED';
    case 'incr':
    case 'decr': {
      if (!item) return 'NOT_FOUND';
      const next = Math.max(0, Number(item.value) + (command === 'incr' ? 1 : -1) * Number(amount));
      items.change(key, { ...item, value: String(next) });
      return String(next);
    }
    case 'flush_all':
      items.clear();
      return 'OK';
    case 'version':
      return 'VERSION 1.6.39';
    case 'stats':
      return `STAT pid 1\r\nSTAT version 1.6.39\r\nSTAT curr_items ${items.size}\r\nEND`;
    default:
      return 'ERROR';
  }
}

export const memcached = image({
  repository: 'docker.io/library/memcached',
  tags: {
    ...releases({ '1.5': [22, 29_000_000], '1.6': [39, 31_500_000] }, { variants: { '-alpine': 4_300_000 } }),
    ...tags('1.6.39', 31_500_000, ['latest', '1']),
    ...tags('1.6.39', 4_300_000, ['alpine', '1-alpine']),
  },
  entrypoint: ['docker-entrypoint.sh'],
  command: ['memcached'],
  user: 'memcache',
  files: debianFiles([['memcache', 11211, '/nonexistent']]),
  links: DEBIAN_LINKS,
  modes: SHARED_MODES,
  userland: 'debian',
  programs: {
    'docker-entrypoint.sh': (process) =>
      process.become(
        process.argv[1]?.startsWith('-') ? ['memcached', ...process.argv.slice(1)] : process.argv.slice(1),
        process,
      ),
    memcached: (process) => {
      const { argv, world } = process;
      if (world.user.uid === 0 && flag(argv, '-u', '--user') === undefined)
        return (process.error("must add '-u root' to start as root\n"), 64);
      const port = Number(flag(argv, '-p', '--port') ?? 11_211);
      const address = boundAddress(flag(argv, '-l', '--listen')?.split(',') ?? []);
      const items = new Items(process, port);
      process.settle(1.9, 0.3);
      return serveUntilTold(process, { address, port }, (connection) => void serve(connection, items));
    },
  },
});
