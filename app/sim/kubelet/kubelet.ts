import type { ComponentTimers } from '../../contracts/explain/timers.ts';
import type { WorkerView } from '../../contracts/inspection/index.ts';
import type { Clock, Ids } from '../../base/clock/index.ts';
import { DisposableStore, Emitter, toDisposable, type Disposable } from '../../base/lifecycle/index.ts';
import type { Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { Cause, PartId } from '../../contracts/trace/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { EventRecorder } from '../client/event-recorder.ts';
import { Informer } from '../client/informer.ts';
import { leases, nodes, pods, services } from '../client/resource-types.ts';
import type { ContainerRuntime, VolumeStore } from '../container-runtime/cri.ts';
import { parseQuantity } from '../machinery/quantity.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { Log } from '../machinery/logging/log.ts';
import type { KubeletServer } from '../machinery/nodes/kubelet-server.ts';
import { isAlreadyExists, isNotFound } from '../machinery/status.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import type { NetworkNamespace } from '../network/network.ts';
import { admit, staticPodRefusal, type NodeRoom } from './admission/admission.ts';
import { ServiceLinks } from './environment/service-links.ts';
import { EvictionManager, MONITORING_MS } from './eviction/eviction-manager.ts';
import { CONTAINER_PERIOD_MS, removeDeadContainers } from './garbage-collection/containers.ts';
import { removeOrphans, removeStaticOrphans } from './garbage-collection/orphans.ts';
import { IMAGE_PERIOD_MS, ImageCollector } from './garbage-collection/images.ts';
import { PullQueue, type PullRecords } from './images/image-manager.ts';
import { initialNode, nodeLease, nodeStatus, turns, type NodeConfig } from './node-status/node-status.ts';
import type { Registration } from './node-status/registration.ts';
import { RuntimeState } from './node-status/runtime-state.ts';
import type { WorkerContext } from './pod-workers/context.ts';
import { PodWorker } from './pod-workers/pod-worker.ts';
import { Server } from './server/server.ts';
import type { KubeletAccess } from './server/access.ts';
import { DEFAULT_SETTINGS, type KubeletSettings } from './configuration/settings.ts';
import { StaticPods, type StaticManifest } from './static-pods/static-pods.ts';
import { TokenManager } from './token/token-manager.ts';
import { AttachableVolumes } from './volumes/attachable-volumes.ts';
import { StoragePlugins } from './volumes/storage-plugins.ts';
import { isMarkedNotReady } from './pod-workers/news.ts';
import { ReferencedObjects } from './pod-workers/referenced-objects.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';

/** models kubelet configuration: nodeLeaseDurationSeconds / 4, nodeStatusUpdateFrequency, nodeStatusReportFrequency */
const LEASE_PERIOD_MS = 10_000;
const STATUS_PERIOD_MS = 10_000;
const REPORT_PERIOD_MS = 300_000;
const FILE_SETTLES_MS = 100;
/** Until the worker of a static Pod has come to what happened to its mirror: by then whoever deleted it watches it go. */
const MIRROR_SYNC_MS = 100;
const MIRROR_RETRY_MS = 1_000;
const NETWORK_NOT_READY =
  'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
const NO_CNI = `container runtime network not ready: ${NETWORK_NOT_READY}`;
/** models kubelet: housekeepingPeriod */
const HOUSEKEEPING_MS = 2_000;

/** What a kubelet reads once, when it starts. */
export interface KubeletLaunch {
  readonly release: string;
  readonly settings: KubeletSettings;
  readonly access?: KubeletAccess | undefined;
}

export interface KubeletOptions {
  /** Undefined: the node's files keep it from starting. */
  readonly launch: () => KubeletLaunch | undefined;
  readonly hasCniConfig: () => boolean;
  readonly node: NodeConfig;
  readonly transport: TransportFactory;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly runtime: ContainerRuntime;
  readonly volumes: VolumeStore;
  readonly pullRecords: PullRecords;
  readonly registration: Registration;
  readonly network: NetworkNamespace;
}

/** What exists between a start and a stop. */
interface Run {
  readonly life: DisposableStore;
  readonly workers: Map<string, PodWorker>;
  /** Of Pods that are gone from the API, until their containers are too. */
  readonly leaving: Map<string, PodWorker>;
  readonly pods: Informer<Pod>;
  readonly services: Informer<Service>;
  readonly statics: StaticPods;
  readonly evictions: EvictionManager;
}

/**
 * kubelet: registers its node, says that it lives, and makes the Pods that are bound to it run, through CRI only. Stopped,
 * containers go on; nobody reports, restarts or ends them. Started, it finds them again in the runtime.
 */
export class Kubelet implements Component {
  readonly id: PartId;
  readonly log = new Log();
  readonly server: KubeletServer;
  /** Where storage drivers of this node register. */
  readonly plugins: StoragePlugins;
  readonly #options: KubeletOptions;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #client: ApiClient;
  readonly #heartbeatClient: ApiClient;
  /** Never waits for the network: a real pod worker reads caches, and its status is sent in the background. */
  readonly #workerClient: ApiClient;
  readonly #events: EventRecorder;
  readonly #tokens: TokenManager;
  readonly #runtimeState: RuntimeState;
  readonly #attachables: AttachableVolumes;
  /** What all workers share. */
  readonly #context: WorkerContext;
  readonly #serviceLinks = new ServiceLinks((namespace) => this.#run?.services.inNamespace(namespace) ?? []);
  #run: Run | undefined;
  #launch: KubeletLaunch = { release: INITIAL_RELEASE, settings: DEFAULT_SETTINGS };
  /** The static Pods that ran when it stopped. Their files may change before it starts again. */
  #formerStaticPods: Stored<Pod>[] = [];

  constructor(options: KubeletOptions) {
    this.#options = options;
    const { name } = options.node;
    this.id = `kubelet/${name}`;
    const user = { name: `system:node:${name}`, groups: ['system:nodes', 'system:authenticated'] };
    const caller = { part: this.id, user, userAgent: `kubelet/${INITIAL_RELEASE}` };
    this.#client = new ApiClient(options.transport(caller), this.log);
    this.#heartbeatClient = new ApiClient(options.transport({ ...caller, timeoutMs: STATUS_PERIOD_MS }));
    this.#workerClient = new ApiClient(options.transport({ ...caller, timeoutMs: 0 }));
    this.#runtimeState = new RuntimeState(options.runtime, options.clock, this.log);
    this.#tokens = new TokenManager(this.#workerClient, options.clock);
    this.#events = new EventRecorder(this.#client, options.clock, 'kubelet', name);
    this.plugins = new StoragePlugins({
      client: this.#client,
      clock: options.clock,
      node: name,
      log: this.log,
    });
    this.#attachables = new AttachableVolumes({
      client: this.#workerClient,
      events: this.#events,
      node: name,
      plugins: this.plugins,
    });
    this.server = new Server({
      runtime: options.runtime,
      settings: () => this.#launch.settings,
      access: () => this.access,
      log: this.log,
      disk: () => options.volumes.disk,
      clock: options.clock,
      node: options.node,
      pods: () => this.#run?.pods.list() ?? [],
      findPod: ({ namespace, name: pod }) => this.#findPod(`${namespace}/${pod}`),
    });
    this.#context = this.#makeContext();
  }

  get running(): boolean {
    return this.#run !== undefined;
  }

  /** As its files said at its last start. */
  get access(): KubeletAccess | undefined {
    return this.#launch.access;
  }

  start(): void {
    if (this.#run) return;
    const launch = this.#options.launch();
    if (!launch) return this.#options.registration.forget();
    this.#launch = launch;
    this.#logStart(launch);
    const { clock, node, runtime, volumes } = this.#options;
    const life = new DisposableStore();
    const workers = new Map<string, PodWorker>();
    const folder = launch.settings.staticPodPath;
    const images = new ImageCollector({
      runtime,
      disk: volumes.disk,
      now: () => clock.now(),
      nodeEvent: (reason, message) => this.#nodeEvent('Warning', reason, message),
    });
    const reclaimDisk = async (): Promise<void> => {
      await removeDeadContainers(runtime, {
        terminated: new Set([...workers.values()].filter(({ isOver }) => isOver).map(({ pod }) => pod.metadata.uid)),
      });
      await images.deleteUnused();
    };
    const run = {
      life,
      workers,
      leaving: new Map<string, PodWorker>(),
      pods: life.add(new Informer<Pod>(this.#client, clock, pods, { fieldSelector: `spec.nodeName=${node.name}` })),
      services: life.add(new Informer<Service>(this.#client, clock, services)),
      statics: new StaticPods({
        folder,
        node,
        client: this.#client,
        clock,
        volumes,
        isStarted: (uid) => workers.has(uid),
        refusal: (pod) => {
          const refusal = staticPodRefusal(pod, node);
          const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
          if (refusal)
            this.log.error('kubelet.go:2330', 'Pod admission denied', {
              pod: name,
              reason: refusal.reason,
              message: refusal.message,
            });
          return refusal?.message;
        },
        unreadable: (path, reason) =>
          this.log.error('file.go:187', 'Could not process manifest file', { path, err: reason }),
        mirrorRefused: (pod, err) => {
          // A policy also refuses a mirror that exists already.
          if (!this.#run?.pods.get(keyOf(pod)))
            this.log.error('kubelet.go:3221', 'Failed creating a mirror pod', { err, pod: keyOf(pod) });
        },
      }),
      evictions: new EvictionManager({
        runtime,
        volumes,
        memoryBytes: node.memory,
        reclaimDisk,
        evictionHard: launch.settings.evictionHard,
        now: () => clock.now(),
        workers: () => workers.values(),
        event: (pod, message) =>
          this.#events.event(
            { kind: 'Pod', apiVersion: 'v1', metadata: pod.metadata },
            'Warning',
            'Evicted',
            message,
            [],
          ),
        nodeEvent: (reason, message) => this.#nodeEvent('Warning', reason, message),
      }),
    };
    this.#run = run;
    life.add(this.#context.referenced.start());
    run.pods.handle({
      onAdd: (pod, cause) => this.#seen(pod, cause),
      onUpdate: (pod, _, cause) => this.#seen(pod, cause),
      onDelete: (pod, cause) => this.#gone(pod, cause),
    });
    life.add(
      runtime.onContainerEvent((event) => {
        const pod = workers.get(event.podUid)?.pod;
        if (pod && PLEG_TYPES[event.type])
          this.log.v(2)?.info('kubelet.go:2520', 'SyncLoop (PLEG): event for pod', {
            pod: keyOf(pod),
            event: { ID: event.podUid, Type: PLEG_TYPES[event.type], Data: event.containerId },
          });
        // models isSyncPodWorthy: that a dead container is removed changes nothing
        if (event.type !== 'deleted') this.#poke(event.podUid, event.cause);
      }),
    );
    run.pods.whenSynced(() => this.#attachables.keepOnly(new Set(workers.keys())));
    run.pods.whenSynced(() => void this.#removeOrphans(run));
    run.services.start();
    run.pods.start();
    void this.#register(run);
    this.#every(life, LEASE_PERIOD_MS, () => this.#renewLease(), ['controller.go:195', 'Failed to update lease']);
    const retryMirrors = (): void => void run.statics.retryRefusedMirrors().catch(() => {});
    this.#every(life, STATUS_PERIOD_MS, () => this.#updateStatus().then(retryMirrors), [
      'kubelet_node_status.go:540',
      'Error updating node status, will retry',
    ]);
    this.#every(life, MONITORING_MS, () => run.evictions.check(), [
      'eviction_manager.go:292',
      'Eviction manager: failed to get summary stats',
    ]);
    this.#every(life, IMAGE_PERIOD_MS, () => images.check(), [
      'kubelet.go:1580',
      'Image garbage collection failed once. Stats initialization may not have completed yet',
    ]);
    this.#every(life, CONTAINER_PERIOD_MS, () => removeDeadContainers(runtime), [
      'kubelet.go:1550',
      'Container garbage collection failed',
    ]);
    this.#syncStaticPods(run);
    removeStaticOrphans(runtime, volumes, (uid) => workers.has(uid)).catch((error: Error) =>
      this.log.error('kubelet.go:2610', 'Failed cleaning pods', { err: error }),
    );
    let waiting: Disposable | undefined;
    life.add(toDisposable(() => watching.dispose()));
    const watching = volumes.watchHost(folder, () => {
      // A file is written in pieces: look when it has settled.
      if (waiting) life.release(waiting);
      waiting = life.add(
        clock.schedule(FILE_SETTLES_MS, () => {
          this.#syncStaticPods(run);
          void run.statics.ensureMirrors().catch(() => {});
        }),
      );
    });
    this.#onDidChange.fire(true);
    this.log.info('server.go:1262', 'Started kubelet');
    this.log.info('server.go:213', 'Starting to listen', { address: '0.0.0.0', port: 10250 });
    this.log.info('kubelet.go:2400', 'Starting kubelet main sync loop');
  }

  stop(): void {
    this.#options.registration.forget();
    this.#end();
  }

  pressureEndsAt(condition: string): number | undefined {
    return this.#run?.evictions.endsAt(condition);
  }

  get hasRegistered(): boolean {
    return this.#options.registration.isComplete;
  }

  #end(): void {
    if (!this.#run) return;
    this.#run.life.dispose();
    this.#formerStaticPods = [...this.#run.workers.values()].map(({ pod }) => pod).filter(isStatic);
    for (const worker of [...this.#run.workers.values(), ...this.#run.leaving.values()]) worker.dispose();
    this.#run = undefined;
    this.plugins.stop();
    this.#tokens.clear();
    this.#events.dropUndelivered();
    this.#onDidChange.fire(false);
  }

  staticManifests(): { folder: string; manifests: StaticManifest[] } | undefined {
    return this.#run && { folder: this.#launch.settings.staticPodPath, manifests: this.#run.statics.manifests() };
  }

  /** Its staticPodPath, as of its last start. */
  get manifestFolder(): string {
    return this.#launch.settings.staticPodPath;
  }

  /** At once, without waiting for the files to settle. */
  readManifests(): void {
    if (this.#run) this.#syncStaticPods(this.#run);
  }

  /** What a restart of the kubelet does for a Pod. @param pod `namespace/name` */
  forgetBackOff(pod: string): void {
    for (const worker of this.#run?.workers.values() ?? []) if (keyOf(worker.pod) === pod) worker.forgetBackOff();
  }

  timers(): ComponentTimers {
    const timers = [...(this.#run?.workers.values() ?? [])].map((worker) => worker.timers());
    return {
      countdowns: timers.flatMap(({ countdowns }) => countdowns),
      probes: timers.flatMap(({ probes }) => probes),
    };
  }

  workerViews(): WorkerView[] {
    return [...(this.#run?.workers.values() ?? [])].map((worker) => worker.inspect());
  }

  inspect(): Inspection {
    const workers = [...(this.#run?.workers.values() ?? [])];
    return {
      now: this.#run
        ? `${workers.length} Pod${workers.length === 1 ? '' : 's'}`
        : 'stopped: nothing manages Pods on this node',
      facts: [
        { name: 'Pods', value: workers.length },
        { name: 'Address', value: this.#options.node.address },
      ],
    };
  }

  dispose(): void {
    this.#end();
    this.#onDidChange.dispose();
  }

  #logStart({ release, settings }: KubeletLaunch): void {
    this.log.info('server.go:529', 'Kubelet version', { kubeletVersion: release });
    if (settings.staticPodPath)
      this.log.info('kubelet.go:387', 'Adding static pod path', { path: settings.staticPodPath });
    const { runtimeName, runtimeVersion, runtimeApiVersion } = this.#options.runtime.version();
    this.log.info('kuberuntime_manager.go:291', 'Container runtime initialized', {
      containerRuntime: runtimeName,
      version: `v${runtimeVersion}`,
      apiVersion: runtimeApiVersion,
    });
  }

  #makeContext(): WorkerContext {
    const { node, clock, ids, runtime, volumes, network } = this.#options;
    const room = (): NodeRoom => ({
      cpuMillis: node.cpus * 1000,
      memoryBytes: Math.floor(node.memory / 1024) * 1024,
      pods: this.#launch.settings.maxPods,
      node: this.#node,
    });
    const others = (pod: Stored<Pod>): Stored<Pod>[] =>
      [...(this.#run?.workers.values() ?? [])]
        .filter((worker) => worker.pod.metadata.uid !== pod.metadata.uid && !worker.isOver)
        .map((worker) => worker.pod);
    return {
      node,
      clock,
      ids,
      runtime,
      volumes,
      network,
      settings: () => this.#launch.settings,
      believesRuntimeUp: () => this.#runtimeState.isUp,
      attachables: this.#attachables,
      client: this.#workerClient,
      referenced: new ReferencedObjects(this.#workerClient),
      events: this.#events,
      pulls: new PullQueue(this.#options.pullRecords),
      tokens: this.#tokens,
      admit: (pod) => this.#run?.evictions.admit(pod) ?? admit(pod, others(pod), room()),
      refreshNode: async (cause) =>
        void (this.#node = await this.#client.get(nodes, undefined, node.name, cause).catch(() => this.#node)),
      fitsEmpty: (pod) => admit(pod, [], room()) === undefined,
      released: (pod) => this.#released(pod),
      serviceLinks: this.#serviceLinks,
      poke: (uid, cause) => this.#poke(uid, cause),
      log: this.log,
    };
  }

  /** Files came, went or changed: so do Pods. */
  #syncStaticPods(run: Run): void {
    const { added, removed } = run.statics.reload();
    const outdated = this.#formerStaticPods.splice(0).filter(({ metadata }) => !run.statics.has(metadata.uid));
    for (const pod of outdated) run.workers.set(pod.metadata.uid, new PodWorker(this.#context, pod));
    for (const pod of [...outdated, ...removed]) run.workers.get(pod.metadata.uid)?.update(undefined, []);
    for (const pod of added) this.#startStatic(run, pod);
  }

  /** One of the same name has to be gone first. */
  #startStatic(run: Run, pod: Stored<Pod>): void {
    if ([...run.workers.values()].some((worker) => keyOf(worker.pod) === keyOf(pod))) return;
    const worker = new PodWorker(this.#context, pod);
    run.workers.set(pod.metadata.uid, worker);
    worker.poke([]);
  }

  #released({ metadata }: Stored<Pod>): void {
    this.#attachables.released(metadata.uid);
    const run = this.#run;
    const worker = run?.workers.get(metadata.uid);
    if (!run || !worker || !isStatic(worker.pod) || !worker.isRemoved) return;
    run.workers.delete(metadata.uid);
    // The API server may be away because of this very Pod: its successor does not wait for it, only the mirrors do.
    for (const pod of run.statics.all()) if (!run.workers.has(pod.metadata.uid)) this.#startStatic(run, pod);
    void this.#renewMirrors(run, worker.pod);
  }

  async #renewMirrors(run: Run, ended?: Stored<Pod>): Promise<void> {
    while (!run.life.isDisposed) {
      try {
        if (ended) await run.statics.deleteMirror(ended);
        return await run.statics.ensureMirrors();
      } catch {
        await this.#options.clock.sleep(MIRROR_RETRY_MS);
      }
    }
  }

  /** Once after each start, as soon as the runtime answers. */
  async #removeOrphans({ life, workers, leaving }: Run): Promise<void> {
    const { runtime, volumes, clock } = this.#options;
    while (!life.isDisposed) {
      try {
        return await removeOrphans(runtime, volumes, (uid) => workers.has(uid) || leaving.has(uid));
      } catch (error) {
        this.log.error('kubelet.go:2610', 'Failed cleaning pods', { err: error });
        await clock.sleep(HOUSEKEEPING_MS);
      }
    }
  }

  #findPod(key: string): Stored<Pod> | undefined {
    const pod = this.#run?.pods.get(key);
    const statics = pod && this.#run?.statics.uidOf(pod);
    if (!pod) return undefined;
    // A mirror's containers are known to the runtime under the static Pod's own uid.
    const uid = statics || pod.metadata.uid;
    // The worker knows the status that it reported before the watch brings it back.
    const status = this.#run?.workers.get(uid)?.pod.status ?? pod.status;
    return { ...pod, metadata: { ...pod.metadata, uid }, status };
  }

  #seen(pod: Stored<Pod>, cause: Cause): void {
    const run = this.#run!;
    const staticUid = run.statics.uidOf(pod);
    if (staticUid) {
      const worker = run.workers.get(staticUid);
      if (!worker) return void this.#renewMirrors(run, pod);
      if (worker.mirrorUid !== pod.metadata.uid || isMarkedNotReady(worker.pod, pod)) worker.poke(cause);
      worker.mirrorUid = pod.metadata.uid;
      worker.pod = { ...worker.pod, status: pod.status! };
      if (pod.metadata.deletionTimestamp)
        run.life.add(
          this.#options.clock.schedule(
            MIRROR_SYNC_MS,
            () =>
              void this.#client
                .delete(
                  pods,
                  pod.metadata.namespace,
                  pod.metadata.name,
                  { gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid } },
                  cause,
                )
                .catch(() => {}),
          ),
        );
      return;
    }
    let worker = run.workers.get(pod.metadata.uid);
    if (worker) {
      if (pod.metadata.deletionTimestamp && !worker.pod.metadata.deletionTimestamp)
        this.log.v(2)?.info('kubelet.go:2489', 'SyncLoop DELETE', { source: 'api', pods: [keyOf(pod)] });
      return worker.update(pod, cause);
    }
    this.log.v(2)?.info('kubelet.go:2473', 'SyncLoop ADD', { source: 'api', pods: [keyOf(pod)] });
    worker = new PodWorker(this.#context, pod);
    run.workers.set(pod.metadata.uid, worker);
    worker.poke(cause);
  }

  #gone(pod: Stored<Pod>, cause: Cause): void {
    const run = this.#run!;
    const staticUid = run.statics.uidOf(pod);
    if (staticUid) return void run.statics.ensureMirror(staticUid).catch(() => this.#renewMirrors(run));
    this.log.v(2)?.info('kubelet.go:2483', 'SyncLoop REMOVE', { source: 'api', pods: [keyOf(pod)] });
    for (const [uid, { isDisposed }] of run.leaving) if (isDisposed) run.leaving.delete(uid);
    const worker = run.workers.get(pod.metadata.uid);
    if (worker) run.leaving.set(pod.metadata.uid, worker);
    worker?.update(undefined, cause);
    run.workers.delete(pod.metadata.uid);
    this.#tokens.forget(pod.metadata.uid);
    this.#context.referenced.forget(pod.metadata.uid);
  }

  /** models kubelet: nodeRef, whose uid is the node's name */
  #nodeEvent(type: 'Normal' | 'Warning', reason: string, message: string): void {
    const { name } = this.#options.node;
    this.#events.event(
      { kind: 'Node', apiVersion: 'v1', metadata: { name, uid: name, resourceVersion: '', creationTimestamp: '' } },
      type,
      reason,
      message,
      [],
    );
  }

  #poke(uid: string, cause: Cause): void {
    this.#run?.workers.get(uid)?.poke(cause);
  }

  #every(
    life: DisposableStore,
    periodMs: number,
    action: () => Promise<void>,
    [place, trouble]: readonly [string, string],
  ): void {
    const { clock } = this.#options;
    const again = (): void => {
      const timer = life.add(
        clock.schedule(periodMs, () => {
          life.release(timer);
          void action()
            .catch((error: unknown) => this.log.error(place, trouble, { err: error }))
            .finally(() => {
              if (!life.isDisposed) again();
            });
        }),
      );
    };
    again();
  }

  async #register(run: Run): Promise<void> {
    const { clock, node, registration } = this.#options;
    const isResumed = registration.isComplete;
    while (!run.life.isDisposed) {
      try {
        if (isResumed && !(await this.#findNode())) {
          await clock.sleep(STATUS_PERIOD_MS);
          continue;
        }
        const status = await this.#status(undefined);
        // A reopened cluster starts every kubelet, then stops those that were off. They must not report.
        if (run.life.isDisposed) return;
        const attempt = { level: 'info', place: 'kubelet_node_status.go:75', fields: { node: node.name } } as const;
        this.log.write({ ...attempt, message: 'Attempting to register node' }, 'register');
        await this.#client
          .create(nodes, undefined, { ...initialNode(node, this.#launch.settings.nodeLabels), status }, [])
          .catch((error: unknown) => {
            if (!isAlreadyExists(error)) throw error;
            this.log.info('kubelet_node_status.go:124', 'Node was previously registered', { node: node.name });
            this.#nodeEvent('Normal', 'Starting', 'Starting kubelet.');
          });
        if (run.life.isDisposed) return;
        registration.complete();
        await this.plugins.start();
        await this.#updateStatus(true);
        await this.#renewLease();
        this.log.info('kubelet_node_status.go:78', 'Successfully registered node', { node: node.name });
        return await this.#renewMirrors(run);
      } catch (error) {
        this.log.error('kubelet_node_status.go:110', 'Unable to register node with API server', {
          err: error,
          node: node.name,
        });
        await clock.sleep(1_000);
      }
    }
  }

  #lastReport = 0;
  #wasUnschedulable = false;
  #node: Stored<Node> | undefined;

  async #status(previous: Stored<Node> | undefined): Promise<object> {
    const { node, clock } = this.#options;
    await this.#runtimeState.check(previous);
    const { isUp, handlers, images } = this.#runtimeState;
    const health = { ok: isUp, message: isUp ? '' : 'container runtime is down' };
    const [memory, disk] = (['MemoryPressure', 'DiskPressure'] as const).map(
      (type) => this.#run?.evictions.has(type) ?? false,
    );
    if (!isUp) this.log.error('kubelet.go:2451', 'Skipping pod synchronization', { err: health.message });
    const readiness = health.ok && !this.#options.hasCniConfig() ? { ok: false, message: NO_CNI } : health;
    if (readiness.message === NO_CNI) {
      const [message, fields] = ['Container runtime network not ready', { networkReady: NETWORK_NOT_READY }];
      this.log.write({ level: 'info', place: 'kubelet.go:3262', message, fields }, NO_CNI);
    }
    const { release, settings } = this.#launch;
    const volumesInUse = this.#attachables.inUse();
    return {
      ...nodeStatus(
        { ...node, release, maxPods: settings.maxPods, runtimeHandlers: handlers },
        previous,
        readiness,
        images,
        clock.now(),
        {
          memory: memory!,
          disk: disk!,
        },
      ),
      ...((volumesInUse ?? previous?.status?.volumesInUse) ? { volumesInUse: volumesInUse ?? null } : {}),
    };
  }

  #findNode(): Promise<Stored<Node> | undefined> {
    return this.#heartbeatClient.get(nodes, undefined, this.#options.node.name).catch((error: unknown) => {
      if (isNotFound(error)) return undefined;
      throw error;
    });
  }

  /** Every ten seconds if something changed, every five minutes anyway. */
  async #updateStatus(force = false): Promise<void> {
    const { node, clock } = this.#options;
    const current = await this.#findNode();
    if (!current) throw new Error(`error getting node "${node.name}": nodes "${node.name}" not found`);
    this.#node = current;
    this.#noteSchedulable(current.spec?.unschedulable ?? false);
    const status = await this.#status(current);
    const same = (value: object | undefined): string =>
      JSON.stringify(value, (key, item: unknown) => (key === 'lastHeartbeatTime' ? undefined : item));
    const changed = same(pick(status)) !== same(pick(current.status ?? {}));
    if (!force && !changed && clock.now() - this.#lastReport < REPORT_PERIOD_MS) return;
    this.#lastReport = clock.now();
    await this.#client.patch(nodes, undefined, node.name, { status }, [], 'status');
    for (const reason of turns(current.status, status))
      this.#nodeEvent('Normal', reason, `Node ${node.name} status is now: ${reason}`);
  }

  /** models recordNodeSchedulableEvent */
  #noteSchedulable(isUnschedulable: boolean): void {
    if (isUnschedulable === this.#wasUnschedulable) return;
    this.#wasUnschedulable = isUnschedulable;
    const reason = isUnschedulable ? 'NodeNotSchedulable' : 'NodeSchedulable';
    this.#nodeEvent('Normal', reason, `Node ${this.#options.node.name} status is now: ${reason}`);
  }

  async #renewLease(): Promise<void> {
    const { node, clock } = this.#options;
    const existing = await this.#heartbeatClient.get(leases, 'kube-node-lease', node.name).catch((error: unknown) => {
      if (isNotFound(error)) return undefined;
      throw error;
    });
    const owner = existing ? undefined : await this.#client.get(nodes, undefined, node.name);
    const lease = nodeLease(node, owner, existing, clock.now());
    if (existing) await this.#client.update(leases, { ...existing, ...lease } as typeof existing, []);
    else await this.#client.create(leases, 'kube-node-lease', lease, []);
  }
}

