import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { containerStatusesOf, isActive, isReady } from '../../objects/pods.ts';
import { podsOf } from '../../objects/workloads.ts';
import { creationRefused } from '../causes/admission.ts';
import { nodeDown } from '../causes/node-down.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import type { PodRecord } from './history.ts';

/** Why a workload's new Pods are refused, or stay Pending. */
export function newPodsBlocked(workload: ObjectRef, context: Investigation): Finding | undefined {
  const object = context.objects.get(workload);
  const owners = object ? [object, ...context.children(object, 'ReplicaSet')] : [];
  const pending = podsOf(workload, context).filter((pod) => isActive(pod) && pod.status?.phase === 'Pending');
  return (
    faultOnly(firstFinding(pending, context.diagnose)) ??
    faultOnly(firstFinding(owners, (owner) => creationRefused(owner, context)))
  );
}

/** Why nothing has taken the place of a Pod that was deleted. */
export function notReplaced({ pod, workload, deletedAt }: PodRecord, context: Investigation): Finding | undefined {
  if (deletedAt === undefined) return undefined;
  const node = pod.spec?.nodeName;
  const pods = podsOf(workload, context);
  const isStillThere = pods.some(({ metadata }) => metadata.uid === pod.metadata.uid);
  if (workload.kind === 'StatefulSet' && isStillThere && nodeDown(node, context))
    return about(pod, `A StatefulSet does not replace its Pod while ${node} may still be running it.`, {
      remedy: { topic: 'state' },
    });
  const crashing = pods
    .filter((one) => isActive(one) && !isReady(one))
    .filter((one) => containerStatusesOf(one).some(({ restartCount }) => restartCount > 0));
  const because = newPodsBlocked(workload, context) ?? faultOnly(firstFinding(crashing, context.diagnose));
  return because && { summary: 'Its replacement could not start.', remedy: { topic: 'spreading' }, because };
}
