import { httpDate } from '../../dates.ts';
import { serveHttp, type HttpRequest, type HttpResponse } from '../../http-server.ts';
import { CommandNotFound, type Process } from '../../../linux/processes/process.ts';
import { resolvePath } from '../input.ts';
import { tool } from '../options.ts';
import { CGI_FOLDER, runScript, scriptFor } from './httpd-cgi.ts';

const TYPES: Readonly<Record<string, string>> = {
  htm: 'text/html',
  html: 'text/html',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  png: 'image/png',
  svg: 'image/svg+xml',
  css: 'text/css',
  js: 'application/javascript',
  txt: 'text/plain',
  h: 'text/plain',
  c: 'text/plain',
  cc: 'text/plain',
  cpp: 'text/plain',
};
const encoder = new TextEncoder();
const REQUEST_MS = 0.3;
/** The simulated network has no IPv6. */
const KNOWN_HOSTS = new Map([
  ['', '0.0.0.0'],
  ['[::]', '0.0.0.0'],
  ['[::1]', '127.0.0.1'],
  ['localhost', '127.0.0.1'],
]);
const withPort = (place: string): string => (/(^|:)\d+$/.test(place) ? place : `${place}:80`);

/** `httpd [-f] [-v] [-p [IP:]PORT] [-h HOME]`: files and CGI scripts of a folder. models busybox networking/httpd.c, without passwords */
export const httpd = tool(
  'fvp:h:',
  async (process, given) => {
    const home = resolvePath(process, given.value('h') ?? '.');
    const { progress } = process;
    if (!progress.state() && !process.world.files.isDirectory(home))
      return (process.error(`httpd: can't change directory to '${given.value('h')}': No such file or directory\n`), 1);
    const [, host = '', digits] = /^(?:(.*):)?(\d+)$/.exec(withPort(given.value('p') ?? '80')) ?? [];
    const port = Number(digits);
    const address =
      KNOWN_HOSTS.get(host) ??
      (/^[\d.]+$/.test(host) ? host : (await process.world.network.resolve(host).catch(() => []))[0]);
    if (address === undefined) return (process.error(`httpd: bad address '${given.value('p')}'\n`), 1);
    if (!/^(0\.0\.0\.0$|127\.)/.test(address) && !process.world.network.addresses.includes(address))
      return (process.error('httpd: bind: Cannot assign requested address\n'), 1);
    if (!given.flags.has('f')) {
      // Without -f a child goes on alone.
      const { world, env, cwd, stdin, stdout, stderr } = process;
      if (!progress.state())
        world.spawn(['/bin/httpd', '-f', ...process.argv.slice(1)], {
          env,
          cwd,
          stdin,
          stdout,
          stderr,
          background: true,
        });
      progress.save('forked');
      await process.sleep(1);
      return 0;
    }
    const talks = !given.flags.has('v')
      ? 0
      : process.argv
          .filter((word) => /^-[a-z]+$/.test(word))
          .join('')
          .split('v').length - 1;
    let server: { close(): void };
    try {
      server = process.world.network.listen({ port, address, process: 'httpd' }, (connection) => {
        const tell = (words: string): void =>
          process.error(`[::ffff:${connection.remoteAddress.replace(':', ']:')}: ${words}\n`);
        const reply = async (request: HttpRequest): Promise<HttpResponse> => {
          if (talks > 1) tell(`url:${request.path.split('?')[0]}`);
          const asked = decodeURIComponent(request.path.split('?')[0]!);
          const isRefused = asked === CGI_FOLDER || asked.split('/').includes('..');
          const script = isRefused ? undefined : scriptFor(process, home, asked);
          try {
            if (script) return await runScript(process, script, request, connection);
          } catch (error) {
            if (!(error instanceof CommandNotFound)) throw error;
            const unrunnable = error.reason === 'format' ? 'Exec format error' : 'No such file or directory';
            const reason = error.isDenied ? 'Permission denied' : unrunnable;
            if (talks > 0) tell(`can't execute '${error.command.split('/').pop()}': ${reason}`);
          }
          const response = answer(process, home, request);
          if (talks > 0) tell(`response:${response.status}`);
          return response;
        };
        void serveHttp(connection, reply, { process, milliseconds: REQUEST_MS, closes: true }).catch(() =>
          connection.close(),
        );
      });
    } catch {
      return (process.error('httpd: bind: Address already in use\n'), 1);
    }
    progress.save('serving');
    try {
      return await process.exited;
    } finally {
      server.close();
    }
  },
  {},
  {},
);

function answer({ world: { files, clock } }: Process, home: string, { method, path }: HttpRequest): HttpResponse {
  const general = { Date: httpDate(clock.now()) };
  const refuse = (
    status: number,
    title: string,
    text: string,
    headers: Readonly<Record<string, string>> = {},
  ): HttpResponse => ({
    status,
    headers: { ...general, 'Content-type': 'text/html', ...headers },
    body: encoder.encode(
      `<HTML><HEAD><TITLE>${status} ${title}</TITLE></HEAD>\n<BODY><H1>${status} ${title}</H1>\n${text}\n</BODY></HTML>\n`,
    ),
  });
  if (method !== 'GET' && method !== 'HEAD')
    return refuse(501, 'Not Implemented', 'The requested method is not recognized');
  const asked = decodeURIComponent(path.split('?')[0]!);
  if (asked.split('/').includes('..')) return refuse(400, 'Bad Request', 'Unsupported method');
  if (asked === CGI_FOLDER) return refuse(403, 'Forbidden', '');
  if (files.isDirectory(home + asked) && !asked.endsWith('/'))
    return refuse(302, 'Found', '', { Location: `${asked}/` });
  const file = `${home}${asked}${asked.endsWith('/') ? 'index.html' : ''}`;
  if (asked.startsWith(CGI_FOLDER) || !files.isFile(file) || !files.may(file, 4))
    return refuse(404, 'Not Found', 'The requested URL was not found');
  const type = TYPES[file.split('.').pop()!];
  return {
    status: 200,
    headers: {
      ...general,
      ...(type ? { 'Content-type': type } : {}),
      'Accept-Ranges': 'bytes',
      'Last-Modified': httpDate(files.stat(file).mtime),
    },
    body: files.read(file),
  };
}
