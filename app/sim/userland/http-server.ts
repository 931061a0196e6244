import type { Connection } from '../machinery/streams.ts';
import { isHandshake, readHello, serverHello } from '../network/tls.ts';
import { ProcessExit, type Process } from '../linux/processes/process.ts';
import { asLimit, NotSimulatedError, reportNotSimulated } from '../linux/processes/not-simulated.ts';
import { billSteps } from '../linux/processes/step-budget.ts';

const encoder = new TextEncoder();

/** A character for each byte. */
const binary = (chunk: Uint8Array): string => Buffer.from(chunk).toString('latin1');

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  readonly version: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  206: 'Partial Content',
  416: 'Requested Range Not Satisfiable',
  301: 'Moved Permanently',
  304: 'Not Modified',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  201: 'Created',
  204: 'No Content',
  302: 'Found',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  401: 'Unauthorized',
  418: "I'm a teapot",
  429: 'Too Many Requests',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** Who answers, and what a request costs it. */
export interface Work {
  readonly process: Process;
  readonly milliseconds: number;
  /** It serves one request on a connection. */
  readonly closes?: true;
  /** Only for those who speak TLS. */
  readonly tls?: true;
  /** Such as `1.3`; any if absent. */
  readonly tlsVersions?: readonly string[] | undefined;
  /** PEM, for the name that the client asks for. Without one, the server's certificate is not simulated. */
  readonly certificateFor?: (serverName: string | undefined) => string | undefined;
}

/** Reads what comes first and settles whether the connection is encrypted. Undefined: the two do not understand each other. */
async function openHttp(connection: Connection, work?: Work): Promise<string | undefined> {
  const tls = work?.tls === true;
  const first = await connection.input.read();
  if (!first) return undefined;
  if (isHandshake(first) !== tls) {
    connection.output.write(
      encoder.encode(
        tls
          ? 'HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n'
          : 'HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n',
      ),
    );
    return undefined;
  }
  if (!tls) return binary(first);
  const { serverName, rest } = readHello(first);
  const certificate = work.certificateFor?.(serverName) ?? '';
  connection.output.write(serverHello({ certificate, protocol: 'http/1.1', versions: work.tlsVersions }));
  return binary(rest);
}

const MAX_HEAD_BYTES = 1024 * 1024;
const MAX_BODY_BYTES = 16 * 1024 * 1024;
/** Ends the loop of a proxy that forwards to itself. */
const MAX_CONNECTIONS = 1_024;
const openConnections = new WeakMap<object, number>();

/** Serves HTTP/1.1 on one connection until the peer is done. `answer` may take virtual time. */
export async function serveHttp(
  connection: Connection,
  answer: (request: HttpRequest) => Promise<HttpResponse> | HttpResponse,
  work?: Work,
): Promise<void> {
  const server = work?.process ?? connection;
  const others = openConnections.get(server) ?? 0;
  openConnections.set(server, others + 1);
  try {
    if (others >= MAX_CONNECTIONS) throw new NotSimulatedError('limit', `serving over ${MAX_CONNECTIONS} connections`);
    await serveRequests(connection, answer, work);
  } catch (error) {
    const cause = asLimit(error);
    if (work && cause instanceof NotSimulatedError) reportNotSimulated(work.process, cause.notice);
    if (cause instanceof Error && !(cause instanceof ProcessExit)) {
      const body = `${cause.message}\n`;
      const head = `HTTP/1.1 500 Internal Server Error\r\nContent-Length: ${Buffer.byteLength(body)}`;
      connection.output.write(encoder.encode(`${head}\r\nConnection: close\r\n\r\n${body}`));
    }
    connection.close();
  } finally {
    openConnections.set(server, openConnections.get(server)! - 1);
  }
}

