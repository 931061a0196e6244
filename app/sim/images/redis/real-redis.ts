// What real Redis has, as comparison/record-flags.ts recorded it. It tells a limit of the simulator from the user's mistake.
import recorded from './real-redis.json' with { type: 'json' };

export interface RealCommand {
  /** How many words it takes, its name included. `-3` is at least three. */
  readonly arity: number;
  /** Redis's own: `write`, `denyoom`, `no_auth` and `no_multi`. */
  readonly flags: readonly string[];
  /** The release that brought it, if an image here is older. */
  readonly since?: string;
  /** Likewise for its options. */
  readonly options?: Readonly<Record<string, string>>;
}

export const own = <T>(table: Readonly<Record<string, T>>, name: string): T | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined;

export const isOlder = (version: string, than = '0'): boolean =>
  version.localeCompare(than, 'en', { numeric: true }) < 0;

/** @param name in lower case; a subcommand is `config|get` */
export function realCommand(name: string, version: string): RealCommand | undefined {
  const command = own<RealCommand>(recorded.commands, name);
  if (command) return isOlder(version, command.since) ? undefined : command;
  // The image of Redis 8 loads modules, whose commands are like JSON.GET.
  return /^[a-z]+\.\w+$/.test(name) && !isOlder(version, '8') ? { arity: -1, flags: [] } : undefined;
}

/** The defaults of Redis 7.4. */
export const REAL_SETTINGS: Readonly<Record<string, string>> = recorded.settings;

/** Those that CONFIG GET does not list, and those of Redis 8's modules. */
const UNLISTED = /^(include|loadmodule|rename-command|user|sentinel|(search|ts|bf|cf)-.*)$/;

export const isRealSetting = (name: string): boolean =>
  Object.hasOwn(REAL_SETTINGS, name) || recorded.laterSettings.includes(name) || UNLISTED.test(name);

export const isRealClientOption = (name: string): boolean => recorded.clientOptions.includes(name);
