import type { Directive } from './nginx-config.ts';

export const ANY_ADDRESS = '0.0.0.0';

/** One `listen` directive. */
export interface Listen {
  /** The IPv4 address. Undefined for IPv6 and Unix sockets, which no client of the simulated network can reach. */
  readonly address: string | undefined;
  readonly port: number;
  readonly isTls: boolean;
  readonly isDefault: boolean;
  /** As nginx names it in errors: `0.0.0.0:80`, `[::]:80`. */
  readonly shown: string;
}

/** The sockets of a server block. A host name other than localhost is taken for the Pod's own. models ngx_parse_url */
export function listensOf(block: readonly Directive[]): Listen[] {
  const written = block.filter(({ name }) => name === 'listen').map(({ args }) => args);
  return (written.length > 0 ? written : [['80']]).map(([target = '80', ...options]) => {
    const digits = /(?:^|:)(\d+)$/.exec(target);
    const host = target.slice(0, digits?.index);
    const port = Number(digits?.[1] ?? 80);
    const isTls = options.includes('ssl');
    const isDefault = options.includes('default_server') || options.includes('default');
    if (host.startsWith('[') || host.startsWith('unix:')) {
      const acceptsIpv4 = host === '[::]' && options.includes('ipv6only=off');
      return {
        address: acceptsIpv4 ? ANY_ADDRESS : undefined,
        port,
        isTls,
        isDefault: isDefault && acceptsIpv4,
        shown: target,
      };
    }
    const address = host === 'localhost' ? '127.0.0.1' : /^[\d.]+$/.test(host) ? host : ANY_ADDRESS;
    return { address, port, isTls, isDefault, shown: `${address}:${port}` };
  });
}

/** What to bind: one socket on all addresses also serves the single addresses of its port. */
export function socketsFor(listens: readonly Listen[]): Map<string, Listen> {
  const openToAll = new Set(listens.filter(({ address }) => address === ANY_ADDRESS).map(({ port }) => port));
  return new Map(
    listens
      .filter(({ address, port }) => address === ANY_ADDRESS || (address !== undefined && !openToAll.has(port)))
      .map((listen) => [`${listen.address}:${listen.port}`, listen]),
  );
}
