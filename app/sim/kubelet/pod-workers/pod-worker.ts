import { parseTime } from '../../../base/clock/index.ts';
import { DisposableStore, type Disposable } from '../../../base/lifecycle/index.ts';
import type { ComponentTimers } from '../../../contracts/explain/timers.ts';
import type { WorkerView } from '../../../contracts/inspection/index.ts';
import type { Container, Pod, PodCondition, PodStatus, Stored } from '../../../contracts/k8s/index.ts';
import type { Cause } from '../../../contracts/trace/index.ts';
import type { EventSubject } from '../../client/event-recorder.ts';
import { pods } from '../../client/resource-types.ts';
import {
  RuntimeError,
  type ContainerStatus,
  type PodSandboxStatus,
  type VolumeDirectory,
} from '../../container-runtime/cri.ts';
import { isNotFound } from '../../machinery/status.ts';
import { removeDeadContainers } from '../garbage-collection/containers.ts';
import { graceOf, stopAllContainers, stopContainer, type StopAll } from '../lifecycle/stop.ts';
import { watchContainer } from '../probes/watch.ts';
import { Resizer } from '../resize/resizer.ts';
import { volumePlace } from '../volumes/places.ts';
import { terminatedStatus } from '../status/terminated.ts';
import { hasChangingVolumes, setUpVolumes } from '../volumes/volumes.ts';
import { latestOf, podActions, type PodActions } from './actions.ts';
import { volumeSources, type WorkerContext } from './context.ts';
import { logMountFailure, logProbeFailure, logRefusal, logStartFailure } from './log-lines.ts';
import { containersOf, describeMemory, newMemory, type ContainerMemory, type KnownContainer } from './memory.ts';
import { isEcho, isMarkedNotReady } from './news.ts';
import { patchStatus, rejection, writeStatus } from './reporter.ts';
import { startSandbox } from './sandbox.ts';
import { startContainer, StartFailed } from './start.ts';
import { workerTimers } from './timers.ts';

/** models kubelet: syncFrequency with its jitter; workerBackOff of a turn that failed */
const RESYNC_MS = 70_000;
const RETRY_MS = 12_000;
/** models kubelet: genericPlegRelistPeriod */
const RELIST_MS = 1_000;
const DEADLINE = 'DeadlineExceeded';
const REPORT_RETRY_MS = 1_000;
const FIRST_MOUNT_RETRY_MS = 500;
/** How often is looked whether the volumes of a Pod that ends are unmounted. models volumemanager: podAttachAndMountRetryInterval */
const UNMOUNT_POLL_MS = 300;

/** Why a Pod is over before its containers are: eviction, deadline, refusal by the node. */
export interface Ending {
  readonly status: Partial<PodStatus>;
  readonly graceSeconds: number | undefined;
  readonly conditions?: readonly PodCondition[];
}

/**
 * Everything the kubelet does for one Pod. Each turn re-reads the runtime and the Pod, reports, and does the next steps;
 * whatever takes time is asked for again by the next event. Turns of one Pod never overlap.
 *
 * models pkg/kubelet: podWorkers, SyncPod, SyncTerminatingPod
 */
export class PodWorker implements Disposable {
  readonly #context: WorkerContext;
  readonly #life = new DisposableStore();
  readonly #memory = new Map<string, ContainerMemory>();
  readonly #startedAt: number;
  readonly #resizer: Resizer;
  pod: Stored<Pod>;
  /** The uid of the mirror Pod of a static one. */
  mirrorUid: string | undefined;
  /** The Pod's volumes, once they are set up. */
  volumes: ReadonlyMap<string, VolumeDirectory> | undefined;
  #wake: Disposable | undefined;
  #busy = false;
  #again: Cause | undefined;
  /** What last changed the Pod's spec or containers: the cause of the retries and restarts that timers start. */
  #timerCause: Cause = [];
  #refreshVolumes = false;
  #removed = false;
  #admitted = false;
  #finished = false;
  /** The API was told that nothing is left of it. */
  #terminated = false;
  #ending: Ending | undefined;
  #stopping: { since: number; grace: number; done: Promise<void> } | undefined;
  #mountRetryMs = FIRST_MOUNT_RETRY_MS;
  #mountRetryAt = 0;
  #podIP: string | undefined;
  /** Its probes keep this beat. models kubelet/prober: AddPod */
  #probedSince: number | undefined;

