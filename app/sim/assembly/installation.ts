import type { ConfigMap, Node } from '../../contracts/k8s/index.ts';
import type { Addon } from '../addons/addon.ts';
import { applyManifests, chosenAddons } from '../addons/index.ts';
import { APISERVER, ensureBootstrapObjects } from '../apiserver/bootstrap.ts';
import { RECOVERED } from '../durability/image.ts';
import type { ServerAddress } from '../machinery/network/kubernetes-service.ts';
import { isNotFound, StatusError } from '../machinery/status.ts';
import { ConnectionRefusedError, UnreachableError, type Transport } from '../machinery/transport.ts';
import { JOINING_ACCESS, KUBEADM_ACCESS } from '../addons/control-plane/kubeadm/access.ts';
import {
  clusterInfo,
  kubeadmConfiguration,
  kubeletConfiguration,
} from '../addons/control-plane/kubeadm/configuration.ts';
import { API_PORT } from '../machinery/network/api-endpoint.ts';
import type { SimCluster, SimClusterOptions } from './sim-cluster.ts';

export function bootstrap(sim: SimCluster): Promise<void> {
  return ensureBootstrapObjects(sim.apiServer.transport(APISERVER), serverAddress(sim));
}

function serverAddress(sim: SimCluster): ServerAddress {
  return { ip: sim.nodes[0]!.config.address, port: 6443 };
}

const endpointOf = ({ controlPlane }: SimCluster): string => `${controlPlane.routes.endpoint.name}:${API_PORT}`;

function kubeadmObjects(sim: SimCluster): object[] {
  const endpoint = sim.controlPlane.nodes.length > 1 ? endpointOf(sim) : undefined;
  return [...KUBEADM_ACCESS, kubeadmConfiguration({ endpoint })];
}

function joiningObjects(sim: SimCluster): object[] {
  return [
    ...JOINING_ACCESS,
    kubeletConfiguration(),
    clusterInfo(endpointOf(sim), sim.certificates.authority.certificate),
  ];
}

function asKubeadm(sim: SimCluster): Transport {
  return sim.apiServer.transport({
    part: 'you',
    user: { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
    userAgent: 'orrery/0.1',
    isOrrery: true,
  });
}

/** What a machine reads when it joins. */
export function installJoiningObjects(sim: SimCluster): Promise<void> {
  return applyManifests(asKubeadm(sim), joiningObjects(sim));
}

/** An imported cluster has another authority than the one that it published. */
export function publishAuthority(sim: SimCluster): Promise<void> {
  return replacePublishedAuthority(sim).catch((error: unknown) => {
    // Older clusters have no cluster-info, and a cluster can be saved with its control plane down.
    if (![StatusError, ConnectionRefusedError, UnreachableError].some((type) => error instanceof type)) throw error;
  });
}

async function replacePublishedAuthority(sim: SimCluster): Promise<void> {
  const transport = asKubeadm(sim);
  const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info';
  const { body } = await transport.send({ method: 'GET', path, cause: [] });
  const published = body as ConfigMap;
  const authority = Buffer.from(sim.certificates.authority.certificate).toString('base64');
  const kubeconfig = published.data?.['kubeconfig']?.replace(/(?<=certificate-authority-data: ).*/, authority);
  if (kubeconfig === published.data?.['kubeconfig']) return;
  const changed = { ...published, data: { ...published.data, kubeconfig } };
  await transport.send({ method: 'PUT', path, query: { fieldManager: 'kubeadm' }, body: changed, cause: [] });
}

export async function installManifests(sim: SimCluster, addons: readonly Addon[]): Promise<void> {
  const kubeadm = asKubeadm(sim);
  await applyManifests(kubeadm, kubeadmObjects(sim));
  for (const addon of addons) if (!addon.isLater) await applyManifests(kubeadm, addon.manifests);
}

/**
 * Gives nodes their roles, once their kubelets have registered them: a kubelet may not. An installer does it once; a node
 * that is deleted and comes back has no role. models kubeadm: mark-control-plane
 */
export async function markRoles(sim: SimCluster): Promise<void> {
  const transport = sim.apiServer.transport({
    part: 'you',
    user: { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
    userAgent: 'orrery/kubeadm',
    isOrrery: true,
  });
  for (const {
    config: { name, role },
  } of sim.nodes) {
    if (role === 'worker') continue;
    const labels = {
      [`node-role.kubernetes.io/${role}`]: '',
      'node.kubernetes.io/exclude-from-external-load-balancers': '',
    };
    await patiently(sim, () =>
      transport.send({
        method: 'PATCH',
        path: `/api/v1/nodes/${name}`,
        body: { metadata: { labels } },
        contentType: 'application/strategic-merge-patch+json',
        query: { fieldManager: 'kubeadm' },
        cause: [],
      }),
    );
  }
}

/** Until what it is about is there. */
async function patiently(sim: SimCluster, act: () => Promise<unknown>): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    try {
      await act();
      return;
    } catch (error) {
      if (!isNotFound(error)) return;
      await sim.clock.sleep(10).catch(() => {});
    }
  }
}

export async function whenNodesAreReady(sim: SimCluster): Promise<void> {
  const transport = sim.adminTransport();
  for (;;) {
    const { body } = await transport.send<{ items: readonly Node[] }>({
      method: 'GET',
      path: '/api/v1/nodes',
      cause: [],
    });
    // The first Pod should find nodes that have lost the mark of those that are still to come up.
    const ready = body.items.filter(
      ({ spec, status }) =>
        status?.conditions?.some(({ type, status: state }) => type === 'Ready' && state === 'True') &&
        !spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/not-ready'),
    );
    const hasRole = (node: Node, role: string): boolean =>
      node.metadata?.labels?.[`node-role.kubernetes.io/${role}`] !== undefined;
    if (
      ready.length === sim.nodes.length &&
      sim.nodes.every(
        ({ config: { name, role } }) =>
          role === 'worker' || ready.some((node) => node.metadata?.name === name && hasRole(node, role)),
      )
    )
      return;
    await sim.clock.sleep(10);
  }
}

/** A damaged log may have lost the roles without which nobody can reach what is left. */
export async function restoreSystemObjects(sim: SimCluster, { addons = [] }: SimClusterOptions): Promise<void> {
  const manifests = chosenAddons(addons).flatMap((addon) => (addon.isLater ? [] : addon.manifests));
  // The user's webhooks and policies may refuse any of these, which must not stop the start.
  await Promise.allSettled([bootstrap(sim)]);
  await Promise.allSettled(
    [...kubeadmObjects(sim), ...joiningObjects(sim), ...manifests].map((manifest) =>
      applyManifests(sim.adminTransport(), [manifest]),
    ),
  );
  sim.timeline.delete(RECOVERED);
}
