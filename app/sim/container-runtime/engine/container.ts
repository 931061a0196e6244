import type { Clock, Ids, Random } from '../../../base/clock/index.ts';
import { BytePipe, type ByteSink, type ProcessSession } from '../../machinery/streams.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import {
  RuntimeError,
  type ContainerConfig,
  type ContainerStats,
  type ContainerStatus,
  type ImageInfo,
  type LinuxResources,
  type LogLine,
  type PodSandboxConfig,
} from '../cri.ts';
import type { Disk } from '../../linux/filesystem/disk.ts';
import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import { FileSystem } from '../../linux/filesystem/filesystem.ts';
import type { ContainerRecord } from '../records/node-records.ts';
import type { SavedDisk } from '../records/saved-disk.ts';
import type { EarlierProcesses, SavedProcessTree } from '../records/saved-processes.ts';
import type { Machine } from '../../linux/filesystem/special.ts';
import type { Image } from '../../images/image.ts';
import { capabilitiesOf } from '../../linux/processes/capabilities.ts';
import { withVariables } from '../../linux/processes/environment.ts';
import { cgroupPathOf } from './cgroup-path.ts';
import { Cgroup } from '../../linux/processes/cgroup.ts';
import {
  CommandNotFound,
  PidNamespace,
  SIGNAL_NUMBERS,
  type ContainerWorld,
  type Output,
  type Process,
  type Signal,
} from '../../linux/processes/process.ts';
import type { HostedPrograms } from '../../linux/processes/hosted.ts';
import type { ContainerMemory } from '../../linux/processes/kept-memory.ts';
import { RepeatedStart } from '../../linux/processes/repeated-start.ts';
import type { Terminal } from '../../linux/processes/terminal.ts';
import { processEnvironment } from './process-environment.ts';
import { AppRecord } from '../../linux/processes/app-record.ts';
import { AppNetwork } from './app-network.ts';
import { ContainerNetwork } from './container-network.ts';
import { LogStore } from './log-store.ts';
import { mountHiding } from './hidden-programs.ts';
import { imageFiles, writableLayer, type SandboxFiles } from './root-filesystem.ts';
import { mountWhenLookedAt } from './late-mounts.ts';
import { uncoveredDataNotice } from './anonymous-volumes.ts';
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import { captureProcesses } from './processes/capture.ts';
import type { FirstProcess, ProcessesRecord } from './processes/process-record.ts';
import { restoreProcesses } from './processes/restore.ts';
import { LogStreams } from './log-streams.ts';
import { confinementOf } from './profiles.ts';
import { openSession } from './session.ts';
import { imageUser, userOf, type ContainerUser } from './user.ts';
import { findProgram, spawn } from '../../linux/processes/world.ts';
import type { ContainerStep } from '../../../cluster/node-history.ts';
import { HELD_MESSAGE, type ProgramControls } from '../../linux/processes/controls.ts';
import { announceStandIn, lacksRealProgram } from '../../images/stand-in/program.ts';
import type { ContainerActivity, ContainerInputs } from '../../../cluster/diagnostics.ts';

export interface ContainerOptions {
  readonly id: string;
  readonly podSandboxId: string;
  readonly sandbox: PodSandboxConfig;
  readonly config: ContainerConfig;
  readonly image: Image;
  readonly info: ImageInfo;
  readonly clock: Clock;
  readonly ids: Ids;
  readonly random: Random;
  readonly network: NetworkNamespace;
  readonly machine: Machine;
  readonly disk: Disk;
  readonly shared: SandboxFiles;
  /** Whose processes it sees; its own when absent. */
  readonly pids?: PidNamespace;
  readonly hosted?: HostedPrograms;
  /** Saves and restores its writable layer. */
  readonly savedLayer?: SavedDisk;
  readonly savedSharedMemory?: SavedDisk;
  readonly memory?: ContainerMemory;
  readonly savedProcesses?: SavedProcessTree;
  /** It was there before the machine was switched off. */
  readonly before?: Before;
  onExit(): void;
}

export interface Before {
  readonly record: ContainerRecord;
  readonly log: readonly LogLine[];
}