const PLEG_TYPES: Readonly<Record<string, string>> = {
  started: 'ContainerStarted',
  stopped: 'ContainerDied',
  deleted: 'ContainerRemoved',
};

function keyOf({ metadata }: Stored<Pod>): string {
  return `${metadata.namespace}/${metadata.name}`;
}

function isStatic({ metadata }: Stored<Pod>): boolean {
  return metadata.annotations?.['kubernetes.io/config.source'] === 'file';
}

/** What matters of a node's status besides its heartbeat. */
function pick(status: object): object {
  const {
    conditions: all,
    images,
    addresses,
    capacity = {},
    volumesInUse,
  } = status as {
    conditions?: readonly { readonly type: string }[];
    images?: unknown[];
    addresses?: unknown;
    capacity?: Record<string, string>;
    volumesInUse?: unknown;
  };
  // Somebody else's word on the network is no news of this kubelet.
  const conditions = all?.filter(({ type }) => type !== 'NetworkUnavailable');
  // As the server writes amounts: 8388608Ki comes back as 8Gi, and is no news.
  const amounts = Object.fromEntries(
    Object.entries(capacity).map(([name, amount]) => [name, parseQuantity(amount).toString()]),
  );
  return { conditions, images: images?.length ?? 0, addresses, capacity: amounts, volumesInUse: volumesInUse ?? null };
}
