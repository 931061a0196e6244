import { existsSync, readFileSync } from 'node:fs';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { OrreryError } from '../../base/errors/index.ts';
import { writeWhole } from '../../base/files/index.ts';
import { DisposableStore, Emitter, Turns } from '../../base/lifecycle/index.ts';
import { heldHost, type Clock } from '../../base/clock/index.ts';
import type { Capabilities, Cluster, ClusterShape, ClusterStatus, Progress, TimeState } from '../../cluster/cluster.ts';
import { HttpsKubeClient } from '../../cluster/kube-client/kube-client.ts';
import type { PartView } from '../../contracts/ipc/map.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import { reasonOf } from '../../shared/defect.ts';
import type { Entrance } from '../apiserver/http/entrance.ts';
import type { ClusterCertificates } from '../apiserver/pki/pki.ts';
import { DirectChannel } from './direct-channel.ts';
import { openDataFolder, type DataFolder } from '../durability/data-folder.ts';
import type { ClusterTemplates } from '../assembly/cluster-templates.ts';
import { emptyImage } from '../durability/image.ts';
import { SnapshotShelf } from '../durability/snapshot-shelf.ts';
import { Timeline } from '../durability/timeline.ts';
import { simVisitors } from '../inside/visitors.ts';
import { SimCluster, type SimClusterOptions } from '../assembly/sim-cluster.ts';
import { FastForward } from './fast-forward.ts';
import { noteRequest } from './node-facts/network.ts';
import { simNodeFacts } from './node-facts/sim-node-facts.ts';
import { simDiagnostics } from './sim-diagnostics.ts';
import { simDiscovery } from './sim-discovery.ts';
import { SimSnapshots } from './sim-snapshots.ts';
import { ProgramControls } from '../linux/processes/controls.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import { damageNotices } from '../durability/damage-notices.ts';
import { OwnImages } from '../images/own/own-images.ts';
import { simCopies } from './sim-copies.ts';
import { simStandIns } from './sim-stand-ins.ts';
import { simImages, simRegistry } from './sim-images.ts';
import { simNodeShells } from './sim-node-shells.ts';
import { SimPrograms } from './sim-programs.ts';
import { simTimers } from './sim-timers.ts';
import type { StartedCluster } from '../assembly/started-cluster.ts';
import type { ShellHistories } from '../../base/real-programs/protocol.ts';
import { simCloudAccess } from './sim-cloud-access.ts';
import { simComponents } from './sim-components.ts';
import { simInside } from './sim-inside.ts';
import { simNetwork } from './sim-network.ts';
import { simTime } from './sim-time.ts';
import { simTrace } from './sim-trace.ts';
import { simMachineAccess } from './sim-machine-access.ts';
import { describeCut } from '../../shared/network-cuts.ts';
import type { GitRemotes } from '../../cluster/git/git-remotes.ts';
import { simGit } from './sim-git.ts';

export interface SimProviderOptions {
  /** Where the private kubeconfig goes (mode 0600). */
  readonly kubeconfigPath: string;
  readonly workers: number;
  readonly seed: number;
  /** A new cluster begins this far in the past, so that it can settle without running ahead of the learner's clock. */
  readonly headStartMs?: number;
  /** A new cluster starts from a settled template instead of being installed. */
  readonly templates?: ClusterTemplates;
  /** Becomes the first cluster. `dataFolder` must be new, unless `data` has its timeline. */
  readonly spare?: StartedCluster | undefined;
  /** The learner's containers run no command until `controls.release()`. */
  readonly holdContainers?: boolean;
  /** Lets what was typed on the nodes outlast this run of the cluster. */
  readonly shellHistories?: ShellHistories;
  /** Where the cluster lives, to go on at the next start; absent: in memory. */
  readonly dataFolder?: string;
  /** A log that is already open, in place of the one in `dataFolder`. The provider closes it. */
  readonly data?: DataFolder;
  /** The state of a copy for a rehearsal, which starts paused and writes no kubeconfig. */
  readonly copy?: Timeline;
  /** A copy whose Flux add-on reads repositories of its own, as a figure's does. */
  readonly hasOwnGit?: boolean;
  /** The folder with the bundled kubectl. Default: `ORRERY_TOOLS`, or that of a checkout. */
  readonly tools?: string;
  /** Replaces the app's defaults. */
  readonly setup?: Pick<SimClusterOptions, 'controlPlanes' | 'etcdMembers' | 'zones' | 'addons' | 'cloud' | 'storage'>;
  /** The speed of the clock at the start. Default: 1. */
  readonly speed?: number;
  /** Gets each new cluster before it listens, and has to move its clock: real time then does not. */
  readonly holdClock?: (sim: SimCluster) => void;
  /** Opens the API server's port at the start. Default: any free port. */
  readonly listen?: (sim: SimCluster) => Promise<{ server: string; kubeconfig: string }>;
  /** Told when its disk refuses, and when it takes again what is written. */
  readonly onTrouble?: (trouble: Error | undefined) => void;
  /** Reports damaged data, a reached limit or a blocked connection. */
  readonly onNotice?: (notice: Notice) => void;
  /** Real time: of certificates, the start of virtual time, and the client's retries. */
  readonly clock: Clock;
}

