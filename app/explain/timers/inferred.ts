// A real cluster does not show its timers. These follow from its objects and from Kubernetes' default settings.
import { toleratesTaint } from '../../base/k8s/tolerations.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { Countdown, Heartbeat } from '../../contracts/explain/timers.ts';
import type { ContainerStatus, CronJob, Node, Pod, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { scheduleOf } from '../objects/schedule.ts';

/** kube-controller-manager's --node-monitor-grace-period */
const NODE_GRACE_MS = 50_000;
const FIRST_BACK_OFF_S = 10;
const LONGEST_BACK_OFF_S = 300;

type Objects = Pick<ObjectSource, 'list'>;

/**
 * @param stopped the ids of the components that are known not to run
 * @param leaderSince when the controller manager got its Lease. It keeps its timers in memory, so they began again then.
 */
export function inferCountdowns(
  objects: Objects,
  heartbeats: readonly Heartbeat[],
  now: number,
  stopped: ReadonlySet<string> = new Set(),
  leaderSince = 0,
): Countdown[] {
  // No controller can act, and the objects no longer show what the kubelets do.
  if (stopped.has('kube-apiserver') || stopped.has('etcd')) return [];
  const nodes = new Map(objects.list<Node>('Node').map((node) => [node.metadata.name, node]));
  const pods = objects.list<Pod>('Pod');
  const isServed = (node = ''): boolean =>
    !stopped.has(`kubelet/${node}`) &&
    !stopped.has(`container-runtime/${node}`) &&
    readinessOf(nodes.get(node)) !== 'Unknown';
  const ofKubelets = pods
    .filter(({ spec }) => isServed(spec?.nodeName))
    .flatMap((pod) => (pod.metadata.deletionTimestamp ? gracePeriod(pod) : backOffs(pod)));
  const ofNodeLoss = [
    ...heartbeats.flatMap((heartbeat) => silence(heartbeat, nodes.get(heartbeat.node))),
    ...pods.flatMap((pod) => eviction(pod, nodes.get(pod.spec?.nodeName ?? ''))),
  ];
  const ofControllers = [
    ...ofNodeLoss.map((one) =>
      leaderSince > one.since ? { ...one, dueAt: one.dueAt + leaderSince - one.since, isSinceRestart: true } : one,
    ),
    ...objects.list<CronJob>('CronJob').flatMap((cronJob) => nextJob(cronJob, now)),
  ];
  const counted = stopped.has('kube-controller-manager') ? ofKubelets : [...ofControllers, ...ofKubelets];
  return counted.filter(({ dueAt }) => dueAt > now);
}

const readinessOf = (node: Stored<Node> | undefined): string | undefined =>
  node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status;

const refTo = (kind: string, { metadata }: Stored<Pod | CronJob>): ObjectRef => ({
  kind,
  namespace: metadata.namespace,
  name: metadata.name,
});

function silence({ node: name, lastAt }: Heartbeat, node: Stored<Node> | undefined): Countdown[] {
  if (readinessOf(node) !== 'True') return [];
  return [{ end: 'not-ready', object: { kind: 'Node', name }, since: lastAt, dueAt: lastAt + NODE_GRACE_MS }];
}

function eviction(pod: Stored<Pod>, node: Stored<Node> | undefined): Countdown[] {
  if (pod.metadata.deletionTimestamp) return [];
  const countdowns = (node?.spec?.taints ?? []).flatMap((taint): Countdown[] => {
    const seconds = pod.spec?.tolerations?.find((one) => toleratesTaint([one], taint))?.tolerationSeconds;
    if (taint.effect !== 'NoExecute' || !taint.timeAdded || seconds === undefined) return [];
    const since = Math.max(Date.parse(taint.timeAdded), Date.parse(pod.metadata.creationTimestamp));
    return [{ end: 'eviction', object: refTo('Pod', pod), since, dueAt: since + seconds * 1000 }];
  });
  return countdowns.sort((a, b) => a.dueAt - b.dueAt).slice(0, 1);
}

function gracePeriod(pod: Stored<Pod>): Countdown[] {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (!pod.status?.containerStatuses?.some(({ state }) => state?.running)) return [];
  const dueAt = Date.parse(deletionTimestamp!);
  return [{ end: 'kill', object: refTo('Pod', pod), since: dueAt - deletionGracePeriodSeconds * 1000, dueAt }];
}

/** A container that has ended is reported as terminated at first, and only later as waiting. */
function backOffs(pod: Stored<Pod>): Countdown[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const policy = pod.spec?.restartPolicy ?? 'Always';
  return [...initContainerStatuses, ...containerStatuses].flatMap((status): Countdown[] => {
    const { state, lastState } = status;
    const end = state?.waiting?.reason === 'CrashLoopBackOff' ? lastState?.terminated : state?.terminated;
    const isDone = end?.exitCode === 0 && (policy !== 'Always' || initContainerStatuses.includes(status));
    if (!end?.finishedAt || isDone || policy === 'Never') return [];
    const since = Date.parse(end.finishedAt);
    return [{ end: 'restart', object: refTo('Pod', pod), since, dueAt: since + backOffSeconds(status) * 1000 }];
  });
}

/** From the kubelet's message, `back-off 1m20s restarting…`, or else from the number of restarts. */
function backOffSeconds({ state, restartCount }: ContainerStatus): number {
  const told = /^back-off (?:(\d+)m)?(\d+)s /.exec(state?.waiting?.message ?? '');
  if (told) return Number(told[1] ?? 0) * 60 + Number(told[2]);
  return restartCount === 0 ? 0 : Math.min(LONGEST_BACK_OFF_S, FIRST_BACK_OFF_S * 2 ** (restartCount - 1));
}

function nextJob(cronJob: Stored<CronJob>, now: number): Countdown[] {
  const times = scheduleOf(cronJob);
  const since = Date.parse(cronJob.status?.lastScheduleTime ?? cronJob.metadata.creationTimestamp);
  // `@every 90s` counts from the last run, not from now.
  const dueAt = [times?.next(since), times?.next(now)].find((time) => time !== undefined && time > now);
  return dueAt ? [{ end: 'next-job', object: refTo('CronJob', cronJob), since, dueAt }] : [];
}
