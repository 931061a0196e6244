import { SeededIds, SeededRandom, VirtualClock, type Clock, type Host } from '../../base/clock/index.ts';
import { DisposableStore, Emitter } from '../../base/lifecycle/index.ts';
import type { Cause, TraceEvent, TraceInstances } from '../../contracts/trace/index.ts';
import type { AddonDoors } from '../addons/addon.ts';
import { fluxAddon } from '../addons/flux/addon.ts';
import { behindLoadBalancer, chosenAddons, installLater } from '../addons/index.ts';
import { controlPlanePrograms } from '../addons/control-plane/programs.ts';
import { Entrance } from '../apiserver/http/entrance.ts';
import { kubeconfigText } from '../apiserver/pki/kubeconfig.ts';
import type { ClusterCertificates } from '../apiserver/pki/pki.ts';
import { MIRROR_ADDRESS } from '../userland/tools/package-mirror.ts';
import type { HostedPrograms } from '../linux/processes/hosted.ts';
import { BASE_HOST } from '../../contracts/practice/exam-conditions.ts';
import { NodeRecords } from '../container-runtime/records/node-records.ts';
import { SharedVolumes } from '../container-runtime/records/shared-volumes.ts';
import { clusterKeys, KEYS, type ClusterKeys } from '../durability/cluster-keys.ts';
import { CommandRevisions } from '../durability/command-revisions.ts';
import { RECOVERED } from '../durability/image.ts';
import { noteStandingStill } from '../durability/stood-still.ts';
import { STOPPED, type Stopped } from '../durability/stopped-parts.ts';
import { Timeline } from '../durability/timeline.ts';
import { logWrite } from '../durability/write-log.ts';
import { Etcd } from '../etcd/etcd.ts';
import { NoSpaceError, UnavailableError, type WatchBatch } from '../etcd/store.ts';
import type { Component, Inspection } from '../machinery/component.ts';
import { EarlierRelease } from '../machinery/nodes/earlier-release.ts';
import type { DiskTimeline, HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import type { KubeletConnections } from '../machinery/nodes/kubelet-server.ts';
import { EtcdListeners } from '../addons/control-plane/etcd-listeners.ts';
import type { Transport } from '../machinery/transport.ts';
import type { NetworkFault } from '../network/path/faults.ts';
import { restoreRules, saveRules } from '../network/saved-rules.ts';
import { SimulatedNetwork } from '../network/simulated-network.ts';
import { startLocalPath } from '../provisioners/local-path.ts';
import { OutsideClock } from './outside-clock.ts';
import { SimCloud } from './sim-cloud.ts';
import type { SimNode } from '../node/sim-node.ts';
import { objectOf, storeEntry } from '../trace/store-entry.ts';
import { tracePower } from '../trace/trace-power.ts';
import { Trace } from '../trace/trace.ts';
import type { ProgramControls } from '../linux/processes/controls.ts';
import { standInCheck } from '../addons/stand-in/backends.ts';
import { standInPrograms } from '../addons/stand-in/programs.ts';
import { BaseHost } from '../node/base-host.ts';
import {
  bootstrap,
  installJoiningObjects,
  installManifests,
  restoreSystemObjects,
  whenNodesAreReady,
  markRoles,
} from './installation.ts';
import { buildNodes } from './build-nodes.ts';
import { CONTROL_PLANE, machinesOf, shapeOf, type Shape } from './shape.ts';
import { storedContent, storedValue, writtenValue } from './stored-values.ts';
import { SimControlPlane } from './control-plane/control-plane.ts';
import { StaticPodSwitches } from './control-plane/switches.ts';
import { SimMachines } from './sim-machines.ts';
import { distributeNewKeys, renewPodCredentials } from './pod-credentials.ts';

export interface SimClusterOptions {
  readonly workers: number;
  /** Each has a member of etcd, so it excludes `etcdMembers`. Absent: one. */
  readonly controlPlanes?: number | undefined;
  /** So many members of etcd: the first beside the control plane, each other one on a machine of its own. Absent: one. */
  readonly etcdMembers?: number;
  /** The machines are dealt out to so many zones in turn. Absent: the cloud provider, if any, decides. */
  readonly zones?: number | undefined;
  readonly seed: number;
  /** Holds containers and collects "not simulated" notices. */
  readonly controls?: ProgramControls;
  /** Virtual milliseconds per real millisecond. */
  readonly speed: number;
  /** Virtual time at the start: milliseconds since the epoch. */
  readonly startAt: number;
  /** What runs besides the control plane: `all`, or names of add-ons. Absent: nothing. */
  readonly addons?: readonly string[];
  /** Stand still until the clock is told to move: for tests. */
  readonly paused?: boolean;
  /** The cluster stands in the imaginary cloud: Services of type LoadBalancer get an address. Absent: as in kind, they wait for ever. */
  readonly cloud?: boolean;
  /** A default StorageClass with its provisioner, as kind has. */
  readonly storage?: boolean;
  /** What the cluster is made of, and all that happens to it. One that holds a cluster already goes on with it. Absent: a new one, in memory. */
  readonly timeline?: Timeline;
  /** The clock of people outside: kubectl reckons ages by it. Absent: they live by the cluster's. */
  readonly outsideClock?: Pick<Clock, 'now'>;
  /** What moves its clock. Default: real time. */
  readonly clockHost?: Host;
}

/** A machine that is not of the cluster: from there one sees what the world sees. `WATCHER` is another one, for looks that leave no trace. */
export const INTERNET = 'internet';
export const WATCHER = 'internet-watcher';
const INTERNET_ADDRESS = '203.0.113.10';
/** Real time between two saves of what has no entry of its own. The rest of a second is left for the write. */
const DISK_SYNC_MS = 900;
const COMPACTION_MS = 300_000;
/** Before this format, an imported cluster's Pods kept the tokens of the cluster that had exported them. */
const FIRST_FORMAT_WITH_RENEWED_TOKENS = 3;

/**
 * The composition root: the only file that knows every part. Builds a cluster of control plane nodes and workers,
 * and gives each part its own door to the API server, the clock, the trace and nothing else.
 */
export class SimCluster {
  readonly clock: VirtualClock;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly etcdListeners = new EtcdListeners();
  readonly controlPlane: SimControlPlane;
  readonly apiServer: SimControlPlane['apiServers'];
  readonly scheduler: SimControlPlane['schedulers'];
  readonly controllerManager: SimControlPlane['controllerManagers'];
  readonly nodes: readonly SimNode[];
  /** What the cluster's owner has at the provider, and the part that orders it; only with `cloud`. */
  readonly cloud: SimCloud | undefined;
  readonly machines: SimMachines;
  readonly staticPodSwitches: StaticPodSwitches;
  /** By how many milliseconds the cluster's clock is ahead of the outside one. */
  readonly aheadMs: () => number;
  readonly shape: Shape;
  readonly network: SimulatedNetwork;
  readonly certificates: ClusterCertificates;
  readonly #ids: SeededIds;
  readonly timeline: Timeline;
  readonly commands: CommandRevisions;
  /** Absent unless an earlier release saved this cluster. */
  readonly earlierRelease: EarlierRelease | undefined;
  /** For how long its clock has gone on while it was closed. */
  readonly stoodStillMs: number;
  /** It was there before this process was. */
  readonly #isResumed: boolean;
  /** Parts whose containers ended. */
  readonly #ended = new Set<string>();
  #isUp = false;
  /** What ends now ends with the process, not in the cluster: nobody writes it down. */
  #isOff = false;
  readonly #createBaseHost: () => BaseHost;
  #baseHost: BaseHost | undefined;
  readonly #life = new DisposableStore();
  readonly #onDidChangeComponents = new Emitter<void>();
  readonly onDidChangeComponents = this.#onDidChangeComponents.event;

  private constructor(
    options: SimClusterOptions,
    { certificates, tokenKey, hasNewKeys }: ClusterKeys & { readonly hasNewKeys: boolean },
    timeline: Timeline,
    traceAfter: number,
    stoodStillMs: number,
  ) {
    this.stoodStillMs = stoodStillMs;
    this.certificates = certificates;
    this.timeline = timeline;
    this.shape = shapeOf(timeline, options);
    const { seq, revision } = timeline.last;
    this.#isResumed = revision > 1;
    // Names and uids that were given must not come again.
    for (const id of timeline.get<Stopped>(STOPPED)?.ended ?? []) this.#ended.add(id);
    const seed = this.#isResumed ? options.seed + seq * 7_919 : options.seed;
    const clock = (this.clock = this.#life.add(
      new VirtualClock({ start: options.startAt, speed: options.speed, paused: true, host: options.clockHost }),
    ));
    timeline.now = () => clock.now();
    const outside = options.outsideClock && this.#life.add(new OutsideClock(clock, options.outsideClock));
    this.aheadMs = () => outside?.aheadMs ?? 0;
    const random = new SeededRandom(seed);
    // A stream of its own: more objects at the start must not change where Pods go.
    const ids = new SeededIds(new SeededRandom(seed + 1));
    this.#ids = ids;
    const trace = (this.trace = new Trace(clock, { after: traceAfter }));
    const machines = machinesOf(options);
    const etcdMachines = machines.filter(({ role }) => role !== 'worker');
    this.network = new SimulatedNetwork(clock, random);
    const reaches = (from: string, to: string): boolean => this.network.links.reaches(from, to);
    this.etcd = this.#life.add(
      new Etcd({
        members: etcdMachines.map(({ name }) => name),
        clock,
        random,
        reaches,
        observer: (batch) => this.#recordStore(batch),
        isFull: () => timeline.recorder?.trouble !== undefined,
        ...(this.#isResumed ? { content: storedContent(timeline.imageAt()) } : {}),
      }),
    );
    this.commands = new CommandRevisions(timeline, this.etcd);
    const kubelets: KubeletConnections = (name) => {
      const kubelet = this.nodes.find((node) => node.config.name === name)?.kubelet;
      return kubelet?.running ? kubelet.server : undefined;
    };
    const servers = machines.filter(({ role }) => role === 'control-plane');
    const controlPlane = (this.controlPlane = new SimControlPlane(this, servers, {
      ids,
      random,
      kubelets,
      standIn: standInCheck(() => this.apiServer.cache, options.controls),
      tokenKey,
      records: timeline,
      whenSafe: () => this.#whenSafe(),
      commands: this.commands,
      aheadMs: this.aheadMs,
    }));
    this.apiServer = controlPlane.apiServers;
    this.scheduler = controlPlane.schedulers;
    this.controllerManager = controlPlane.controllerManagers;
    const chosen = chosenAddons(options.addons ?? []);
    const records: DiskTimeline = {
      put: (key, record) => this.#isOff || timeline.put(key, record),
      delete: (key) => this.#isOff || timeline.delete(key),
      saveBeforeNextEntry: (unsaved) => {
        if (this.#isOff) return;
        timeline.saveBeforeNextEntry(unsaved);
        if (unsaved.kind === 'files') this.commands.filesChanged();
      },
      get: (key) => timeline.get(key),
      list: (prefix) => timeline.list(prefix),
    };
    this.earlierRelease = EarlierRelease.of(records, (notice) => this.apiServer.notices.report(notice));
    this.machines = this.#life.add(new SimMachines(this, { records, ended: this.#ended, provider: () => cloud }));
    const { transport } = this.machines;
    const sharedVolumes = new SharedVolumes(new NodeRecords(records, 'shared'), clock);
    const nodeOf = (name: string): SimNode | undefined => this.nodes.find(({ config }) => config.name === name);
    const cloud: SimCloud = this.#life.add(
      new SimCloud({
        transport,
        clock,
        ids,
        random,
        trace,
        records,
        machines,
        network: this.network,
        contents: sharedVolumes,
        host: controlPlane.balancer ? 'cloud-provider' : CONTROL_PLANE,
        learnerAddress: INTERNET_ADDRESS,
        setPower: (name, on) => nodeOf(name)!.setPower(on),
        ...controlPlane.identityOf('cloud-controller-manager'),
      }),
    );
    this.cloud = options.cloud ? cloud : undefined;
    const doors: AddonDoors = {
      records,
      outside: (work) => clock.outside(work),
      transport,
      kubelets,
      reaches,
      extend: (api) => this.apiServer.extend(api),
      apiFrom: (name) => controlPlane.routes.accessFrom(name),
      kubeProxy: (name) => nodeOf(name)?.kubeProxy,
      setFilter: (name, filter) => this.network.setFilter(name, filter),
      cloudDisks: {
        disks: cloud.disks,
        zoneOf: (name) => cloud.account.instances.get(name)?.zone,
        format: (disk, bytes) => sharedVolumes.format(disk, bytes),
      },
      registerStorage: (name, plugin) => nodeOf(name)?.kubelet.plugins.open(plugin),
    };
    const database = {
      etcd: this.etcd,
      listeners: this.etcdListeners,
      addressOf: (name: string) => nodeOf(name)?.config.address,
      valueOf: writtenValue,
    };
    const hosted = Object.assign(
      controlPlanePrograms({
        nodes: controlPlane.nodes,
        certificates,
        apiFrom: (node) => controlPlane.routes.accessFrom(node),
        identify: (credentials) => this.apiServer.active.identify(credentials),
        means: { ...controlPlane.means, transport },
        database,
        records,
        storedValue,
        ended: this.#ended,
      }),
      standInPrograms(this.apiServer.reader, transport, this.adminTransport()),
      // Flux can also be installed from its own manifests.
      fluxAddon.programs(doors),
      ...chosen.map((addon) => addon.programs(doors)),
    ) as HostedPrograms;
    this.nodes = buildNodes(this, {
      machines,
      etcdMachines,
      chosen,
      ids,
      random,
      hosted,
      controls: options.controls,
      records,
      sharedVolumes,
      certificates,
      tokenKey,
      hasNewKeys,
    });
    this.#compactLater(this.etcd.revision);
    const internet = this.network.addMachine(INTERNET, INTERNET_ADDRESS);
    const findNode = (host: string): SimNode | undefined =>
      this.presentNodes.find(({ config }) => config.name === host || config.address === host);
    this.#createBaseHost = () =>
      this.#life.add(
        new BaseHost({ clock, ids, random, network: internet, records: new NodeRecords(records, BASE_HOST), findNode }),
      );
    this.network.addMachine(WATCHER, '203.0.113.11');
    this.network
      .addMachine('package-mirror', MIRROR_ADDRESS)
      .listen({ port: 80, process: 'mirror' }, (connection) => connection.close());
    this.#life.add(cloud.onDidChangeMachines(() => this.#onDidChangeComponents.fire()));
    this.#life.add(this.network.links.onDidChange(() => this.#onDidChangeComponents.fire()));
    if (controlPlane.balancer) this.#life.add(this.etcd.members.onDidChange(() => this.#onDidChangeComponents.fire()));
    this.staticPodSwitches = new StaticPodSwitches(this, this.#ended, () => this.#noteSwitches(records));
    this.#watchSwitches(records);
  }

  #watchSwitches(records: HardwareRecords): void {
    for (const component of this.components) {
      this.#life.add(tracePower(component, this.trace, () => this.#isUp));
      this.#life.add(component.onDidChange(() => this.#noteSwitches(records)));
    }
  }

  #noteSwitches(records: HardwareRecords): void {
    if (this.#isUp)
      records.put(STOPPED, {
        parts: this.components
          .filter((part) => !(part.isSwitchedOn ?? part.running) && !(part === this.etcd && this.#hasMembers))
          .map(({ id }) => id)
          .concat(this.#managers.flatMap(({ switchedOff }) => switchedOff)),
        ended: [...this.#ended],
      } satisfies Stopped);
    this.#onDidChangeComponents.fire();
  }

  /**
   * Builds the cluster and starts all parts; nodes become Ready within moments of virtual time. That begins when all is
   * built: how long this machine takes for it is nothing that the cluster knows.
   * @param traceAfter sequence numbers go on after this one, when this cluster takes the place of an earlier one.
   */
  static async create(
    wanted: SimClusterOptions,
    certificates?: ClusterCertificates,
    traceAfter = 0,
  ): Promise<SimCluster> {
    const timeline = wanted.timeline ?? new Timeline({ startAt: wanted.startAt });
    const options = { ...wanted, zones: undefined, controlPlanes: undefined, ...shapeOf(timeline, wanted) };
    const begunAt = options.outsideClock?.now() ?? 0;
    const stoodStillMs = noteStandingStill(timeline, options.startAt);
    const knownKeys = timeline.get<ClusterKeys>(KEYS);
    const keys = await clusterKeys(timeline, options.startAt, certificates);
    const hasNewKeys = keys !== knownKeys || keys.isRenewalDue === true;
    const cluster = new SimCluster(options, { ...keys, hasNewKeys }, timeline, traceAfter, stoodStillMs);
    await cluster.#start(options, keys);
    if (options.paused) return cluster;
    await cluster.clock.settle();
    // People's time went on while the cluster was put together, on a slow machine by many seconds; in the cluster nothing did.
    if (options.outsideClock) cluster.clock.skip(Math.max(0, options.outsideClock.now() - begunAt));
    cluster.clock.resume();
    return cluster;
  }

  async #start(options: SimClusterOptions, { isRenewalDue, ...keys }: ClusterKeys): Promise<void> {
    const { timeline } = this;
    const stopped = timeline.get<Stopped>(STOPPED);
    const earlier = this.earlierRelease?.record;
    const isMigrating = earlier !== undefined && !earlier.isMigrated;
    if (!this.#isResumed) await bootstrap(this);
    else if (timeline.get(RECOVERED)) await restoreSystemObjects(this, options);
    // Figures, also those of other authors, have recorded the names of Pods in a cluster without these objects.
    if (!this.#isResumed) await this.#ids.aside(new SeededRandom(options.seed - 1), () => installJoiningObjects(this));
    for (const { component } of this.apiServer.instances) component.cache.startHistory();
    const renewal = isRenewalDue ? distributeNewKeys(this) : undefined;
    if (isMigrating && earlier.format < FIRST_FORMAT_WITH_RENEWED_TOKENS) renewPodCredentials(this);
    const installed = this.cloud?.install(this.adminTransport());
    // A cluster that goes on may have webhooks, which answer only when its Pods run.
    if (this.#isResumed) installed?.catch(() => {});
    else await installed;
    this.#bootstrapEmptyDatabases();
    this.controlPlane.start();
    this.cloud?.controller.start();
    this.machines.restore();
    // A stopped instance must not take a Lease while the rest starts.
    for (const part of this.controlPlane.furtherComponents) if (stopped?.parts.includes(part.id)) part.stop();
    for (const fault of timeline.get<Wires>(WIRES)?.faults ?? []) this.network.faults.add(fault);
    if (options.storage)
      this.#life.add(
        await startLocalPath(
          this.#isResumed ? undefined : this.adminTransport(),
          this.machines.transport,
          this.clock,
          (name, path, mode) =>
            this.nodes.find(({ config }) => config.name === name)?.volumes.makeDirectory(path, mode),
        ),
      );
    for (const { config } of this.nodes) restoreRules(timeline, config.name, this.network.rulesOf(config.name));
    for (const node of this.nodes) node.start();
    for (const id of stopped?.parts ?? []) this.component(id)?.stop();
    for (const node of this.nodes) node.resumeUnits();
    // Restoring the power must not turn a switch that was off into a process that ended.
    for (const id of stopped?.parts ?? []) if (!stopped?.ended.includes(id)) this.#ended.delete(id);
    this.#isUp = true;
    if (isMigrating) {
      if (stopped) this.staticPodSwitches.completeEarlierStops();
      this.earlierRelease?.markMigrated();
    }
    void renewal?.then(() => this.#isOff || timeline.put(KEYS, keys));
    const addons = chosenAddons(options.addons ?? []);
    // The learner is at work already: nothing of it may look like theirs.
    if (!timeline.get(INSTALLED))
      void installLater(this.adminTransport(), addons, this.clock, this.trace).then(
        () => timeline.put(INSTALLED, {}),
        () => {},
      );
    if (this.#isResumed) return;
    await installManifests(this, this.controlPlane.balancer ? addons.map(behindLoadBalancer) : addons);
    void markRoles(this);
    this.save();
  }

  /** Stores all that has changed since the last entry. */
  save(): void {
    this.timeline.saveFiles();
    for (const node of this.nodes) node.save();
    this.machines.lastKnown.save();
    for (const { config, kubeProxy } of this.nodes)
      saveRules(
        this.timeline,
        config.name,
        this.network.rulesOf(config.name),
        this.controlPlane.routes.works(config.name, kubeProxy.id) && kubeProxy.synced,
      );
    const wires = { faults: this.network.faults.list };
    const known = this.timeline.get<Wires>(WIRES) ?? { faults: [] };
    if (JSON.stringify(known) !== JSON.stringify(wires)) this.timeline.put(WIRES, wires);
  }

  /** @param clock the real one, because files also change while the cluster's clock is paused */
  saveEverySecond(clock: Clock): void {
    const timer = this.#life.add(
      clock.schedule(DISK_SYNC_MS, () => {
        this.#life.release(timer);
        this.save();
        this.saveEverySecond(clock);
      }),
    );
  }

  /** Members of etcd have switches of their own; one alone is etcd. */
  get #hasMembers(): boolean {
    return this.etcd.switches.length > 1;
  }

  /** Every part with a power switch. */
  get components(): readonly Component[] {
    return [
      this.apiServer,
      this.etcd,
      ...(this.#hasMembers ? this.etcd.switches : []),
      this.scheduler,
      ...this.#managers,
      ...this.controlPlane.furtherComponents,
      ...this.presentNodes.flatMap((node) => node.components),
    ];
  }

  /** Created when it is first needed. */
  get baseHost(): BaseHost {
    return (this.#baseHost ??= this.#createBaseHost());
  }

  /** Without machines that were deleted at the provider. */
  get presentNodes(): readonly SimNode[] {
    return this.nodes.filter(({ config }) => this.cloud?.account.instances.has(config.name) ?? true);
  }

  get #managers(): readonly (SimCluster['controllerManager'] | SimCloud['controller'])[] {
    return [this.controllerManager, ...(this.cloud ? [this.cloud.controller] : [])];
  }

  component(id: string): Component | undefined {
    // Loops have switches, but are no parts of the diagram.
    const manager = this.#managers.find((one) => id.startsWith(`${one.id}/`));
    return manager?.loop(id.slice(manager.id.length + 1)) ?? this.components.find((candidate) => candidate.id === id);
  }

  inspect(id: string): Inspection | undefined {
    return this.component(id)?.inspect();
  }

  /** For a stopped component: its container ended, as opposed to its switch being off. */
  endedWithContainer(id: string): boolean {
    const { isSwitchedOn, instances = [] } = this.component(id) ?? {};
    const hasEnded = (instance: string): boolean =>
      this.#ended.has(instance) && !this.staticPodSwitches.isOff(instance);
    if (instances.length > 1) return instances.every((instance) => hasEnded(instance.id));
    return isSwitchedOn ?? hasEnded(id);
  }

  /** A door for Orrery itself; it leaves no trace. */
  adminTransport(): Transport {
    return this.apiServer.transport({
      part: 'you',
      user: { name: 'orrery', groups: ['system:masters', 'system:authenticated'] },
      userAgent: 'orrery/0.1',
      isOrrery: true,
    });
  }

  /** @param port 0 takes any that is free @throws EADDRINUSE and its like */
  async listen(host: string, port: number): Promise<{ server: string; kubeconfig: string }> {
    return this.listenAt(await Entrance.open(host, port, this.certificates.server.certificate));
  }

  /** Where another cluster was reached before this one, see `HostPort.leave`. */
  async listenAt(entrance: Entrance): Promise<{ server: string; kubeconfig: string }> {
    this.machines.guard(entrance);
    await this.controlPlane.hostPort.listen(entrance, this.certificates);
    const server = `https://${entrance.host}:${entrance.port}`;
    return { server, kubeconfig: kubeconfigText(server, this.certificates) };
  }

  /** Resolves when every node is Ready and takes Pods; at once for a cluster that goes on, whose nodes may have reasons not to be. */
  async whenReady(): Promise<void> {
    if (!this.#isResumed) await whenNodesAreReady(this);
  }

  /** What is older than one turn can be read no more. models apiserver/pkg/storage/etcd3: compactor */
  #compactLater(revision: number): void {
    const timer = this.#life.add(
      this.clock.schedule(COMPACTION_MS, () => {
        this.#life.release(timer);
        const next = this.etcd.revision;
        if (this.etcd.running && revision > this.etcd.compacted && revision <= next) this.etcd.compact(revision);
        this.#compactLater(next);
      }),
    );
  }

  /** An API server that finds an empty database makes what every cluster has. */
  #bootstrapEmptyDatabases(): void {
    this.#life.add(
      this.etcd.onDidChange((running) => {
        if (running && !this.apiServer.cache.get('namespaces', undefined, 'default'))
          void bootstrap(this).catch(() => {});
      }),
    );
  }

  /** Switches everything off at once: what ran is written down as running. */
  async close(): Promise<void> {
    this.#isUp = false;
    this.save();
    this.#isOff = true;
    this.scheduler.dispose();
    this.controllerManager.dispose();
    this.cloud?.dispose();
    for (const node of this.nodes) node.dispose();
    this.controlPlane.dispose();
    this.#life.dispose();
    this.#onDidChangeComponents.dispose();
  }

  /** A disk that is full is what etcd calls no space; any other trouble looks like a disk that is too slow. */
  async #whenSafe(): Promise<void> {
    await this.timeline.recorder?.whenSafe().catch((error: NodeJS.ErrnoException) => {
      throw error.code === 'ENOSPC' || error.code === 'EDQUOT' ? new NoSpaceError() : new UnavailableError();
    });
  }

  /** What somebody at a terminal asked for. */
  #requestOf([seq]: Cause): TraceEvent | undefined {
    const event = seq === undefined ? undefined : this.trace.get(seq);
    return event?.kind === 'request' && event.from === 'you' ? event : undefined;
  }

  #instancesOf([seq]: Cause): TraceInstances | undefined {
    if (!this.controlPlane.balancer) return undefined;
    const request = seq === undefined ? undefined : this.trace.get(seq);
    return { server: request?.instances?.server, members: this.etcd.members.replicas };
  }

  #recordStore(batch: WatchBatch): readonly number[] {
    // Nobody wrote these: etcd woke up with them.
    if (batch.isRestore) return (this.timeline.record(batch), []);
    const request = this.#isOff ? undefined : this.#requestOf(batch.cause);
    if (!this.#isOff) this.timeline.record(batch, request?.label);
    const instances = this.#instancesOf(batch.cause);
    return batch.changes.map((change) => {
      const entry = storeEntry(change, batch.cause, batch.revision, request !== undefined);
      if (request) {
        const objects = { object: objectOf(change.current?.value), oldObject: objectOf(change.previous?.value) };
        logWrite(this.timeline, request, entry.object, objects);
      }
      return this.trace.record(instances ? { ...entry, instances } : entry);
    });
  }
}

/** All add-ons were installed: what is missing now, somebody took away. */
const INSTALLED = '/sim/installed';

/** Wires that are slow or lossy stay so. */
interface Wires {
  readonly faults: readonly NetworkFault[];
}
export const WIRES = '/sim/wires';
