// What the API server says that a node's Service rules should be. Why and Look inside both compare with this.
import { parseTime } from '../../base/clock/index.ts';
import type { ServiceFacts } from '../../contracts/inspection/node-facts.ts';
import type { EndpointSlice, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import { lastWriteOf } from './last-write.ts';
import { conditionOf } from './conditions.ts';

/** @param pods those of one node */
export function proxyReadyAt(pods: readonly Stored<Pod>[]): number | undefined {
  const pod = pods.find(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-proxy');
  return pod && parseTime(conditionOf(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp);
}

export function portsOf(service: Stored<Service>, allSlices: readonly Stored<EndpointSlice>[]): ServiceFacts[] {
  const { clusterIP: address, ports = [], sessionAffinity, internalTrafficPolicy } = service.spec ?? {};
  if (!address || address === 'None') return [];
  const slices = allSlices.filter(
    ({ addressType }) => (addressType ?? 'IPv4') === (address.includes(':') ? 'IPv6' : 'IPv4'),
  );
  const hasHints = slices.some(({ endpoints }) => endpoints?.some(({ hints }) => hints));
  const key = `${service.metadata.namespace}/${service.metadata.name}`;
  return ports.map(({ name = '', port, nodePort, protocol = 'TCP' }) => ({
    service: name ? `${key}:${name}` : key,
    protocol,
    address,
    port,
    nodePort,
    changedAt: Math.max(...[service, ...slices].map((one) => lastWriteOf(one))),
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
    isDraining: conditions?.serving && conditions.terminating,
    pod: targetRef?.name,
    node: nodeName,
  }));
}
