import type { RunningContainer } from '../../../contracts/explain/inside.ts';
import type { NodeImage, NodeSandbox } from '../../../contracts/inspection/node-facts.ts';
import { nodeContainer } from './node-container.ts';
import { containerInputs, runningContainer } from './running-container.ts';
import type { Clock, Ids, Random } from '../../../base/clock/index.ts';
import { DisposableStore, Emitter } from '../../../base/lifecycle/index.ts';
import type { Cause, PartId } from '../../../contracts/trace/index.ts';
import type { Component, Inspection } from '../../machinery/component.ts';
import { knownHealthOf, type KnownHealth } from '../../machinery/known-health.ts';
import type { TraceRecorder } from '../../machinery/recorder.ts';
import type { Connection, ProcessSession } from '../../machinery/streams.ts';
import type { ClusterNetwork, NetworkNamespace } from '../../network/network.ts';
import {
  CONTAINERD_VERSION,
  missingSocket,
  RuntimeError,
  type ContainerConfig,
  type ContainerEvent,
  type ContainerRuntime,
  type ContainerStats,
  type ContainerStatus,
  type ImageInfo,
  type LinuxResources,
  type LogLine,
  type PodSandboxConfig,
  type PodSandboxStatus,
  type RegistryAuth,
  type VolumeDirectory,
} from '../cri.ts';
import { findImage, imageFinder, normalizeReference } from '../../images/catalogue.ts';
import type { Machine } from '../../linux/filesystem/special.ts';
import { MemoryVolume, type MemoryVolumeStore } from '../../linux/filesystem/volume.ts';
import type { ContainerRecord, NodeRecords, SandboxRecord } from '../records/node-records.ts';
import type { SavedDisks } from '../records/saved-disks.ts';
import { SavedLog } from '../records/saved-log.ts';
import { SavedMemory } from '../records/saved-memory.ts';
import { SavedProcesses } from '../records/saved-processes.ts';
import { VariableRecords } from '../records/variable-records.ts';
import type { SharedVariables } from '../../machinery/shared-variables.ts';
import type { HostedPrograms } from '../../linux/processes/hosted.ts';
import { CommandNotFound, PidNamespace, type Process } from '../../linux/processes/process.ts';
import { ByPod } from './by-pod.ts';
import { Container, type ContainerOptions } from './container.ts';
import { LogFiles } from './log-files.ts';
import { ImageStore } from './image-store.ts';
import { PAUSE, pausePids } from './pause.ts';
import { checkSeccomp, SeccompRefused, withProfiles } from './profiles.ts';
import { Puller } from './puller.ts';
import { GVISOR_NOTICE, Runtimes } from './runtimes.ts';
import { MountFailed, SandboxFiles, writableLayer } from './root-filesystem.ts';
import { beginCheck } from '../../images/stand-in/checks.ts';
import { standInVolume } from '../../images/stand-in/image.ts';
import type { ContainerStep } from '../../../cluster/node-history.ts';
import type { ContainerActivity, ContainerInputs } from '../../../cluster/diagnostics.ts';
import { RuntimeLog } from './runtime-log.ts';

/** Time that the runtime's steps take. Sources: recorded pod timelines, 0.6 s from bind to running with the image present. */
const SANDBOX_MS = 220;
const CREATE_MS = 40;
const START_MS = 60;
/** From the end of a process to the answer of StopContainer. */
const STOP_MS = 80;
/** Before the name of an image whose files are mounted. */
const IMAGE_VOLUME = 'image:';
/** What runc itself takes in the container's group before it becomes the container's program. */
const INIT_BYTES = 4 * 1024 * 1024;

/** Output of a probe or hook beyond this is dropped. models containerd: maxStreamSize */
const EXEC_SYNC_BYTES = 16 * 1024 * 1024;

class InitKilled extends Error {}

export interface EngineOptions {
  readonly node: string;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly trace: TraceRecorder;
  readonly network: ClusterNetwork;
  readonly machine: Machine;
  /** The node's own files and its disk. */
  readonly host: MemoryVolumeStore;
  readonly hosted: HostedPrograms;
  readonly records: NodeRecords;
  readonly disks: SavedDisks;
  /** For how long the clock has gone on while the cluster was closed. */
  readonly stoodStillMs?: number;
  /** All processes of the machine. */
  readonly pids?: PidNamespace;
  /** Whether containerd's process exists. It does without its CRI plugin too, which is all that this class is. */
  readonly hasDaemon?: () => boolean;
  /** Why the CNI plug-ins cannot be called. */
  readonly cniError?: () => string | undefined;
}

