// What to say of a component when neither a Pod nor a Lease shows its state.
import type { ComponentReading, StateReading } from '../../contracts/explain/architecture.ts';
import type { ComponentName } from '../../contracts/lab/view.ts';
import { controlPlaneNodes, type Facts } from './facts.ts';
import type { Placement } from './places.ts';
import { hasCorePods } from './pods.ts';
import { COMMANDS, searchCommand, unknown } from './words.ts';
import { signOfWork, waitsFor } from './work.ts';

type Unseen = StateReading & Pick<ComponentReading, 'isNormal'>;

export function unseenState(name: ComponentName, placement: Placement, facts: Facts): Unseen {
  const waiting = waitsFor(name, facts);
  if (waiting) return unknown(`Nothing shows its state. ${waiting.evidence}`, waiting.command, 'work waits for it');
  if (placement.place === 'absent') {
    const evidence = 'That is normal: only a cluster that is tied to a cloud needs one.';
    return { ...unknown(evidence, COMMANDS.providerIds, 'none in this cluster'), isNormal: true };
  }
  const sign = signOfWork(name, facts);
  const refusal = refusalFor(name, facts);
  if (refusal) return sign ? { ...refusal, ...sign, evidence: `${refusal.evidence} ${sign.evidence}` } : refusal;
  const reason = whyNormal(name, placement, facts);
  if (!reason && name !== 'kube-proxy')
    return unknown('Nothing shows its state.', searchCommand(facts), 'no Pod found');
  // kube-proxy's rules outlast it, so a deleted DaemonSet looks the same for a while.
  const verdict = reason
    ? `Nothing shows its state, which is normal: ${reason}.`
    : 'Nothing shows its state. That is normal if this cluster runs it outside Pods, or replaces it.';
  const isNormal = reason !== undefined;
  if (!sign) return { ...unknown(verdict, searchCommand(facts)), isNormal };
  return { state: 'unknown', ...sign, evidence: `${verdict} ${sign.evidence}`, isNormal };
}

function refusalFor(name: ComponentName, { leases, pods }: Facts): StateReading | undefined {
  if (!leases && name !== 'kube-proxy')
    return unknown('You may not list the Leases that could show its state.', COMMANDS.mayListLeases);
  return pods ? undefined : unknown('You may not list the Pods that could show its state.', COMMANDS.mayListPods);
}

/** Undefined: it may as well be missing. */
function whyNormal(name: ComponentName, { program }: Placement, facts: Facts): string | undefined {
  if (name === 'kube-proxy') return program && 'it has no Lease, and only a Pod would have a status';
  if (program && controlPlaneNodes(facts).length === 1)
    return 'a single server holds no election, so there is no Lease';
  if (program) return `the parts of ${program} have no status of their own`;
  if (name === 'cloud-controller-manager') return 'a provider may hide it, and many clusters have none';
  return hasCorePods(facts) ? undefined : 'it needs no Pod, and has a Lease only if it holds elections';
}
