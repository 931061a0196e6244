// A program that is starting looks like one that never will. Only time tells them apart.
import type { Container, Deployment, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { containerStatusesOf } from '../../objects/pods.ts';
import type { Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';

/** Outside a rollout, Kubernetes waits for ever. */
const USUAL_START_SECONDS = 120;

export function runningSeconds(pod: Stored<Pod>, container: Container, context: Investigation): number {
  const status = containerStatusesOf(pod).find(({ name }) => name === container.name);
  return Math.floor(context.ageMs(status?.state?.running?.startedAt) / 1_000);
}

/** A finding about a container that has not come up: progress until its deadline, and then a fault with the setting to change. */
export function untilDeadline(
  finding: Finding,
  pod: Stored<Pod>,
  container: Container,
  context: Investigation,
): Finding {
  const said = (text: string, state?: Finding['state']): Finding => ({
    ...finding,
    summary: `${finding.summary} ${text}`,
    state,
  });
  const { namespace, labels, ownerReferences } = pod.metadata;
  const name = ownerReferences?.[0]?.name.replace(`-${labels?.['pod-template-hash']}`, '') ?? '';
  const deployment = labels?.['pod-template-hash']
    ? context.objects.get<Deployment>({ kind: 'Deployment', namespace, name })
    : undefined;
  const progress = deployment?.status?.conditions?.find(({ type }) => type === 'Progressing');
  const deadline = deployment?.spec?.progressDeadlineSeconds ?? 600;
  if (progress?.reason === 'ProgressDeadlineExceeded') {
    // No deadline is long enough for an init container that never exits.
    if (pod.spec?.initContainers?.includes(container) && !container.restartPolicy) return finding;
    return said(`If it only needs more than ${deadline} s to start, raise progressDeadlineSeconds.`, finding.state);
  }
  if (progress?.reason === 'ReplicaSetUpdated') {
    const left = Math.max(0, Math.round(deadline - context.ageMs(progress.lastUpdateTime) / 1_000));
    return said(`It may still be starting: the rollout waits ${left} s more (progressDeadlineSeconds).`, 'waiting');
  }
  const left = USUAL_START_SECONDS - runningSeconds(pod, container, context);
  return left > 0
    ? said(`It may still be starting, so Orrery waits ${left} s more before it calls that a fault.`, 'waiting')
    : finding;
}

export function wasReady(pod: Stored<Pod>, container: Container, context: Investigation): boolean {
  const unreadySeconds = context.ageMs(conditionOf(pod, 'Ready')?.lastTransitionTime) / 1_000;
  return unreadySeconds < runningSeconds(pod, container, context) - 2;
}