interface Sandbox {
  readonly id: string;
  readonly config: PodSandboxConfig;
  state: 'ready' | 'not-ready';
  readonly createdAt: number;
  readonly ips: readonly string[];
  readonly files: SandboxFiles;
  /** Set when all containers share it. */
  readonly pids: PidNamespace | undefined;
}

/**
 * containerd on one node. Stopping it leaves containers alive, as shims do; only CRI calls fail.
 *
 * Invariant: every call that changes something leaves a `cri` event in the trace.
 */
export class Engine implements ContainerRuntime, Component {
  readonly id: PartId;
  readonly runtimes = new Runtimes();
  readonly log = new RuntimeLog();
  readonly #options: EngineOptions;
  readonly #kubelet: PartId;
  readonly #onDidChange = new Emitter<boolean>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #onContainerEvent = new Emitter<ContainerEvent>();
  readonly onContainerEvent = this.#onContainerEvent.event;
  readonly #sandboxes = new ByPod<Sandbox>(({ config }) => config.podUid);
  /** A container's exit follows from the call that stopped it, or else from the one that started it. */
  readonly #exitCauses = new WeakMap<Container, Cause>();
  readonly #containers = new ByPod<Container>(({ sandbox }) => sandbox.podUid);
  /** How configurations stand in the records: the same one at each change of a container. */
  readonly #written = new WeakMap<Container, ContainerRecord['config']>();
  readonly #variables: VariableRecords;
  readonly #memory: SavedMemory;
  readonly #processes: SavedProcesses;
  #savedLogs = new Map<string, SavedLog>();
  #logFiles: LogFiles;
  readonly #images: ImageStore;
  readonly #puller: Puller;
  readonly #life = new DisposableStore();
  readonly #pids: PidNamespace;
  #running = true;

