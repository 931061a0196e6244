// The cluster to record: which one it is, whether it may be changed, and what the user is told first.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { KUBECTL_RELEASE } from '../kubernetes.mjs';

/**
 * @typedef {{ 'current-context': string, clusters: { cluster: Record<string, string> }[],
 *   contexts: { context: { user: string } }[], users: { name: string, user: Record<string, string> }[] }} Kubeconfig
 * @typedef {{ version: string, namespaces: string[], workloads: string[], storageClasses: string[], nodes: string[] }} Contents
 */

const OF_A_NEW_CLUSTER = ['default', 'kube-node-lease', 'kube-public', 'kube-system', 'local-path-storage'];

/** @param {string} kubectl @param {string} kubeconfig @param {string[]} args @returns {Promise<string>} */
async function ask(kubectl, kubeconfig, args) {
  try {
    return (await promisify(execFile)(kubectl, args, { env: { ...process.env, KUBECONFIG: kubeconfig } })).stdout;
  } catch (cause) {
    const { stderr, message } = /** @type {{ stderr?: string, message: string }} */ (cause);
    throw new Error((stderr || message).trim().replace(/^error: /, ''), { cause });
  }
}

/** That context alone, with its certificates. No server is contacted.
 * @param {string} kubectl @param {string} file @param {string} context @returns {Promise<Kubeconfig>} */
export async function namedCluster(kubectl, file, context) {
  if (!existsSync(file)) throw new Error(`${file} does not exist.`);
  const flags = ['--minify', '--flatten', '--output=json', `--context=${context}`];
  /** @type {Kubeconfig} */
  const config = JSON.parse(await ask(kubectl, file, ['config', 'view', ...flags]));
  const { server, 'certificate-authority-data': authority } = config.clusters?.[0]?.cluster ?? {};
  if (!server || !authority || !config.users?.[0]?.user['client-key-data'])
    throw new Error(`The context ${context} needs a server, a certificate authority and a client certificate.`);
  // kubectl prints the user's name in some errors, and the simulator's kubeconfig calls it admin.
  return {
    ...config,
    contexts: config.contexts.map((one) => ({ ...one, context: { ...one.context, user: 'admin' } })),
    users: config.users.map((one) => ({ ...one, name: 'admin' })),
  };
}

/** Only reads. @param {string} kubectl @param {string} kubeconfig @returns {Promise<Contents>} */
export async function inspect(kubectl, kubeconfig) {
  /** @param {string[]} args */
  const names = async (...args) =>
    (await ask(kubectl, kubeconfig, ['get', ...args, '--output=jsonpath={.items[*].metadata.name}']))
      .split(' ')
      .filter(Boolean);
  return {
    version: JSON.parse(await ask(kubectl, kubeconfig, ['get', '--raw=/version'])).gitVersion,
    // A transcript does not wait until its namespace is gone.
    namespaces: await names('namespaces', '--field-selector=status.phase=Active'),
    workloads: await names('pods,deployments,statefulsets,cronjobs', '--namespace=default'),
    storageClasses: await names('storageclasses'),
    nodes: await names('nodes'),
  };
}

/** Transcripts are recorded with the kubectl that replays them, or its own changes would count as differences.
 * @param {string} version @returns {string[]} */
function skewWarnings(version) {
  /** @param {string} release */
  const minorOf = (release) => Number(release.split('.')[1]);
  if (Math.abs(minorOf(version) - minorOf(KUBECTL_RELEASE)) <= 1) return [];
  return [
    `Expect false differences: the pinned kubectl ${KUBECTL_RELEASE} does not support Kubernetes ${version}.`,
    'Pin one within a minor version of it first, or add --transcripts none.',
  ];
}

/** Throws if the cluster is in use. @param {Kubeconfig} config @param {Contents} contents @param {number} transcripts */
export function announcement(config, { version, namespaces, workloads, storageClasses, nodes }, transcripts) {
  const name = `${config['current-context']} (${config.clusters[0]?.cluster['server']}, Kubernetes ${version})`;
  const used = [...namespaces.filter((one) => !OF_A_NEW_CLUSTER.includes(one)), ...workloads];
  if (used.length > 0)
    throw new Error(
      `${name} is in use: it has ${used.join(', ')}. Record a new cluster that you will delete. ` +
        'An unfinished recording can go on with a new cluster of the same release.',
    );
  const ofTranscripts = [
    `- runs ${transcripts} transcripts, each in a namespace named after it. Some label, taint and drain the real nodes,`,
    '  or leave cluster-wide objects behind.',
  ];
  return [
    `This records ${name}. As its administrator, it`,
    '- creates and deletes the namespaces demo, seq, fuzz, err, errq, errterm, ns1, pull and watch-1 to watch-3,',
    '  with Pods that run nginx and busybox;',
    '- creates and deletes cluster-wide objects of every kind, among them Nodes, ClusterRoleBindings, webhook',
    '  configurations, an APIService and CustomResourceDefinitions;',
    `- sends requests that the server should refuse, such as deleting kube-system${transcripts > 0 ? ';' : '.'}`,
    ...(transcripts > 0 ? [...ofTranscripts, ...skewWarnings(version)] : []),
    ...(storageClasses.length > 0
      ? [`Expect false differences from the StorageClass ${storageClasses.join(', ')}.`]
      : []),
    ...(nodes.length === 3 ? [] : [`Expect false differences: the transcripts assume 3 nodes, not ${nodes.length}.`]),
    'Delete the cluster afterwards.',
  ].join('\n');
}
