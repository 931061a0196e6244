import { LIMITS } from '../../../base/limits/index.ts';
import type { KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { isActive, isReady } from '../../objects/pods.ts';
import { about, faultOnly, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';

/** One or two refused Pods can be a race with the scheduler, which the next Pod wins. */
const LEAST_REFUSED = 3;
/** A flood adds many Pods a second, so it is over when the last one is this old. */
const RECENT_MS = 5_000;
const REJECTED = 'Pod was rejected: ';
const AT_LIMIT = new RegExp(
  `at most (\\d+) ${LIMITS['failed-pods'].what} .*?\\)\\. (The last one failed on node ([\\w.-]*\\w).*)`,
);

/** A kubelet is refusing the owner's Pods as fast as they are created. */
export function refusedPods(owner: Stored<KubeObject>, wanted: number, context: Investigation): Finding | undefined {
  const pods = context.children<Pod>(owner, 'Pod');
  const refused = pods.filter(({ status }) => status?.phase === 'Failed' && status.message?.startsWith(REJECTED));
  if (refused.length < LEAST_REFUSED) return undefined;
  if (pods.filter((pod) => isActive(pod) && isReady(pod)).length >= wanted) return undefined;
  const last = refused.reduce((newest, pod) =>
    pod.metadata.creationTimestamp >= newest.metadata.creationTimestamp ? pod : newest,
  );
  if (context.ageMs(last.metadata.creationTimestamp) > RECENT_MS) return undefined;
  const node = last.spec?.nodeName ?? '';
  const reason = `${last.status?.reason}: ${last.status?.message?.slice(REJECTED.length).trim().replace(/\.$/, '')}`;
  return about(owner, `${named(owner)} keeps replacing Pods that fail at once.`, {
    evidence: [`It has ${counted(refused.length, 'refused Pod')}.`],
    because: about(last, `The kubelet on node ${node} refuses each new Pod with ${reason}.`, {
      evidence: [skipsScheduler(owner)],
      because: pressureBehind(reason, node, context),
    }),
  });
}

/** @param message why a controller could not create a Pod */
export const isFailedPodLimit = (message: string): boolean => AT_LIMIT.test(message);

/** The simulator has ended such a flood. Undefined: the owner has got a Pod since that was reported. */
export function stoppedFlood(
  owner: KubeObject,
  message: string,
  reportedAt: number | undefined,
  context: Investigation,
): Finding | undefined {
  const [, most, failure = '', node = ''] = AT_LIMIT.exec(message) ?? [];
  const pods = context.children<Pod>(owner, 'Pod');
  const isNewer = ({ metadata }: Stored<Pod>): boolean =>
    Date.parse(metadata.creationTimestamp) > (reportedAt ?? Infinity);
  if (pods.some((pod) => isActive(pod) && isNewer(pod))) return undefined;
  const hasFailedPods = pods.some(({ status }) => status?.phase === 'Failed');
  const otherwise = hasFailedPods ? 'delete the failed Pods' : 'run kubectl rollout restart on the workload';
  const stopped = `The simulator has stopped replacing them, at its limit of ${most} failed Pods.`;
  const cure = `Correct the Pod template, or fix the node and then ${otherwise}.`;
  const pressure = pressureBehind(failure, node, context);
  return about(owner, `The Pods of ${named(owner)} failed one after another. ${failure} ${stopped} ${cure}`, {
    evidence: [skipsScheduler(owner)],
    because: pressure,
  });
}

function skipsScheduler(owner: KubeObject): string | undefined {
  const node = (owner as { spec?: { template?: Pod } }).spec?.template?.spec?.nodeName;
  return node && `The Pod template sets nodeName: ${node}, so the scheduler never checks whether a Pod can run there.`;
}

/** A node's fault is the cause only if the kubelet's refusal names it. */
function pressureBehind(refusal: string, name: string, context: Investigation): Finding | undefined {
  return /(Disk|Memory|PID)Pressure/.test(refusal) ? faultOnly(context.follow({ kind: 'Node', name })) : undefined;
}
