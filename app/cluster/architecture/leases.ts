import type { StateReading } from '../../contracts/explain/architecture.ts';
import type { Lease } from '../../contracts/k8s/index.ts';
import { nameOf, namesOperator, nodeWithHost, SYSTEM, type Facts } from './facts.ts';
import { unknown } from './words.ts';

/** A released Lease lasts one second, but its successor gets as long as in any election. */
const ELECTION_SECONDS = 15;
/** An API server's own Lease lasts an hour, but is renewed as often as a kubelet's. */
const HEARTBEAT_SECONDS = 40;
/** A standby tries every two seconds, and the server's time comes in whole seconds. */
const SLACK_SECONDS = 5;

export const ALL_STALE = 'Every Lease looks expired, which points at a clock or at the API server.';

export const renewedAt = ({ spec }: Lease): number => Date.parse(spec?.renewTime ?? spec?.acquireTime ?? '') || 0;

const isOfApiServer = ({ metadata }: Lease): boolean =>
  metadata?.labels?.['apiserver.kubernetes.io/identity'] === 'kube-apiserver';

export function isStale(lease: Lease, { now }: Facts): boolean {
  const duration = Math.max(ELECTION_SECONDS, lease.spec?.leaseDurationSeconds ?? 0);
  const seconds = isOfApiServer(lease) ? HEARTBEAT_SECONDS : duration;
  return now - renewedAt(lease) > (seconds + SLACK_SECONDS) * 1_000;
}

export function areAllStale(facts: Facts): boolean {
  const { leases = [], nodeLeases = [] } = facts;
  return [leases, nodeLeases].every((list) => list.every((lease) => isStale(lease, facts)));
}

/** The host name of its holder. */
export function hostOf(lease: Lease): string | undefined {
  if (isOfApiServer(lease)) return lease.metadata?.labels?.['kubernetes.io/hostname'];
  // An identity is free text, and usually HOST_UUID.
  return /^[a-z\d.-]+/i.exec(lease.spec?.holderIdentity ?? '')?.[0].toLowerCase();
}

/** Providers put their own name into that of a cloud controller's Lease. */
export function isLeaseOf(component: string, lease: Lease): boolean {
  const name = nameOf(lease);
  if (component === 'kube-apiserver') return isOfApiServer(lease);
  if (component === 'cloud-controller-manager') return name.includes('cloud-controller') && !namesOperator(name);
  return name === component;
}

/** The latest. */
export function leaseOf(component: string, { leases = [] }: Facts): Lease | undefined {
  return leases.filter((lease) => isLeaseOf(component, lease)).sort((a, b) => renewedAt(b) - renewedAt(a))[0];
}

/** The listed nodes from which it renews a Lease. Each API server has one of its own. */
export function holdersOf(component: string, facts: Facts): string[] {
  const fresh = (facts.leases ?? []).filter((lease) => isLeaseOf(component, lease) && !isStale(lease, facts));
  return [...new Set(fresh.flatMap((lease) => nodeWithHost(hostOf(lease), facts) ?? []).map(nameOf))].sort();
}

export function electionState(lease: Lease, facts: Facts): StateReading {
  const command = `kubectl describe lease ${nameOf(lease)} -n ${SYSTEM}`;
  const host = hostOf(lease);
  if (!isStale(lease, facts)) {
    if (!host) return unknown('Its Lease has just been released, and has no new holder yet.', command);
    const evidence = 'It renews its Lease, whose Renew Time is recent.';
    return { state: 'working', evidence, brief: 'renews its Lease', command };
  }
  if (areAllStale(facts)) return unknown(ALL_STALE, command);
  const evidence = `Its Lease${host ? `, last held by ${host},` : ''} is no longer renewed.`;
  return { state: 'failing', evidence, brief: 'Lease expired', command };
}
