// Of all that the cluster waits for, the one thing that the bar tells.
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Countdown, CountdownEnd, ProbeState, Timers } from '../../contracts/explain/timers.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/index.ts';
import type { Scope } from '../../contracts/explain/scope.ts';
import type { CheckView } from '../../contracts/lab/view.ts';
import { isInScope } from '../namespaces.ts';
import { isInFocus } from '../diagram/focus.ts';
import { podRef, subjectUids } from '../diagram/subject.ts';
import { duration, heartbeatAge, isCounting, runningCountdowns } from '../diagram/waits.ts';
import { drawnPods, type DrawnPod } from '../diagram/workloads.ts';

/** A Pod that stops at once is not worth a countdown of its grace period. */
const NOTABLE_MS = 2_000;
/** A shorter check is over before its countdown has been read. */
const NOTABLE_CHECK_MS = 8_000;

export interface Wait {
  readonly sentence: string;
  readonly dueAt: number;
  /** How much of it has passed, 0 to 1. */
  readonly progress: number;
  /** What waits, and the workload of a Pod. Absent if the open step is about it. */
  readonly about?: readonly Pick<ObjectRef, 'kind' | 'name'>[];
}

interface Words {
  readonly name: string;
  readonly left: string;
  /** Of a node. */
  readonly silence: string;
  /** The node of a Pod. */
  readonly node: string | undefined;
  readonly image: string;
}

/** The most important first. A probe comes after `eviction`. */
const SENTENCES: Readonly<Record<CountdownEnd, (words: Words) => string>> = {
  'not-ready': ({ name, left, silence }) =>
    `No heartbeat from ${name} for ${silence}. If none comes in ${left}, it is marked NotReady.`,
  eviction: ({ name, left, node }) =>
    `Pod ${name} tolerates the taint on ${node} for ${left} more. Then it is evicted.`,
  kill: ({ name, left }) => `Pod ${name} was told to stop and still runs. Its grace period ends in ${left}.`,
  restart: ({ name, left }) => `A container of ${name} keeps ending, so the kubelet waits. It restarts in ${left}.`,
  pull: ({ left, node, image }) => `${node} could not download ${image}. It may try again in ${left}.`,
  retry: ({ name, left }) => `A Pod of Job ${name} failed, so the Job waits. Its next Pod comes in ${left}.`,
  'scale-down': ({ name, left }) => `Autoscaler ${name} needs fewer Pods. If that lasts ${left} more, it scales down.`,
  'next-job': ({ name, left }) => `CronJob ${name} creates its next Job in ${left}.`,
};
const ORDER: readonly string[] = Object.keys(SENTENCES).toSpliced(2, 0, 'probe');

