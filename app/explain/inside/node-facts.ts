import { parseTime } from '../../base/clock/index.ts';
import type { BoundPod, NodeFacts, NodeInApi, NodeParts, ServiceFacts } from '../../contracts/inspection/node-facts.ts';
import type { EndpointSlice, Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { Explanations } from '../explanations.ts';
import type { ObjectSource } from '../objects/object-source.ts';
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
  const [machine] = await Promise.all([cluster.capability('nodeFacts')?.[part](node), objects.sync()]);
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
  const slicesOf = ({ metadata }: Stored<Service>): EndpointSlice[] =>
    objects
      .list<EndpointSlice>('EndpointSlice', metadata.namespace)
      .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name);
  return {
    reported: node && {
      kubeletVersion: kubeletVersion.replace(/^v/, ''),
      runtimeVersion: containerRuntimeVersion.replace(/^.*:\/\//, ''),
      podRange: node.spec?.podCIDR,
    },
    pods: pods.map(boundPod),
    services: objects.list<Service>('Service').flatMap((service) => portsOf(service, slicesOf(service))),
  };
}

function keyOf({ metadata }: Stored<Pod> | Stored<Service>): string {
  return `${metadata.namespace}/${metadata.name}`;
}

function boundPod(pod: Stored<Pod>): BoundPod {
  const { metadata, spec, status } = pod;
  const staticUid = metadata.annotations?.['kubernetes.io/config.mirror'];
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return {
    pod: keyOf(pod),
    podUid: staticUid ?? metadata.uid,
    createdAt: parseTime(metadata.creationTimestamp),
    isMirror: staticUid !== undefined,
    isDeleting: metadata.deletionTimestamp !== undefined,
    phase: status?.phase ?? 'Pending',
    address: status?.podIP,
    containers: [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])].map((container) => ({
      name: container.name,
      image: container.image ?? '',
      waiting: statuses.find(({ name }) => name === container.name)?.state?.waiting?.reason,
      probes: PROBES.filter((kind) => container[`${kind}Probe`]),
    })),
  };
}

function portsOf(service: Stored<Service>, allSlices: readonly EndpointSlice[]): ServiceFacts[] {
  const { clusterIP: address, ports = [], sessionAffinity, internalTrafficPolicy } = service.spec ?? {};
  if (!address || address === 'None') return [];
  const slices = allSlices.filter(({ addressType }) => addressType === (address.includes(':') ? 'IPv6' : 'IPv4'));
  const hasHints = slices.some(({ endpoints }) => endpoints?.some(({ hints }) => hints));
  return ports.map(({ name = '', port, protocol = 'TCP' }) => ({
    service: name ? `${keyOf(service)}:${name}` : keyOf(service),
    protocol,
    address,
    port,
    createdAt: parseTime(service.metadata.creationTimestamp),
    hasAffinity: sessionAffinity === 'ClientIP',
    prefersNearEndpoints: internalTrafficPolicy === 'Local' || hasHints,
    endpoints: slices.flatMap((slice) => endpointsOf(slice, name)),
  }));
}

function endpointsOf({ ports, endpoints }: EndpointSlice, portName: string): ServiceFacts['endpoints'] {
  const port = ports?.find(({ name = '' }) => name === portName)?.port;
  if (port === undefined) return [];
  return (endpoints ?? []).map(({ addresses, conditions, targetRef, nodeName }) => ({
    address: addresses[0] ?? '',
    port,
    isReady: conditions?.ready ?? true,
    pod: targetRef?.name,
    node: nodeName,
  }));
}
