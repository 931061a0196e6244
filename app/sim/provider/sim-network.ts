import { OrreryError } from '../../base/errors/index.ts';
import type { NetworkCapability } from '../../cluster/cluster.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import type { NetworkNamespace } from '../network/network.ts';
import { INTERNET, type SimCluster } from '../assembly/sim-cluster.ts';

export function simNetwork(current: () => SimCluster): NetworkCapability {
  return {
    list: () => current().network.faults.list,
    add: ({ from, to, latencyMs, lossPercent }) => {
      for (const node of [from, to])
        if (node !== undefined && !current().nodes.some(({ config }) => config.name === node))
          throw new OrreryError('unknown-node', `There is no node called ${node}.`);
      return current().network.faults.add({
        ...(from ? { from } : {}),
        ...(to ? { to } : {}),
        ...(latencyMs ? { latencyMs } : {}),
        ...(lossPercent ? { lossPercent } : {}),
      });
    },
    heal: () => current().network.faults.clear(),
    explain: (from, { address, port, protocol = 'tcp' }) =>
      current().network.explain(namespaceOf(current(), from), address, port, protocol),
  };
}

function namespaceOf(sim: SimCluster, from: string): NetworkNamespace {
  if (from === INTERNET || sim.nodes.some(({ config }) => config.name === from)) return sim.network.nodeNamespace(from);
  const pod = (sim.apiServer.cache.list('pods') as readonly Pod[]).find(
    ({ metadata }) => `${metadata?.namespace}/${metadata?.name}` === from,
  );
  const found =
    pod?.status?.podIP &&
    (pod.spec?.hostNetwork ? sim.network.nodeNamespace(pod.spec.nodeName!) : sim.network.namespaceAt(pod.status.podIP));
  if (found) return found;
  throw new OrreryError('unknown-place', `${from} is neither a node nor a Pod with an IP address.`, {
    remedy: 'Name a node, or a Pod as namespace/name.',
  });
}
