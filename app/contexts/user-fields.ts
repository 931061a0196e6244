// What kubectl reads from a kubeconfig's user and @kubernetes/client-node drops.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Cluster, KubeConfig, User } from '@kubernetes/client-node';
import { z } from 'zod';

const extraFields = z.object({
  tokenFile: z.string().nullish(),
  'as-uid': z.string().nullish(),
  'as-groups': z.array(z.string()).nullish(),
  'as-user-extra': z.record(z.string(), z.array(z.string())).nullish(),
});

const EXEC_EXTENSION = 'client.authentication.k8s.io/exec';

interface FullCluster extends Cluster {
  readonly execConfig?: unknown;
}

export interface Exec {
  readonly apiVersion?: string;
  readonly command?: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { name: string; value: string }[] | null;
  readonly installHint?: string | null;
  readonly provideClusterInfo?: boolean;
}

export interface FullUser extends User {
  readonly exec?: Exec | null;
  readonly extra?: z.infer<typeof extraFields>;
}

/** Adds the dropped fields from the parsed file, and resolves paths against the file's folder. */
export function completeUser(user: FullUser, kubeconfig: unknown, folder: string): FullUser {
  const { users } = kubeconfig as { users: ({ name?: string; user?: unknown } | null)[] };
  const parsed = extraFields.safeParse(users.find((entry) => entry?.name === user.name)?.user ?? {});
  if (!parsed.success)
    throw new Error(`${parsed.error.issues[0]?.path.join('.')} of user ${user.name} has the wrong type`);
  const extra = parsed.data;
  extra.tokenFile &&= path.resolve(folder, extra.tokenFile);
  const command = user.exec?.command ?? '';
  // A bare name is looked up in PATH.
  if (path.basename(command) === command) return { ...user, extra };
  return { ...user, extra, exec: { ...user.exec, command: path.resolve(folder, command) } };
}

/** Call it for each request: a token file is rotated. */
export function extraHeaders({ extra = {}, token }: FullUser): Record<string, string | string[]> {
  const headers: Record<string, string | string[]> = {};
  try {
    if (extra.tokenFile) headers['Authorization'] = `Bearer ${readFileSync(extra.tokenFile, 'utf8').trim()}`;
  } catch (error) {
    if (!token) throw error;
  }
  if (extra['as-uid']) headers['Impersonate-Uid'] = extra['as-uid'];
  if (extra['as-groups']?.length) headers['Impersonate-Group'] = extra['as-groups'];
  for (const [key, values] of Object.entries(extra['as-user-extra'] ?? {}))
    headers[`Impersonate-Extra-${encodeURIComponent(key)}`] = values;
  return headers;
}

/** client-go runs no credential command for a user who has one of these. A certificate counts only with its key. */
export function hasStaticCredential(user: FullUser): boolean {
  const hasCertificate = (user.certData || user.certFile) && (user.keyData || user.keyFile);
  return Boolean(user.token || user.extra?.tokenFile || user.username || hasCertificate);
}

/** The current context's credential command, with KUBERNETES_EXEC_INFO in its environment. */
export function execOf(config: KubeConfig): Exec | undefined {
  const user: FullUser | null = config.getCurrentUser();
  if (!user?.exec || hasStaticCredential(user)) return undefined;
  const { apiVersion, provideClusterInfo } = user.exec;
  const cluster = provideClusterInfo ? clusterInfo(config.getCurrentCluster()!) : undefined;
  const value = JSON.stringify({ kind: 'ExecCredential', apiVersion, spec: { cluster, interactive: false } });
  return { ...user.exec, env: [...(user.exec.env ?? []), { name: 'KUBERNETES_EXEC_INFO', value }] };
}

/** Adds the cluster's settings for credential commands from the parsed file. */
export function completeCluster(cluster: Cluster, kubeconfig: unknown): FullCluster {
  type Entry = { name?: string; cluster?: { extensions?: { name?: string; extension?: unknown }[] | null } } | null;
  const entry = (kubeconfig as { clusters: Entry[] }).clusters.find((one) => one?.name === cluster.name);
  const execConfig = entry?.cluster?.extensions?.find(({ name }) => name === EXEC_EXTENSION)?.extension;
  return execConfig === undefined ? cluster : { ...cluster, execConfig };
}

function clusterInfo(cluster: FullCluster): object {
  return {
    server: cluster.server,
    'tls-server-name': cluster.tlsServerName,
    'insecure-skip-tls-verify': cluster.skipTLSVerify,
    'certificate-authority-data': cluster.caFile ? readFileSync(cluster.caFile, 'base64') : cluster.caData,
    'proxy-url': cluster.proxyUrl,
    config: cluster.execConfig,
  };
}
