import { rfc3339, type Clock, type Ids, type Random } from '../../base/clock/index.ts';
import { Emitter, type DisposableStore } from '../../base/lifecycle/index.ts';
import type { Node, Pod, PodCondition, Stored } from '../../contracts/k8s/index.ts';
import type { Cause, PartId } from '../../contracts/trace/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { NewEventRecorder } from '../client/event-recorder.ts';
import { Informer } from '../client/informer.ts';
import { Leadership } from '../client/leadership.ts';
import { nodes, pods } from '../client/resource-types.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { deepEqual, keyOf } from '../machinery/objects.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import { isNotFound } from '../machinery/status.ts';
import type { Gauge } from '../machinery/status-pages.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import { watchCluster } from './cluster-view.ts';
import { nodeChanges, podChanges, type ClusterEvent } from './framework/cluster-events.ts';
import { Framework } from './framework/framework.ts';
import { schedulePod, type Decision, type Rotation } from './framework/schedule-pod.ts';
import type { ClusterView, CycleState, RecordEvent } from './framework/types.ts';
import { evictVictims } from './preemption/evict.ts';
import { profileOf, type ProfileSettings } from './profiles/profile.ts';
import { SchedulingQueue, type QueuedPod } from './queue/scheduling-queue.ts';
import { USUAL_SETTINGS, type SchedulerSettings } from './settings.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';
import { Log } from '../machinery/logging/log.ts';

const NAME = 'default-scheduler';
const KEPT_DECISIONS = 20;
/** An event's note may not be longer. */
const NOTE_LENGTH = 1_024;
/** So many nodes judged within one moment, and the scheduler lets others run. */
const NODES_IN_A_ROW = 20_000;

export interface SchedulerOptions {
  readonly transport: TransportFactory;
  readonly clock: Clock;
  readonly random: Random;
  readonly trace: TraceRecorder;
  readonly node: string;
  /** Of its identity as a leader: it schedules only while it holds the Lease. Without, it leads at once (tests). */
  readonly ids?: Ids;
  /** By which it held its Lease already: it is that process, after its machine was switched off and on. */
  readonly identity?: string;
  /** Who it is in the trace, when it is not the control plane's own. */
  readonly part?: PartId;
}

/** One profile at work. */
interface RunningProfile {
  readonly framework: Framework;
  readonly record: RecordEvent;
}

interface Run {
  /** By the name that Pods ask for. */
  readonly profiles: ReadonlyMap<string, RunningProfile>;
  readonly queue: SchedulingQueue;
  readonly cluster: ClusterView;
  readonly rotation: Rotation;
}

/**
 * kube-scheduler: gives each Pod without a node the one that suits it best, by writing a Binding. Knows the cluster only
 * from its informers; stopped, it forgets everything, and Pods stay Pending without a word.
 *
 * models pkg/scheduler: Scheduler.ScheduleOne
 */
export class Scheduler implements Component {
  readonly id: PartId;
  readonly log = new Log();
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #options: SchedulerOptions;
  readonly #client: ApiClient;
  readonly #leadership: Leadership<Run>;
  readonly #decisions: Decision[] = [];
  #settings = USUAL_SETTINGS;

