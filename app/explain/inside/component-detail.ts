import type { Cluster, PartInspection } from '../../cluster/cluster.ts';
import type { KubeletDetail, ProxyDetail } from '../../contracts/inspection/index.ts';
import { ifReadable, type RuntimeDetail } from '../../contracts/inspection/node-facts.ts';
import { clusterTime } from '../why/why.ts';

/** What the inspector lists for a component of a node, from the facts that the node's drawings show. */
export async function nodeComponentDetail(cluster: Cluster, id: string): Promise<PartInspection['detail']> {
  const [component, node = ''] = id.split('/');
  const facts = cluster.capability('nodeFacts');
  if (component === 'kube-proxy') {
    const rules = ifReadable(ifReadable(await facts?.network(node))?.rules);
    return rules && ({ node, rules } satisfies ProxyDetail);
  }
  if (component !== 'kubelet' && component !== 'container-runtime') return undefined;
  // A real kubelet's workers cannot be read, so its node is left alone.
  if (component === 'kubelet' && cluster.provider !== 'sim') return undefined;
  const machine = ifReadable(await facts?.pods(node));
  if (component === 'kubelet') {
    const pods = ifReadable(machine?.workers);
    return pods && ({ at: clusterTime(cluster), pods } satisfies KubeletDetail);
  }
  const [sandboxes, images = []] = [ifReadable(machine?.sandboxes), ifReadable(machine?.images)];
  return sandboxes && ({ sandboxes, images } satisfies RuntimeDetail);
}
