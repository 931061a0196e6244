import { formatSelector } from '../../base/k8s/label-selector.ts';
import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type {
  Ingress,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Stored,
} from '../../contracts/k8s/index.ts';
import { listed, stateless } from './words.ts';

const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

export function describeIngress({ spec, status }: Ingress): ObjectDescription {
  const hosts = listed([...new Set((spec?.rules ?? [{}]).map(({ host }) => host ?? 'any host'))]);
  const rule = spec?.tls?.length ? `${hosts}, asks for TLS` : hosts;
  if (status?.loadBalancer?.ingress?.length) return stateless(rule);
  return { health: 'waiting', status: 'has no address', rules: [rule] };
}

/** Policies add up, so one of them can only be said to allow, never to block. */
export function describeNetworkPolicy(policy: Stored<NetworkPolicy>): ObjectDescription {
  const rules = (policy.spec?.policyTypes ?? []).map((type) => {
    const [direction, toward] = type === 'Egress' ? (['egress', 'to'] as const) : (['ingress', 'from'] as const);
    const openings = openingsOf(policy, direction);
    return openings.length > 0 ? `allows ${direction} ${toward} ${openings.join('; ')}` : `allows no ${direction}`;
  });
  return stateless(...rules);
}

/** What a policy's rules allow, in a few words each: `app=client on port 80`. */
export function openingsOf({ spec }: Stored<NetworkPolicy>, direction: 'ingress' | 'egress'): string[] {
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