interface StartingTime {
  readonly speed?: number;
  readonly paused?: boolean;
}

/**
 * The `Cluster` port over the simulator.
 *
 * Invariants
 * 1. `reset` keeps port, certificates and kubeconfig: terminals go on working. It makes a new simulated cluster, so nothing of
 *    the old one can stay behind; sequence numbers of the trace go on.
 * 2. Capabilities are the same objects before and after a reset.
 * 3. One timeline outlives all simulated clusters of this provider: a reset empties it, going back bends it.
 * 4. One cluster is made at a time, after the one before it was closed: two at once would part with the port, and one of them
 *    would never end.
 */
export class SimProvider implements Cluster {
  readonly provider = 'sim';
  readonly isReadOnly = false;
  kubeconfigPath: string;
  readonly controls: ProgramControls;
  readonly #options: SimProviderOptions;
  readonly #onDidChangeStatus = new Emitter<ClusterStatus>();
  readonly onDidChangeStatus = this.#onDidChangeStatus.event;
  readonly #onDidAppend = new Emitter<TraceEvent>();
  readonly #onDidChangeTime = new Emitter<TimeState>();
  readonly #onDidChangeParts = new Emitter<readonly PartView[]>();
  readonly #capabilities: Omit<Capabilities, 'architecture' | 'containers' | 'images' | 'ownership'>;
  readonly #snapshots: SimSnapshots;
  readonly #git: GitRemotes;
  readonly #programs = new SimPrograms(
    () => this.sim,
    () => this.#server,
  );
  readonly #data: DataFolder | undefined;
  readonly #timeline: Timeline;
  /** What ends with the simulated cluster. */
  #life: DisposableStore | undefined;
  #sim: SimCluster | undefined;
  /** Until the start takes it over. */
  #spare: StartedCluster | undefined;
  #client: HttpsKubeClient | undefined;
  #certificates: ClusterCertificates | undefined;
  /** While one cluster takes the place of another: here callers wait. */
  #entrance: Entrance | undefined;
  #writtenKubeconfig: string | undefined;
  #server = '';
  #traceBase = 0;
  readonly #turns = new Turns();
  readonly #fastForward = new FastForward();
  /** The last cluster that was asked for, with its nodes Ready. */
  #latest: Promise<void> | undefined;
  /** Of the next new cluster. */
  #shape: ClusterShape = { etcdMembers: 1 };
  #status: ClusterStatus = { state: 'starting', message: 'Starting the cluster' };
  #tellAnswering = (): void => {};
  /** Its API server answers for the first time: nodes may still be coming up. */
  readonly answering = new Promise<void>((resolve) => (this.#tellAnswering = resolve));

  constructor(options: SimProviderOptions) {
    this.#options = options;
    const spare = (this.#spare = options.spare);
    const ownImages = spare?.ownImages ?? new OwnImages(() => this.#timeline);
    this.controls = spare?.controls ?? new ProgramControls(options.holdContainers, ownImages);
    this.controls.isRehearsal = options.copy !== undefined;
    this.kubeconfigPath = options.kubeconfigPath;
    const { dataFolder, clock, onTrouble } = options;
    const startAt = this.#birthTime();
    this.#data = options.data;
    this.#data ??=
      dataFolder === undefined
        ? undefined
        : openDataFolder(path.join(dataFolder, 'log'), {
            clock,
            startAt,
            timeline: spare?.timeline,
            ...(onTrouble ? { onTrouble } : {}),
          });
    this.#timeline = this.#data?.timeline ?? spare?.timeline ?? options.copy ?? new Timeline({ startAt });
    const shelf = new SnapshotShelf(dataFolder === undefined ? undefined : path.join(dataFolder, 'snapshots'));
    for (const notice of damageNotices(this.#data?.notes ?? [], shelf.unreadable)) options.onNotice?.(notice);
    this.#snapshots = new SimSnapshots({
      timeline: () => this.#timeline,
      shelf,
      now: () => clock.now(),
      settle: () => this.sim.save(),
      replace: (message, bend, signal) => this.#replace(message, bend, signal),
    });
    const network = simNetwork(() => this.sim);
    this.#git = simGit(options, () => this.#sim);
    if (!options.copy || options.hasOwnGit) this.controls.git = this.#git;
    this.#capabilities = {
      git: this.#git,
      snapshots: this.#snapshots,
      programs: this.#programs,
      notSimulated: this.controls.notSimulated,
      standIns: simStandIns(this.controls.standIns, ownImages, () => this.sim),
      copies: simCopies(this, (ofCopy) => new SimProvider(ofCopy)),
      registry: simRegistry(ownImages, () => this.sim),
      ownImages: simImages(ownImages, this.controls.notSimulated, () => this.sim),
      trace: simTrace(
        () => this.#sim,
        () => this.#traceBase,
        this.#onDidAppend.event,
      ),
      time: simTime(() => this.sim, this.#fastForward, this.#onDidChangeTime.event),
      timers: simTimers(() => this.sim),
      components: simComponents(
        () => this.sim,
        () => this.#sim,
        this.#onDidChangeParts.event,
        (ms) => this.capability('time').advance(ms),
      ),
      inside: simInside(
        () => this.sim,
        (request) => this.controls.requests.fire(request),
      ),
      visitors: simVisitors(() => this.sim, this.controls.requests.event, this.controls.arrivals.event),
      network,
      wires: network,
      machines: simMachineAccess(
        () => this.sim,
        () => this.#sim,
        (listener) => this.#onDidChangeParts.event(() => listener()),
      ),
      nodeFacts: simNodeFacts(() => this.#sim),
      diagnostics: simDiagnostics(() => this.sim, this.controls, ownImages),
      discovery: simDiscovery(
        () => this.sim,
        () => this.#server,
      ),
      outbound: {
        list: () => this.sim.apiServer.outbound.list(),
        allow: (address) => this.sim.apiServer.outbound.allow(address),
        revoke: (address) => this.sim.apiServer.outbound.revoke(address),
      },
      nodeShell: simNodeShells(
        () => this.sim,
        () => this.#server,
        options.shellHistories,
      ),
      cloud: simCloudAccess(() => this.sim),
    };
  }

  get status(): ClusterStatus {
    return this.#status;
  }

  get client(): HttpsKubeClient {
    if (!this.#client) throw new OrreryError('not-started', 'The cluster has not started yet.');
    return this.#client;
  }

  /** Uses a copy of its kubeconfig from now on. The cluster must have started. */
  copyKubeconfigTo(file: string): void {
    writeWhole(file, readFileSync(this.kubeconfigPath), { mode: 0o600 });
    this.kubeconfigPath = file;
  }

  /** The simulator itself, for what has no seam yet. */
  get sim(): SimCluster {
    if (!this.#sim) throw new OrreryError('not-started', 'The cluster has not started yet.');
    return this.#sim;
  }

  capability<K extends Exclude<keyof Capabilities, 'images'>>(name: K): Capabilities[K];
  capability<K extends keyof Capabilities>(name: K): Capabilities[K] | undefined;
  capability(name: keyof Capabilities): Capabilities[keyof Capabilities] | undefined {
    return (this.#capabilities as Partial<Capabilities>)[name];
  }

  async start(progress: Progress, signal: AbortSignal): Promise<void> {
    // Time goes on while a cluster is away, as for a laptop that sleeps; it never goes back by itself.
    await this.#make(
      async () => {
        const { clock, templates, workers, setup } = this.#options;
        const isNew = this.#timeline.last.seq === 0;
        if (isNew && templates && !this.#spare) this.#timeline.startFrom(await templates.get({ workers, ...setup }));
        return Math.max(isNew ? this.#birthTime() : clock.now(), this.#timeline.last.at);
      },
      { speed: this.#options.speed, paused: this.#options.copy !== undefined },
      progress,
      signal,
    );
  }

  async reset(signal: AbortSignal, shape: ClusterShape = this.#currentShape()): Promise<void> {
    await this.#make(
      async () => {
        this.#shape = shape;
        this.#writtenKubeconfig = undefined;
        this.#setStatus({ state: 'starting', message: 'Resetting the cluster' });
        await this.#tearDown({ isReplaced: true });
        await this.#git.clear();
        const now = this.#birthTime();
        const { templates, workers, setup } = this.#options;
        this.#timeline.startFrom((await templates?.get({ workers, ...setup, ...shape })) ?? emptyImage(now));
        return now;
      },
      {},
      { report() {} },
      signal,
    );
    this.#onDidChangeTime.fire(this.sim.clock.state);
  }

  /**
   * Another state takes the place of this one, at its own time; the clock runs or stands as before. If `bend` fails, the cluster
   * goes on where it was, and then the error is thrown.
   */
  async #replace(message: string, bend: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const time = { speed: 1, paused: false };
    let refusal: { readonly error: unknown } | undefined;
    await this.#make(
      async () => {
        // Read in its own turn: while another cluster is being made, there is no clock to ask.
        Object.assign(time, this.#sim && this.#fastForward.chosenState(this.#sim.clock));
        this.#setStatus({ state: 'starting', message });
        const leftAt = this.#timeline.now();
        await this.#tearDown({ isReplaced: true });
        await bend().catch((error: unknown) => void (refusal = { error }));
        return refusal ? Math.max(leftAt, this.#timeline.last.at) : this.#timeline.last.at;
      },
      time,
      { report() {} },
      signal,
    );
    this.#onDidChangeTime.fire(this.sim.clock.state);
    if (refusal) throw refusal.error;
  }

  /**
   * Makes a cluster and waits for its nodes. Clusters are made in turn (invariant 4). One that is replaced before its nodes came
   * up will never be ready: who waited for it waits for its successor.
   *
   * @param prepare clears the place, and tells the time at which the cluster begins
   */
  #make(prepare: () => Promise<number>, time: StartingTime, progress: Progress, signal: AbortSignal): Promise<void> {
    const built = this.#turns.take(async () => {
      signal.throwIfAborted();
      progress.report('Starting the control plane', 0.4);
      return this.#build(await prepare(), time);
    });
    const made: Promise<void> = built
      .then(async ({ sim, gone }) => {
        progress.report('Waiting for nodes', 0.8);
        this.#setStatus({ state: 'starting', message: 'Waiting for nodes' });
        this.#tellAnswering();
        await Promise.race([sim.whenReady(), gone]);
        if (this.#latest !== made) return this.#latest;
        if (this.#sim !== sim) return;
        this.#setStatus({ state: 'running', message: 'All nodes are Ready' });
        this.#partsChanged();
      })
      .catch((error: unknown) => {
        if (this.#latest === made) {
          this.#entrance?.shut();
          this.#setStatus({ state: 'failed', message: reasonOf(error) });
        }
        throw error;
      });
    this.#latest = made;
    return made;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#turns.over;
    await this.#spare?.close();
    await this.#tearDown({ isReplaced: false });
    this.#entrance?.shut();
    await this.#data?.close();
    await this.#git.close();
    this.#snapshots.dispose();
    this.#client?.dispose();
    for (const emitter of [this.#onDidChangeStatus, this.#onDidAppend, this.#onDidChangeTime, this.#onDidChangeParts])
      emitter.dispose();
  }

  #create(startAt: number, { speed = 1, paused = false }: StartingTime): Promise<SimCluster> {
    const { workers, seed, clock } = this.#options;
    return SimCluster.create(
      {
        workers,
        ...this.#shape,
        seed,
        speed,
        paused,
        startAt,
        cloud: true,
        storage: true,
        addons: ['all'],
        ...this.#options.setup,
        timeline: this.#timeline,
        controls: this.controls,
        outsideClock: clock,
        clockHost: this.#options.holdClock && heldHost,
      },
      this.#certificates,
      this.#traceBase,
    );
  }

  /** @returns the cluster, and the moment at which it is gone */
  async #build(startAt: number, time: StartingTime): Promise<{ sim: SimCluster; gone: Promise<void> }> {
    const { clock } = this.#options;
    const spare = this.#spare;
    this.#spare = undefined;
    const sim = await (spare?.take() ?? this.#create(startAt, time));
    this.#sim = sim;
    sim.saveEverySecond(clock);
    for (const { component } of sim.apiServer.instances) {
      component.portFilter = this.#programs.filter;
      component.calls.programAt = (url) => this.#programs.webhooks.programAt(url);
    }
    this.#options.holdClock?.(sim);
    this.#certificates = sim.certificates;
    const life = (this.#life = new DisposableStore());
    const gone = new Promise<void>((resolve) => life.add({ dispose: resolve }));
    life.add(sim.trace.onDidAppend((event) => this.#onDidAppend.fire(event)));
    life.add(sim.clock.onDidChange(() => this.#onDidChangeTime.fire(this.#fastForward.chosenState(sim.clock))));
    life.add(sim.apiServer.notices.subscribe((notice) => this.#options.onNotice?.(notice)));
    life.add(this.controls.requests.event((request) => noteRequest(sim, request)));
    sim.network.onArrival = (arrival) => this.controls.arrivals.fire(arrival);
    life.add(sim.onDidChangeComponents(() => this.#partsChanged()));
    const listenAtStart = this.#entrance ? undefined : this.#options.listen;
    const { server, kubeconfig } = await (listenAtStart?.(sim) ?? listen(sim, this.#entrance));
    this.#server = server;
    this.#entrance = undefined;
    if (!this.#options.copy) await this.#writeKubeconfig(kubeconfig);
    this.#client ??= new HttpsKubeClient(
      new DirectChannel(sim.controlPlane.hostPort.entrance!, sim.certificates.admin.certificate),
      clock,
    );
    return { sim, gone };
  }

  /** A rewind keeps the address and the credentials, so it leaves the file with the learner's contexts alone. */
  async #writeKubeconfig(kubeconfig: string): Promise<void> {
    if (kubeconfig === this.#writtenKubeconfig && existsSync(this.kubeconfigPath)) return;
    await mkdir(path.dirname(this.kubeconfigPath), { recursive: true, mode: 0o700 });
    await writeFile(this.kubeconfigPath, kubeconfig, { mode: 0o600 });
    await chmod(this.kubeconfigPath, 0o600);
    this.#writtenKubeconfig = kubeconfig;
  }

  async #tearDown({ isReplaced }: { isReplaced: boolean }): Promise<void> {
    const sim = this.#sim;
    if (!sim) return;
    this.#traceBase = sim.trace.last;
    this.#sim = undefined;
    this.#life?.dispose();
    if (isReplaced) this.#entrance = sim.controlPlane.hostPort.leave();
    await sim.close();
  }

  #currentShape(): ClusterShape {
    const { etcdMembers = 1, controlPlanes, zones } = this.#sim?.shape ?? {};
    return { etcdMembers, controlPlanes, zones };
  }

  #birthTime(): number {
    return this.#options.clock.now() - (this.#options.headStartMs ?? 0);
  }

  #setStatus(status: ClusterStatus): void {
    this.#status = status;
    this.#onDidChangeStatus.fire(status);
  }

  #partsChanged(): void {
    const parts = this.#capabilities.components.list();
    const stopped = parts.filter(({ running, absence }) => !running && !absence).map(({ id }) => id);
    const cuts = this.#capabilities.machines.cuts().map(describeCut).join('; ');
    const message = stopped.length > 0 ? `Stopped: ${stopped.join(', ')}` : cuts || 'Not every machine is set up';
    if (this.#status.state === 'running' || this.#status.state === 'degraded') {
      this.#setStatus(
        !cuts && parts.every(({ running }) => running)
          ? { state: 'running', message: 'All components are running' }
          : { state: 'degraded', message },
      );
    }
    this.#onDidChangeParts.fire(parts);
  }
}

/** @param entrance of the cluster before this one */
async function listen(
  sim: SimCluster,
  entrance: Entrance | undefined,
): Promise<{ server: string; kubeconfig: string }> {
  if (!entrance) return sim.listen('127.0.0.1', 0);
  try {
    return await sim.listenAt(entrance);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    throw new OrreryError(
      'port-taken',
      `Port ${entrance.port} of the cluster was taken by another program meanwhile.`,
      { remedy: 'Restart Orrery: it finds a free port.', cause: error },
    );
  }
}
