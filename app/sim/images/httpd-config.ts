// The part of httpd.conf that the model of httpd obeys.
import type { FileSystem } from '../linux/filesystem/filesystem.ts';
import { globFiles } from '../userland/shell/glob.ts';

const SERVER_ROOT = '/usr/local/apache2';
export const HTTPD_CONF = `${SERVER_ROOT}/conf/httpd.conf`;

/** What the real image's own httpd.conf has, and what only loads or tunes. */
const STOCK =
  /^(<\/|<(ifmodule|directory|files)\b|(serverroot|loadmodule|user|group|serveradmin|allowoverride|require all|options|directoryindex|errorlog|loglevel|logformat|customlog|scriptalias|requestheader unset proxy|typesconfig|addtype|sslrandomseed|servertokens|serversignature|traceenable|timeout|keepalive\w*)\b)/i;

export interface HttpdSettings {
  readonly ports: readonly number[];
  readonly documentRoot: string;
  readonly pidFile: string;
  readonly hasServerName: boolean;
  /** The names of directives that have no effect here. */
  readonly ignored: readonly string[];
}

const absolute = (path: string): string => (path.startsWith('/') ? path : `${SERVER_ROOT}/${path}`);
const valueOf = (line: string): string => /^\S+\s+"?([^\s"]+)/.exec(line)?.[1] ?? '';

function linesOf(files: FileSystem, path: string, seen: Set<string>): string[] {
  if (!files.isFile(path) || seen.has(path)) return [];
  seen.add(path);
  const lines = files
    .readText(path)
    .split('\n')
    .map((line) => line.trim());
  return lines.flatMap((line) => {
    if (!/^include(optional)?\s/i.test(line)) return /^(#|$)/.test(line) ? [] : [line];
    return globFiles(absolute(valueOf(line)), files, '/').flatMap((included) => linesOf(files, included, seen));
  });
}

/** Undefined: there is no such file. */
export function readHttpdSettings(files: FileSystem, path: string): HttpdSettings | undefined {
  if (!files.isFile(absolute(path))) return undefined;
  const lines = linesOf(files, absolute(path), new Set());
  const nameOf = (line: string): string => /^<?(\w*)/.exec(line)![1]!;
  const obeyed = new Set<string>();
  const values = (name: string): string[] => {
    obeyed.add(name);
    return lines.filter((line) => nameOf(line).toLowerCase() === name).map(valueOf);
  };
  return {
    ports: [...new Set(values('listen').map((target) => Number(target.split(':').pop())))],
    documentRoot: absolute(values('documentroot').at(-1) ?? 'htdocs').replace(/\/$/, ''),
    pidFile: absolute(values('pidfile').at(-1) ?? 'logs/httpd.pid'),
    hasServerName: values('servername').length > 0,
    ignored: [...new Set(lines.filter((line) => !STOCK.test(line)).map(nameOf))].filter(
      (name) => !obeyed.has(name.toLowerCase()),
    ),
  };
}
