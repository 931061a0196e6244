// proxy_pass. models ngx_http_proxy_module, ngx_http_upstream
import type { Process } from '../linux/processes/process.ts';
import type { Capture } from '../machinery/capture.ts';
import { NoAnswer, type HttpExchange } from '../machinery/network/http-client.ts';
import { DialError } from '../network/network.ts';
import { slashDate } from '../userland/dates.ts';
import type { HttpRequest } from '../userland/http-server.ts';
import { setting, type Location, type Server } from './nginx-config.ts';
import { writeLog } from './nginx-files.ts';
import { connectionHeader, durationMs, Upstream, UpstreamTimeout } from './nginx-upstream.ts';

/** They concern one connection, or nginx writes its own. */
const NOT_SENT_ON = /^(host|connection|keep-alive|transfer-encoding|te|expect|upgrade|content-length)$|_/;
const NOT_SENT_BACK = /^(date|server|connection|keep-alive|transfer-encoding|content-length|content-type|x-accel-.*)$/i;
const CONNECT_ERRORS: Readonly<Record<string, string>> = {
  EHOSTUNREACH: '113: No route to host',
  ENETUNREACH: '101: Network is unreachable',
};

export interface Proxied {
  readonly status: number;
  readonly type: string;
  readonly body: Uint8Array;
  readonly headers: Readonly<Record<string, string>>;
}

/** The server that reads a request has its names in lower case. */
const capitalized = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());

function failureOf(error: unknown): { status: number; text: string; wasSent: boolean } {
  const wasSent = error instanceof NoAnswer || (error instanceof UpstreamTimeout && error.wasSent);
  const step = wasSent ? 'reading response header from upstream' : 'connecting to upstream';
  if (error instanceof UpstreamTimeout || (error instanceof DialError && error.code === 'ETIMEDOUT'))
    return { status: 504, text: `upstream timed out (110: Connection timed out) while ${step}`, wasSent };
  if (error instanceof NoAnswer)
    return { status: 502, text: `upstream prematurely closed connection while ${step}`, wasSent };
  if (!(error instanceof DialError)) throw error;
  const cause = CONNECT_ERRORS[error.code] ?? '111: Connection refused';
  return { status: 502, text: `connect() failed (${cause}) while ${step}`, wasSent };
}

function passedBack({ status, body, headers }: HttpExchange): Proxied {
  const type = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  return { status, body, type, headers: Object.fromEntries(headers.filter(([name]) => !NOT_SENT_BACK.test(name))) };
}

/** Tries each server of the upstream until one answers. @returns its answer, or the status of nginx's own error page */
export async function proxied(
  process: Process,
  { upstreams, names, directives }: Server,
  location: Location,
  request: HttpRequest,
  { client, capture }: { readonly client: string; readonly capture: Capture | undefined },
): Promise<Proxied | number> {
  const { network, clock } = process.world;
  const levels = [location.directives, directives];
  const url = setting('proxy_pass', location.directives)![0]!;
  const [, scheme = 'http', authority = '', base = ''] = /^(https?):\/\/([^/]+)(.*)$/.exec(url) ?? [];
  const path = base === '' ? request.path : `${base}${request.path.slice(location.path.length)}`;
  const { method, body } = request;
  const headers: [string, string][] = [
    ['Host', authority.replace(/:80$/, '')],
    ['Connection', connectionHeader(...levels)],
    ...Object.entries(request.headers)
      .filter(([name]) => !NOT_SENT_ON.test(name))
      .map(([name, value]): [string, string] => [capitalized(name), value]),
  ];
  if (body.length > 0) headers.push(['Content-Length', String(body.length)]);
  const timeouts = {
    connectMs: durationMs(setting('proxy_connect_timeout', ...levels)?.[0]),
    readMs: durationMs(setting('proxy_read_timeout', ...levels)?.[0]),
  };
  const group = upstreams.get(authority) ?? new Upstream([]);
  let status = 502;
  for (const server of group.inTurn() ?? [authority]) {
    const [host = '', port = '80'] = server.split(':');
    const [address = host] = await network.resolve(host).catch(() => []);
    try {
      const peer = { address, port: Number(port), capture, ...timeouts };
      return passedBack(await group.send(process, peer, { method, path, headers, ...(body.length > 0 && { body }) }));
    } catch (error) {
      const failure = failureOf(error);
      status = failure.status;
      const about = `client: ${client}, server: ${names[0] ?? ''}, request: "${method} ${request.path} ${request.version}", upstream: "${scheme}://${address}:${port}${path}", host: "${request.headers['host'] ?? ''}"`;
      writeLog(process, 'error_log', levels, `${slashDate(clock.now())} [error] 29#29: *1 ${failure.text}, ${about}\n`);
      // A request that changes something is not sent twice.
      if (failure.wasSent && ['POST', 'PATCH', 'LOCK'].includes(method)) break;
    }
  }
  return status;
}
