import { isAddress } from '../../network/network.ts';

/** No HTTP client knows this scheme, so a request fails before any connection is made. */
const NO_CONNECTION = 'unreachable';
const DEFAULT_SERVER = 'http://localhost:8080';

export interface ServerRoute {
  /** What the real program is given. */
  readonly url: string;
  /** Puts the node's view of the server into the program's messages. */
  reword(text: string): string;
}

/**
 * The real program reaches this cluster or nothing.
 * @param wanted the server that the node's kubeconfig or a flag names
 * @param endpoints each `host:port` at which this node finds the API server
 * @param realUrl where an endpoint is on the learner's computer; undefined while this node cannot reach its machine
 */
export function routeTo(
  wanted: string | undefined,
  endpoints: readonly string[],
  realUrl: (endpoint: string) => string | undefined,
): ServerRoute {
  const text = wanted ?? DEFAULT_SERVER;
  const full = text.includes('://') ? text : `https://${text}`;
  const { protocol, hostname, host, port } = new URL(URL.canParse(full) ? full : 'https://invalid');
  const endpoint = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`;
  const isCluster = protocol === 'https:' && endpoints.includes(endpoint);
  const cluster = isCluster ? realUrl(endpoint) : undefined;
  if (cluster !== undefined)
    return { url: cluster, reword: (message) => message.replaceAll(new URL(cluster).host, host) };
  const isKnownHost =
    isAddress(hostname) || hostname === 'localhost' || endpoints.some((known) => known.startsWith(`${hostname}:`));
  const cause = isKnownHost
    ? `dial tcp ${endpoint.replace('localhost', '127.0.0.1')}: ${isCluster ? 'i/o timeout' : 'connect: connection refused'}`
    : `dial tcp: lookup ${hostname}: no such host`;
  const summary =
    isKnownHost && !isCluster
      ? `The connection to the server ${host} was refused - did you specify the right host or port?`
      : `Unable to connect to the server: ${cause}`;
  const unsupported = `unsupported protocol scheme "${NO_CONNECTION}"`;
  return {
    url: `${NO_CONNECTION}://server`,
    reword: (message) =>
      message
        .replaceAll(`Unable to connect to the server: ${unsupported}`, summary)
        .replaceAll(unsupported, cause)
        .replaceAll(unsupported.replaceAll('"', '\\"'), cause)
        .replaceAll(`${NO_CONNECTION}://server`, `${protocol}//${host}`),
  };
}
