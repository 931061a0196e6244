import { join } from '../../linux/filesystem/filesystem.ts';
import { pattern } from './glob.ts';
import { toUtf8 } from './protocol.ts';
import { isRealSetting, own, REAL_SETTINGS } from './real-redis.ts';
import { splitWords } from './split-words.ts';

/** A value that Redis refuses. */
export class SettingError extends Error {}

/** A directive that cannot be: the server does not start with it. */
export class ConfigurationError extends Error {
  readonly line: number;
  readonly text: string;
  constructor(line: number, text: string, message: string) {
    super(message);
    this.line = line;
    this.text = text;
  }
}

/** Gives the value as CONFIG GET shows it. Throws {@link SettingError}. */
type Parser = (text: string) => string;

function fail(message: string): never {
  throw new SettingError(message);
}

const anyText: Parser = (text) => text;

const oneOf =
  (choices: readonly string[], error = `argument(s) must be one of the following: ${choices.join(', ')}`): Parser =>
  (text) =>
    choices.includes(text.toLowerCase()) ? text.toLowerCase() : fail(error);

const yesOrNo = oneOf(['yes', 'no'], "argument must be 'yes' or 'no'");

const between =
  (least: number, most: number): Parser =>
  (text) => {
    if (!/^(0|-?[1-9]\d*)$/.test(text)) fail("argument couldn't be parsed into an integer");
    if (Number(text) < least || Number(text) > most) fail(`argument must be between ${least} and ${most} inclusive`);
    return text;
  };

const fileName =
  (setting: string, kind = 'filename'): Parser =>
  (text) =>
    /[/\\]/.test(text) ? fail(`${setting} can't be a path, just a ${kind}`) : text;

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1e3,
  kb: 1 << 10,
  m: 1e6,
  mb: 1 << 20,
  g: 1e9,
  gb: 1 << 30,
};

const memory: Parser = (text) => {
  const [, digits, unit = ''] = /^(\d+)([a-z]*)$/.exec(text.toLowerCase()) ?? [];
  const factor = own(UNITS, unit);
  return digits && factor ? String(BigInt(digits) * BigInt(factor)) : fail('argument must be a memory value');
};

const leader: Parser = (text) => {
  const [, port, ...rest] = text.split(' ');
  if (port === undefined || rest.length > 0) fail('wrong number of arguments');
  if (/^no one$/i.test(text)) return '';
  return /^\d+$/.test(port) && Number(port) <= 65_535 ? text : fail('Invalid master port');
};

const POLICIES =
  'volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu allkeys-random noeviction'.split(' ');

/** The settings that the server obeys. Any other is reported, unless it has its default. models src/config.c */
const OBEYED: Readonly<Record<string, Parser>> = {
  port: between(0, 65_535),
  bind: anyText,
  'protected-mode': yesOrNo,
  databases: between(1, 2 ** 31 - 1),
  requirepass: anyText,
  replicaof: leader,
  masterauth: anyText,
  'replica-read-only': yesOrNo,
  dir: anyText,
  dbfilename: fileName('dbfilename'),
  save: (text) => (/^([1-9]\d* \d+( |$))*$/.test(text) ? text.trim() : fail('Invalid save parameters')),
  'stop-writes-on-bgsave-error': yesOrNo,
  appendonly: yesOrNo,
  appendfsync: oneOf(['everysec', 'always', 'no']),
  appendfilename: fileName('appendfilename'),
  appenddirname: fileName('appenddirname', 'dirname'),
  maxmemory: memory,
  'maxmemory-policy': oneOf(POLICIES),
};

/** Keys are evicted by their last use, and the append-only file never loses a write. */
const VALUES_WITHOUT_EFFECT = /^(maxmemory-policy .*-(lfu|random|ttl)|appendfsync no)$/;
const TAKES_SEVERAL_WORDS = ['bind', 'save', 'replicaof'];

/** Each `slave` in a name has an alias with `replica`. */
export const canonical = (name: string): string => name.toLowerCase().replace('slave', 'replica');

export class Configuration {
  readonly #defaults: Readonly<Record<string, string>>;
  /** What was set. */
  values: Record<string, string> = {};
  /** Real settings that the file or the command line has, and that have no effect here. */
  ignored: string[] = [];
  /** Where it was read from. */
  file = '';

  constructor(directory: string) {
    // The official image turns protected mode off in the source.
    this.#defaults = { ...REAL_SETTINGS, dir: directory, 'protected-mode': 'no' };
  }

  get(name: string): string {
    return own(this.values, name) ?? own(this.#defaults, name) ?? '';
  }

  /** Of a file in the server's folder. */
  path(name: string): string {
    return join(this.get('dir'), toUtf8(name));
  }

  /** Names and values in turn, of all that match. A name without a wildcard is repeated as it was written. */
  matching(globs: readonly string[]): string[] {
    const found = new Map<string, string>();
    for (const glob of globs) {
      const expression = pattern(glob.toLowerCase());
      for (const name of Object.keys(this.#defaults))
        if (expression.test(name) && !found.has(name)) found.set(name, /[*?[]/.test(glob) ? name : glob);
    }
    return [...found].flatMap(([name, shown]) => [shown, this.get(canonical(name))]);
  }

  /** Throws {@link SettingError}. @returns the value to store, and whether the server will behave as it says */
  check(name: string, text: string): { value: string; isObeyed: boolean } {
    const parse = own(OBEYED, name);
    if (!parse) return { value: text, isObeyed: text === own(this.#defaults, name) };
    const value = parse(text);
    return { value, isObeyed: !VALUES_WITHOUT_EFFECT.test(`${name} ${value}`) };
  }

  /** A configuration file, followed by the command line's directives. Throws {@link ConfigurationError}. */
  read(text: string, enter: (directory: string) => string): void {
    for (const [index, raw] of text.split('\n').entries()) {
      const line = raw.trim();
      if (line === '' || line.startsWith('#')) continue;
      try {
        const [name = '', ...words] = splitWords(line) ?? fail('Unbalanced quotes in configuration line');
        this.#obey(canonical(name), name.toLowerCase() === 'dir' ? words.map(toUtf8).map(enter) : words);
      } catch (error) {
        if (!(error instanceof SettingError)) throw error;
        throw new ConfigurationError(index + 1, line, error.message);
      }
    }
  }

  #obey(name: string, words: readonly string[]): void {
    if (!isRealSetting(name)) fail('Bad directive or wrong number of arguments');
    const takesOne = Object.hasOwn(OBEYED, name) && !TAKES_SEVERAL_WORDS.includes(name);
    if (words.length === 0 || (takesOne && words.length > 1)) fail('wrong number of arguments');
    const { value, isObeyed } = this.check(name, words.join(' '));
    // Each line adds its save points.
    this.values[name] = name === 'save' && value !== '' ? `${this.values[name] ?? ''} ${value}`.trim() : value;
    const shown = Object.hasOwn(OBEYED, name) ? `${name} ${value}` : name;
    if (!isObeyed && !this.ignored.includes(shown)) this.ignored.push(shown);
  }
}
