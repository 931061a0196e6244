import { parseTime } from '../../base/clock/index.ts';
import type { NodeReaders } from '../../cluster/node-facts/capability.ts';
import type { BoundPod, NodeFacts, NodeInApi, NodeParts } from '../../contracts/inspection/node-facts.ts';
import type { Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { Explanations } from '../explanations.ts';
import { ObjectIndex } from '../objects/object-index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { containersOf, containerStatusesOf } from '../objects/pods.ts';
import { portsOf, proxyReadyAt } from '../objects/service-facts.ts';
import { clusterTime } from '../why/why.ts';

const PROBES = ['startup', 'liveness', 'readiness'] as const;
const NO_API = { unreadable: 'The API server does not answer.' };
const NO_MACHINE = { unreadable: 'Orrery reads only the API of this cluster, and cannot look at its machines.' };

/** One part of a node as the machine has it, beside what the API server says. Either can be read without the other. */
export async function nodeFacts<Part extends keyof NodeParts>(
  { cluster, objects }: Explanations,
  node: string,
  part: Part,
): Promise<NodeFacts<Part>> {
  const readers: NodeReaders | undefined = cluster.capability('nodeFacts');
  const [machine] = await Promise.all([readers?.[part](node), objects.sync()]);
  return {
    node,
    at: clusterTime(cluster),
    api: objects.isStale ? NO_API : nodeInApi(objects, node),
    machine: machine ?? NO_MACHINE,
  };
}

function nodeInApi(objects: ObjectSource, name: string): NodeInApi {
  const node = objects.get<Node>({ kind: 'Node', name });
  const { kubeletVersion = '', containerRuntimeVersion = '' } = node?.status?.nodeInfo ?? {};
  const pods = objects.list<Pod>('Pod').filter(({ spec }) => spec?.nodeName === name);
  const index = new ObjectIndex(objects);
  return {
    reported: node && {
      kubeletVersion: kubeletVersion.replace(/^v/, ''),
      runtimeVersion: containerRuntimeVersion.replace(/^.*:\/\//, ''),
      podRange: node.spec?.podCIDR,
    },
    pods: pods.map(boundPod),
    services: objects.list<Service>('Service').flatMap((service) => portsOf(service, index.slices(service))),
    proxyReadyAt: proxyReadyAt(pods),
  };
}

function boundPod(pod: Stored<Pod>): BoundPod {
  const { metadata, spec, status } = pod;
  const staticUid = metadata.annotations?.['kubernetes.io/config.mirror'];
  return {
    pod: `${metadata.namespace}/${metadata.name}`,
    podUid: staticUid ?? metadata.uid,
    createdAt: parseTime(metadata.creationTimestamp),
    isMirror: staticUid !== undefined,
    isDeleting: metadata.deletionTimestamp !== undefined,
    phase: status?.phase ?? 'Pending',
    address: status?.podIP,
    containers: containersOf(spec).map((container) => ({
      name: container.name,
      image: container.image ?? '',
      isInit: spec?.initContainers?.includes(container) && container.restartPolicy !== 'Always',
      waiting: containerStatusesOf(pod).find(({ name }) => name === container.name)?.state?.waiting?.reason,
      probes: PROBES.filter((kind) => container[`${kind}Probe`]),
    })),
  };
}
