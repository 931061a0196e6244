// The files that nginx writes, where its configuration puts them.
import { FileError } from '../linux/filesystem/errors.ts';
import type { Process } from '../linux/processes/process.ts';
import { blocksOf, setting, type Directive } from './nginx-config.ts';
import type { WorkerUser } from './nginx-user.ts';

const ERRORS: Readonly<Record<string, string>> = {
  EACCES: '13: Permission denied',
  EPERM: '1: Operation not permitted',
  EROFS: '30: Read-only file system',
  ENOENT: '2: No such file or directory',
};

/** The directives that name a folder for bodies on their way, and where the image's nginx has each by default. */
const TEMPORARY_FOLDERS: Readonly<Record<string, string>> = {
  client_body_temp_path: '/var/cache/nginx/client_temp',
  proxy_temp_path: '/var/cache/nginx/proxy_temp',
  fastcgi_temp_path: '/var/cache/nginx/fastcgi_temp',
  uwsgi_temp_path: '/var/cache/nginx/uwsgi_temp',
  scgi_temp_path: '/var/cache/nginx/scgi_temp',
};
const LOGS = { access_log: '/var/log/nginx/access.log', error_log: '/var/log/nginx/error.log' };
/** Targets of a log that are no file. */
const NO_FILE = /^(off$|stderr$|syslog:|memory:)|\$/;
const STREAM = /^\/dev\/std(out|err)$|^\/proc\/(self|1)\/fd\/[12]$/;

export const absolutePath = (path: string): string => (path.startsWith('/') ? path : `/etc/nginx/${path}`);

/** @returns nginx's words for a system call that failed */
function attempt(call: string, work: () => void): string | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return `${call} failed (${ERRORS[error.code] ?? error.message})`;
  }
}

const everyDirective = (directives: readonly Directive[]): Directive[] =>
  directives.flatMap((directive) => [directive, ...everyDirective(directive.block ?? [])]);

/** Those that are written come first. A default is needed only by a server that has no other. */
function temporaryFolders(configuration: readonly Directive[]): string[] {
  const http = blocksOf('http', configuration).flat();
  const written = everyDirective(http).filter(({ name }) => Object.hasOwn(TEMPORARY_FOLDERS, name));
  const defaults = Object.entries(TEMPORARY_FOLDERS).filter(([name]) =>
    blocksOf('server', http).some((server) => !setting(name, server, http)),
  );
  return [...written.map(({ args }) => absolutePath(args[0] ?? '')), ...defaults.map(([, path]) => path)];
}

/** Makes the workers' folders, and opens the logs. @returns what went wrong. models ngx_create_paths, ngx_init_cycle */
export function prepareFiles(
  process: Process,
  configuration: readonly Directive[],
  { id }: WorkerUser,
): string | undefined {
  const { files, user } = process.world;
  for (const path of temporaryFolders(configuration)) {
    const failure =
      attempt(`mkdir() "${path}"`, () => {
        if (!files.exists(path)) files.makeDirectory(path, 0o700);
      }) ??
      attempt(`chown("${path}", ${id})`, () => {
        if (user.uid === 0 && files.stat(path).uid !== id) files.changeOwner(path, id, undefined);
      });
    if (failure) return failure;
  }
  for (const {
    name,
    args: [target = ''],
  } of everyDirective(configuration)) {
    if (!Object.hasOwn(LOGS, name) || NO_FILE.test(target) || streamAt(process, absolutePath(target))) continue;
    const path = absolutePath(target);
    const failure = attempt(`open() "${path}"`, () => files.write(path, '', true));
    if (failure) return failure;
  }
  return undefined;
}

export const pidFileOf = (configuration: readonly Directive[]): string =>
  absolutePath(setting('pid', configuration)?.[0] ?? '/run/nginx.pid');

/** @returns what went wrong. models ngx_create_pidfile */
export const writePidFile = (process: Process, path: string): string | undefined =>
  attempt(`open() "${path}"`, () => process.world.files.write(path, `${process.pid}\n`));

/** The image links its logs to the container's output. A volume at /var/log/nginx hides those links. */
function streamAt({ world: { files } }: Process, path: string): string | undefined {
  return STREAM.test(path) ? path : STREAM.exec(linkAt(files, path))?.[0];
}

function linkAt(files: Process['world']['files'], path: string): string {
  try {
    return files.readLink(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return path;
  }
}

/** @param levels the directives around the event, from the inside out */
export function writeLog(
  process: Process,
  log: keyof typeof LOGS,
  levels: readonly (readonly Directive[] | undefined)[],
  text: string,
): void {
  const target = setting(log, ...levels)?.[0] ?? LOGS[log];
  if (target === 'off') return;
  const stream = NO_FILE.test(target) ? '/dev/stderr' : streamAt(process, absolutePath(target));
  // As in nginx, a log that cannot be written does not fail the request.
  if (stream === undefined) attempt('write()', () => process.world.files.write(absolutePath(target), text, true));
  else if (/(out|1)$/.test(stream)) process.print(text);
  else process.error(text);
}
