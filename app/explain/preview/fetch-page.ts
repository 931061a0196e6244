import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import type { Cluster, KubeClient } from '../../cluster/cluster.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { PreviewPage, PreviewTarget } from '../../contracts/ipc/preview.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { logDefect } from '../../shared/defect.ts';

const MAX_BODY_LENGTH = 500_000;
const PODS = { group: '', version: 'v1', resource: 'pods' };
const DNS_REMEDY = 'The name is looked up in the cluster’s DNS, so CoreDNS (the DNS add-on) has to be running.';

/** One GET through the cluster's network: to a Service from a node, to an Ingress or Gateway from outside. */
export async function fetchPage(
  cluster: Cluster,
  { object, address, host }: PreviewTarget,
  path: string,
): Promise<PreviewPage> {
  const inside = cluster.capability('inside');
  const isProxied = object.kind !== 'Service';
  if (!inside || (isProxied && cluster.provider === 'context')) {
    throw new OrreryError('no-capability', `Orrery cannot send requests to this ${object.kind} on this cluster.`);
  }
  if (!address) {
    throw new OrreryError('no-address', `${object.kind} ${object.name} has no address yet.`, {
      remedy: 'Its controller assigns one. Check its class and its status.',
    });
  }
  if (cluster.capability('time')?.state.paused) {
    throw new OrreryError('paused', 'The cluster is paused.', { remedy: 'Resume its clock to send a request.' });
  }
  const response = await inside
    .get(`http://${address}${path}`, {
      node: isProxied && cluster.provider === 'sim' ? 'internet' : undefined,
      headers: { Host: host, 'User-Agent': 'orrery-preview', Accept: 'text/html,*/*' },
    })
    .catch((cause: unknown) => {
      // A refused or dropped request is a result to show, not a failure of Orrery to log.
      const isUnresolved = (cause as { code?: string }).code === 'ENOTFOUND';
      const { message, remedy = isUnresolved ? DNS_REMEDY : undefined } = toErrorData(cause);
      throw new OrreryError('no-response', message, { cause, ...(remedy ? { remedy } : {}) });
    });
  const { code, body, headers, peer, connections = [] } = response;
  const reached = connections.filter(({ outcome }) => outcome === 'connected').map(({ address }) => address);
  const findPod = async (): Promise<ObjectRef | undefined> => {
    if (!isProxied) return fetchPodAt(cluster.client, peer);
    const [, behindProxy] = (await Promise.all(reached.map((ip) => fetchPodAt(cluster.client, ip)))).filter(Boolean);
    // With 502 and 504 the proxy tried that Pod but got no answer.
    return code === 502 || code === 504 ? undefined : behindProxy;
  };
  return {
    code,
    contentType: headers?.['content-type'],
    location: headers?.['location'],
    body: body.slice(0, MAX_BODY_LENGTH),
    isTruncated: body.length > MAX_BODY_LENGTH,
    // Apps answer while the API server is down; only the Pod's name is missing then.
    pod: await findPod().catch(logDefect),
  };
}

async function fetchPodAt(client: KubeClient, ip: string | undefined): Promise<ObjectRef | undefined> {
  if (!ip) return undefined;
  const { items } = await client.list<Stored<Pod>>(PODS, { fieldSelector: `status.podIP=${ip},status.phase=Running` });
  const pod = items.find(({ spec }) => !spec?.hostNetwork);
  return pod && { apiVersion: 'v1', kind: 'Pod', namespace: pod.metadata.namespace, name: pod.metadata.name };
}
