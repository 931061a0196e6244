import { rfc3339 } from '../../../base/clock/index.ts';
import type {
  Pod,
  PodTemplateSpec,
  ReplicaSetCondition,
  ReplicaSetStatus,
  Stored,
} from '../../../contracts/k8s/index.ts';
import type { Grounds } from '../../../contracts/trace/grounds.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { ResourceType } from '../../client/api-client.ts';
import type { EventSubject } from '../../client/event-recorder.ts';
import { CacheBehindError, ControlLoop, type Reconciler } from '../../client/control-loop.ts';
import { pods } from '../../client/resource-types.ts';
import { selectorFromSet, type Selector } from '../../machinery/labels.ts';
import { clone, controllerOf, deepEqual, keyOf } from '../../machinery/objects.ts';
import { claim, LOOKS_A_BREATH } from '../claim.ts';
import type { ControllerContext } from '../context.ts';
import { DESIRED_REPLICAS } from '../deployment/rolling.ts';
import { Expectations } from '../expectations.ts';
import { isNamespaceTerminating, PodControl, slowStartBatch } from '../pod-control.ts';
import { availableInMs, deletionOrder, isActive, isAvailable, isReady, readySince } from '../pods.ts';

/** No more than this many Pods are made or deleted in one turn. models pkg/controller/replicaset: BurstReplicas */
const BURST = 500;

const PODS_PER_MS = 1_000;

/** What ReplicaSets and ReplicationControllers have in common. */
export interface Replicated {
  spec?: { replicas?: number; minReadySeconds?: number; template?: PodTemplateSpec };
  status?: Partial<ReplicaSetStatus>;
}

/** How the two differ. */
export interface ReplicaKind<T extends Replicated> {
  readonly loop: string;
  readonly type: ResourceType<T>;
  readonly apiVersion: string;
  selector(object: Stored<T>): Selector;
  /** Objects whose Pods count as neighbours when Pods to delete are chosen. */
  relatives(object: Stored<T>, context: ControllerContext): readonly string[];
  readonly countsTerminating: boolean;
}

/** The loop of one of the two. models pkg/controller/replicaset and pkg/controller/replication, which wraps it */
export function startReplicaLoop<T extends Replicated>(kind: ReplicaKind<T>, context: ControllerContext): ControlLoop {
  const worker = new ReplicaWorker(kind, context);
  const loop = new ControlLoop(kind.loop, context.clock, worker, 5);
  const sets = context.informers.of(kind.type);
  const ownerKey = (pod: Stored<Pod>): string | undefined => {
    const owner = controllerOf(pod);
    return owner?.kind === kind.type.kind ? `${pod.metadata.namespace}/${owner.name}` : undefined;
  };
  const enqueue = (pod: Stored<Pod>, cause: Cause): void => {
    const key = ownerKey(pod);
    if (key) loop.queue.add(key, cause);
    else if (!controllerOf(pod))
      for (const set of sets.inNamespace(pod.metadata.namespace!))
        if (kind.selector(set).matches(pod.metadata.labels)) loop.queue.add(keyOf(set), cause);
  };
  sets.handle({
    onAdd: (set, cause) => loop.queue.add(keyOf(set), cause),
    onUpdate: (set, _, cause) => loop.queue.add(keyOf(set), cause),
    onDelete: (set, cause) => (worker.expectations.forget(keyOf(set)), loop.queue.add(keyOf(set), cause)),
  });
  context.informers.of(pods).handle({
    onAdd: (pod, cause) => (worker.expectations.created(ownerKey(pod) ?? ''), enqueue(pod, cause)),
    onUpdate: (pod, previous, cause) => {
      if (pod.metadata.deletionTimestamp && !previous.metadata.deletionTimestamp)
        worker.expectations.deleted(ownerKey(pod) ?? '', pod.metadata.uid);
      // A Pod that was released is missed by its old owner.
      const before = ownerKey(previous);
      if (before && before !== ownerKey(pod)) loop.queue.add(before, cause);
      if (matters(pod, previous)) enqueue(pod, cause);
    },
    onDelete: (pod, cause) => (worker.expectations.deleted(ownerKey(pod) ?? '', pod.metadata.uid), enqueue(pod, cause)),
  });
  return loop;
}