async function serveRequests(
  connection: Connection,
  answer: (request: HttpRequest) => Promise<HttpResponse> | HttpResponse,
  work?: Work,
): Promise<void> {
  const opening = await openHttp(connection, work);
  if (opening === undefined) return connection.close();
  let buffered = opening;
  for (;;) {
    while (!buffered.includes('\r\n\r\n')) {
      if (buffered.length > MAX_HEAD_BYTES) throw new NotSimulatedError('limit', 'a request header over 1 MiB');
      billSteps(buffered.length / 16);
      const chunk = await connection.input.read();
      if (!chunk) return connection.close();
      buffered += binary(chunk);
    }
    const end = buffered.indexOf('\r\n\r\n');
    const head = parseHead(Buffer.from(buffered.slice(0, end), 'latin1').toString());
    const length = Number(head.headers['content-length'] ?? 0);
    if (length < 0) return connection.close();
    if (length > MAX_BODY_BYTES) throw new NotSimulatedError('limit', 'a request body over 16 MiB');
    while (buffered.length < end + 4 + length) {
      const chunk = await connection.input.read();
      if (!chunk) break;
      buffered += binary(chunk);
    }
    const request = { ...head, body: new Uint8Array(Buffer.from(buffered.slice(end + 4, end + 4 + length), 'latin1')) };
    buffered = buffered.slice(end + 4 + length);
    const isProbe = request.headers['user-agent']?.startsWith('kube-probe');
    const noteStatus = isProbe ? undefined : connection.noteRequest?.(request.headers['host'], request.path);
    const waiting = work && work.process.compute(work.milliseconds);
    if (waiting) await waiting.catch(() => {});
    if (work?.process.ended) return connection.close();
    const response = await answer(request);
    noteStatus?.(response.status);
    const keepAlive =
      !work?.closes && request.version === 'HTTP/1.1' && request.headers['connection']?.toLowerCase() !== 'close';
    const { 'Content-Length': _, ...bare } = response.headers;
    const headers = {
      ...(response.status === 304 ? bare : { ...response.headers, 'Content-Length': String(response.body.length) }),
      Connection: keepAlive ? 'keep-alive' : 'close',
    };
    const answered = [
      `HTTP/1.1 ${response.status} ${REASONS[response.status] ?? ''}`,
      ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
      '',
      '',
    ].join('\r\n');
    connection.output.write(encoder.encode(answered));
    if (request.method !== 'HEAD') connection.output.write(response.body);
    if (!keepAlive) return connection.close();
  }
}

function parseHead(text: string): Omit<HttpRequest, 'body'> {
  const [first = '', ...lines] = text.split('\r\n');
  const [method = '', path = '/', version = 'HTTP/1.0'] = first.split(' ');
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon > 0) headers[line.slice(0, colon).trim().toLowerCase()] = line.slice(colon + 1).trim();
  }
  return { method, path, version, headers };
}

export interface FetchResult {
  readonly status: number;
  readonly statusText: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

/** One GET over a connection: what wget, curl and probes do. */
export async function fetchOver(
  connection: Connection,
  options: { host: string; path: string; method?: string; headers?: Readonly<Record<string, string>>; body?: string },
): Promise<FetchResult> {
  const headers = {
    Host: options.host,
    Connection: 'close',
    ...options.headers,
    ...(options.body === undefined ? {} : { 'Content-Length': String(options.body.length) }),
  };
  const head = [
    `${options.method ?? 'GET'} ${options.path} HTTP/1.1`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    '',
    '',
  ].join('\r\n');
  connection.output.write(encoder.encode(head + (options.body ?? '')));
  const chunks: Uint8Array[] = [];
  for await (const chunk of connection.input) chunks.push(chunk);
  const all = Buffer.concat(chunks);
  const end = all.indexOf('\r\n\r\n');
  if (end < 0) throw new Error('error getting response: Connection reset by peer');
  const [first = '', ...lines] = all.subarray(0, end).toString().split('\r\n');
  const [, status = '0', ...reason] = first.split(' ');
  const parsed = Object.fromEntries(
    lines.map((line) => [line.slice(0, line.indexOf(':')).toLowerCase(), line.slice(line.indexOf(':') + 1).trim()]),
  );
  return {
    status: Number(status),
    statusText: reason.join(' '),
    headers: parsed,
    body: new Uint8Array(all.subarray(end + 4)),
  };
}
