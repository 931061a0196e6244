// The two add-ons that kubeadm installs. models cmd/kubeadm/app/phases/addons
import type { KubeObject } from '../../../../contracts/k8s/index.ts';
import { SYSTEM_IMAGES } from '../../../machinery/nodes/releases.ts';
import { applyManifests, behindLoadBalancer, chosenAddons, pathOf } from '../../index.ts';
import { ifNotFound, type Call } from './call.ts';
import { imageOf } from './upgrade-plan.ts';

const ADDONS = [
  { phase: 'coredns', name: 'dns', title: 'CoreDNS' },
  { phase: 'kube-proxy', name: 'kube-proxy', title: 'kube-proxy' },
] as const;

export type AddonName = (typeof ADDONS)[number]['phase'] | 'all';

type Manifest = KubeObject & {
  readonly apiVersion: string;
  readonly kind: string;
  readonly spec?: { replicas?: number };
};

/** Creates their objects, and resets those that exist. */
export async function installAddons(call: Call, wanted: AddonName): Promise<void> {
  for (const { phase, name, title } of ADDONS) {
    if (wanted !== 'all' && wanted !== phase) continue;
    for (const manifest of manifestsOf(call, name)) await createOrUpdate(call, manifest);
    call.say(`[addons] Applied essential addon: ${title}`);
  }
}

function manifestsOf({ node }: Call, name: string): Manifest[] {
  const addon = chosenAddons([name])[0]!;
  const { manifests } = node.loadBalancer.length > 0 ? behindLoadBalancer(addon) : addon;
  const text = JSON.stringify(manifests).replaceAll(SYSTEM_IMAGES.kubeProxy, imageOf('kube-proxy', node.release()));
  return JSON.parse(text) as Manifest[];
}

/** CoreDNS keeps its Corefile and its number of replicas. */
async function createOrUpdate({ node: { transport } }: Call, manifest: Manifest): Promise<void> {
  const { kind, metadata, spec } = manifest;
  const path = `${pathOf(manifest)}/${metadata.name}`;
  const found = await transport.send<Manifest>({ method: 'GET', path, cause: [] }).catch(ifNotFound);
  if (!found) return applyManifests(transport, [manifest]);
  if (kind === 'ConfigMap' && metadata.name === 'coredns') return;
  const replicas = found.body.spec?.replicas;
  const body = replicas === undefined ? manifest : { ...manifest, spec: { ...spec, replicas } };
  await transport.send({ method: 'PUT', path, query: { fieldManager: 'kubeadm' }, body, cause: [] });
}
