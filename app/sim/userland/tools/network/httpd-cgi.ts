import { parentOf } from '../../../linux/filesystem/filesystem.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { BytePipe, type Connection } from '../../../machinery/streams.ts';
import type { HttpRequest, HttpResponse } from '../../http-server.ts';

export const CGI_FOLDER = '/cgi-bin/';
const INDEX_SCRIPT = `${CGI_FOLDER}index.cgi`;
/** CPU time of two forks and the start of an interpreter. */
const START_MS = 5;
const MAX_OUTPUT_BYTES = 1024 * 1024;

interface Script {
  /** Its path in a URL, and what follows that. */
  readonly name: string;
  readonly pathInfo: string;
  readonly file: string;
}

/** The script that serves a path: one in /cgi-bin, or index.cgi for any folder without an index page. */
export function scriptFor({ world: { files } }: Process, home: string, path: string): Script | undefined {
  if (!path.startsWith(CGI_FOLDER)) {
    const isIndex = path.endsWith('/') && !files.exists(`${home}${path}index.html`);
    const file = home + INDEX_SCRIPT;
    return isIndex && files.isFile(file) && files.may(file, 1) ? { name: INDEX_SCRIPT, pathInfo: '', file } : undefined;
  }
  let name = '';
  for (const part of path.split('/').slice(1)) {
    name += `/${part}`;
    if (!files.isDirectory(home + name)) break;
  }
  return { name, pathInfo: path.slice(name.length), file: home + name };
}

/** @throws CommandNotFound */
export async function runScript(
  server: Process,
  script: Script,
  request: HttpRequest,
  connection: Connection,
): Promise<HttpResponse> {
  await server.compute(START_MS);
  const [stdin, stdout] = [new BytePipe(), new BytePipe()];
  stdin.write(request.body);
  stdin.end();
  const child = server.world.spawn([script.file], {
    env: { ...server.env, ...variablesOf(script, request, connection) },
    cwd: parentOf(script.file),
    stdin,
    stdout,
    stderr: server.stderr,
    parent: server,
    byExecv: true,
    capture: connection.capture,
  });
  void child.exited.then(() => stdout.end());
  let output = '';
  for await (const chunk of stdout) {
    output += Buffer.from(chunk).toString('latin1');
    if (output.length > MAX_OUTPUT_BYTES) throw new NotSimulatedError('limit', 'a CGI response over 1 MiB');
  }
  const blankLine = /(^|\n)\r?\n/.exec(output);
  // Without the end of a header, the client gets no response that it can read.
  if (!blankLine) connection.close();
  const headEnd = blankLine ? blankLine.index + blankLine[0].length : 0;
  return responseOf(output.slice(0, headEnd), output.slice(headEnd));
}

function variablesOf(script: Script, request: HttpRequest, { remoteAddress }: Connection): Record<string, string> {
  const [address = '', port = ''] = remoteAddress.split(':');
  const headers = Object.entries(request.headers).map(([header, value]): [string, string] => {
    const name = header.toUpperCase().replaceAll(/\W/g, '_');
    return [/^CONTENT_(TYPE|LENGTH)$/.test(name) ? name : `HTTP_${name}`, value];
  });
  return {
    ...Object.fromEntries(headers),
    GATEWAY_INTERFACE: 'CGI/1.1',
    PATH_INFO: script.pathInfo,
    QUERY_STRING: request.path.split('?').slice(1).join('?'),
    REMOTE_ADDR: `[::ffff:${address}]`,
    REMOTE_PORT: port,
    REQUEST_METHOD: request.method,
    REQUEST_URI: request.path,
    SCRIPT_FILENAME: script.file,
    SCRIPT_NAME: script.name,
    SERVER_PROTOCOL: 'HTTP/1.1',
  };
}

/** BusyBox reads a status only from the first line. */
function responseOf(head: string, body: string): HttpResponse {
  const status = /^(?:Status:|HTTP\/1\.[01]) (\d{3})/.exec(head)?.[1];
  const lines = head.split(/\r?\n/).slice(status ? 1 : 0);
  const headers = lines.flatMap((line): [string, string][] => {
    const [, name, value = ''] = /^([\w-]+): *(.*)/.exec(line) ?? [];
    return name ? [[name, value]] : [];
  });
  return { status: Number(status ?? 200), headers: Object.fromEntries(headers), body: Buffer.from(body, 'latin1') };
}
