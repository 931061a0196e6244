// A cluster that was saved without its keys has new ones. Its Pods get the new CA and tokens before their programs resume.
import type { ConfigMap, Pod, Stored, Volume } from '../../contracts/k8s/index.ts';
import { ISSUER } from '../apiserver/authentication/service-account-tokens.ts';
import { volumePlace } from '../kubelet/volumes/places.ts';
import { FileSystem } from '../linux/filesystem/filesystem.ts';
import type { FileEntry, MemoryVolume } from '../linux/filesystem/volume.ts';
import { publishAuthority } from './installation.ts';
import type { SimCluster } from './sim-cluster.ts';

const ROOT_CA = 'kube-root-ca.crt';
const YEAR_SECONDS = 365 * 86_400;

/** The Pods' files are replaced at once. Resolves when the published CA has been replaced too. */
export async function distributeNewKeys(sim: SimCluster): Promise<void> {
  const writes = [publishAuthority(sim), republishRootCa(sim)];
  renewPodCredentials(sim);
  await Promise.all(writes);
}

/** It needs neither the kubelets nor the controller manager, which may be stopped. */
export function renewPodCredentials(sim: SimCluster): void {
  const nodes = new Map(sim.nodes.map((node) => [node.config.name, node]));
  for (const pod of sim.apiServer.cache.list<Stored<Pod>>('pods')) {
    const volume = pod.spec?.volumes?.find(isApiAccess);
    const mounted = volume && nodes.get(pod.spec?.nodeName ?? '')?.volumes.get(volumePlace(pod.metadata.uid, volume));
    if (mounted) renewVolume(sim, pod, mounted);
  }
}

const isApiAccess = ({ name, projected }: Volume): boolean =>
  projected !== undefined && name.startsWith('kube-api-access-');

function renewVolume(sim: SimCluster, pod: Stored<Pod>, volume: MemoryVolume): void {
  const files = FileSystem.over(volume.root.tree, false);
  const read = (path: string): string => (files.isFile(path) ? files.readText(path) : '');
  const authority = sim.certificates.authority.certificate;
  const saved = read('/token');
  const token = sim.apiServer.active.tokens.namesOwnKey(saved) ? saved : newToken(sim, pod);
  if (token === saved && read('/ca.crt') === authority) return;
  const file = (text: string): FileEntry => ({ content: Buffer.from(text), mode: 0o644 });
  volume.replaceAll({ token: file(token), 'ca.crt': file(authority), namespace: file(pod.metadata.namespace!) });
}

function newToken({ apiServer }: SimCluster, { metadata, spec }: Stored<Pod>): string {
  const namespace = metadata.namespace!;
  const name = spec?.serviceAccountName ?? 'default';
  // The token of a deleted ServiceAccount stays invalid.
  const uid = apiServer.cache.get('serviceaccounts', namespace, name)?.metadata.uid ?? '';
  return apiServer.active.tokens.issue({
    namespace,
    serviceAccount: { name, uid },
    pod: { name: metadata.name, uid: metadata.uid },
    audiences: [ISSUER],
    expirationSeconds: YEAR_SECONDS,
  }).token;
}

/** Otherwise the kubelets would put the old CA back. A write that is refused is left to root-ca-cert-publisher. */
async function republishRootCa(sim: SimCluster): Promise<void> {
  const writes: Promise<unknown>[] = [];
  const authority = sim.certificates.authority.certificate;
  for (const published of sim.apiServer.cache.list<Stored<ConfigMap>>('configmaps')) {
    const { name, namespace } = published.metadata;
    if (name !== ROOT_CA || published.data?.['ca.crt'] === authority) continue;
    const path = `/api/v1/namespaces/${namespace}/configmaps/${name}`;
    const body = { ...published, data: { 'ca.crt': authority } };
    const query = { fieldManager: 'kube-controller-manager' };
    writes.push(sim.adminTransport().send({ method: 'PUT', path, query, body, cause: [] }));
  }
  await Promise.allSettled(writes);
}
