// How a kubelet reads pull Secrets. The simulated kubelet and Why share it. models pkg/credentialprovider
import { repositoryOf } from './image-name.ts';

export interface RegistryLogin {
  /** A host, perhaps with a port and a path. */
  readonly server: string;
  readonly username: string;
  readonly password: string;
  /** The entry's `auth` replaced a different user name or password. */
  readonly isOverridden: boolean;
}

interface PullSecret {
  readonly type?: string | undefined;
  readonly data?: Readonly<Record<string, string>> | undefined;
}

const CONFIG_JSON = 'kubernetes.io/dockerconfigjson';
const DOCKER_HUB = 'index.docker.io';

export const isPullSecret = ({ type }: PullSecret): boolean =>
  type === CONFIG_JSON || type === 'kubernetes.io/dockercfg';

/** A Secret of another type has no logins. An `error` fails the pull, whatever the other Secrets hold. */
export function readPullSecret(secret: PullSecret): { logins: RegistryLogin[]; error?: string } {
  const encoded = secret.data?.[secret.type === CONFIG_JSON ? '.dockerconfigjson' : '.dockercfg'];
  if (!isPullSecret(secret) || !encoded) return { logins: [] };
  try {
    const config: unknown = JSON.parse(decoded(encoded));
    const entries = secret.type === CONFIG_JSON ? fieldOf(config, 'auths') : config;
    return { logins: Object.entries(entries ?? {}).map(([address, entry]) => loginOf(address, entry)) };
  } catch (error) {
    // The parser's own message quotes the text, which may be a password.
    return { logins: [], error: error instanceof SyntaxError ? 'invalid JSON' : (error as Error).message };
  }
}

/** The logins that the kubelet tries for an image, the most specific server first. */
export function loginsFor<Login extends RegistryLogin>(image: string, logins: readonly Login[]): Login[] {
  const repository = repositoryOf(image);
  const matching = logins.filter(({ server }) => covers(server, repository));
  if (matching.length === 0 && repository.startsWith('docker.io/'))
    return logins.filter(({ server }) => server === DOCKER_HUB);
  return matching.sort((a, b) => Number(a.server < b.server) - Number(a.server > b.server));
}

const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString();

/** Go reads JSON keys in any case. */
function fieldOf(object: unknown, name: string): unknown {
  return Object.entries(object ?? {}).findLast(([key]) => key.toLowerCase() === name)?.[1];
}

function loginOf(address: string, entry: unknown): RegistryLogin {
  const [username = '', password = '', auth] = ['username', 'password', 'auth'].map((name) => {
    const value = fieldOf(entry, name) ?? '';
    if (typeof value !== 'string') throw new Error(`the field ${name} is not a string`);
    return value;
  });
  const server = serverOf(address);
  if (!auth) return { server, username, password, isOverridden: false };
  const illegal = auth.search(/[^A-Za-z\d+/=\r\n]/);
  if (illegal >= 0) throw new Error(`illegal base64 data at input byte ${illegal}`);
  const [pair, name = '', word = ''] = /^([^:]*):(.*)$/s.exec(decoded(auth)) ?? [];
  if (!pair) throw new Error('unable to parse auth field, must be formatted as base64(username:password)');
  const isOverridden = password !== '' && pair !== `${username}:${password}`;
  return { server, username: name, password: word, isOverridden };
}

/** The scheme and the API's version, as in `https://index.docker.io/v1/`, do not count. */
function serverOf(address: string): string {
  return address
    .replace(/^https?:\/\//, '')
    .replace(/^([^/]*)\/v[12]\//, '$1/')
    .replace(/^([^/]*)\/$/, '$1');
}

function partsOf(address: string): { labels: string[]; port: string; path: string } {
  const [, host = '', port = '', path = ''] = /^([^/:]*)([^/]*)(.*)$/s.exec(address) ?? [];
  return { labels: host.split('.'), port, path };
}

function covers(server: string, repository: string): boolean {
  const pattern = partsOf(server);
  const { labels, port, path } = partsOf(repository);
  if (pattern.port !== port || pattern.labels.length !== labels.length) return false;
  return path.startsWith(pattern.path) && labels.every((label, index) => matchesStars(pattern.labels[index]!, label));
}

function matchesStars(pattern: string, label: string): boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return label === first;
  let position = first.length;
  for (const part of middle) {
    const found = label.indexOf(part, position);
    if (found < 0) return false;
    position = found + part.length;
  }
  return label.startsWith(first) && label.slice(position).endsWith(last);
}
