import type { Agent } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { Cluster } from '@kubernetes/client-node';
import type { Reason } from './reasons.ts';

type Environment = Readonly<Record<string, string | undefined>>;
type SocksAgent = Agent & { readonly proxy: { host: string } };
type HttpAgent = Agent & { proxy: Pick<URL, 'protocol' | 'hostname' | 'port' | 'username' | 'password'> };

/** Go never sends these through a proxy. */
const LOOPBACK = ['localhost', '127.0.0.0/8', '::1'];
/** Behind a proxy, Orrery connects to nothing else, so these errors are about the proxy. */
const NOT_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH)$/;
/** The messages of the packages `socks` and `hpagent`, whose errors have no codes. */
const LOGIN_REFUSED = /^Socks5 Authentication failed|no accepted authentication type|^Bad response: 407/;
const TUNNEL_REFUSED = /^(?:Socks5 proxy rejected connection -|Bad response:) (\w+)|^Socket closed/;

/** The proxy that kubectl would take from HTTPS_PROXY and NO_PROXY for this server. */
export function proxyFor(server: string, environment: Environment): string | undefined {
  const proxy = environment['HTTPS_PROXY'] || environment['https_proxy'];
  if (!proxy || !URL.canParse(server)) return undefined;
  const { hostname, port } = new URL(server);
  const noProxy = environment['NO_PROXY'] || environment['no_proxy'] || '';
  const exceptions = [...LOOPBACK, ...noProxy.toLowerCase().split(',')];
  if (exceptions.some((entry) => covers(entry.trim(), withoutBrackets(hostname), port || '443'))) return undefined;
  return proxy.includes('://') ? proxy : `http://${proxy}`;
}

export function isProxyUrl(text: string): boolean {
  return /^(https?|socks(4a?|5h?)?):\/\/./i.test(text) && URL.canParse(text);
}

/** kubectl lets a `socks5` proxy resolve the server's name. The client library does so only for `socks5h`. */
export function withRemoteLookup(cluster: Cluster): Cluster {
  return cluster.proxyUrl ? { ...cluster, proxyUrl: cluster.proxyUrl.replace(/^socks5h?:/i, 'socks5h:') } : cluster;
}

/** Corrects how the client library's proxy agents treat IP addresses. */
export function correctProxyAgent(agent: Agent, { server, tlsServerName, proxyUrl }: Cluster): void {
  if (!proxyUrl) return;
  const { hostname } = new URL(server);
  // For a server that is given by its address, they would check the certificate against another name.
  const name = tlsServerName || withoutBrackets(hostname);
  agent.options.checkServerIdentity = (_, certificate) => checkServerIdentity(name, certificate);
  if (proxyUrl.startsWith('socks')) correctSocksAgent(agent as SocksAgent);
  else correctHttpAgent(agent as HttpAgent, hostname);
}

/** It would look up a proxy's IPv6 address, with the brackets, as a name. */
function correctSocksAgent({ proxy }: SocksAgent): void {
  proxy.host = withoutBrackets(proxy.host);
}

/** It would do the same, and leave the brackets out of `CONNECT [::1]:6443`, where they are needed. */
function correctHttpAgent(agent: HttpAgent, serverHost: string): void {
  const { protocol, hostname, port, username, password } = agent.proxy;
  agent.proxy = { protocol, hostname: withoutBrackets(hostname), port, username, password };
  const connect = agent.createConnection.bind(agent);
  agent.createConnection = (options, callback) => connect({ ...options, host: serverHost }, callback);
}

/** Undefined unless a request failed at this proxy. It names the proxy without its credentials. */
export function proxyFailure(error: NodeJS.ErrnoException, proxyUrl: string | undefined): Reason | undefined {
  if (!proxyUrl) return undefined;
  const { protocol, host } = new URL(proxyUrl);
  const proxy = `the proxy ${protocol}//${host}`;
  if (LOGIN_REFUSED.test(error.message))
    return [`${proxy} wants a valid user name and password`, 'Check them in proxy-url or HTTPS_PROXY.'];
  const refusal = TUNNEL_REFUSED.exec(error.message);
  if (refusal) {
    const answer = refusal[1] ? ` (${refusal[1]})` : '';
    return [`${proxy} did not connect to it${answer}`, 'Check that the proxy can reach that server, and may.'];
  }
  const isFromSocksClient = 'options' in error;
  if (!isFromSocksClient && !NOT_CONNECTED.test(error.code ?? '')) return undefined;
  return [`${proxy} does not answer`, 'Start the proxy or its tunnel, or correct proxy-url or HTTPS_PROXY.'];
}

function covers(entry: string, host: string, port: string): boolean {
  if (entry === '*' || entry === host) return true;
  if (entry.includes('/')) return isInSubnet(host, entry);
  const [, name = entry, entryPort = port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (name === '' || entryPort !== port) return false;
  const domain = withoutBrackets(name).replace(/^\*\./, '.');
  return host === domain || host.endsWith(domain.startsWith('.') ? domain : `.${domain}`);
}

function isInSubnet(host: string, cidr: string): boolean {
  const [, network = '', prefix] = /^(.*)\/(\d+)$/.exec(cidr) ?? [];
  const version = isIP(network);
  if (version === 0 || version !== isIP(host) || Number(prefix) > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const subnet = new BlockList();
  subnet.addSubnet(network, Number(prefix), family);
  return subnet.check(host, family);
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, '$1');
}
