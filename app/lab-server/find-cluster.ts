import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { OrreryError } from '../base/errors/index.ts';
import { defaultKubeconfig } from '../base/files/default-kubeconfig.ts';
import { socketBesideKubeconfig } from '../cluster/access.ts';
import { prepareSocketFolder, socketForKey } from '../cluster/socket-paths.ts';
import { readYaml } from '../base/yaml/read-yaml.ts';

interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { readonly name: string; readonly context?: { readonly cluster?: string } }[];
  readonly clusters?: readonly { readonly name: string; readonly cluster?: Readonly<Record<string, string>> }[];
}

const REMEDY =
  'Use a terminal in the Orrery app, or start "orrery cluster" and set KUBECONFIG to the file that it prints.';

/** The current cluster of merged kubeconfig files. As in kubectl, the first file that sets a value wins. */
function currentCluster(files: readonly string[]): { file: string; identity: string } {
  const configs = files.filter((file) => existsSync(file)).map((file) => ({ ...readKubeconfig(file), file }));
  const current = configs.find((config) => config['current-context'])?.['current-context'];
  const context = configs.flatMap(({ contexts }) => contexts ?? []).find(({ name }) => name === current)?.context;
  for (const { file, clusters } of configs) {
    const cluster = clusters?.find(({ name }) => name === context?.cluster)?.cluster;
    // Ports are reused, so the certificate authority is part of a cluster's identity.
    if (cluster) return { file, identity: `${cluster['server']} ${cluster['certificate-authority-data']}` };
  }
  throw new OrreryError('no-cluster', `Found no current cluster in ${files.join(', ')}.`, { remedy: REMEDY });
}

function readKubeconfig(file: string): Kubeconfig | null {
  try {
    return (readYaml(readFileSync(file)).value ?? null) as Kubeconfig | null;
  } catch (cause) {
    throw new OrreryError('bad-kubeconfig', `${file} cannot be read as a kubeconfig.`, { remedy: REMEDY, cause });
  }
}

/** Where a headless cluster serves `lab`. A copy of its kubeconfig leads to the same socket. */
export function headlessSocket(kubeconfigFile: string): string {
  return socketForKey(currentCluster([kubeconfigFile]).identity, process.platform);
}

/** The socket of the running Orrery cluster that `KUBECONFIG` names: a headless one, or the app's. */
export async function findClusterSocket(kubeconfigVariable: string | undefined): Promise<string> {
  const listed = kubeconfigVariable?.split(path.delimiter).filter(Boolean) ?? [];
  const { file, identity } = currentCluster(
    listed.length > 0 ? listed : [defaultKubeconfig(process.env, process.platform)],
  );
  const candidates = [
    socketForKey(identity, process.platform),
    socketBesideKubeconfig(path.resolve(file), process.platform),
  ];
  for (const socket of candidates) {
    if (!socket) continue;
    prepareSocketFolder(socket);
    if (await isListening(socket)) return socket;
  }
  throw new OrreryError('no-cluster', `${file} does not name a running Orrery cluster.`, { remedy: REMEDY });
}

/** By connecting: a named pipe is not a file, and a socket file outlives a crash. */
function isListening(socket: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = connect(socket, () => {
      probe.destroy();
      resolve(true);
    });
    probe.on('error', () => resolve(false));
  });
}
