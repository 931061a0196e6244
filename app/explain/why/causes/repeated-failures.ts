// A failure that keeps coming back is a fault, also between two of them.
import type { CoreV1Event, KubeObject, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { lastWriteOf } from '../../objects/last-write.ts';
import { eventTime } from '../../objects/object-index.ts';
import { containerStatusesOf, isActive } from '../../objects/pods.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

const RECENT_MS = 600_000;
const RECOVERY_MS = 30_000;

interface FailedPod {
  readonly createdAt: number;
  readonly at: number;
  readonly because: () => Finding | undefined;
}

/** A new try has succeeded once it has lasted half a minute, and twice as long as the one that failed. */
export const hasRecovered = (lastedMs: number, failedAfterMs: number): boolean =>
  lastedMs >= Math.min(RECENT_MS / 2, Math.max(RECOVERY_MS, 2 * failedAfterMs));

/** A Pod of the owner's current template has failed, and so has one that was created after that. */
export function repeatedFailure(owner: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const pods = context.children<Pod>(owner, 'Pod');
  // The template of a Job, or of a Deployment's ReplicaSet, never changes.
  const isFixed = owner.kind === 'Job' || context.owners(owner)[0]?.kind === 'Deployment';
  const since = isFixed ? Date.parse(owner.metadata.creationTimestamp) : lastWriteOf(owner, 'template');
  const failures = (owner.kind === 'Job' ? failedTries(pods, context) : evictions(owner, context))
    .filter(({ createdAt, at }) => createdAt >= since && context.now - at < RECENT_MS)
    .sort((a, b) => a.at - b.at);
  const [first, last] = [failures[0], failures.at(-1)];
  if (!first || !last || !failures.slice(1).some(({ createdAt }) => createdAt >= first.at)) return undefined;
  const longestMs = Math.max(...failures.map(({ createdAt, at }) => at - createdAt));
  const isOver = ({ metadata }: Stored<Pod>): boolean =>
    hasRecovered(context.ageMs(metadata.creationTimestamp), longestMs);
  if (pods.some(isActive) && pods.filter(isActive).every(isOver)) return undefined;
  const summary = `The Pods of ${named(owner)} keep failing: ${failures.length} have in the last ten minutes.`;
  return about(owner, summary, { because: last.because() });
}

/** Since the Job's last success. containerd gives the reason Unknown to what it finds dead after a reboot. */
function failedTries(pods: readonly Stored<Pod>[], context: Investigation): FailedPod[] {
  const tries = pods.map((pod) => {
    const ends = containerStatusesOf(pod).flatMap(({ state }) => state?.terminated ?? []);
    const times = ends.filter(({ reason }) => reason !== 'Unknown').map((end) => Date.parse(end.finishedAt ?? ''));
    const createdAt = Date.parse(pod.metadata.creationTimestamp);
    return { phase: pod.status?.phase, createdAt, at: Math.max(...times), because: () => context.diagnose(pod) };
  });
  const lastSuccess = Math.max(...tries.filter(({ phase }) => phase === 'Succeeded').map(({ at }) => at));
  return tries.filter(({ phase, at }) => phase === 'Failed' && at > lastSuccess);
}

/** From events, because a StatefulSet or DaemonSet deletes its failed Pods. Other failures only restart a container. */
function evictions(owner: Stored<KubeObject>, context: Investigation): FailedPod[] {
  const { name, namespace } = owner.metadata;
  const suffix = owner.kind === 'StatefulSet' ? /^-\d+$/ : /^-[a-z\d]{5}$/;
  const isOwn = ({ involvedObject: pod }: Stored<CoreV1Event>): boolean =>
    pod.namespace === namespace && pod.name!.startsWith(name) && suffix.test(pod.name!.slice(name.length));
  // A Pod that its node refused never ran, and `refusedPods` tells of those.
  const ofRunning = context.evictions.filter(({ message }) => !message?.startsWith('The node had condition'));
  return ofRunning.filter(isOwn).map((event) => {
    const gone = { kind: 'Pod', metadata: event.involvedObject } as Stored<Pod>;
    const pod = context.children<Pod>(owner, 'Pod').find(({ metadata }) => metadata.uid === gone.metadata.uid);
    const createdAt = Math.min(...context.events(gone).map(({ metadata }) => Date.parse(metadata.creationTimestamp)));
    const evicted = about(owner, `The kubelet evicted ${named(gone)}: ${event.message}`, { isOnlyObserved: true });
    return { createdAt, at: eventTime(event), because: () => (pod && context.diagnose(pod)) ?? evicted };
  });
}