  constructor(options: SchedulerOptions) {
    const { clock, ids, random, node: host, identity, part = 'kube-scheduler' } = options;
    this.id = part;
    this.#options = options;
    const client = (this.#client = new ApiClient(
      options.transport({
        part,
        user: { name: 'system:kube-scheduler', groups: ['system:authenticated'] },
        userAgent: `kube-scheduler/${INITIAL_RELEASE}`,
      }),
      this.log,
    ));
    this.#leadership = new Leadership(
      ids && { client, clock, ids, random, host, component: NAME, identity },
      USUAL_SETTINGS.election,
      (life) => this.#lead(life),
    );
  }

  get running(): boolean {
    return this.#leadership.running;
  }

  get isLeading(): boolean {
    return this.#run !== undefined;
  }

  get #run(): Run | undefined {
    return this.#leadership.work;
  }

  /** What its configuration says. When that is news, it begins anew. */
  configure(settings: SchedulerSettings): void {
    if (deepEqual(settings, this.#settings)) return;
    this.#settings = settings;
    this.#leadership.renew(settings.election);
  }

  start(): void {
    if (this.running) return;
    this.#leadership.start();
    this.#onDidChange.fire(true);
  }

  forgetIdentity(): void {
    this.#leadership.forgetIdentity();
  }

  exitOnLostLease(exit: () => void): void {
    this.#leadership.exitOnLostLease(exit);
  }

  skipLeaseWait(): void {
    this.#leadership.skipLeaseWait();
  }

  #open(settings: ProfileSettings): RunningProfile {
    const { schedulerName } = settings;
    const events = new NewEventRecorder(
      this.#client,
      this.#options.clock,
      schedulerName,
      `${schedulerName}-${this.#options.node}`,
    );
    return {
      framework: new Framework(profileOf(settings)),
      record: ({ metadata }, ...told) => events.event({ kind: 'Pod', apiVersion: 'v1', metadata }, ...told),
    };
  }

  #lead(life: DisposableStore): Run {
    const { clock, random } = this.#options;
    const { profiles: wanted, backoff } = this.#settings;
    const profiles = new Map(wanted.map((profile) => [profile.schedulerName, this.#open(profile)]));
    // All profiles share one queue, and so must sort alike.
    const [sorter] = profiles.get(wanted[0]!.schedulerName)!.framework.profile.at.queueSort;
    const queue = life.add(
      new SchedulingQueue(clock, { backoff, gate: (pod) => gateOf(pod, run), less: (a, b) => sorter!.less!(a, b) }),
    );
    const { view, whenSynced } = watchCluster({ client: this.#client, clock, random }, life, (event, cause) =>
      this.#tell(event, cause),
    );
    const run: Run = { profiles, queue, cluster: view, rotation: { next: 0 } };
    const nodeInformer = life.add(new Informer(this.#client, clock, nodes));
    const podInformer = life.add(new Informer(this.#client, clock, pods));
    this.#followNodes(nodeInformer, run);
    podInformer.handle({
      onAdd: (pod, cause) => this.#seen(pod, undefined, cause, run),
      onUpdate: (pod, previous, cause) => this.#seen(pod, previous, cause, run),
      onDelete: (pod, cause) => this.#gone(pod, cause, run),
    });
    nodeInformer.start();
    // Nodes and volumes first: a Pod must not be judged against a half-known cluster.
    nodeInformer.whenSynced(() => void whenSynced.then(() => podInformer.start()));
    podInformer.whenSynced(() => this.log.info('shared_informer.go:377', 'Caches are synced'));
    podInformer.whenSynced(() => void this.#work(run));
    return run;
  }

  stop(): void {
    if (!this.running) return;
    this.#leadership.stop();
    this.#onDidChange.fire(false);
  }

  get #queueSizes(): SchedulingQueue['sizes'] {
    return this.#run?.queue.sizes ?? { active: 0, backoff: 0, unschedulable: 0, gated: 0 };
  }

  metrics(): Gauge[] {
    const help = '[STABLE] Number of pending pods, by the queue type.';
    return Object.entries(this.#queueSizes).map(([queue, value]) => ({
      name: 'scheduler_pending_pods',
      help,
      labels: { queue },
      value,
    }));
  }

  inspect(): Inspection {
    const sizes = this.#queueSizes;
    const profiles = this.#settings.profiles.map(({ schedulerName }) => schedulerName);
    const waiting = sizes.active + sizes.backoff + sizes.unschedulable;
    return {
      now: !this.#run
        ? this.running
          ? 'waits for the Lease'
          : 'stopped: new Pods stay Pending'
        : waiting === 0
          ? 'no Pods waiting'
          : `${waiting} ${waiting === 1 ? 'Pod' : 'Pods'} waiting`,
      // Only a scheduler that leads has queues.
      facts: this.#run
        ? [
            { name: 'Active', value: sizes.active },
            { name: 'Backing off', value: sizes.backoff },
            { name: 'Unschedulable', value: sizes.unschedulable },
            { name: 'Gated', value: sizes.gated },
            { name: 'Profiles', value: profiles.join(', ') },
            { name: 'Nodes known', value: this.#run.cluster.cache.nodes.length },
          ]
        : [{ name: 'Profiles', value: profiles.join(', ') }],
      detail: { profiles, queues: this.#run?.queue.names, decisions: [...this.#decisions] },
    };
  }

  dispose(): void {
    this.stop();
    this.#onDidChange.dispose();
  }

  #followNodes(informer: Informer<Node>, { cluster }: Run): void {
    informer.handle({
      onAdd: (node, cause) => {
        cluster.cache.setNode(node);
        this.#tell({ resource: 'Node', action: 'add', object: node }, cause);
      },
      onUpdate: (node, previous, cause) => {
        cluster.cache.setNode(node);
        for (const action of nodeChanges(node, previous))
          this.#tell({ resource: 'Node', action, object: node, previous }, cause);
      },
      onDelete: (node, cause) => {
        cluster.cache.removeNode(node.metadata.name);
        this.#tell({ resource: 'Node', action: 'delete', object: node }, cause);
      },
    });
  }

  #seen(pod: Stored<Pod>, previous: Stored<Pod> | undefined, cause: Cause, run: Run): void {
    const { queue, cluster } = run;
    const isDone = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
    if (pod.spec?.nodeName) return this.#seenAssigned(pod, previous, isDone, cause, run);
    const isMine = runningProfileOf(pod, run) !== undefined && !pod.metadata.deletionTimestamp;
    if (!isMine || isDone) {
      cluster.nominator.remove(pod.metadata.uid);
      return queue.remove(pod.metadata.uid);
    }
    // On its way to a node it takes room there already.
    const isAssumed = cluster.cache.nodeOf(pod.metadata.uid) !== undefined;
    if (pod.status?.nominatedNodeName && !isAssumed) cluster.nominator.set(pod, pod.status.nominatedNodeName);
    if (!queue.has(pod.metadata.uid)) return queue.add(pod, cause);
    queue.update(pod, cause);
    if (previous)
      for (const action of podChanges(pod, previous))
        this.#tell({ resource: 'UnscheduledPod', action, object: pod, previous }, cause);
  }

  #seenAssigned(
    pod: Stored<Pod>,
    previous: Stored<Pod> | undefined,
    isDone: boolean,
    cause: Cause,
    { queue, cluster }: Run,
  ): void {
    queue.remove(pod.metadata.uid);
    cluster.nominator.remove(pod.metadata.uid);
    const wasKnown = cluster.cache.nodeOf(pod.metadata.uid) !== undefined;
    if (isDone) {
      cluster.cache.removePod(pod);
      if (wasKnown) this.#tell({ resource: 'AssignedPod', action: 'delete', object: pod }, cause);
      return;
    }
    cluster.cache.setPod(pod, pod.spec!.nodeName!);
    if (!previous?.spec?.nodeName) return this.#tell({ resource: 'AssignedPod', action: 'add', object: pod }, cause);
    for (const action of podChanges(pod, previous))
      this.#tell({ resource: 'AssignedPod', action, object: pod, previous }, cause);
  }

  #gone(pod: Stored<Pod>, cause: Cause, { queue, cluster }: Run): void {
    queue.remove(pod.metadata.uid);
    cluster.nominator.remove(pod.metadata.uid);
    cluster.cache.removePod(pod);
    if (pod.spec?.nodeName) this.#tell({ resource: 'AssignedPod', action: 'delete', object: pod }, cause);
  }

  /** Wakes the Pods whose refusal this news may end. models isPodWorthRequeuing */
  #tell(event: ClusterEvent, cause: Cause): void {
    const run = this.#run;
    if (event.resource === 'ResourceClaim') run?.queue.reviewGated(cause);
    run?.queue.move((entry) => this.#isWorth(entry, event, run), cause);
  }

  #isWorth({ pod, refusedBy }: QueuedPod, event: ClusterEvent, run: Run): boolean {
    const { plugins, args } = runningProfileOf(pod, run)!.framework.profile;
    return plugins.some(
      (plugin) =>
        refusedBy.includes(plugin.name) &&
        (plugin.interests ?? []).some(
          (interest) =>
            interest.event === event.resource &&
            interest.actions.includes(event.action) &&
            (interest.hint?.(pod, event, run.cluster, args) ?? true),
        ),
    );
  }

  async #work(run: Run): Promise<void> {
    const { clock } = this.#options;
    let judged = 0;
    let since = clock.now();
    for (let entry = await run.queue.pop(); entry; entry = await run.queue.pop()) {
      if (clock.now() !== since) [judged, since] = [0, clock.now()];
      judged += run.cluster.cache.nodes.length;
      if (judged > NODES_IN_A_ROW) await clock.sleep(1);
      if (this.#run !== run) return;
      await this.#scheduleOne(entry, run);
    }
  }

  async #scheduleOne(entry: QueuedPod, run: Run): Promise<void> {
    const { pod, cause } = entry;
    const { queue, cluster } = run;
    const { framework } = runningProfileOf(pod, run)!;
    const state = framework.newCycle(pod, cluster);
    const decision = schedulePod(state, framework, run.rotation);
    const seq = this.#remember(decision, cause);
    if (decision.chosen === undefined) {
      const fields = { pod: decision.pod, err: decision.message };
      this.log.v(2)?.info('schedule_one.go:1138', 'Unable to schedule pod; no fit; waiting', fields);
      queue.giveBack(entry, { refusedBy: decision.refusedBy, failed: false });
      return this.#refused(pod, decision, [seq], run);
    }
    // Assumed: the next decision counts with it, before the API knows.
    cluster.cache.setPod(pod, decision.chosen);
    cluster.nominator.remove(pod.metadata.uid);
    const binding = this.#bindingCycle(entry, state, decision.chosen, [seq], run);
    // Volumes may take minutes: meanwhile others are scheduled.
    const node = cluster.cache.node(decision.chosen)!;
    const { permit, preBind } = framework.profile.at;
    if (permit.length === 0 && !preBind.some((plugin) => plugin.needsPreBind?.(state, node))) await binding;
  }

  #remember(decision: Decision, cause: Cause): number {
    const { nominated, ...kept } = decision;
    this.#decisions.unshift(kept);
    this.#decisions.length = Math.min(this.#decisions.length, KEPT_DECISIONS);
    const [namespace, name] = decision.pod.split('/') as [string, string];
    const promise = nominated
      ? {
          nominated: {
            node: nominated.node,
            victims: nominated.victims.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
          },
        }
      : {};
    return this.#options.trace.record({
      kind: 'decision',
      from: this.id,
      to: this.id,
      cause,
      object: { resource: 'pods', kind: 'Pod', namespace, name },
      label: decision.chosen
        ? `bind ${name} → ${decision.chosen}`
        : nominated
          ? `${name}: evicts ${nominated.victims.length} on ${nominated.node}`
          : `${name}: no node fits`,
      detail: {
        chosen: decision.chosen,
        verdicts: decision.verdicts,
        message: decision.message,
        ...(decision.omitted ? { omitted: decision.omitted } : {}),
        ...promise,
      },
    });
  }

  /** models bindingCycle: reserve, permit, preBind, bind; what fails is undone and tried again. */
  async #bindingCycle(entry: QueuedPod, state: CycleState, nodeName: string, cause: Cause, run: Run): Promise<void> {
    const {
      framework: {
        profile: { at },
      },
      record,
    } = runningProfileOf(entry.pod, run)!;
    const { cluster, queue } = run;
    const { pod } = entry;
    const node = cluster.cache.node(nodeName)!;
    let failure: string | undefined;
    for (const plugin of at.reserve) failure ??= plugin.reserve!(state, node);
    try {
      // What may take time is announced: autoscalers of nodes look at it.
      if (failure === undefined && at.preBind.some((plugin) => plugin.needsPreBind?.(state, node)))
        await this.#nominate(pod, nodeName, cause);
      for (const plugin of at.permit) {
        const verdict = failure === undefined ? plugin.permit?.(state, node) : undefined;
        if (typeof verdict === 'string') failure = verdict;
        else if (verdict) await cluster.clock.sleep(verdict);
      }
      if (failure !== undefined) throw new Error(failure);
      for (const plugin of at.preBind)
        if (plugin.needsPreBind?.(state, node) ?? true)
          await plugin.preBind!(state, node, cause).catch((error: unknown) => {
            throw new Error(`running PreBind plugin ${JSON.stringify(plugin.name)}: ${(error as Error).message}`);
          });
      await at.bind[0]!.bind!(state, node, cause);
      this.log.v(2)?.info('schedule_one.go:352', 'Successfully bound pod to node', { pod: keyOf(pod), node: nodeName });
      const { namespace, name } = pod.metadata;
      record(pod, 'Normal', 'Scheduled', 'Binding', `Successfully assigned ${namespace}/${name} to ${nodeName}`, cause);
    } catch (error) {
      if (this.#run !== run) return;
      for (const plugin of at.reserve) plugin.unreserve?.(state);
      cluster.cache.removePod(pod);
      queue.giveBack(entry, { refusedBy: [], failed: true });
      if (isNotFound(error)) return;
      this.log.error('schedule_one.go:1140', 'Error scheduling pod; retrying', { err: error, pod: keyOf(pod) });
      await this.#report(pod, record, 'SchedulerError', (error as Error).message, '', cause);
    }
  }

  /** @param node '' takes a promise back */
  async #nominate({ metadata: { namespace, name } }: Stored<Pod>, node: string, cause: Cause): Promise<void> {
    await this.#client
      .patch(pods, namespace, name, { status: { nominatedNodeName: node || null } }, cause, 'status')
      .catch(() => {});
  }

  async #refused(pod: Stored<Pod>, decision: Decision, cause: Cause, run: Run): Promise<void> {
    const { cluster } = run;
    const { record } = runningProfileOf(pod, run)!;
    const { nominated } = decision;
    if (nominated) {
      cluster.nominator.set(pod, nominated.node);
    } else if (decision.withdraws) cluster.nominator.remove(pod.metadata.uid);
    const promise = nominated ? nominated.node : decision.withdraws ? '' : undefined;
    await this.#report(pod, record, 'Unschedulable', decision.message!, promise, cause);
    if (!nominated) return;
    // Less important Pods that were promised this room look for another. models prepareCandidate
    for (const other of cluster.nominator.on(nominated.node)) {
      if ((other.spec?.priority ?? 0) >= (pod.spec?.priority ?? 0)) continue;
      cluster.nominator.remove(other.metadata.uid);
      await this.#nominate(other, '', cause);
    }
    await evictVictims(pod, nominated.node, nominated.victims, cluster, record, cause);
  }

  /** @param nominated a node's name, '' to take a promise back, undefined to leave it */
  async #report(
    pod: Stored<Pod>,
    record: RecordEvent,
    reason: string,
    message: string,
    nominated: string | undefined,
    cause: Cause,
  ): Promise<void> {
    record(
      pod,
      'Warning',
      'FailedScheduling',
      'Scheduling',
      message.length > NOTE_LENGTH ? `${message.slice(0, NOTE_LENGTH - 4)} ...` : message,
      cause,
    );
    const known = pod.status?.conditions?.find((condition) => condition.type === 'PodScheduled');
    const promised = pod.status?.nominatedNodeName ?? '';
    const isNews = nominated !== undefined && nominated !== promised;
    if (known?.status === 'False' && known.reason === reason && known.message === message && !isNews) return;
    const condition: PodCondition = {
      type: 'PodScheduled',
      status: 'False',
      reason,
      message,
      lastProbeTime: null as never,
      lastTransitionTime: known?.status === 'False' ? known.lastTransitionTime! : rfc3339(this.#options.clock.now()),
      observedGeneration: pod.metadata.generation!,
    };
    const patch = {
      status: {
        conditions: [condition],
        ...(isNews ? { nominatedNodeName: nominated === '' ? null : nominated } : {}),
      },
    };
    await this.#client.patch(pods, pod.metadata.namespace, pod.metadata.name, patch, cause, 'status').catch(() => {});
  }
}

/** Undefined: the Pod asks for another scheduler. */
function runningProfileOf(pod: Stored<Pod>, { profiles }: Run): RunningProfile | undefined {
  return profiles.get(pod.spec?.schedulerName ?? NAME);
}

/** Why a Pod is not even queued. */
function gateOf(pod: Stored<Pod>, run: Run): string | undefined {
  for (const plugin of runningProfileOf(pod, run)!.framework.profile.at.preEnqueue) {
    const refusal = plugin.preEnqueue!(pod, run.cluster);
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}