/** Whether a reconcile could come out otherwise for this update: a Pod's node, address or containers are nothing that is counted. */
function matters(pod: Stored<Pod>, previous: Stored<Pod>): boolean {
  return (
    pod.status?.phase !== previous.status?.phase ||
    isReady(pod) !== isReady(previous) ||
    readySince(pod) !== readySince(previous) ||
    pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp ||
    !deepEqual(pod.metadata.labels, previous.metadata.labels) ||
    !deepEqual(pod.metadata.ownerReferences, previous.metadata.ownerReferences)
  );
}

/** Keeps as many Pods as asked for. */
class ReplicaWorker<T extends Replicated> implements Reconciler {
  readonly expectations: Expectations;
  readonly #kind: ReplicaKind<T>;
  readonly #context: ControllerContext;
  readonly #podControl: PodControl;

  constructor(kind: ReplicaKind<T>, context: ControllerContext) {
    this.#kind = kind;
    this.#context = context;
    this.#podControl = new PodControl(context);
    this.expectations = new Expectations(context.clock);
  }

  async reconcile(key: string, cause: Cause): Promise<{ requeueAfterMs?: number } | void> {
    const { informers, clock } = this.#context;
    const { type } = this.#kind;
    const set = informers.of(type).get(key);
    if (!set) return this.expectations.forget(key);
    if (!informers.of(pods).synced) throw new CacheBehindError('Pods are not listed yet');
    const selector = this.#kind.selector(set);
    // Before the Pods are listed: news that arrives while they are being claimed would satisfy what the list does not show.
    const isSatisfied = this.expectations.isSatisfied(key);
    const owned = await claim(
      this.#context,
      {
        type: pods,
        owner: this.#subject(set),
        ownerType: type,
        selects: (labels) => selector.matches(labels),
        isAdoptable: isActive,
      },
      cause,
    );
    const active = owned.filter(isActive);
    let failure: Error | undefined;
    if (isSatisfied && !set.metadata.deletionTimestamp) {
      try {
        await this.#manage(set, active, cause);
      } catch (error) {
        failure = error as Error;
      }
    }
    await this.#updateStatus(set, { owned, active }, failure, cause);
    // To go through ten thousand Pods takes a real controller as many microseconds, too, and it hears of many meanwhile.
    if (owned.length > 2 * PODS_PER_MS) await clock.sleep(Math.floor(owned.length / PODS_PER_MS)).catch(() => {});
    if (failure) throw failure;
    const minReadySeconds = set.spec?.minReadySeconds ?? 0;
    if (minReadySeconds === 0) return undefined;
    const waits = active.map((pod) => availableInMs(pod, minReadySeconds, clock.now())).filter((wait) => wait > 0);
    return waits.length > 0 ? { requeueAfterMs: Math.min(...waits) } : undefined;
  }