  constructor(context: WorkerContext, pod: Stored<Pod>) {
    this.#context = context;
    this.pod = pod;
    this.#startedAt = context.clock.now();
    this.#resizer = new Resizer(context);
  }

  /** The Pod changed, or something happened to its containers. */
  update(pod: Stored<Pod> | undefined, cause: Cause): void {
    const before = this.pod;
    if (pod) this.pod = pod;
    else this.#removed = true;
    if (pod && isMarkedNotReady(before, pod)) this.#after(REPORT_RETRY_MS);
    // The echo of our own status is no news. models kubelet config: checkAndUpdatePod
    if (pod && (before === pod || isEcho(before, pod))) return;
    this.#refreshVolumes = true;
    // A new label does not become the cause of a crash loop that was already going on.
    const isSameSpec = pod && !pod.metadata.deletionTimestamp && pod.metadata.generation === before.metadata.generation;
    if (isSameSpec) this.#sync(cause);
    else this.poke(cause);
  }

  poke(cause: Cause): void {
    if (cause.length > 0) this.#timerCause = cause;
    this.#sync(this.#timerCause);
  }

  #sync(cause: Cause): void {
    if (this.#life.isDisposed) return;
    if (this.#busy) {
      this.#again = cause;
      this.#shorten(cause);
      return;
    }
    this.#busy = true;
    void this.#turns(cause);
  }

  /** Ends the Pod for the node's sake. models eviction manager: evictPod */
  end(ending: Ending, cause: Cause): void {
    this.#ending ??= ending;
    this.poke(cause);
  }

