import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { KubeConfig } from '@kubernetes/client-node';
import { OrreryError } from '../base/errors/index.ts';
import { defaultKubeconfig } from '../base/files/default-kubeconfig.ts';
import { readYaml } from '../base/yaml/read-yaml.ts';
import { isProxyUrl, proxyFor } from './proxy.ts';
import { completeCluster, completeUser, hasStaticCredential, type FullUser } from './user-fields.ts';

/** A context of the user's kubeconfig, without any secret. */
export interface UserContext {
  readonly name: string;
  readonly cluster: string;
  readonly server: string;
  readonly user: string;
  readonly isCurrent: boolean;
  /** How the user proves who he is. */
  readonly authentication: 'certificate' | 'token' | 'command' | 'password' | 'none';
  /** Why it cannot be used, one sentence. */
  readonly problem?: string;
}

/** The files that kubectl would read: $KUBECONFIG, otherwise ~/.kube/config. */
export function kubeconfigFiles(environment: Readonly<Record<string, string | undefined>>): string[] {
  const named = environment['KUBECONFIG']?.split(path.delimiter).filter((file) => file !== '') ?? [];
  return named.length > 0 ? named : [defaultKubeconfig(environment, process.platform)];
}

/**
 * The user's kubeconfig, merged as kubectl merges: who is named first wins. No file at all is an empty one.
 *
 * @throws `kubeconfig-damaged` with the file's name
 */
export function readKubeconfig(environment: Readonly<Record<string, string | undefined>>): KubeConfig {
  const merged = new KubeConfig();
  merged.loadFromOptions({ clusters: [], users: [], contexts: [] });
  for (const file of kubeconfigFiles(environment)) {
    if (!existsSync(file)) continue;
    const one = new KubeConfig();
    try {
      const { value = {} } = readYaml(readFileSync(file));
      if (typeof value !== 'object' || Array.isArray(value)) throw new Error('it is not a YAML mapping');
      // What one entry lacks is told of that entry; it does not hide the others.
      one.loadFromString(JSON.stringify(value), { onInvalidEntry: 'filter' });
      const folder = path.dirname(path.resolve(file));
      one.makePathsAbsolute(folder);
      one.users = one.users.map((user) => completeUser(user, value, folder));
      one.clusters = one.clusters.map((cluster) => {
        const proxyUrl = cluster.proxyUrl || proxyFor(cluster.server, environment);
        return completeCluster(proxyUrl ? { ...cluster, proxyUrl } : cluster, value);
      });
    } catch (error) {
      throw new OrreryError(
        'kubeconfig-damaged',
        `${file} cannot be read as a kubeconfig: ${error instanceof Error ? error.message.split('\n')[0] : String(error)}`,
        { remedy: 'Run kubectl config view for details.', cause: error },
      );
    }
    for (const cluster of one.clusters) if (!merged.getCluster(cluster.name)) merged.addCluster(cluster);
    for (const user of one.users) if (!merged.getUser(user.name)) merged.addUser(user);
    for (const context of one.contexts) if (!merged.getContextObject(context.name)) merged.addContext(context);
    if (!merged.currentContext) merged.setCurrentContext(one.currentContext);
  }
  return merged;
}

export function listContexts(config: KubeConfig): UserContext[] {
  return config.contexts.map(({ name, cluster, user }) => {
    const server = config.getCluster(cluster)?.server ?? '';
    const problem = problemOf(config, cluster, user, server);
    return {
      name,
      cluster,
      server,
      user,
      isCurrent: name === config.currentContext,
      authentication: authenticationOf(config, user),
      ...(problem ? { problem } : {}),
    };
  });
}

function problemOf(config: KubeConfig, cluster: string, user: string, server: string): string | undefined {
  if (!config.getCluster(cluster)) return `The cluster ${cluster} is not in the kubeconfig.`;
  if (!config.getUser(user)) return `The user ${user} is not in the kubeconfig.`;
  const { proxyUrl } = config.getCluster(cluster)!;
  if (proxyUrl && !isProxyUrl(proxyUrl)) return 'Its proxy-url, or HTTPS_PROXY, is not an http, https or socks5 URL.';
  return server.startsWith('https://') ? undefined : `Its server ${server || '(none)'} does not use HTTPS.`;
}

function authenticationOf(config: KubeConfig, name: string): UserContext['authentication'] {
  const user: FullUser | null = config.getUser(name);
  if (user?.authProvider || (user?.exec && !hasStaticCredential(user))) return 'command';
  if (user?.certData ?? user?.certFile) return 'certificate';
  if (user?.token ?? user?.extra?.tokenFile) return 'token';
  return user?.username ? 'password' : 'none';
}

/** The one context and what belongs to it, as a kubeconfig of its own. */
export function only(config: KubeConfig, name: string): KubeConfig {
  const context = config.getContextObject(name);
  const cluster = context && config.getCluster(context.cluster);
  const user = context && config.getUser(context.user);
  if (!context)
    throw new OrreryError('no-context', `There is no context ${name} in the kubeconfig.`, {
      remedy: 'kubectl config get-contexts lists them.',
    });
  const problem = problemOf(config, context.cluster, context.user, cluster?.server ?? '');
  if (problem || !cluster || !user)
    throw new OrreryError('context-incomplete', `The context ${name} cannot be used. ${problem}`, {
      remedy: 'Fix it with kubectl config.',
    });
  const alone = new KubeConfig();
  alone.loadFromOptions({ clusters: [cluster], users: [user], contexts: [context], currentContext: name });
  return alone;
}

/** A kubeconfig of the same context by another server, which needs no credentials. */
export function through(server: string, config: KubeConfig): string {
  const { name, namespace } = config.getContextObject(config.currentContext)!;
  const other = new KubeConfig();
  other.loadFromOptions({
    clusters: [{ name, server }],
    users: [{ name }],
    contexts: [{ name, cluster: name, user: name, ...(namespace ? { namespace } : {}) }],
    currentContext: name,
  });
  return other.exportConfig();
}

/** The same server, for requests that bring their own credentials. */
export function withoutCredentials({ clusters, contexts, currentContext, users }: KubeConfig): KubeConfig {
  const copy = new KubeConfig();
  copy.loadFromOptions({ clusters, contexts, currentContext, users: users.map(({ name }) => ({ name })) });
  return copy;
}

/** PEM. Undefined if the kubeconfig names none, or its file is missing, which the first request reports. */
export function authorityOf(config: KubeConfig): string | undefined {
  const { caFile, caData } = config.getCurrentCluster()!;
  if (caFile) return existsSync(caFile) ? readFileSync(caFile, 'utf8') : undefined;
  return caData ? Buffer.from(caData, 'base64').toString('utf8') : undefined;
}
