import { parseTime } from '../../base/clock/index.ts';
import { limit, limitMessage } from '../../base/limits/index.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import type { Cause } from '../../contracts/trace/index.ts';
import { EventRecorder, type EventSubject } from '../client/event-recorder.ts';
import { pods } from '../client/resource-types.ts';
import { controllerOf } from '../machinery/objects.ts';
import type { ControllerContext } from './context.ts';

/** A Pod that is gone this soon was deleted by a controller, not by the learner. Timestamps have whole seconds. */
const SHORT_LIVED_MS = 3_000;
/** Events expire after an hour, so the one about the limit is renewed while the controller retries. */
const REPEAT_EVENT_MS = 600_000;

/** Its event has been recorded already. */
export class FailedPodLimitError extends Error {}

interface Failures {
  /** Undefined until the next check, if a Pod's deletion made this entry. */
  generation: number | undefined;
  /** Failed Pods that say nothing about this generation, because they were there before it was first tried. */
  earlier: number;
  /** Pods that failed and were deleted at once, as a StatefulSet's are. */
  shortLived: number;
  lastShortLived?: Stored<Pod>;
  /** Undefined while the owner gets Pods. */
  reportedAt?: number | undefined;
}

/**
 * Ends a flood of Pods that fail as fast as they are replaced. Kubernetes has no such limit, but hours of that would
 * use up the simulator's. An owner gets another try when its spec changes, and when its failed Pods are deleted.
 */
export class FailedPodLimit {
  readonly #context: ControllerContext;
  readonly #byOwner = new Map<string, Failures>();
  /** The controller's own recorder drops further events about an owner that has had so many. */
  readonly #events: EventRecorder;
  #isWatching = false;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#events = new EventRecorder(context.client, context.clock, 'orrery');
  }

  /** @throws FailedPodLimitError, which names the limit and the last failure, if the owner may have no further Pod */
  check(owner: EventSubject, cause: Cause): void {
    this.#watch(owner.kind);
    const { uid, generation } = owner.metadata;
    const failed = this.#context.informers.of(pods).by('failed', uid);
    const known = this.#byOwner.get(uid);
    if (!known && failed.length === 0) return;
    if (known) known.generation ??= generation;
    if (!known || known.generation !== generation)
      return void this.#byOwner.set(uid, { generation, earlier: failed.length, shortLived: 0 });
    known.earlier = Math.min(known.earlier, failed.length);
    const count = failed.length + known.shortLived;
    if (count < limit('failed-pods') || count === known.earlier) {
      known.reportedAt = undefined;
      return;
    }
    const failure = failureOf(failed.length > known.earlier ? newestOf(failed) : known.lastShortLived!);
    const error = new FailedPodLimitError(`${limitMessage('failed-pods')}. ${failure}`);
    const now = this.#context.clock.now();
    if (now - (known.reportedAt ?? -Infinity) >= REPEAT_EVENT_MS) {
      known.reportedAt = now;
      this.#events.event(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`, cause);
      this.#notify(owner, failure, known.shortLived < limit('failed-pods'));
    }
    throw error;
  }

  #watch(kind: string): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    this.#context.informers.of(pods).handle({
      onDelete: (pod) => {
        const owner = controllerOf(pod);
        const ageMs = this.#context.clock.now() - parseTime(pod.metadata.creationTimestamp);
        if (owner?.kind !== kind || ageMs > SHORT_LIVED_MS || !refusalOf(pod)) return;
        const known = this.#byOwner.get(owner.uid) ?? { generation: undefined, earlier: 0, shortLived: 0 };
        this.#byOwner.set(owner.uid, { ...known, shortLived: known.shortLived + 1, lastShortLived: pod });
      },
    });
  }

  #notify({ kind, metadata }: EventSubject, failure: string, doesDeletingHelp: boolean): void {
    const otherwise = doesDeletingHelp ? 'delete the failed Pods' : 'run kubectl rollout restart on the workload';
    this.#context.reportNotice?.({
      id: `limit:failed-pods:${metadata.uid}`,
      severity: 'warning',
      title: 'Simulator limit reached',
      message: `${limit('failed-pods')} Pods of ${kind} ${metadata.name} in namespace ${metadata.namespace} failed, so the simulator stopped replacing them. A real cluster would go on. ${failure}`,
      remedy: `Correct the Pod template, which takes effect at once. If the cause is on the node, fix it there and then ${otherwise}. Failed Pods stay in the list until you delete them.`,
      isAboutObjects: true,
    });
  }
}

function newestOf(failed: readonly Stored<Pod>[]): Stored<Pod> {
  return failed.reduce((newest, pod) =>
    pod.metadata.creationTimestamp >= newest.metadata.creationTimestamp ? pod : newest,
  );
}

/** Why its node did not keep the Pod: the kubelet refused or evicted it, or a NoExecute taint did. */
function refusalOf({ status }: Stored<Pod>): string | undefined {
  const taint = status?.conditions?.find(({ reason }) => reason === 'DeletionByTaintManager');
  const { reason, message = '' } = (status?.phase === 'Failed' && status.reason ? status : taint) ?? {};
  return reason && `${reason}: ${message.trim()}`;
}

function failureOf(pod: Stored<Pod>): string {
  const refusal = refusalOf(pod)?.replace(/\.$/, '');
  return `The last one failed on node ${pod.spec?.nodeName}${refusal ? ` with ${refusal}` : ''}.`;
}