  forgetBackOff(): void {
    const memories = [...this.#memory.values()];
    for (const { backOff } of memories) backOff.reset();
    if (memories.some(({ waiting }) => waiting?.reason === 'CrashLoopBackOff')) this.poke([]);
  }

  inspect(): WorkerView {
    const { metadata, status } = this.pod;
    const now = this.#context.clock.now();
    return {
      pod: `${metadata.namespace}/${metadata.name}`,
      phase: metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'),
      containers: containersOf(this.pod).map(({ container }) =>
        describeMemory(container.name, this.#of(container.name), now),
      ),
    };
  }

  timers(): ComponentTimers {
    return workerTimers(this.pod, this.#memory, this.#stopping);
  }

  get isOver(): boolean {
    return this.#finished || this.#ending !== undefined || isTerminalPhase(this.pod);
  }

  get isRemoved(): boolean {
    return this.#removed;
  }

  get isDisposed(): boolean {
    return this.#life.isDisposed;
  }

  dispose(): void {
    this.#life.dispose();
    for (const { prober } of this.#memory.values()) prober?.dispose();
  }

  async #turns(cause: Cause): Promise<void> {
    for (let next: Cause | undefined = cause; next && !this.#life.isDisposed; next = this.#take()) {
      try {
        await this.#turn(next);
      } catch (error) {
        // The runtime or the API server is away: again later.
        if (error instanceof RuntimeError) await this.#acceptWithoutRuntime(error, next).catch(() => {});
        this.#after(1_000);
      }
    }
    this.#busy = false;
  }

  /** A real worker's first turn reads a cache, so it reports a new Pod before it finds that the runtime is away. */
  async #acceptWithoutRuntime({ message }: RuntimeError, cause: Cause): Promise<void> {
    const { metadata, status } = this.pod;
    const isNew = !this.#admitted && status?.phase === 'Pending' && !status.containerStatuses;
    if (!isNew || this.#removed || metadata.deletionTimestamp || !this.#context.believesRuntimeUp()) return;
    if (!(await this.#admit([], cause))) return;
    await this.#report(undefined, [], cause);
    this.#event(undefined, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${message}`, cause);
  }

  #take(): Cause | undefined {
    const again = this.#again;
    this.#again = undefined;
    return again;
  }

  #after(delayMs: number): void {
    if (this.#wake) this.#life.release(this.#wake);
    this.#wake = this.#life.add(
      this.#context.clock.schedule(Math.max(1, delayMs), () => {
        this.#refreshVolumes = true;
        this.poke([]);
      }),
    );
  }

  async #turn(cause: Cause): Promise<void> {
    const { runtime } = this.#context;
    const [sandboxes, containers] = [
      await runtime.listPodSandboxes({ podUid: this.pod.metadata.uid }),
      await runtime.listContainers({ podUid: this.pod.metadata.uid }),
    ];
    const sandbox = sandboxes.find((candidate) => candidate.state === 'ready');
    if (sandbox?.ips[0]) this.#podIP = sandbox.ips[0];
    if (this.#removed || this.pod.metadata.deletionTimestamp) return this.#terminate(sandboxes, containers, cause);
    const phase = this.pod.status?.phase;
    if (phase === 'Succeeded' || phase === 'Failed') return this.#finish(sandboxes, containers, {}, cause);
    if (!this.#admitted && !(await this.#admit(containers, cause))) return;
    const left = this.#untilDeadline(cause);
    if (this.#ending) return this.#finish(sandboxes, containers, this.#ending.status, cause);
    this.#after(Math.min(RESYNC_MS, left));
    this.#observe(containers, cause);
    // Pods are looked after while the API server is away, too: it may be one of them, or need one of them.
    if (!this.#isReplacing(containers))
      await this.#report(sandbox, containers, cause).catch(() => this.#after(REPORT_RETRY_MS));
    await this.#act(sandbox, sandboxes, containers, cause);
    await removeDeadContainers(runtime, { among: containers });
  }

  /** A container was stopped for another: nobody hears of the moment before that one starts, or must wait. models SyncPod, which does both in one go */
  #isReplacing(containers: readonly ContainerStatus[]): boolean {
    return containersOf(this.pod).some(({ container: { name } }) => {
      const { killedToRestart, waiting } = this.#of(name);
      const latest = latestOf(containers, name);
      return latest?.state === 'exited' && latest.id === killedToRestart && !waiting;
    });
  }

  /** The node has a say; labels that do not match are looked at once more, fresh. models pkg/kubelet/lifecycle: predicateAdmitHandler, generalFilter */
  async #admit(containers: readonly ContainerStatus[], cause: Cause): Promise<boolean> {
    if (containers.length > 0 || this.mirrorUid) return (this.#admitted = true);
    let refusal = this.#context.admit(this.pod);
    if (refusal?.reason === 'NodeAffinity') {
      await this.#context.refreshNode(cause);
      refusal = this.#context.admit(this.pod);
    }
    if (!refusal) return (this.#admitted = true);
    logRefusal(this.#context.log, this.pod, refusal);
    this.#event(undefined, 'Warning', refusal.reason, refusal.message, cause);
    const patched = await patchStatus(
      this.#context,
      { pod: this.pod, apiUid: this.pod.metadata.uid },
      rejection(this.pod, refusal, this.#startedAt),
      cause,
    );
    if (patched) this.#accept(patched, cause);
    this.#finished = true;
    this.#context.released(this.pod);
    return false;
  }

  /** Milliseconds until activeDeadlineSeconds; past it the Pod ends. models pkg/kubelet: activeDeadlineHandler */
  #untilDeadline(cause: Cause): number {
    const seconds = this.pod.spec?.activeDeadlineSeconds;
    const start = this.pod.status?.startTime;
    if (seconds === undefined || !start || this.#ending) return Infinity;
    const left = parseTime(start) + seconds * 1000 - this.#context.clock.now();
    if (left > 0) return left;
    const message = 'Pod was active on the node longer than the specified deadline';
    this.#event(undefined, 'Normal', DEADLINE, message, cause);
    this.#ending = { status: { phase: 'Failed', reason: DEADLINE, message }, graceSeconds: undefined };
    return Infinity;
  }

  async #act(
    sandbox: PodSandboxStatus | undefined,
    sandboxes: readonly PodSandboxStatus[],
    containers: readonly ContainerStatus[],
    cause: Cause,
  ): Promise<void> {
    // A turn starts what it creates: this one is of a turn that was cut off, and nobody would ever start it.
    const unstarted = containers.find(({ state }) => state === 'created');
    if (unstarted) {
      await this.#context.runtime.removeContainer(unstarted.id, cause);
      this.#again ??= cause;
      return;
    }
    const restartForResize = await this.#resizer.apply(this.pod, containers, cause, (type, reason, message) =>
      this.#event(undefined, type, reason, message, cause),
    );
    if (this.#resizer.takeNews()) this.#again ??= cause;
    const actions = podActions({
      pod: this.pod,
      containers,
      sandboxId: sandbox?.id,
      memory: (name) => this.#of(name),
      restartForResize,
    });
    if (actions.killPod) return this.#finish(sandboxes, containers, {}, cause);
    if (!(await this.#mount(containers.length > 0, cause))) return;
    this.#probedSince ??= this.#context.clock.now();
    if (!sandbox) {
      if (
        await startSandbox({
          context: this.#context,
          pod: this.pod,
          attempt: sandboxes.length,
          cause,
          event: (type, reason, message) => this.#event(undefined, type, reason, message, cause),
        })
      )
        this.#again ??= cause;
      else this.#after(RETRY_MS);
      return;
    }
    for (const kill of actions.kill) await this.#kill(kill, cause);
    for (const known of actions.start) await this.#start(known, sandbox, containers, cause);
  }

  async #kill({ container, status, message, restarts }: PodActions['kill'][number], cause: Cause): Promise<void> {
    const memory = this.#of(container.name);
    if (restarts) [memory.killedToRestart, memory.unseenEnd] = [status.id, status.id];
    const graceSeconds = graceOf(this.pod, container, memory.failedProbe);
    memory.prober?.dispose();
    memory.failedProbe = undefined;
    await stopContainer({ ...this.#stopOptions(cause), container, status, graceSeconds, message });
    this.#again ??= cause;
  }

  /** All volumes in place, or a FailedMount and another try. */
  async #mount(hasContainers: boolean, cause: Cause): Promise<boolean> {
    const { clock, attachables } = this.#context;
    if (
      this.volumes &&
      !(this.#refreshVolumes && (hasChangingVolumes(this.pod) || this.#context.tokens.isDue(this.pod.metadata.uid)))
    ) {
      if (this.#refreshVolumes) await attachables.grow(this.pod, cause);
      this.#refreshVolumes = false;
      return true;
    }
    if (clock.now() < this.#mountRetryAt) {
      this.#after(this.#mountRetryAt - clock.now());
      return this.volumes !== undefined;
    }
    this.#refreshVolumes = false;
    const { volumes, troubles, isComplete } = await setUpVolumes(
      this.pod,
      volumeSources(
        this.#context,
        { uid: this.pod.metadata.uid, podIP: this.#podIP ?? '', seenAt: this.#startedAt, hasContainers },
        cause,
      ),
    );
    for (const { reason, message } of troubles) {
      logMountFailure(this.#context.log, this.pod, message);
      this.#event(undefined, 'Warning', reason, message, cause);
    }
    if (isComplete) {
      this.volumes = volumes;
      await attachables.grow(this.pod, cause);
      this.#mountRetryMs = FIRST_MOUNT_RETRY_MS;
      return true;
    }
    this.#mountRetryAt = clock.now() + this.#mountRetryMs;
    this.#after(this.#mountRetryMs);
    this.#mountRetryMs = Math.min(this.#mountRetryMs * 2, 122_000);
    return this.volumes !== undefined;
  }

  async #start(
    known: KnownContainer,
    sandbox: PodSandboxStatus,
    containers: readonly ContainerStatus[],
    cause: Cause,
  ): Promise<void> {
    const { container } = known;
    const memory = this.#of(container.name);
    const { clock } = this.#context;
    const before = latestOf(
      containers.filter(({ id, state }) => state === 'exited' && id !== memory.unseenEnd),
      container.name,
    );
    memory.unseenEnd = undefined;
    const until = memory.backOff.ask(before?.finishedAt, clock.now());
    if (until !== undefined) {
      memory.notBefore = until;
      if (this.#isReplacing(containers)) this.#again ??= cause;
      this.#crashLoop(container, memory, cause);
      // A long back-off is looked at in between. models pkg/kubelet: completeWork, MinBackoffExpiration
      return this.#after(Math.min(RESYNC_MS, memory.notBefore - clock.now()));
    }
    const isFirst = memory.waiting === undefined;
    try {
      const sources = volumeSources(
        this.#context,
        { uid: this.pod.metadata.uid, podIP: sandbox.ips[0] ?? '', seenAt: this.#startedAt },
        cause,
      );
      await startContainer({
        context: this.#context,
        pod: this.pod,
        known,
        memory,
        sandbox,
        containers,
        volumes: this.volumes!,
        sources,
        cause,
        event: (type, reason, message) => this.#event(container, type, reason, message, cause),
        podEvent: (type, reason, message) => this.#event(undefined, type, reason, message, cause),
      });
      memory.waiting = undefined;
    } catch (error) {
      if (!(error instanceof StartFailed)) throw error;
      memory.waiting = { reason: error.reason, message: error.message };
      logStartFailure(this.#context.log, this.pod, container, error);
      if (isFirst) this.#again ??= cause;
      this.#after(RETRY_MS);
    }
  }

  /** models kuberuntime: doBackOff */
  #crashLoop(container: Container, memory: ContainerMemory, cause: Cause): void {
    const { name, namespace, uid } = this.pod.metadata;
    const place = `${name}_${namespace}(${uid})`;
    memory.waiting = {
      reason: 'CrashLoopBackOff',
      message: `back-off ${formatBackoff(memory.backOff.milliseconds)} restarting failed container=${container.name} pod=${place}`,
    };
    logStartFailure(this.#context.log, this.pod, container, memory.waiting);
    this.#event(
      container,
      'Warning',
      'BackOff',
      `Back-off restarting failed container ${container.name} in pod ${place}`,
      cause,
    );
  }

  /** Takes note of ends and starts since the last turn: back-off, readiness, probes. */
  #observe(containers: readonly ContainerStatus[], cause: Cause): void {
    for (const { container, kind } of containersOf(this.pod)) {
      const memory = this.#of(container.name);
      const latest = latestOf(containers, container.name);
      if (latest?.state === 'running') {
        memory.waiting = undefined;
        if (memory.proberOf !== latest.id) this.#watch(container, memory, latest, kind, cause);
        continue;
      }
      memory.prober?.dispose();
      memory.prober = undefined;
      memory.proberOf = undefined;
      memory.failedProbe = undefined;
      memory.started = false;
      memory.ready = kind === 'init' && latest?.state === 'exited' && latest.exitCode === 0;
    }
  }

  #watch(
    container: Container,
    memory: ContainerMemory,
    latest: ContainerStatus,
    kind: KnownContainer['kind'],
    cause: Cause,
  ): void {
    const { clock, runtime, network } = this.#context;
    watchContainer({
      onProbeFailure: (failure) => logProbeFailure(this.#context.log, this.pod, container, failure),
      clock,
      runtime,
      network,
      container,
      memory,
      containerId: latest.id,
      startedAt: latest.startedAt,
      beatSince: this.#probedSince ?? clock.now(),
      isProbed: kind !== 'init' && kind !== 'ephemeral',
      podIP: () => (this.pod.spec?.hostNetwork ? this.#context.node.address : (this.#podIP ?? '')),
      event: (type, reason, message) => this.#event(container, type, reason, message, cause),
      changed: () => this.poke(cause),
    });
    // Known already to the API: a kubelet that starts again changes nothing. models KEP-4781: ChangeContainerStatusOnKubeletRestart off
    const known = [
      ...(this.pod.status?.containerStatuses ?? []),
      ...(this.pod.status?.initContainerStatuses ?? []),
    ].find(({ containerID }) => containerID === `containerd://${latest.id}`);
    if (known && !memory.prober?.isResting)
      [memory.started, memory.ready] = [known.started ?? memory.started, known.ready];
    if (kind === 'ephemeral' || kind === 'init') [memory.started, memory.ready] = [kind === 'init', false];
  }

  /** All is over, or is to be: containers stop, then the last status says so. */
  async #finish(
    sandboxes: readonly PodSandboxStatus[],
    containers: readonly ContainerStatus[],
    override: Partial<PodStatus>,
    cause: Cause,
  ): Promise<void> {
    if (this.#finished) return;
    for (const { prober } of this.#memory.values()) prober?.dispose();
    // That all has ended by itself is told first; the Pod's own end waits for another look at the runtime. models podWorkerLoop: GetNewerThan
    if (!this.#ending && containers.length > 0 && !isTerminalPhase(this.pod))
      await this.#context.clock.sleep(RELIST_MS);
    if (this.#life.isDisposed) return;
    if (this.#isPastDeadline)
      await this.#report(
        sandboxes.find(({ state }) => state === 'ready'),
        containers,
        cause,
      );
    await stopAllContainers({ ...this.#stopOptions(cause), containers, graceSeconds: this.#ending?.graceSeconds });
    for (const sandbox of sandboxes) await this.#context.runtime.stopPodSandbox(sandbox.id, cause);
    const after = await this.#context.runtime.listContainers({ podUid: this.pod.metadata.uid });
    this.#observe(after, cause);
    // Sidecars are stopped in a sync of the Pod's life, which the next one finds over.
    if (!this.#ending && containers.some(({ state }) => state === 'running'))
      await this.#report(undefined, after, cause);
    await this.#report(undefined, after, cause, override, true);
    this.#removeVolumes();
    await this.#conclude(cause);
    this.#finished = true;
    this.#context.released(this.pod);
  }

  get #isPastDeadline(): boolean {
    return this.#ending?.status.reason === DEADLINE;
  }

  /** Nothing is left of it. */
  async #conclude(cause: Cause): Promise<void> {
    if (this.mirrorUid || !this.pod.status?.containerStatuses) return;
    const patched = await patchStatus(
      this.#context,
      { pod: this.pod, apiUid: this.pod.metadata.uid },
      terminatedStatus(this.pod, this.pod.status),
      cause,
    );
    if (patched) this.#accept(patched, cause);
  }

  /** What was its own goes with it: an ended Pod holds no disk space. models SyncTerminatedPod: WaitForUnmount */
  #removeVolumes(): void {
    const { volumes } = this.#context;
    for (const volume of this.pod.spec?.volumes ?? []) volumes.remove(volumePlace(this.pod.metadata.uid, volume));
  }

  /** models SyncTerminatingPod and SyncTerminatedPod */
  async #terminate(
    sandboxes: readonly PodSandboxStatus[],
    containers: readonly ContainerStatus[],
    cause: Cause,
  ): Promise<void> {
    if (this.#terminated) return this.#removed ? this.dispose() : undefined;
    const { runtime, client, volumes, clock } = this.#context;
    for (const { prober } of this.#memory.values()) prober?.dispose();
    // That the deletion was seen is told before anything stops.
    if (!this.#removed && !isTerminalPhase(this.pod))
      await this.#report(
        sandboxes.find(({ state }) => state === 'ready'),
        containers,
        cause,
      );
    const grace = this.#grace();
    const done = stopAllContainers({ ...this.#stopOptions(cause), containers, graceSeconds: grace });
    this.#stopping = { since: clock.now(), grace, done };
    await done;
    this.#stopping = undefined;
    for (const sandbox of sandboxes) await runtime.stopPodSandbox(sandbox.id, cause);
    const after = await runtime.listContainers({ podUid: this.pod.metadata.uid });
    this.#observe(after, cause);
    if (!this.#removed && !this.#finished) await this.#report(undefined, after, cause, {}, true);
    for (const sandbox of sandboxes) await runtime.removePodSandbox(sandbox.id, cause);
    this.#removeVolumes();
    for (const { container } of containersOf(this.pod))
      for (let attempt = 0; volumes.get(`${this.pod.metadata.uid}/containers/${container.name}/${attempt}`); attempt++)
        volumes.remove(`${this.pod.metadata.uid}/containers/${container.name}/${attempt}`);
    this.#context.released(this.pod);
    this.#finished = true;
    if (this.#removed || this.mirrorUid) return this.dispose();
    if ((this.pod.spec?.volumes ?? []).length > 0) await clock.sleep(UNMOUNT_POLL_MS);
    if (this.#life.isDisposed) return;
    await this.#conclude(cause);
    this.#terminated = true;
    await client
      .delete(
        pods,
        this.pod.metadata.namespace,
        this.pod.metadata.name,
        { gracePeriodSeconds: 0, preconditions: { uid: this.pod.metadata.uid } },
        cause,
      )
      .catch((error: unknown) => {
        if (isNotFound(error)) return;
        this.#terminated = false;
        throw error;
      });
  }

  #grace(): number {
    const { deletionGracePeriodSeconds, annotations } = this.pod.metadata;
    if (annotations?.['kubernetes.io/config.source'] === 'file')
      return this.pod.spec?.terminationGracePeriodSeconds ?? 30;
    return this.#removed ? 1 : (deletionGracePeriodSeconds ?? 30);
  }

  /** A second deletion may leave less time. */
  #shorten(cause: Cause): void {
    const stopping = this.#stopping;
    const grace = this.#grace();
    if (!stopping || grace >= stopping.grace) return;
    stopping.grace = grace;
    stopping.since = this.#context.clock.now();
    const { runtime } = this.#context;
    void runtime
      .listContainers({ podUid: this.pod.metadata.uid })
      .then((containers) =>
        Promise.all(
          containers
            .filter(({ state }) => state === 'running')
            .map(({ id }) => runtime.stopContainer(id, grace, cause)),
        ),
      )
      .catch(() => {});
  }

  #stopOptions(cause: Cause): Omit<StopAll, 'containers' | 'graceSeconds'> {
    const { runtime, network, clock } = this.#context;
    return {
      runtime,
      network,
      clock,
      pod: this.pod,
      cause,
      event: (container, type, reason, message) => this.#event(container, type, reason, message, cause),
    };
  }

  async #report(
    sandbox: PodSandboxStatus | undefined,
    containers: readonly ContainerStatus[],
    cause: Cause,
    override: Partial<PodStatus> = {},
    isTerminal = false,
  ): Promise<void> {
    const patched = await writeStatus(
      this.#context,
      {
        pod: this.pod,
        apiUid: this.mirrorUid ?? this.pod.metadata.uid,
        containers,
        sandboxReady: sandbox !== undefined,
        podIP: this.#podIP ?? this.pod.status?.podIP,
        startedAt: this.#startedAt,
        memory: (name) => this.#of(name),
        override,
        conditions: [...this.#resizer.conditions(this.pod), ...(this.#ending?.conditions ?? [])],
        isTerminal,
        isPastDeadline: this.#isPastDeadline,
      },
      cause,
    );
    if (patched && this.pod.metadata.uid === patched.metadata.uid) this.#accept(patched, cause);
    else if (patched) this.pod = { ...this.pod, status: patched.status! };
  }

  /**
   * What the API answered to a status. The watch may have told of a deletion before an older answer came, and an answer may be
   * the first to tell of one: then nobody else wakes this worker.
   */
  #accept(patched: Stored<Pod>, cause: Cause): void {
    if (Number(patched.metadata.resourceVersion) < Number(this.pod.metadata.resourceVersion)) return;
    if (patched.metadata.deletionTimestamp && !this.pod.metadata.deletionTimestamp) this.#again ??= cause;
    this.pod = patched;
  }

  #of(name: string): ContainerMemory {
    let memory = this.#memory.get(name);
    if (!memory) this.#memory.set(name, (memory = newMemory()));
    return memory;
  }

  #subject(container?: Container): EventSubject {
    // A static Pod's own uid, not its mirror's: by it kubectl looks them up.
    const { spec, metadata } = this.pod;
    const place =
      container && (spec?.initContainers ?? []).some(({ name }) => name === container.name)
        ? 'initContainers'
        : container && (spec?.ephemeralContainers ?? []).some(({ name }) => name === container.name)
          ? 'ephemeralContainers'
          : 'containers';
    return {
      kind: 'Pod',
      apiVersion: 'v1',
      metadata,
      isStaticPod: metadata.annotations?.['kubernetes.io/config.source'] === 'file',
      ...(container ? { fieldPath: `spec.${place}{${container.name}}` } : {}),
    };
  }

  #event(
    container: Container | undefined,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    cause: Cause,
  ): void {
    this.#context.events.event(this.#subject(container), type, reason, message, cause);
  }
}

/** `10s`, `1m20s`, `5m0s` */
function formatBackoff(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000);
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
}

function isTerminalPhase({ status }: Readonly<Pod>): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}