/** How long the kernel needs to end what else runs in a container. */
const ZAP_MS = 1;
/** What even `true` takes to be loaded, to run and to be reaped: who looks right after the start sees it run. */
const LEAST_LIFE_MS = 5;

type Watcher = (chunk: Uint8Array, stream: 'stdout' | 'stderr') => void;

/** One container: its files, its processes, its log. Ends when its first process ends. */
export class Container {
  readonly id: string;
  readonly podSandboxId: string;
  readonly sandbox: PodSandboxConfig;
  readonly config: ContainerConfig;
  readonly logs: LogStore;
  readonly createdAt: number;
  readonly cgroup: Cgroup;
  readonly files: FileSystem;
  readonly user: ContainerUser;
  readonly pids: PidNamespace;
  state: 'created' | 'running' | 'exited' = 'created';
  readonly #options: ContainerOptions;
  #watchers: Set<Watcher> | undefined;
  readonly #processes = new Map<number, Process>();
  readonly #layer: FileTree;
  readonly #network: ContainerNetwork;
  readonly #appRecord: AppRecord;
  #world: ContainerWorld | undefined;
  #worldOfExecs: ContainerWorld | undefined;
  #askedToStop: ContainerActivity['stopSignal'];
  #main: Process | undefined;
  /** The first processes of `kubectl exec` sessions. */
  #sessions: WeakSet<Process> | undefined;
  #hasSentRequest = false;
  #stdin: ByteSink | undefined;
  #startedAt = 0;
  #isResumed = false;
  #finishedAt = 0;
  #exitCode = 0;
  #reason = '';
  #message = '';
  #exited: Promise<void> | undefined;
  #markExited: (() => void) | undefined;

