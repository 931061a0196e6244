// Nothing deletes a Lease that its component no longer uses, so an expired one need not be a failure.
import type { Lease, Pod } from '../../contracts/k8s/index.ts';
import type { ComponentName } from '../../contracts/lab/view.ts';
import { nameOf, SYSTEM, type Facts } from './facts.ts';
import { areAllStale, hostOf, isStale, renewedAt } from './leases.ts';
import { argumentsOf, hasCorePods } from './pods.ts';
import { waitsFor, workedAt } from './work.ts';

/** A leader that cannot renew its Lease ends within seconds, so what is done this much later is another's work. */
const LAST_WORK_MS = 60_000;
/** A cluster that had needed the component for so long would show it. */
const FORGOTTEN_MS = 24 * 60 * 60_000;

const startOf = ({ status }: Pod): number =>
  Date.parse(status?.containerStatuses?.[0]?.state?.running?.startedAt ?? '');

/** @param pods those of the component */
export function isLeftOver(name: ComponentName, lease: Lease, pods: readonly Pod[], facts: Facts): boolean {
  const renewed = renewedAt(lease);
  if (pods.some((pod) => argumentsOf(pod).includes('--leader-elect=false') && startOf(pod) > renewed)) return true;
  if (!isStale(lease, facts) || areAllStale(facts)) return false;
  // A component with a namespace of its own keeps its Lease there. OpenShift's installer leaves one in kube-system.
  if (pods.length > 0) return pods.every((pod) => pod.metadata?.namespace !== SYSTEM && nameOf(pod) !== hostOf(lease));
  const lacksItsPod = name !== 'cloud-controller-manager' && hasCorePods(facts);
  if (lacksItsPod || waitsFor(name, facts)) return false;
  return workedAt(name, facts) > renewed + LAST_WORK_MS || facts.now - renewed > FORGOTTEN_MS;
}