  async #manage(set: Stored<T>, active: readonly Stored<Pod>[], cause: Cause): Promise<void> {
    const difference = active.length - (set.spec?.replicas ?? 1);
    if (difference === 0) return;
    const reason = `wants ${set.spec?.replicas ?? 1}, has ${active.length}`;
    const decided = this.#context.client.because(reason, this.#kind.type, set, cause, { gap: this.#gap(set, active) });
    const count = Math.min(Math.abs(difference), BURST);
    const { log } = this.#context.client;
    const fields = { replicaSet: keyOf(set), need: set.spec?.replicas ?? 1 };
    if (difference < 0) {
      log.v(2)?.info('replica_set.go:664', 'Too few replicas', { ...fields, creating: count });
      await this.#createPods(set, count, decided);
    } else {
      log.v(2)?.info('replica_set.go:700', 'Too many replicas', { ...fields, deleting: count });
      await this.#deletePods(set, active, count, decided);
    }
  }

  /** A Deployment's only ReplicaSet with Pods counts for the Deployment. */
  #gap(set: Stored<T>, active: readonly Stored<Pod>[]): Grounds['gap'] {
    const wanted = set.spec?.replicas ?? 1;
    const hasPods = (uid: string): boolean => this.#context.informers.of(pods).by('owner', uid).some(isActive);
    const isAlone = !this.#kind.relatives(set, this.#context).some((uid) => uid !== set.metadata.uid && hasPods(uid));
    const isWhole = isAlone && set.metadata.annotations?.[DESIRED_REPLICAS] === String(wanted);
    const { kind, name } = (isWhole && controllerOf(set)) || { kind: this.#kind.type.kind, name: set.metadata.name };
    return { kind, name, wanted, actual: active.length };
  }

  async #createPods(set: Stored<T>, count: number, cause: Cause): Promise<void> {
    const key = keyOf(set);
    this.expectations.expect(key, count);
    const { started, failed, error } = await slowStartBatch(count, async () => {
      try {
        await this.#podControl.create(this.#subject(set), set.spec!.template, cause);
      } catch (refusal) {
        // All goes with the namespace: no use in trying again.
        if (!isNamespaceTerminating(refusal)) throw refusal;
      }
    });
    this.expectations.created(key, failed + (count - started));
    if (error) throw error;
  }

  async #deletePods(set: Stored<T>, active: readonly Stored<Pod>[], count: number, cause: Cause): Promise<void> {
    const { informers, clock } = this.#context;
    const sameNode = new Map<string, number>();
    for (const uid of this.#kind.relatives(set, this.#context)) {
      for (const pod of informers.of(pods).by('owner', uid))
        if (isActive(pod)) sameNode.set(pod.spec?.nodeName ?? '', (sameNode.get(pod.spec?.nodeName ?? '') ?? 0) + 1);
    }
    const chosen = deletionOrder(active, sameNode, clock.now()).slice(0, count);
    const key = keyOf(set);
    this.expectations.expect(
      key,
      0,
      chosen.map((pod) => pod.metadata.uid),
    );
    let failure: unknown;
    for (const pod of chosen) {
      try {
        if (!(await this.#podControl.delete(this.#subject(set), pod, cause)))
          this.expectations.deleted(key, pod.metadata.uid);
      } catch (error) {
        this.expectations.deleted(key, pod.metadata.uid);
        failure ??= error;
      }
    }
    if (failure) throw failure;
  }

  /** models calculateStatus */
  async #updateStatus(
    set: Stored<T>,
    { owned, active }: { readonly owned: readonly Stored<Pod>[]; readonly active: readonly Stored<Pod>[] },
    failure: Error | undefined,
    cause: Cause,
  ): Promise<void> {
    const now = this.#context.clock.now();
    const templateLabels = selectorFromSet(set.spec!.template?.metadata?.labels);
    const count = { labelled: 0, ready: 0, available: 0 };
    let looks = 0;
    for (const pod of active) {
      const pause = ++looks % LOOKS_A_BREATH === 0 ? this.#context.clock.breathe() : undefined;
      if (pause) await pause;
      if (templateLabels.matches(pod.metadata.labels)) count.labelled++;
      if (!isReady(pod)) continue;
      count.ready++;
      if (isAvailable(pod, set.spec!.minReadySeconds ?? 0, now)) count.available++;
    }
    const status = {
      replicas: active.length,
      ...nonZero('fullyLabeledReplicas', count.labelled),
      ...nonZero('readyReplicas', count.ready),
      ...nonZero('availableReplicas', count.available),
      ...(this.#kind.countsTerminating ? { terminatingReplicas: terminating(owned, active) } : {}),
      observedGeneration: set.metadata.generation,
      ...conditions(set.status?.conditions ?? [], failure, active.length - (set.spec?.replicas ?? 1), rfc3339(now)),
    };
    if (deepEqual(status, set.status ?? {})) return;
    await this.#context.client.update(this.#kind.type, { ...clone(set), status }, cause, 'status');
  }

  #subject(set: Stored<T>): EventSubject {
    return { kind: this.#kind.type.kind, apiVersion: this.#kind.apiVersion, metadata: set.metadata };
  }
}

/** Those that are on their way out and have not finished. */
function terminating(owned: readonly Stored<Pod>[], active: readonly Stored<Pod>[]): number {
  if (owned.length === active.length) return 0;
  return owned.filter(
    ({ metadata, status }) => metadata.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed',
  ).length;
}

function nonZero(name: string, value: number): Record<string, number> {
  return value > 0 ? { [name]: value } : {};
}

function conditions(
  known: readonly ReplicaSetCondition[],
  failure: Error | undefined,
  difference: number,
  now: string,
): { conditions?: ReplicaSetCondition[] } {
  const others = known.filter((condition) => condition.type !== 'ReplicaFailure');
  if (!failure) return others.length > 0 ? { conditions: others } : {};
  // The first refusal stays: a new text for each try would make each try the cause of the next.
  const first = known.find((condition) => condition.type === 'ReplicaFailure');
  return {
    conditions: [
      ...others,
      first ?? {
        type: 'ReplicaFailure',
        status: 'True',
        lastTransitionTime: now,
        reason: difference < 0 ? 'FailedCreate' : 'FailedDelete',
        message: failure.message,
      },
    ],
  };
}
