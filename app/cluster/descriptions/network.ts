import { formatSelector } from '../../base/k8s/label-selector.ts';
import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type {
  Ingress,
  IngressBackend,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Stored,
} from '../../contracts/k8s/index.ts';
import { firstFew, listed, present, stateless } from './words.ts';

const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

export function describeIngress({ spec = {}, status }: Ingress): ObjectDescription {
  const routes = (spec.rules ?? []).flatMap(({ host = 'any host', http }) =>
    (http?.paths ?? []).map(
      ({ path = '/', pathType, backend }) =>
        `${host} ${pathType === 'Exact' ? 'exactly ' : ''}${path} to ${backendName(backend)}`,
    ),
  );
  const secrets = spec.tls?.map(({ secretName }) => secretName ?? 'the default certificate');
  const rules = present(
    ...firstFew(routes),
    spec.defaultBackend && `anything else to ${backendName(spec.defaultBackend)}`,
    spec.ingressClassName && `class ${spec.ingressClassName}`,
    secrets?.[0] && `asks for TLS with ${listed(secrets)}`,
  );
  if (status?.loadBalancer?.ingress?.length) return stateless(...rules);
  return { health: 'waiting', status: 'has no address', rules };
}

function backendName({ service, resource }: IngressBackend): string {
  return service
    ? `${service.name}:${service.port?.number ?? service.port?.name}`
    : `${resource?.kind} ${resource?.name}`;
}

/** Policies add up, so one of them can only be said to allow, never to block. */
export function describeNetworkPolicy(policy: Stored<NetworkPolicy>): ObjectDescription {
  const rules = (policy.spec?.policyTypes ?? []).map((type) => {
    const [direction, toward] = type === 'Egress' ? (['egress', 'to'] as const) : (['ingress', 'from'] as const);
    const openings = openingsOf(policy, direction);
    return openings.length > 0 ? `allows ${direction} ${toward} ${openings.join('; ')}` : `allows no ${direction}`;
  });
  return stateless(`selects ${formatSelector(policy.spec?.podSelector) || 'all Pods here'}`, ...rules);
}

/** What a policy's rules allow, in a few words each: `app=client on 80/TCP`. */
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
    port === undefined ? `any ${protocol} port` : `${[port, endPort].filter(Boolean).join('–')}/${protocol}`,
  );
  return names.length > 0 ? ` on ${[...new Set(names)].join(', ')}` : '';
}
