import type { FileSystem } from '../linux/filesystem/filesystem.ts';
import { globFiles } from '../userland/shell/glob.ts';
import { BoundedRegExp } from '../userland/patterns/bounded-regexp.ts';
import { isRealDirective } from './nginx-directives.ts';
import { listensOf, type Listen } from './nginx-listen.ts';
import { Upstream } from './nginx-upstream.ts';

/** A directive with its arguments and, when it has one, its block. */
export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block?: readonly Directive[];
  readonly file: string;
  readonly line: number;
}

/** The configuration makes no sense; the message is nginx's, after its level. */
export class ConfigurationError extends Error {
  readonly level: 'emerg' | 'crit' = 'emerg';
}

/** A directory can be opened, so only reading it fails. models ngx_read_file */
class DirectoryError extends ConfigurationError {
  override readonly level = 'crit';

  constructor(path: string) {
    super(`pread() "${path}" failed (21: Is a directory)`);
  }
}

/** Reads a configuration file and all that it includes. */
export function readConfiguration(files: FileSystem, path: string): Directive[] {
  if (files.isDirectory(path)) throw new DirectoryError(path);
  if (!files.isFile(path)) throw new ConfigurationError(`open() "${path}" failed (2: No such file or directory)`);
  return parseConfiguration(files, path, files.readText(path));
}

export function parseConfiguration(files: FileSystem, path: string, text: string): Directive[] {
  return new ConfigurationParser(files, path, text).block(false);
}

class ConfigurationParser {
  readonly #files: FileSystem;
  readonly #path: string;
  readonly #tokens: { text: string; line: number; plain: boolean }[] = [];
  #at = 0;