/** What the step is about comes first. */
export function mainWait(
  timers: Timers,
  cluster: ClusterSnapshot,
  subject: readonly string[],
  scope: Scope,
): Wait | undefined {
  const pods = drawnPods(cluster);
  const ofSubject = subjectUids(subject, cluster, pods);
  const podsById = new Map(pods.flatMap((pod) => [pod.id, pod.uid].map((key) => [key, pod] as const)));
  const podOf = ({ kind, namespace, name }: ObjectRef): DrawnPod | undefined =>
    kind === 'Pod' ? podsById.get(`pod/${namespace}/${name}`) : undefined;
  // The timers are read less often than the Pods, so a grace period can seem to outlast its containers.
  const hasEnded = (object: ObjectRef): boolean => ['Succeeded', 'Failed'].includes(podOf(object)?.phase ?? '');
  const isNotable = ({ end, since, object }: Countdown): boolean =>
    end !== 'kill' || (timers.now - since >= NOTABLE_MS && !hasEnded(object));

  const countdowns = runningCountdowns(timers)
    .filter(isNotable)
    // On a real cluster, a CronJob may be somebody else's, and no wait can be skipped.
    .filter(({ end, object }) => end !== 'next-job' || !timers.isInferred || isInFocus(subject, object))
    .map((one) => ({ type: one.end, object: one.object, wait: countdownWait(one, timers, podOf(one.object)) }));
  const probes = timers.probes.filter(isCounting).flatMap((probe) => {
    const pod = podsById.get(probe.podUid);
    const wait = pod && probeWait(probe, pod, timers.now);
    return wait ? [{ type: 'probe', object: podRef(pod), wait }] : [];
  });
  const isOfStep = (object: ObjectRef): boolean =>
    isInFocus(subject, object) || ofSubject.has(podOf(object)?.uid ?? '');
  const isOther = (object: ObjectRef): number => Number(object.kind !== 'Node' && !isOfStep(object));
  const [main] = [...countdowns, ...probes]
    .filter(({ object: { namespace } }) => namespace === undefined || isInScope(namespace, scope))
    .sort(
      (a, b) =>
        isOther(a.object) - isOther(b.object) ||
        ORDER.indexOf(a.type) - ORDER.indexOf(b.type) ||
        a.wait.dueAt - b.wait.dueAt,
    );
  if (!main || isOfStep(main.object)) return main?.wait;
  const pod = podOf(main.object);
  const [, kind = '', name = ''] = pod?.workload.split('/') ?? [];
  const node = main.type === 'eviction' && pod?.node ? [{ kind: 'Node', name: pod.node }] : [];
  return { ...main.wait, about: [main.object, { kind, name }, ...node] };
}

/** For a step that lacks nothing but time. */
export function stepWait(
  steps:
    | readonly { readonly isActive: boolean; readonly checks: readonly Pick<CheckView, 'state' | 'lasting'>[] }[]
    | undefined,
  now: number,
): Wait | undefined {
  const spans = (steps ?? [])
    .filter(({ isActive, checks }) => isActive && checks.every(({ state, lasting }) => state !== 'failing' || lasting))
    .flatMap(({ checks }) => checks.flatMap(({ lasting }) => lasting ?? []));
  const [last] = spans.sort((a, b) => b.dueAt - a.dueAt);
  if (!last || last.dueAt <= now || last.dueAt - last.since < NOTABLE_CHECK_MS) return undefined;
  const { since, dueAt } = last;
  const passed = Math.max(0, now - since);
  const sentence = `The step checks that this state lasts. ${duration(dueAt - since - passed)} to go.`;
  return { sentence, dueAt, progress: passed / (dueAt - since) };
}

function countdownWait(countdown: Countdown, timers: Timers, pod: DrawnPod | undefined): Wait {
  const { end, object, since, dueAt, isSinceRestart } = countdown;
  const { now, heartbeats } = timers;
  const heartbeat = heartbeats.find(({ node }) => node === object.name);
  const silence = heartbeat ? heartbeatAge(heartbeat, now) : '';
  const image = (pod?.containers.length === 1 && pod.image) || `an image of ${object.name}`;
  const sentence = SENTENCES[end]({ image, name: object.name, left: duration(dueAt - now), silence, node: pod?.node });
  const origin = isSinceRestart ? ' The wait began again when the controller manager last started.' : '';
  return { sentence: sentence + origin, dueAt, progress: (now - since) / (dueAt - since) };
}

/** A readiness probe that fails changes nothing for a Pod that is not ready anyway. */
function probeWait(
  { kind, inARow, failureThreshold, nextAt }: ProbeState,
  pod: DrawnPod,
  now: number,
): Wait | undefined {
  if (nextAt === undefined || (kind === 'readiness' && !pod.ready)) return undefined;
  const failed = `The ${kind} probe of ${pod.name} failed ${inARow === 1 ? 'once' : `${inARow} times`}.`;
  const more = failureThreshold - inARow;
  const effect = kind === 'readiness' ? 'the Pod gets no traffic' : 'the kubelet restarts the container';
  const sentence = `${failed} After ${more} more ${more === 1 ? 'failure' : 'failures'}, ${effect}. Next try in ${duration(nextAt - now)}.`;
  return { sentence, dueAt: nextAt, progress: inARow / failureThreshold };
}