  constructor(options: EngineOptions) {
    this.#options = options;
    this.#variables = new VariableRecords(options.records);
    this.#memory = new SavedMemory(options.records);
    const { clock, stoodStillMs = 0 } = options;
    this.#processes = new SavedProcesses(options.records, { now: () => clock.now(), stoodStillMs });
    this.#pids = options.pids ?? new PidNamespace();
    this.#logFiles = new LogFiles(options.host.host, this.#containers);
    const findPublic = imageFinder(options.machine.earlierRelease !== undefined);
    this.#images = new ImageStore(
      options.host.disk,
      options.records,
      PAUSE,
      options.machine.controls?.images,
      findPublic,
    );
    this.#puller = new Puller({
      images: this.#images,
      clock: options.clock,
      ids: options.ids,
      controls: options.machine.controls,
    });
    this.id = `container-runtime/${options.node}`;
    this.#kubelet = `kubelet/${options.node}`;
  }

  get running(): boolean {
    return this.#running;
  }

  /** What every call fails with at present. */
  get refusal(): RuntimeError | undefined {
    if (this.#running) return undefined;
    if (this.#options.hasDaemon?.())
      return new RuntimeError('Unimplemented', 'unknown service runtime.v1.RuntimeService');
    return missingSocket();
  }

  start(): void {
    if (this.#running) return;
    this.#running = true;
    this.#onDidChange.fire(true);
  }

  stop(): void {
    if (!this.#running) return;
    this.log.stopping();
    this.#running = false;
    this.#onDidChange.fire(false);
  }

  inspect(): Inspection {
    const running = [...this.#containers.values()].filter((container) => container.state === 'running').length;
    return {
      now: this.#running
        ? `${running} container${running === 1 ? '' : 's'}`
        : `stopped: ${running > 0 ? 'containers keep running, unmanaged' : 'no container runs'}`,
      facts: [
        { name: 'Sandboxes', value: this.#sandboxes.size },
        { name: 'Containers', value: this.#containers.size },
        { name: 'Images', value: this.#images.list().length },
      ],
    };
  }

  /** Whether or not containerd itself runs. */
  sandboxFacts(): NodeSandbox[] {
    const sandboxes = [...this.#sandboxes.values()].sort((one, other) => one.createdAt - other.createdAt);
    return sandboxes.map(({ id, config, state, ips }) => ({
      id,
      pod: `${config.podNamespace}/${config.podName}`,
      podUid: config.podUid,
      isReady: state === 'ready',
      usesHostNetwork: config.hostNetwork,
      address: state === 'ready' ? ips[0] : undefined,
      containers: this.#containers
        .of(config.podUid)
        .filter(({ podSandboxId }) => podSandboxId === id)
        .map((container) => nodeContainer(container, this.#pids)),
    }));
  }

  imageFacts(): NodeImage[] {
    const present = this.#images
      .list()
      .flatMap(({ repoTags, repoDigests, sizeBytes }) =>
        (repoTags.length > 0 ? repoTags : repoDigests).map((name) => ({ name, sizeBytes })),
      );
    return [...this.#puller.inspect(), ...present];
  }

  /** The sandboxes with a running container, whether or not containerd itself runs. */
  runningSandboxes(): PodSandboxStatus[] {
    return [...this.#sandboxes.values()].filter(
      ({ state, config }) =>
        state === 'ready' && this.#containers.of(config.podUid).some((one) => one.state === 'running'),
    );
  }

  runningContainers(podUid: string): RunningContainer[] {
    return [...this.#containers.values()]
      .filter(({ sandbox, state }) => sandbox.podUid === podUid && state === 'running')
      .map((container) => runningContainer(container, this.#pids));
  }

  dispose(): void {
    for (const container of this.#containers.values()) container.dispose();
    this.#life.dispose();
    this.#onDidChange.dispose();
    this.#onContainerEvent.dispose();
  }

  /** Puts an image on the node as if it had been pulled long ago. */
  preload(reference: string): void {
    const found = findImage(reference);
    if (found) this.#images.add(normalizeReference(reference), found.info);
  }

  /** What ran here before the machine was switched off goes on: same containers, same addresses, same times. */
  resume(): void {
    const { records, disks, network, node, host } = this.#options;
    this.#images.resume();
    // The disk may be of a time when logs were files on it.
    this.#logFiles = new LogFiles(host.host, this.#containers);
    for (const { id, config, state, createdAt, ips } of records.all<SandboxRecord>('sandboxes')) {
      const ready =
        state === 'ready'
          ? network.attach(node, id, {
              hostNetwork: config.hostNetwork,
              portMappings: config.portMappings ?? [],
              ...(ips[0] ? { address: ips[0] } : {}),
            })
          : undefined;
      this.#sandboxes.add(id, {
        id,
        config,
        state,
        createdAt,
        ips,
        files: this.#sandboxFiles(id, config, ips),
        pids: ready && this.#podPids(id, config, ready),
      });
    }
    const containers = records.all<ContainerRecord>('containers').sort((a, b) => a.createdAt - b.createdAt);
    const variables = this.#variables.resume(containers.flatMap(({ config }) => config.sharedEnv ?? []));
    this.#savedLogs = SavedLog.readAll(records);
    const running = new Set(containers.filter(({ state }) => state === 'running').map(({ id }) => id));
    this.#memory.resume(running);
    this.#processes.resume(running);
    for (const record of containers) this.#resumeContainer(record, variables.get(record.config.sharedEnv ?? ''));
    for (const id of this.#savedLogs.keys()) if (!this.#containers.get(id)) this.#removeSavedLog(id);
    disks.removeUnopened();
  }

  #sandboxFiles(id: string, config: PodSandboxConfig, addresses: readonly string[]): SandboxFiles {
    const { clock, disks } = this.#options;
    return new SandboxFiles(config, addresses, clock, disks.open(`sandbox-files/${id}`));
  }

  #resumeContainer(record: ContainerRecord, sharedEnv: SharedVariables | undefined): void {
    const { records, host } = this.#options;
    const sandbox = this.#sandboxes.get(record.podSandboxId);
    const found = this.#images.findUsedBy(record.config);
    if (!sandbox || !found) return records.delete(`containers/${record.id}`);
    const config: ContainerConfig = {
      ...record.config,
      sharedEnv,
      mounts: record.config.mounts.map((mount) => ({
        ...mount,
        source: mount.source.startsWith(IMAGE_VOLUME)
          ? this.#imageVolume(mount.source.slice(IMAGE_VOLUME.length))
          : host.mounted(mount.source),
      })),
    };
    const before = { record, log: this.#savedLogs.get(record.id)?.lines ?? [] };
    const container = this.#make(record.id, sandbox, config, { image: found.image, info: found.info, before });
    try {
      container.resume(record);
      if (sandbox.state !== 'ready') container.losePower();
    } catch (error) {
      if (!(error instanceof CommandNotFound || error instanceof MountFailed)) throw error;
      container.failStart(error.message);
    }
  }

  #removeSavedLog(id: string): void {
    this.#savedLogs.get(id)?.remove();
    this.#savedLogs.delete(id);
  }

  #keepSandbox({ id, config, state, createdAt, ips }: Sandbox): void {
    this.#options.records.put(`sandboxes/${id}`, { id, config, state, createdAt, ips } satisfies SandboxRecord);
  }

  #keepContainer(container: Container): void {
    const { user: _, podUid: __, imageName: ___, imageRef: ____, ...status } = container.status();
    this.#options.records.put(`containers/${container.id}`, { ...status, config: this.#written.get(container) });
  }

  version(): { runtimeName: string; runtimeVersion: string; runtimeApiVersion: string } {
    return { runtimeName: 'containerd', runtimeVersion: CONTAINERD_VERSION, runtimeApiVersion: 'v1' };
  }

  async status(): ReturnType<ContainerRuntime['status']> {
    this.#check();
    return {
      runtimeHandlers: this.runtimes.handlers,
      conditions: [
        { type: 'RuntimeReady', status: true, reason: '', message: '' },
        { type: 'NetworkReady', status: true, reason: '', message: '' },
      ],
    };
  }

  async runPodSandbox(
    config: PodSandboxConfig,
    runtimeHandler: string,
    cause: Cause,
  ): Promise<{ podSandboxId: string }> {
    this.#check();
    this.#record('RunPodSandbox', config, cause);
    const id = this.#options.ids.hex(64);
    const isGvisor = this.runtimes.isGvisor(runtimeHandler, id);
    if (isGvisor) this.#options.machine.controls?.notSimulated.report(GVISOR_NOTICE);
    await this.#options.clock.sleep(SANDBOX_MS);
    // The power may have gone meanwhile.
    this.#check();
    const cniError = config.hostNetwork ? undefined : this.#options.cniError?.();
    if (cniError) throw new RuntimeError('Unknown', `failed to setup network for sandbox "${id}": ${cniError}`);
    const namespace = this.#options.network.attach(this.#options.node, id, {
      hostNetwork: config.hostNetwork,
      portMappings: config.portMappings ?? [],
    });
    const { clock } = this.#options;
    const sandbox: Sandbox = {
      id,
      config: isGvisor ? { ...config, isGvisor } : config,
      state: 'ready',
      createdAt: clock.now(),
      ips: namespace.addresses,
      files: this.#sandboxFiles(id, config, namespace.addresses),
      pids: this.#podPids(id, config, namespace),
    };
    this.#sandboxes.add(id, sandbox);
    this.#keepSandbox(sandbox);
    this.log.ranSandbox(config, id);
    return { podSandboxId: id };
  }

  #podPids(id: string, config: PodSandboxConfig, namespace: NetworkNamespace): PidNamespace | undefined {
    return config.hostPID
      ? this.#pids
      : config.shareProcessNamespace
        ? pausePids(id, config, namespace, this.#pids, this.#options)
        : undefined;
  }

  async stopPodSandbox(podSandboxId: string, cause: Cause): Promise<void> {
    this.#check();
    const sandbox = this.#sandboxes.get(podSandboxId);
    if (!sandbox || sandbox.state === 'not-ready') return;
    this.#record('StopPodSandbox', sandbox.config, cause);
    for (const container of this.#containers.of(sandbox.config.podUid))
      if (container.podSandboxId === podSandboxId) container.signal('SIGKILL');
    this.#endSandbox(sandbox);
    this.log.succeeded('StopPodSandbox', podSandboxId);
  }

  /** As `kill` on the node does, whether or not containerd itself runs. @param pod `namespace/name` */
  terminatePod(pod: string): void {
    for (const container of this.#containers.values())
      if (`${container.sandbox.podNamespace}/${container.sandbox.podName}` === pod) container.signal('SIGTERM');
  }

  /** The machine's power is gone: nothing runs any more, and nobody saw how it ended. */
  losePower(): void {
    for (const container of this.#containers.values()) container.losePower();
    for (const sandbox of this.#sandboxes.values()) if (sandbox.state === 'ready') this.#endSandbox(sandbox);
  }

  #endSandbox(sandbox: Sandbox): void {
    sandbox.state = 'not-ready';
    this.#keepSandbox(sandbox);
    this.#options.network.detach(sandbox.id);
  }

  async removePodSandbox(podSandboxId: string, cause: Cause): Promise<void> {
    this.#check();
    const sandbox = this.#sandboxes.get(podSandboxId);
    if (!sandbox) return;
    this.#record('RemovePodSandbox', sandbox.config, cause);
    for (const container of this.#containers.of(sandbox.config.podUid))
      if (container.podSandboxId === podSandboxId) await this.#remove(container.id, container, cause);
    this.#sandboxes.delete(podSandboxId);
    this.#options.records.delete(`sandboxes/${podSandboxId}`);
    this.#options.disks.remove(`sandbox-files/${podSandboxId}`);
  }

  async podSandboxStatus(podSandboxId: string): Promise<PodSandboxStatus> {
    this.#check();
    return this.#sandbox(podSandboxId);
  }

  async listPodSandboxes(filter?: { podUid?: string }): Promise<readonly PodSandboxStatus[]> {
    this.#check();
    return filter?.podUid === undefined ? [...this.#sandboxes.values()] : this.#sandboxes.of(filter.podUid);
  }

  async createContainer(podSandboxId: string, config: ContainerConfig, cause: Cause): Promise<{ containerId: string }> {
    this.#check();
    const sandbox = this.#sandbox(podSandboxId);
    const found = this.#images.find(config.image);
    if (!found || !this.#images.has(normalizeReference(config.image)))
      throw new RuntimeError(
        'NotFound',
        `failed to create containerd container: error unpacking image: image ${config.image} not found`,
      );
    const call = this.#record('CreateContainer', sandbox.config, cause, config.name);
    await this.#options.clock.sleep(CREATE_MS);
    const confined = withProfiles(config, sandbox.config, this.#options);
    const id = this.#options.ids.hex(64);
    if (!this.#options.network.namespaceOf(podSandboxId))
      throw new RuntimeError('NotFound', `sandbox ${podSandboxId} has no network`);
    const container = this.#make(id, sandbox, confined, {
      image: found.image,
      info: found.info,
    });
    this.log.createdContainer(container);
    this.#fire('created', container, call);
    return { containerId: id };
  }

  #make(
    id: string,
    sandbox: Sandbox,
    config: ContainerConfig,
    what: Pick<ContainerOptions, 'image' | 'info' | 'before'>,
  ): Container {
    const { clock, ids, random, machine, host, hosted, network, node, records, disks } = this.#options;
    const pids =
      sandbox.pids ??
      (config.targetContainerId === undefined ? undefined : this.#containers.get(config.targetContainerId)?.pids) ??
      new PidNamespace(this.#pids);
    // One whose sandbox has stopped will not run again: any network will do.
    const namespace = network.namespaceOf(sandbox.id) ?? network.nodeNamespace(node);
    const container = new Container({
      id,
      podSandboxId: sandbox.id,
      sandbox: sandbox.config,
      config,
      ...what,
      clock,
      ids,
      random,
      network: namespace,
      hosted,
      machine,
      disk: host.disk,
      shared: sandbox.files,
      savedLayer: disks.open(`layers/${id}`),
      savedSharedMemory: disks.open(`shared-memory/${id}`),
      memory: this.#memory.of(id),
      savedProcesses: this.#processes.of(id),
      pids,
      onExit: () => this.#fire('stopped', container, this.#exitCauses.get(container) ?? []),
    });
    this.#written.set(container, {
      ...config,
      sharedEnv: config.sharedEnv && this.#variables.acquire(config.sharedEnv, id),
      mounts: config.mounts.map(({ source, ...mount }) => ({ ...mount, source: source.id })),
    });
    const savedLog = this.#savedLogs.get(id) ?? new SavedLog(records, id);
    savedLog.attach(container.logs);
    this.#savedLogs.set(id, savedLog);
    this.#containers.add(id, container);
    this.#logFiles.add();
    return container;
  }

  async startContainer(containerId: string, cause: Cause): Promise<void> {
    this.#check();
    const container = this.#container(containerId);
    const call = this.#record('StartContainer', container.sandbox, cause, container.config.name);
    this.#exitCauses.set(container, call);
    await this.#options.clock.sleep(START_MS);
    if (this.#sandboxes.get(this.#container(containerId).podSandboxId)?.state !== 'ready')
      throw new RuntimeError('Unknown', `sandbox container "${container.podSandboxId}" is not running`);
    try {
      if ((container.resources.memoryLimitBytes ?? Infinity) < INIT_BYTES)
        throw new InitKilled('container init was OOM-killed (memory limit too low?)');
      checkSeccomp(container.config, containerId);
      container.start();
    } catch (error) {
      if (error instanceof SeccompRefused) {
        this.log.failed('StartContainer', containerId, error);
        container.failStart(error.message);
        this.#fire('stopped', container, call);
        throw new RuntimeError('Unknown', error.message);
      }
      if (!(error instanceof CommandNotFound || error instanceof MountFailed || error instanceof InitKilled))
        throw error;
      const why =
        error instanceof InitKilled
          ? error.message
          : `error during container init: ${error instanceof CommandNotFound ? error.runcText : error.message}`;
      const text = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ${why}`;
      this.log.failed('StartContainer', containerId, text);
      container.failStart(text);
      this.#fire('stopped', container, call);
      throw new RuntimeError('Unknown', text);
    }
    this.log.succeeded('StartContainer', containerId);
    this.#fire('started', container, call);
  }

  async stopContainer(containerId: string, timeoutSeconds: number, cause: Cause): Promise<void> {
    this.#check();
    const container = this.#containers.get(containerId);
    if (!container || container.state !== 'running') return;
    this.#exitCauses.set(container, this.#record('StopContainer', container.sandbox, cause, container.config.name));
    const signal = container.stopSignal;
    this.log.stoppingContainer(containerId, timeoutSeconds);
    container.signal(signal);
    const timer = this.#life.add(
      this.#options.clock.schedule(timeoutSeconds * 1000, () => container.signal('SIGKILL')),
    );
    await container.exited;
    this.#life.release(timer);
    await this.#options.clock.sleep(STOP_MS);
  }

  async removeContainer(containerId: string, cause: Cause): Promise<void> {
    this.#check();
    const container = this.#containers.get(containerId);
    if (container) await this.#remove(containerId, container, cause);
  }

  async containerStatus(containerId: string): Promise<ContainerStatus> {
    this.#check();
    return this.#container(containerId).status();
  }

  async listContainers(filter?: { podSandboxId?: string; podUid?: string }): Promise<readonly ContainerStatus[]> {
    this.#check();
    const { podSandboxId, podUid } = filter ?? {};
    const found: ContainerStatus[] = [];
    for (const container of podUid === undefined ? this.#containers.values() : this.#containers.of(podUid)) {
      if (podSandboxId === undefined || container.podSandboxId === podSandboxId) found.push(container.status());
    }
    return found;
  }

  async updateContainerResources(containerId: string, resources: LinuxResources): Promise<void> {
    this.#check();
    const container = this.#container(containerId);
    container.cgroup.resources = resources;
    this.#keepContainer(container);
  }

  inputsOf(podUid: string, name: string): ContainerInputs | undefined {
    const latest = this.#containers.of(podUid).findLast(({ config }) => config.name === name);
    return latest && containerInputs(latest);
  }

  /** Why the latest container of a Pod could not be started. Such a one has written no log. */
  startErrorOf(podUid: string): string | undefined {
    const status = this.#containers.of(podUid).at(-1)?.status();
    return status?.reason === 'StartError' ? status.message : undefined;
  }

  activityOf(podUid: string, name: string): ContainerActivity[] {
    const runs = [...this.#containers.of(podUid)].filter((container) => container.status().config.name === name);
    return runs.map(({ activity }) => activity);
  }

  /** One for each run of a Pod's container, oldest first. */
  logTailsOf(podUid: string, name: string): string[] {
    const runs = [...this.#containers.of(podUid)].filter(({ config }) => config.name === name);
    return runs.map(({ id }) => this.logTail(id));
  }

  knownHealth(containerId: string): KnownHealth | undefined {
    const main = this.#containers.get(containerId)?.main;
    return main && knownHealthOf(main);
  }

  recordStep(containerId: string, step: ContainerStep): void {
    this.#containers.get(containerId)?.record(step);
  }

  async containerStats(containerId: string): Promise<ContainerStats> {
    this.#check();
    return this.#container(containerId).stats();
  }

  async execSync(
    containerId: string,
    command: readonly string[],
    timeoutSeconds: number,
  ): Promise<{ stdout: Uint8Array; stderr: Uint8Array; exitCode: number }> {
    this.#check();
    const container = this.#container(containerId);
    let judge: ReturnType<typeof beginCheck> = (result) => result;
    const onSpawn = (process: Process): void => void (judge = beginCheck(process, command));
    const session = container.exec({ command, stdin: false, tty: false, onSpawn });
    const collect = async (source: AsyncIterable<Uint8Array> | undefined): Promise<Uint8Array> => {
      const chunks: Uint8Array[] = [];
      let size = 0;
      for await (const chunk of source ?? []) {
        size += Math.max(chunk.length, 256);
        if (size <= EXEC_SYNC_BYTES) chunks.push(chunk);
      }
      return new Uint8Array(Buffer.concat(chunks));
    };
    let timedOut = false;
    const timer =
      timeoutSeconds > 0
        ? this.#life.add(this.#options.clock.schedule(timeoutSeconds * 1000, () => ((timedOut = true), session.kill())))
        : undefined;
    const [stdout, stderr, { exitCode }] = await Promise.all([
      collect(session.stdout),
      collect(session.stderr),
      session.exit,
    ]);
    if (timer) this.#life.release(timer);
    if (timedOut)
      throw new RuntimeError(
        'DeadlineExceeded',
        `failed to exec in container: timeout ${timeoutSeconds}s exceeded: context deadline exceeded`,
      );
    return judge({ stdout, stderr, exitCode });
  }

  async exec(
    containerId: string,
    options: { command: readonly string[]; stdin: boolean; tty: boolean },
    cause: Cause,
  ): Promise<ProcessSession> {
    this.#check();
    const container = this.#container(containerId);
    this.#record('Exec', container.sandbox, cause, container.config.name);
    return container.exec({ ...options, isSession: true });
  }

  async attach(containerId: string, options: { stdin: boolean; tty: boolean }, cause: Cause): Promise<ProcessSession> {
    this.#check();
    const container = this.#container(containerId);
    this.#record('Attach', container.sandbox, cause, container.config.name);
    return container.attach(options);
  }

  async portForward(podSandboxId: string, port: number): Promise<Connection> {
    this.#check();
    const namespace = this.#options.network.namespaceOf(podSandboxId);
    if (!namespace) throw new RuntimeError('NotFound', `sandbox ${podSandboxId} not found`);
    try {
      return await namespace.dial('127.0.0.1', port);
    } catch (error) {
      throw new RuntimeError(
        'Unknown',
        `failed to execute portforward in network namespace "/var/run/netns/cni-${podSandboxId.slice(0, 8)}-${podSandboxId.slice(8, 12)}-${podSandboxId.slice(12, 16)}-${podSandboxId.slice(16, 20)}-${podSandboxId.slice(20, 32)}": failed to connect to localhost:${port} inside namespace ${JSON.stringify(podSandboxId)}, IPv4: dial tcp4 127.0.0.1:${port}: connect: ${(error as Error).message.toLowerCase()} IPv6 dial tcp6: address localhost: no suitable address `,
      );
    }
  }

  logTail(containerId: string): string {
    return this.#container(containerId)
      .logs.lines.slice(-80)
      .map(({ bytes }) => new TextDecoder().decode(bytes))
      .join('');
  }

  /** Undefined: the runtime does not answer, or has removed the container. */
  logLines(containerId: string): readonly LogLine[] | undefined {
    return this.refusal ? undefined : this.#containers.get(containerId)?.logs.lines;
  }

  containerLogs(containerId: string, options: { follow: boolean; signal: AbortSignal }): AsyncIterable<LogLine> {
    return this.#container(containerId).logs.read(options);
  }

  async pullImage(reference: string, cause: Cause, auth?: RegistryAuth): Promise<{ imageRef: string }> {
    this.#check();
    this.#options.trace.record({
      kind: 'cri',
      from: this.#kubelet,
      to: this.id,
      cause,
      label: `PullImage ${reference}`,
    });
    try {
      const imageRef = await this.#puller.pull(reference, auth);
      this.log.pulled(reference, imageRef);
      return { imageRef };
    } catch (error) {
      this.log.pullFailed(reference, error);
      throw error;
    }
  }

  async imageStatus(reference: string): Promise<ImageInfo | undefined> {
    this.#check();
    return this.#images.get(normalizeReference(reference));
  }

  async listImages(): Promise<readonly ImageInfo[]> {
    this.#check();
    return this.#images.list();
  }

  async imageVolume(reference: string): Promise<VolumeDirectory> {
    this.#check();
    return this.#imageVolume(reference);
  }

  #imageVolume(reference: string): MemoryVolume {
    // An own image may have been removed since it was mounted.
    const { image, info } = this.#images.find(reference) ?? findImage(PAUSE)!;
    const files = image.missingProgram ? standInVolume(image, reference, this.#options.machine.controls) : image;
    const { root } = writableLayer({ image: files, clock: this.#options.clock });
    return new MemoryVolume(`${IMAGE_VOLUME}${reference}`, 'disk', () => root, info.repoDigests[0]);
  }

  async removeImage(reference: string): Promise<void> {
    this.#check();
    this.#images.remove(reference);
  }

  async #remove(id: string, container: Container, cause: Cause): Promise<void> {
    const call = this.#record('RemoveContainer', container.sandbox, cause, container.config.name);
    container.dispose();
    this.#containers.delete(id);
    this.#logFiles.remove(container);
    this.#fire('deleted', container, call);
    this.#options.disks.remove(`layers/${id}`);
    this.#options.disks.remove(`shared-memory/${id}`);
    this.#removeSavedLog(id);
    if (container.config.sharedEnv) this.#variables.release(container.config.sharedEnv);
  }

  #check(): void {
    const { refusal } = this;
    if (refusal) throw refusal;
  }

  #sandbox(id: string): Sandbox {
    const sandbox = this.#sandboxes.get(id);
    if (!sandbox)
      throw new RuntimeError('NotFound', `an error occurred when try to find sandbox ${JSON.stringify(id)}: not found`);
    return sandbox;
  }

  #container(id: string): Container {
    const container = this.#containers.get(id);
    if (!container)
      throw new RuntimeError(
        'NotFound',
        `an error occurred when try to find container ${JSON.stringify(id)}: not found`,
      );
    return container;
  }

  #record(call: string, { podName, podNamespace, podUid }: PodSandboxConfig, cause: Cause, container?: string): Cause {
    const seq = this.#options.trace.record({
      kind: 'cri',
      from: this.#kubelet,
      to: this.id,
      cause,
      label: `${call} ${podName}${container ? `/${container}` : ''}`,
      object: { resource: 'pods', kind: 'Pod', namespace: podNamespace, name: podName, uid: podUid },
    });
    return [seq];
  }

  #fire(type: ContainerEvent['type'], container: Container, cause: Cause): void {
    const { podUid, podName, podNamespace } = container.sandbox;
    if (type === 'deleted') this.#options.records.delete(`containers/${container.id}`);
    else this.#keepContainer(container);
    if (type === 'stopped' || type === 'deleted') {
      this.#memory.remove(container.id);
      this.#processes.remove(container.id);
    }
    const exit = type === 'stopped' ? container.status() : undefined;
    if (exit?.startedAt) this.log.exited(exit);
    const seq = this.#options.trace.record({
      kind: 'container',
      from: this.id,
      to: this.#kubelet,
      cause,
      label: `${container.config.name} ${type}`,
      detail: exit && { exitCode: exit.exitCode, reason: exit.reason },
      object: { resource: 'pods', kind: 'Pod', namespace: podNamespace, name: podName, uid: podUid },
    });
    this.#onContainerEvent.fire({
      type,
      containerId: container.id,
      podSandboxId: container.podSandboxId,
      podUid,
      cause: [seq],
    });
  }
}