  constructor(files: FileSystem, path: string, text: string) {
    this.#files = files;
    this.#path = path;
    let line = 1;
    for (const [token] of text.matchAll(
      /\n|#[^\n]*|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[{};]|(?:\$\{[^}]*\}|\\.|[^\s{};"'])+/g,
    )) {
      if (token === '\n') line++;
      else if (!token.startsWith('#'))
        this.#tokens.push({
          text: /^["']/.test(token) ? token.slice(1, -1) : token,
          line,
          plain: !/^["']/.test(token),
        });
      if (/^["']/.test(token)) line += token.split('\n').length - 1;
    }
  }

  block(isInner: boolean, isFree = false): Directive[] {
    const directives: Directive[] = [];
    for (;;) {
      const token = this.#tokens[this.#at];
      if (!token) {
        if (isInner)
          throw this.#error('unexpected end of file, expecting "}"', this.#tokens[this.#tokens.length - 1]?.line ?? 1);
        return directives;
      }
      if (token.plain && token.text === '}') {
        if (!isInner) throw this.#error('unexpected "}"', token.line);
        this.#at++;
        return directives;
      }
      directives.push(...this.#directive(isFree));
    }
  }

  #directive(isFree: boolean): Directive[] {
    const { text: name, line } = this.#tokens[this.#at++]!;
    if (name === ';' || name === '{') throw this.#error(`unexpected "${name}"`, line);
    if (!isFree && !isRealDirective(name)) throw this.#error(`unknown directive "${name}"`, line);
    const args: string[] = [];
    for (;;) {
      const token = this.#tokens[this.#at++];
      if (!token) throw this.#error('unexpected end of file, expecting ";" or "}"', line);
      if (token.plain && token.text === ';') break;
      if (token.plain && token.text === '{')
        return [
          {
            name,
            args,
            block: this.block(true, ['types', 'map', 'upstream', 'geo', 'split_clients'].includes(name)),
            file: this.#path,
            line,
          },
        ];
      if (token.plain && token.text === '}') throw this.#error('unexpected "}"', token.line);
      args.push(token.text);
    }
    if (name !== 'include') return [{ name, args, file: this.#path, line }];
    const pattern = args[0]!.startsWith('/') ? args[0]! : `/etc/nginx/${args[0]}`;
    const found = /[*?[]/.test(pattern) ? globFiles(pattern, this.#files, '/') : [pattern];
    const missing = found.find((path) => !this.#files.isFile(path) && !this.#files.isDirectory(path));
    if (missing !== undefined) throw this.#error(`open() "${missing}" failed (2: No such file or directory)`, line);
    if (pattern.endsWith('mime.types') && !this.#files.isDirectory(pattern)) return [];
    return found.flatMap((path) => readConfiguration(this.#files, path));
  }

  #error(message: string, line: number): ConfigurationError {
    return new ConfigurationError(`${message} in ${this.#path}:${line}`);
  }
}

/** The directives of the `http` block that its servers obey. */
const INHERITED =
  `root index autoindex default_type error_page add_header ssl_protocols ssl_certificate access_log error_log
proxy_http_version proxy_set_header proxy_connect_timeout proxy_read_timeout`.split(/\s/);

export const blocksOf = (name: string, directives: readonly Directive[]): (readonly Directive[])[] =>
  directives.filter((directive) => directive.name === name).map(({ block = [] }) => block);

export interface Location {
  readonly modifier: '' | '=' | '~' | '~*' | '^~';
  readonly path: string;
  readonly directives: readonly Directive[];
}

export interface Server {
  readonly upstreams: ReadonlyMap<string, Upstream>;
  readonly listens: readonly Listen[];
  readonly names: readonly string[];
  readonly directives: readonly Directive[];
  readonly locations: readonly Location[];
}

/** The servers of the http block. */
export function serversOf(configuration: readonly Directive[]): Server[] {
  const http = blocksOf('http', configuration).flat();
  const upstreams = new Map(
    http.filter(({ name }) => name === 'upstream').map(({ args, block = [] }) => [args[0] ?? '', new Upstream(block)]),
  );
  return http
    .filter(({ name }) => name === 'server')
    .map(({ block = [] }) => {
      const isInherited = ({ name }: Directive): boolean => INHERITED.includes(name) && !setting(name, block);
      return {
        upstreams,
        listens: listensOf(block),
        names: block.filter(({ name }) => name === 'server_name').flatMap(({ args }) => args),
        directives: [...[...configuration, ...http].filter(isInherited), ...block],
        locations: block
          .filter(({ name }) => name === 'location')
          .map((directive): Location =>
            directive.args.length > 1
              ? { modifier: directive.args[0] as '=', path: directive.args[1]!, directives: directive.block ?? [] }
              : { modifier: '', path: directive.args[0] ?? '/', directives: directive.block ?? [] },
          ),
      };
    });
}

/** Names that must be found when nginx starts, and where they are written. models ngx_parse_inet_url */
export function hostsOf(
  servers: readonly Server[],
): { readonly host: string; readonly shown: string; readonly place: string }[] {
  const upstreams = servers[0]?.upstreams ?? new Map<string, Upstream>();
  const passed = servers
    .flatMap(({ locations }) => locations.flatMap(({ directives }) => directives))
    .filter(({ name }) => name === 'proxy_pass')
    .map((directive) => ({ directive, authority: /^https?:\/\/([^/]+)/.exec(directive.args[0] ?? '')?.[1] ?? '' }));
  const named = [...upstreams.values()]
    .flatMap((upstream) => upstream.servers)
    .map((directive) => ({ directive, authority: directive.args[0] ?? '' }));
  return [
    ...named,
    ...passed.filter(({ authority }) => authority !== '' && !authority.includes('$') && !upstreams.has(authority)),
  ].map(({ directive, authority }) => ({
    host: authority.replace(/:\d+$/, ''),
    shown: directive.name === 'server' ? authority : authority.replace(/:\d+$/, ''),
    place: `${directive.file}:${directive.line}`,
  }));
}

/** The location for a path. models ngx_http_core_find_location */
export function locationFor({ locations }: Server, path: string): Location | undefined {
  const exact = locations.find(({ modifier, path: own }) => modifier === '=' && own === path);
  if (exact) return exact;
  const prefixes = locations
    .filter(({ modifier, path: own }) => (modifier === '' || modifier === '^~') && path.startsWith(own))
    .sort((a, b) => b.path.length - a.path.length);
  if (prefixes[0]?.modifier === '^~') return prefixes[0];
  return (
    locations.find(
      ({ modifier, path: own }) =>
        (modifier === '~' || modifier === '~*') && new BoundedRegExp(own, modifier === '~*' ? 'i' : '').test(path),
    ) ?? prefixes[0]
  );
}

/** The last one of a name, the location's before the server's. */
export function setting(
  name: string,
  ...levels: readonly (readonly Directive[] | undefined)[]
): readonly string[] | undefined {
  for (const level of levels) {
    const found = level?.filter((directive) => directive.name === name).pop();
    if (found) return found.args;
  }
  return undefined;
}
