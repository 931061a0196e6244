import type { Boundary } from '../../contracts/explain/traffic.ts';
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectIndex } from '../objects/object-index.ts';
import { refOf } from '../objects/object-source.ts';
import { formatSelector } from '../objects/selectors.ts';
import { placeOfPod } from '../request/hops.ts';
import { policiesFor, type Direction } from '../why/causes/network-policies.ts';

const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

/** Undefined if no policy isolates the Pod in this direction. */
export function boundaryOf(pod: Stored<Pod>, direction: Direction, context: ObjectIndex): Boundary | undefined {
  const policies = policiesFor(pod, direction, context);
  if (policies.length === 0) return undefined;
  const openings = policies.flatMap((policy) => openingsOf(policy, direction));
  return { policies: policies.map(refOf), openings: [...new Set(openings)] };
}

export function isolatedPods(pods: readonly Stored<Pod>[], context: ObjectIndex): Record<string, Direction[]> {
  const directions = ['ingress', 'egress'] as const;
  const entries = pods.flatMap((pod): [string, Direction[]][] => {
    const boundaries = directions.map((direction) => boundaryOf(pod, direction, context));
    const opened = directions.filter((_, index) => boundaries[index]?.openings.length);
    return boundaries.some(Boolean) ? [[placeOfPod(pod), opened]] : [];
  });
  return Object.fromEntries(entries);
}

/** What a policy's rules allow, in a few words each: `app=client on port 80`. */
export function openingsOf({ spec }: Stored<NetworkPolicy>, direction: Direction): string[] {
  const rules =
    direction === 'ingress'
      ? (spec?.ingress ?? []).map(({ from, ports }) => ({ peers: from, ports }))
      : (spec?.egress ?? []).map(({ to, ports }) => ({ peers: to, ports }));
  return rules.map(({ peers = [], ports = [] }) => (peers.map(describePeer).join(' or ') || 'anyone') + onPorts(ports));
}

function describePeer({ ipBlock, podSelector, namespaceSelector }: NetworkPolicyPeer): string {
  if (ipBlock) return ipBlock.except?.length ? `${ipBlock.cidr} except ${ipBlock.except.join(', ')}` : ipBlock.cidr;
  const pods = formatSelector(podSelector);
  if (!namespaceSelector) return pods || 'this namespace';
  const selector = formatSelector(namespaceSelector);
  const name = namespaceSelector.matchLabels?.[NAMESPACE_NAME];
  let namespaces = selector ? `namespaces with ${selector}` : 'any namespace';
  if (selector === `${NAMESPACE_NAME}=${name}`) namespaces = `namespace ${name}`;
  return pods ? `${pods} in ${namespaces}` : namespaces;
}

function onPorts(ports: readonly NetworkPolicyPort[]): string {
  const names = ports.map(({ port, endPort, protocol = 'TCP' }) =>
    port === undefined ? `any (${protocol})` : [port, endPort].filter(Boolean).join('–'),
  );
  return names.length > 0 ? ` on port ${[...new Set(names)].join(', ')}` : '';
}
