import path from 'node:path';
import { readKubeconfig, serverIn, type Kubeconfig } from './kubeconfig.ts';

/** What chooses a command's cluster. An empty value chooses nothing. */
export interface Destination {
  readonly cwd: string;
  /** One file, or a list as in KUBECONFIG. */
  readonly kubeconfig: string;
  readonly context?: string | undefined;
  readonly cluster?: string | undefined;
  readonly server?: string | undefined;
}

export interface Lab {
  readonly kubeconfig: string;
  readonly server: string | undefined;
  /** The workspace's files. */
  readonly folder: string;
}

/** No host has such a name, so chapters use it in their sample kubeconfigs. */
const SAMPLE_SERVER = /^https:\/\/[\w.-]+\.invalid$/;

/** The server, context or kubeconfig that a command uses instead of the lab's. What cannot be read counts as another. */
export function otherClusterOf(destination: Destination, lab: Lab): string | undefined {
  const { cwd, kubeconfig, cluster, server } = destination;
  if (server) return server === lab.server ? undefined : server;
  const files = kubeconfig.split(path.delimiter).flatMap((file) => (file ? path.resolve(cwd, file) : []));
  const configs = files.flatMap((file) => readKubeconfig(file) ?? []);
  if (configs.length === 0) return kubeconfig === lab.kubeconfig ? undefined : kubeconfig;

  const config = merged(configs);
  const context = destination.context || config['current-context'];
  const isInWorkspace = files.every((file) => file.startsWith(lab.folder + path.sep));
  const isHarmless = (one?: string | null): boolean =>
    !!one && (one === lab.server || (isInWorkspace && SAMPLE_SERVER.test(one)));
  if (cluster || config.contexts?.some(({ name }) => name === context))
    return isHarmless(serverIn(config, context, cluster)) ? undefined : cluster || context || kubeconfig;
  // Without a context no cluster is reached, but `kubectl config view` shows them all.
  const servers = config.clusters?.map((one) => one.cluster?.server) ?? [];
  return servers.length > 0 && servers.every(isHarmless) ? undefined : kubeconfig;
}

/** As in kubectl, the first file that sets something wins. */
const merged = (configs: readonly Kubeconfig[]): Kubeconfig => ({
  'current-context': configs.map((config) => config['current-context']).find(Boolean),
  contexts: configs.flatMap(({ contexts }) => contexts ?? []),
  clusters: configs.flatMap(({ clusters }) => clusters ?? []),
});