  constructor(options: ContainerOptions) {
    this.#options = options;
    this.id = options.id;
    this.podSandboxId = options.podSandboxId;
    this.sandbox = options.sandbox;
    this.config = options.config;
    const { before } = options;
    this.logs = new LogStore(options.clock, before?.log);
    this.createdAt = before?.record.createdAt ?? options.clock.now();
    this.pids = options.pids ?? new PidNamespace();
    this.#layer = writableLayer(options);
    options.savedLayer?.attach(this.#layer);
    const root = FileSystem.over(this.#layer, options.config.securityContext.readonlyRootfs);
    this.user = userOf(
      this.#layer.version > 0 ? root : imageFiles(options.image),
      imageUser(options.image, options.config.securityContext),
      options.config.securityContext,
    );
    const capabilities = capabilitiesOf(options.config.securityContext);
    const isRoot = this.user.uid === 0;
    this.files = root.as({
      uid: this.user.uid,
      gid: this.user.gid,
      groups: this.user.groups,
      override: isRoot && capabilities.has('DAC_OVERRIDE'),
      chown: isRoot && capabilities.has('CHOWN'),
    });
    this.#network = new ContainerNetwork(options.network, this.files, options.clock);
    this.#network.neverListens =
      options.machine.controls?.isBroken(options.sandbox.annotations, options.config.name) ?? false;
    this.#network.onPortChange = (step) => this.record(step);
    this.#appRecord = new AppRecord(options.clock, this.files);
    this.#appRecord.onRead = options.savedProcesses?.noteProgress;
    this.cgroup = new Cgroup({
      clock: options.clock,
      resources: options.config.resources,
      processes: () => this.#processes.values(),
      onOutOfMemory: () => this.#outOfMemory(),
    });
  }

  /** As it was before its machine was switched off: its processes go on. Throws as {@link start} does. */
  resume({ state, startedAt, finishedAt, exitCode, reason, message, resources }: ContainerRecord): void {
    this.cgroup.resources = resources;
    if (state === 'running') {
      this.#isResumed = true;
      this.start(startedAt, this.#options.savedProcesses?.readEarlier());
    } else if (state === 'exited') {
      [this.#startedAt, this.#finishedAt, this.#exitCode, this.#reason, this.#message, this.state] = [
        startedAt,
        finishedAt,
        exitCode,
        reason,
        message,
        state,
      ];
      this.logs.close();
    }
  }

  get exited(): Promise<void> {
    if (this.state === 'exited') return Promise.resolve();
    return (this.#exited ??= new Promise((resolve) => (this.#markExited = resolve)));
  }

  mountHiding(program: string): string | undefined {
    const { image } = this.#options;
    const searchPath = this.config.env.find(({ name }) => name === 'PATH')?.value ?? image.env['PATH'] ?? '';
    const mountPaths = this.config.mounts.map(({ containerPath }) => containerPath);
    return mountHiding(program, imageFiles(image), searchPath, mountPaths);
  }

  get imageDefaults(): ContainerInputs['image'] {
    const { image, info } = this.#options;
    return { entrypoint: image.entrypoint, command: image.command, user: info.user, exposedPorts: image.exposedPorts };
  }

  get main(): Process | undefined {
    return this.#main;
  }

  get stopSignal(): Signal {
    const named = this.config.stopSignal ?? this.#options.image.stopSignal;
    return named in SIGNAL_NUMBERS ? (named as Signal) : 'SIGTERM';
  }

  get resources(): LinuxResources {
    return this.cgroup.resources;
  }

  /** Starts the first process. Throws CommandNotFound when the image has no such program, MountFailed when a mount has no place. */
  start(since = this.#options.clock.now(), earlier?: EarlierProcesses<ProcessesRecord>): void {
    const { config } = this;
    const { image, clock, savedProcesses } = this.#options;
    const argv = (config.command.length > 0 ? config.command : image.entrypoint).concat(
      config.args.length > 0 ? config.args : config.command.length > 0 ? [] : image.command,
    );
    const repeatedStart = this.#isResumed && !earlier ? new RepeatedStart(clock) : undefined;
    // With the clock paused, its instant can last while the learner types into an attached shell.
    const world = (this.#world = this.#makeWorld(config.stdin ? undefined : repeatedStart));
    const volumesLeftOut = mountWhenLookedAt(this.files, this.#layer, this.#options, () => this.#world!, since);
    if (argv.length === 0) throw new CommandNotFound('');
    // A stand-in takes the place of any missing program, but no real image has one whose name is a whole command line.
    const [program = ''] = config.command;
    if (image.missingProgram && /\s/.test(program) && !this.files.exists(program)) throw new CommandNotFound(program);
    const tell: Watcher = (chunk, stream) => this.#watchers?.forEach((watcher) => watcher(chunk, stream));
    const streams = new LogStreams(this.logs, config, tell, repeatedStart);
    const { stdin, stdout, stderr, terminal } = streams;
    const first: FirstProcess = {
      argv,
      env: this.#environment(),
      cwd: this.#workingDir(),
      streams: [stdin, stdout, stderr],
    };
    this.#stdin = streams.feed;
    this.record({ type: 'started' });
    if (earlier) streams.continueLines(earlier.record.unfinishedLines?.map((line) => earlier.value(line)) ?? []);
    const main = earlier ? this.#restoreMain(earlier, first, terminal) : this.#spawnMain(first, terminal);
    this.#main = main;
    savedProcesses?.attach((storeValue) =>
      captureProcesses({ main, world, first, unfinishedLines: streams.unfinishedLines }, storeValue),
    );
    if (image.standIn) announceStandIn(main, { isInLog: earlier !== undefined });
    for (const path of volumesLeftOut) {
      const notice = reportNotSimulated(main, uncoveredDataNotice(path));
      if (!earlier) main.error(`${notice}\n`);
    }
    if (terminal) terminal.leader = main;
    this.state = 'running';
    this.#startedAt = since;
    void main.exited.then(async (code) => {
      await this.#endOthers();
      streams.close();
      savedProcesses?.noteProgress();
      const rest = this.#startedAt + LEAST_LIFE_MS - clock.now();
      if (rest > 0) await clock.sleep(rest);
      this.#finish(code);
    });
  }

  #spawnMain({ argv, env, cwd, streams }: FirstProcess, terminal: Terminal | undefined): Process {
    const [stdin, stdout, stderr] = streams;
    const options = { env, cwd, stdin, stdout, stderr, ...(terminal && { terminal }), tty: this.config.tty };
    return spawn(this.#world!, argv, { ...options, byRuntime: true }, this.#heldBy);
  }

  #restoreMain(
    earlier: EarlierProcesses<ProcessesRecord>,
    first: FirstProcess,
    terminal: Terminal | undefined,
  ): Process {
    return restoreProcesses(earlier, {
      world: this.#world!,
      worldOfExecs: () => this.#unrecordedWorld(),
      first,
      terminal,
      hold: (program) => this.#heldBy?.held(program) ?? program,
    });
  }

  get #heldBy(): ProgramControls | undefined {
    const { controls, systemImages } = this.#options.machine;
    return controls?.isHolding && !systemImages?.includes(this.config.image) ? controls : undefined;
  }

  /** The first process has ended: the kernel ends the rest, which takes it a moment, by when the one that sent the signal may be through. models kernel/pid_namespace.c: zap_pid_ns_processes */
  async #endOthers(): Promise<void> {
    if (this.#processes.size === 0) return;
    await this.#options.clock.sleep(ZAP_MS);
    for (const other of [...this.#processes.values()]) other.kill('SIGKILL');
  }

  failStart(message: string): void {
    this.#reason = 'StartError';
    this.#message = message;
    this.#exitCode = 128;
    this.state = 'exited';
    this.#finishedAt = this.#options.clock.now();
    this.logs.close();
    this.#markExited?.();
  }

  record(step: ContainerStep): void {
    const { machine, clock } = this.#options;
    machine.controls?.record(this.sandbox.podUid, { ...step, at: clock.now(), container: this.config.name });
  }

  signal(signal: Signal): void {
    if (this.#main?.ended === false) this.record({ type: 'signalled', signal });
    if (this.#main && signal === this.stopSignal)
      this.#askedToStop = { name: signal, at: this.#options.clock.now(), hasHandler: this.#main.handles(signal) };
    this.#main?.kill(signal);
  }

  exec({
    command,
    stdin: wantsStdin,
    tty,
    isSession = false,
    onSpawn,
  }: {
    command: readonly string[];
    stdin: boolean;
    tty: boolean;
    /** Unlike the command of a probe or a hook. */
    isSession?: boolean;
    onSpawn?: (process: Process) => void;
  }): ProcessSession & { kill(): void } {
    if (this.state !== 'running' || !this.#world || this.#main?.ended)
      throw new RuntimeError('NotFound', `container ${this.id} is not running`);
    if (this.#heldBy) throw new RuntimeError('Unknown', HELD_MESSAGE);
    return openSession(
      (streams) => {
        const process = this.#spawnExec(command, streams, tty);
        if (isSession) (this.#sessions ??= new WeakSet()).add(process);
        onSpawn?.(process);
        return process;
      },
      this.#processes,
      { stdin: wantsStdin, tty },
    );
  }

  /** In the Pod of a `kubectl run`, the first request counts and those that somebody watches, but no loop that was left running. */
  #isLearners(process: Process): boolean {
    if (process.background) return false;
    if (process.parent) return this.#isLearners(process.parent);
    if (process !== this.#main) return this.#sessions?.has(process) ?? false;
    const isRun = this.config.stdin || this.sandbox.labels['run'] === this.sandbox.podName;
    const isFirst = !this.#hasSentRequest && this.config.attempt === 0 && !this.#isResumed;
    this.#hasSentRequest = true;
    return isRun && (isFirst || Boolean(this.#watchers?.size));
  }

  #spawnExec(
    command: readonly string[],
    streams: { stdin: BytePipe; stdout: Output; stderr: Output; terminal?: Terminal },
    tty: boolean,
  ): Process {
    try {
      return (this.#main?.entered ?? this.#unrecordedWorld()).spawn(command, {
        env: withVariables(this.#environment(), tty ? { TERM: 'xterm' } : {}),
        cwd: this.#workingDir(),
        ...streams,
        tty,
        byRuntime: true,
      });
    } catch (error) {
      if (!(error instanceof CommandNotFound)) throw error;
      throw new RuntimeError(
        'Unknown',
        `failed to exec in container: failed to start exec ${JSON.stringify(this.#options.ids.hex(64))}: OCI runtime exec failed: exec failed: unable to start container process: ${error.runcText}`,
      );
    }
  }

  /** What a probe, a hook or the learner does in the container says nothing about its app. */
  #unrecordedWorld(): ContainerWorld {
    if (this.#worldOfExecs) return this.#worldOfExecs;
    const world: ContainerWorld = {
      ...this.#world!,
      files: this.files,
      network: this.#network,
      appRecord: undefined,
      repeatedStart: undefined,
      spawn: (argv, options) => spawn(world, argv, options),
      find: (argv, options) => findProgram(world, argv, options),
    };
    return (this.#worldOfExecs = world);
  }

  attach({ stdin: wantsStdin, tty }: { stdin: boolean; tty: boolean }): ProcessSession {
    if (this.state !== 'running' || !this.#main || this.#main.ended)
      throw new RuntimeError('NotFound', `container ${this.id} is not running`);
    const stdout = new BytePipe();
    const stderr = tty ? undefined : new BytePipe();
    const watcher: Watcher = (chunk, stream) => void (stream === 'stderr' && stderr ? stderr : stdout).write(chunk);
    const watchers = (this.#watchers ??= new Set());
    watchers.add(watcher);
    let part = (): void => {};
    const left = new Promise<void>((resolve) => (part = resolve));
    const exit = Promise.race([this.exited, left]).then(() => {
      stdout.end();
      stderr?.end();
      // Streams end; how the process ended is in the container's status.
      return { exitCode: 0 };
    });
    const input = this.#stdin!;
    // The input of a container that is to be fed once ends with its first feeder, who sees it to its end; any other waits for
    // the next feeder, and who has no more to say is shown out. models containerd: ContainerIO.Attach
    const leave = (): void => {
      if (!wantsStdin) return;
      if (this.config.stdinOnce) input.end();
      else {
        watchers.delete(watcher);
        part();
      }
    };
    const stdin: ByteSink = { write: (chunk) => input.write(chunk), end: leave, drained: () => input.drained?.() };
    return {
      ...(wantsStdin ? { stdin } : {}),
      stdout,
      ...(stderr ? { stderr } : {}),
      resize: (size) => this.#main?.terminal?.resize(size),
      exit,
      detach: () => (watchers.delete(watcher), leave()),
    };
  }

  status(): ContainerStatus {
    const { info } = this.#options;
    const { uid, gid, groups } = this.user;
    return {
      id: this.id,
      podSandboxId: this.podSandboxId,
      podUid: this.sandbox.podUid,
      config: this.config,
      state: this.state,
      createdAt: this.createdAt,
      startedAt: this.#startedAt,
      finishedAt: this.#finishedAt,
      exitCode: this.#exitCode,
      reason: this.#reason,
      message: this.#message,
      imageName: info.repoTags[0] ?? info.repoDigests[0]!,
      imageRef: info.repoDigests[0]!,
      user: { uid, gid, supplementalGroups: groups },
      resources: this.resources,
    };
  }

  get liveProcesses(): Process[] {
    return [...this.#processes.values()].filter(({ ended }) => !ended);
  }

  stats(): ContainerStats {
    return {
      cpuNanoCores: Math.round(this.cgroup.cpuMillis() * 1_000_000),
      cpuCoreNanoSeconds: Math.round(this.cgroup.cpuUsageMs * 1_000_000),
      memoryWorkingSetBytes: this.cgroup.memoryUsed,
      fsUsedBytes: this.#layer.used,
      fsUsedInodes: this.#layer.inodes,
    };
  }

  /** The container is removed, its writable layer too. */
  dispose(): void {
    for (const process of [...this.#processes.values()]) process.kill('SIGKILL');
    this.logs.close();
    this.#layer.release();
  }

  /** models containerd: loadContainer, for a container whose task is gone after a boot */
  losePower(): void {
    if (this.state !== 'running') return;
    this.#reason = 'Unknown';
    for (const process of [...this.#processes.values()]) process.kill('SIGKILL');
  }

  get activity(): ContainerActivity {
    const { failedConnections, failedLookups } = this.#network;
    const { longestCpuWaitMs } = this.cgroup;
    const { standIn } = this.#options.image;
    const isStandIn = (standIn && !standIn.modelVersion) || lacksRealProgram(this.cgroup);
    const stopSignal = this.state === 'running' ? this.#askedToStop : undefined;
    return { app: this.#appRecord.activity, isStandIn, longestCpuWaitMs, failedConnections, failedLookups, stopSignal };
  }

  #outOfMemory(): void {
    this.#reason = 'OOMKilled';
    // models cgroup v2: memory.oom.group
    for (const process of [...this.#processes.values()]) process.kill('SIGKILL');
  }

  #finish(code: number): void {
    this.#exitCode = this.#reason === 'Unknown' ? 255 : code;
    this.#finishedAt = this.#options.clock.now();
    if (this.#reason === '') this.#reason = code === 0 ? 'Completed' : 'Error';
    this.state = 'exited';
    this.#network.dispose();
    this.record({ type: 'exited', exitCode: this.#exitCode, reason: this.#reason });
    this.logs.close();
    this.#markExited?.();
    this.#options.onExit();
  }

  #workingDir(): string {
    return this.config.workingDir || this.#options.image.workingDir;
  }

  #environment(): Record<string, string> {
    const defaults = { ...this.#options.image.env, HOSTNAME: this.sandbox.hostname };
    return processEnvironment(this.config, defaults, this.user.home);
  }

  #namespaces(): Readonly<Record<string, object>> {
    const { shared, machine } = this.#options;
    const pod = this.sandbox.hostNetwork ? machine : shared;
    return {
      cgroup: this.cgroup,
      ipc: shared,
      mnt: this.files,
      net: pod,
      pid: this.pids,
      time: machine,
      user: machine,
      uts: pod,
    };
  }

  #makeWorld(repeatedStart: RepeatedStart | undefined): ContainerWorld {
    const { clock, ids, random, image, hosted = {}, network, machine, disk } = this.#options;
    const { podName: name, podNamespace: namespace } = this.sandbox;
    const { securityContext } = this.config;
    const world: ContainerWorld = {
      clock,
      ids,
      random,
      image,
      machine,
      disk,
      appRecord: this.#appRecord,
      network: new AppNetwork(this.#network, this.#appRecord),
      hosted: (program) => {
        const body = Object.hasOwn(hosted, program) ? hosted[program] : undefined;
        return body && ((process) => body(process, { name, namespace, node: network.node }));
      },
      files: this.files.watchedBy((path, node) => this.#appRecord.read(path, node)),
      hostname: this.sandbox.hostname,
      pod: { namespace, name },
      container: {
        name: this.config.name,
        image: this.config.image,
        id: this.id,
        isPrivileged: securityContext.privileged,
        cgroupPath: () => cgroupPathOf(this.sandbox, this.id),
      },
      namespaces: this.#namespaces(),
      sysctls: this.sandbox.sysctls ?? {},
      isGvisor: this.sandbox.isGvisor ?? false,
      user: this.user,
      capabilities: capabilitiesOf(securityContext),
      noNewPrivileges: securityContext.noNewPrivileges ?? false,
      seccomp:
        securityContext.seccompProfile && securityContext.seccompProfile !== 'Unconfined' && !securityContext.privileged
          ? 2
          : 0,
      ...confinementOf(securityContext),
      cgroup: this.cgroup,
      startedAt: clock.now(),
      isResumed: this.#isResumed,
      repeatedStart,
      noteProgress: this.#options.savedProcesses?.noteProgress,
      memory: this.#options.memory,
      pids: this.pids,
      processes: this.#processes,
      isLearners: (process) => this.#isLearners(process),
      spawn: (argv, options) => spawn(world, argv, options),
      find: (argv, options) => findProgram(world, argv, options),
    };
    return world;
  }
}
