// Rewrites real-redis.json with the commands, settings and redis-cli options that real Redis has:
//   npx tsx app/sim/images/redis/comparison/record-flags.ts BIN_OF_REDIS_7.4 BIN_OF_THE_NEWEST_REDIS
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { RealServer } from './real-server.ts';

const FLAGS = ['write', 'denyoom', 'no_auth', 'no_multi'];

type Info = [name: string, arity: number, flags: string[], ...rest: unknown[]];
interface Docs {
  readonly since?: string;
  readonly token?: string;
  readonly arguments?: readonly Docs[];
  readonly subcommands?: Readonly<Record<string, Docs>>;
}

/** Redis 5 is the oldest image, so only later releases matter. */
const isLate = (since = '0'): boolean => Number.parseInt(since) > 5;

const lateOptions = ({ arguments: list = [] }: Docs, outer?: string): [string, string][] =>
  list.flatMap((one): [string, string][] => {
    const since = one.since ?? outer;
    const own: [string, string][] = one.token && isLate(since) ? [[one.token.toLowerCase(), since!]] : [];
    return [...own, ...lateOptions(one, since)];
  });

async function read(bin: string) {
  const server = new RealServer(path.join(bin, 'redis-server'));
  const cli = (...args: string[]): string =>
    spawnSync(path.join(bin, 'redis-cli'), ['-s', server.socket, ...args], { encoding: 'utf8', maxBuffer: 1 << 26 })
      .stdout;
  try {
    await server.start();
    const infos = (JSON.parse(cli('--json', 'command')) as Info[]).flatMap((info) => [info, ...(info[9] as Info[])]);
    const docs = JSON.parse(cli('--json', 'command', 'docs')) as Record<string, Docs>;
    const commands = infos.map(([name, arity, flags]) => {
      const parent = docs[name.split('|')[0]!]!;
      const own = parent.subcommands?.[name] ?? parent;
      const options = lateOptions(own);
      const command = {
        arity,
        flags: flags.filter((flag) => FLAGS.includes(flag)),
        ...(isLate(own.since) && { since: own.since }),
        ...(options.length > 0 && { options: Object.fromEntries(options) }),
      };
      return [name.toLowerCase(), command] as const;
    });
    const given = JSON.parse(cli('--json', 'config', 'get', '*')) as Record<string, string>;
    const settings = { ...given, port: '6379', unixsocket: '', dir: '' };
    return { commands: Object.fromEntries(commands), settings, options: cli('--help').match(/(?<=^ {2})-[-\w]+/gm)! };
  } finally {
    await server.remove();
  }
}

const [modelled, newest] = [await read(process.argv[2]!), await read(process.argv[3]!)];
const lines = (table: object): string =>
  `{\n${Object.entries(table)
    .map(([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`)
    .sort()
    .join(',\n')}\n}`;
const commands = { ...newest.commands, ...modelled.commands };
writeFileSync(
  path.join(import.meta.dirname, '../real-redis.json'),
  `${lines({
    laterSettings: Object.keys(newest.settings)
      .filter((name) => !(name in modelled.settings))
      .sort(),
    clientOptions: newest.options,
  }).slice(0, -2)},\n"settings":${lines(modelled.settings)},\n"commands":${lines(commands)}\n}\n`,
);
