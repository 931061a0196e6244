import { BoundedRegExp } from '../userland/patterns/bounded-regexp.ts';
import type { Server } from './nginx-config.ts';

/** How well a `server_name` fits: exact, then the longest `*.name`, the longest `name.*`, and a pattern. 0: not at all. */
function fitOf(written: string, host: string): number {
  if (written.startsWith('~')) return Number(new BoundedRegExp(written.slice(1), 'i').test(host));
  const name = written.toLowerCase();
  // A host name has at most 253 characters, so a length never outweighs the kind.
  if (name === host) return 3_000;
  const suffix = /^\*?(\..+)/.exec(name)?.[1];
  if (suffix && (host.endsWith(suffix) || name === `.${host}`)) return 2_000 + suffix.length;
  return name.endsWith('.*') && host.startsWith(name.slice(0, -1)) ? 1_000 + name.length : 0;
}

/** The server that answers for a host name on a port, and whose certificate is shown. models ngx_http_find_virtual_server */
export function serverFor(servers: readonly Server[], port: number, host = ''): Server | undefined {
  const onPort = servers.filter(({ listens }) => listens.some((listen) => listen.port === port));
  let best =
    onPort.find(({ listens }) => listens.some((listen) => listen.port === port && listen.isDefault)) ?? onPort[0];
  let bestFit = 0;
  for (const server of host === '' ? [] : onPort)
    for (const name of server.names) {
      const fit = fitOf(name, host.toLowerCase());
      if (fit > bestFit) [best, bestFit] = [server, fit];
    }
  return best;
}
