import type { NodeNetwork, NodeRequest } from '../../../contracts/inspection/node-facts.ts';
import type { Pod } from '../../../contracts/k8s/index.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import type { PodRequest } from '../../machinery/pods/pod-request.ts';
import type { SimNode } from '../../node/sim-node.ts';

/** A reset or a rewind makes new nodes, which have seen no request. */
const latestRequests = new WeakMap<SimNode, NodeRequest>();

export function readNetwork({ network, controlPlane }: SimCluster, node: SimNode): NodeNetwork {
  const { name } = node.config;
  const { rules, writtenAt } = network.rulesOf(name);
  return {
    isProxyRunning: node.kubeProxy.isWatching,
    reachesApiServer: controlPlane.routes.works(name, node.kubeProxy.id),
    writtenAt,
    rules,
    routes: network.nodeNamespace(name).podRoutes(),
    latestRequest: latestRequests.get(node),
  };
}

/** Keeps a request for the node that sent it, and for each node whose rules it met. */
export function noteRequest(sim: SimCluster, request: PodRequest): void {
  const { client, connections } = request;
  const sender = senderOf(sim, request);
  for (const node of sim.nodes) {
    const { name } = node.config;
    const connection = name === sender ? connections[0] : connections.find(({ ruleNode }) => ruleNode === name);
    if (!connection) continue;
    const { dialled, address, port, ruleNode, outcome } = connection;
    // A later connection is a proxy's, not the client's.
    const isFirst = connection === connections[0];
    latestRequests.set(node, {
      at: sim.clock.now(),
      clientPod: isFirst && client ? `${client.namespace}/${client.name}` : undefined,
      dialled: { address: dialled, port: isFirst ? request.port : undefined },
      destination: { address, port },
      metRule: ruleNode === name,
      outcome,
    });
  }
}

function senderOf(sim: SimCluster, { client, node }: PodRequest): string | undefined {
  if (!client) return node;
  const pods = sim.apiServer.cache.list('pods') as readonly Pod[];
  const pod = pods.find(({ metadata }) => metadata?.name === client.name && metadata.namespace === client.namespace);
  return pod?.spec?.nodeName;
}
