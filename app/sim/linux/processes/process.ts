import { setMaxListeners } from 'node:events';
import type { Clock, Ids, Random } from '../../../base/clock/index.ts';
import type { Login } from '../../../base/real-programs/protocol.ts';
import { logDefect } from '../../../shared/defect.ts';
import type { Capture } from '../../machinery/capture.ts';
import type { BytePipe } from '../../machinery/streams.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import type { Machine } from '../filesystem/special.ts';
import type { FileSystem } from '../filesystem/filesystem.ts';
import type { Image } from '../../images/image.ts';
import type { SeccompFilter } from '../security/seccomp.ts';
import type { AppRecord } from './app-record.ts';
import type { Cgroup } from './cgroup.ts';
import type { ContainerMemory } from './kept-memory.ts';
import { Progress } from './progress.ts';
import type { RepeatedStart } from './repeated-start.ts';
import type { Terminal } from './terminal.ts';
import type { PidNamespace } from './pid-namespace.ts';
import { isFatalByDefault, SIGNAL_NUMBERS, stopsByDefault, type Signal } from './signals.ts';
import { Standstill } from './standstill.ts';
import { asLimit, NotSimulatedError, reportNotSimulated } from './not-simulated.ts';
import { limit, limitMessage } from '../../../base/limits/index.ts';
import { billSteps, StepBudget, takeUnbilledMs } from './step-budget.ts';
import { withVariables } from './environment.ts';
import { checkFork } from './fork.ts';
import { FileError } from '../filesystem/errors.ts';

export { PidNamespace } from './pid-namespace.ts';
export { SIGNAL_NUMBERS, type Signal } from './signals.ts';

/** How a process takes its end: `exit` numbers, or a signal. */
export class ProcessExit extends Error {
  readonly exitCode: number;
  constructor(exitCode: number) {
    super(`exit ${exitCode}`);
    this.exitCode = exitCode;
  }
}

/** What a container's processes share. */
export interface ContainerWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly ids: Ids;
  readonly image: Image;
  readonly files: FileSystem;
  readonly network: NetworkNamespace;
  /** What does the work of a program that is a part of the simulator. */
  readonly hosted?: (program: string) => Program | undefined;
  readonly hostname: string;
  /** Absent on the node itself. */
  readonly pod?: { readonly namespace: string; readonly name: string };
  readonly container?: {
    readonly name: string;
    readonly image: string;
    readonly id?: string;
    readonly isPrivileged?: boolean;
    /** As its node sees it. */
    readonly cgroupPath?: () => string;
  };
  /** What stands for each of its namespaces, by kind: the same object where it is shared. */
  readonly namespaces: Readonly<Record<string, object>>;
  /** Set for the Pod: `net.core.somaxconn` → `1024` */
  readonly sysctls: Readonly<Record<string, string>>;
  readonly user: { readonly uid: number; readonly gid: number; readonly groups: readonly number[] };
  readonly capabilities: ReadonlySet<string>;
  readonly noNewPrivileges: boolean;
  /** It sees gVisor's kernel in place of the node's. */
  readonly isGvisor?: boolean;
  /** 0: none, 2: filter. */
  readonly seccomp: 0 | 2;
  /** Of a Localhost profile. The runtime's default refuses nothing that is simulated. */
  readonly seccompFilter?: SeccompFilter | undefined;
  /** Absent: unconfined. */
  readonly appArmorProfile?: string | undefined;
  readonly machine: Machine;
  readonly disk: {
    readonly capacity: number;
    readonly used: number;
    readonly inodes: number;
    readonly inodesFree: number;
  };
  readonly cgroup: Cgroup;
  readonly startedAt: number;
  /** The simulator started again. For the cluster, the container has been running all along. */
  readonly isResumed?: boolean;
  /** Only for the command of a container that an earlier release saved. */
  readonly repeatedStart?: RepeatedStart | undefined;
  /** A process has come further, which must be stored. Absent on the node itself. */
  readonly noteProgress?: (() => void) | undefined;
  /** Absent on the node itself. Programs use it through `keepMemory`. */
  readonly memory?: ContainerMemory | undefined;
  readonly pids: PidNamespace;
  /** Processes that run now, by pid. */
  readonly processes: Map<number, Process>;
  /** Only for a container's command and its children. */
  readonly appRecord?: AppRecord | undefined;
  /** Whether the learner started this process, and not the Pod's app or a probe. */
  isLearners?(process: Process): boolean;
  /** Runs a program of the container's files by its arguments. Throws {@link CommandNotFound}. */
  spawn(argv: readonly string[], options: SpawnOptions): Process;
  /** The program behind a command, and the arguments that it gets. Throws {@link CommandNotFound}. */
  find(
    argv: readonly string[],
    options: { readonly env: Readonly<Record<string, string>>; readonly cwd: string },
  ): { program: Program; argv: readonly string[] };
}

/** Where bytes come from. */
export interface Input {
  read(): Promise<Uint8Array | undefined>;
  /** Puts bytes back that were read too far. */
  unread?(chunk: Uint8Array): void;
  /** While this holds, what is read from now on is stored as unread. Only a script's own pipes and files have it. */
  keepReadWhile?(isNeeded: (() => boolean) | undefined): void;
}

/** Where bytes go. `write` is false when nobody reads any more; `drained` waits for a slow reader. */
export interface Output {
  write(chunk: Uint8Array): boolean;
  end(): void;
  drained?(): Promise<void> | undefined;
}

export interface SpawnOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
  /** Further descriptors by number. */
  readonly descriptors?: ReadonlyMap<number, { readonly input?: Input; readonly output?: Output }>;
  readonly parent?: Process;
  readonly tty?: boolean;
  readonly terminal?: Terminal;
  readonly login?: Login | undefined;
  readonly capture?: Capture | undefined;
  /** Not in the foreground: ^C does not reach it. */
  readonly background?: boolean;
  /** Started by the container runtime, which, unlike a shell, runs no script that lacks a `#!` line. */
  readonly byRuntime?: boolean;
  /** Started with execv(3), which runs no such script either. */
  readonly byExecv?: boolean;
  /** Of a process that is brought back. */
  readonly earlier?: { readonly pid: number; readonly startedAt: number };
}

/** A program cannot be run. */
export class CommandNotFound extends Error {
  readonly command: string;
  readonly reason: 'not-found' | 'denied' | 'directory' | 'format' | 'interpreter';
  /** What was looked for: the command, or the interpreter that its `#!` line names. */
  readonly missing: string;
  constructor(command: string, reason: CommandNotFound['reason'] = 'not-found', missing = command) {
    super(command);
    this.command = command;
    this.reason = reason;
    this.missing = missing;
  }

  /** What execve says, which knows no difference. */
  get isDenied(): boolean {
    return this.reason === 'denied' || this.reason === 'directory';
  }

  /** The words of runc, which looks before it runs. */
  get runcText(): string {
    const { command, reason } = this;
    const what =
      reason === 'denied'
        ? 'permission denied'
        : reason === 'directory'
          ? 'is a directory'
          : reason === 'format'
            ? 'exec format error'
            : command.includes('/')
              ? `stat ${command}: no such file or directory`
              : 'executable file not found in $PATH';
    return `exec: ${JSON.stringify(command)}: ${what}`;
  }
}

type SignalHandler = (process: Process) => void;

const encoder = new TextEncoder();
const EXEC_MS = 0.1;
const MAX_EMPTY_SLEEPS = 10;
const STEPS_PER_WRITE = 200;
/** A program that called exec stays in our memory until the process ends. */
const EXEC_BYTES = 4_096;
/** Memory charged for one byte of text: programs decode, split and copy it. */
export const TEXT_OVERHEAD = 4;
/** Memory charged for a function call in progress. */
export const FRAME_BYTES = 32_768;

/**
 * A running program. Cooperative: it lives in promise callbacks and timers of the virtual clock, and ends at its next wait
 * when it is killed.
 */
export class Process {
  readonly pid: number;
  parent: Process | undefined;
  argv: readonly string[];
  world: ContainerWorld;
  env: Record<string, string>;
  cwd: string;
  stdin: Input;
  stdout: Output;
  stderr: Output;
  /** Where nsenter took it. An exec joins the namespaces of the container's first process. */
  entered: ContainerWorld | undefined;
  /** The signal that ended it. */
  endedBy: Signal | undefined;
  readonly descriptors: SpawnOptions['descriptors'];
  readonly tty: boolean;
  /** What it is controlled from. */
  readonly terminal: Terminal | undefined;
  /** The learner's login that it descends from. Without one it cannot run kubectl or helm. */
  login: Login | undefined;
  /** Records its connections as part of the request that it was started for. */
  readonly capture: Capture | undefined;
  /** It only waits for a program elsewhere, which gets the terminal's signals in its place. */
  relaysSignals = false;
  background: boolean;
  readonly startedAt: number;
  readonly progress: Progress = new Progress(this);
  memoryBytes = 900_000;
  #busyMs = 0;
  #dataBytes = 0;
  #emptySleeps = 0;
  #outputBudget: StepBudget | undefined;
  #idleMillis = 0;
  #idleSince = 0;
  /** CPU time since it last let others have their turn. */
  slice = 0;
  /** Made when first somebody waits: most processes of a big cluster only are there. */
  #abort: AbortController | undefined;
  #handlers: Map<Signal, SignalHandler> | undefined;
  #ignored: Set<Signal> | undefined;
  /** While it is stopped. */
  #standstill: Standstill | undefined;
  readonly exited: Promise<number>;
  #finish!: (code: number) => void;
  #ended = false;
  #exitCode = 0;

  constructor(world: ContainerWorld, argv: readonly string[], options: SpawnOptions) {
    // Commands from outside always start, so that a full container can still be inspected.
    if (options.parent) checkFork(world);
    this.world = world;
    this.argv = argv;
    this.parent = options.parent;
    this.pid = world.pids.add(this, options.earlier?.pid);
    this.env = withVariables(options.env);
    this.cwd = options.cwd;
    this.stdin = options.stdin;
    this.stdout = options.stdout;
    this.stderr = options.stderr;
    this.descriptors = options.descriptors;
    this.tty = options.tty ?? false;
    this.terminal = options.terminal ?? options.parent?.terminal;
    this.login = options.login ?? options.parent?.login;
    this.capture = options.capture ?? options.parent?.capture;
    this.background = options.background ?? false;
    this.startedAt = options.earlier?.startedAt ?? world.clock.now();
    this.exited = new Promise((resolve) => (this.#finish = resolve));
    world.processes.set(this.pid, this);
    this.terminal?.processes.add(this);
  }

  /** What the kernel calls it: the file's name, cut short. A title that the program gave itself begins with it. */
  get name(): string {
    return (this.argv[0] ?? '')
      .split('/')
      .pop()!
      .replace(/[: ].*$/, '')
      .slice(0, 15);
  }

  /** Aborted when the process is killed. */
  get signal(): AbortSignal {
    if (!this.#abort) {
      this.#abort = new AbortController();
      // All subshells of a shell wait on its signal.
      setMaxListeners(0, this.#abort.signal);
      if (this.#ended) this.#abort.abort(new ProcessExit(this.#exitCode));
    }
    return this.#abort.signal;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** Once it has ended. */
  get exitCode(): number {
    return this.#exitCode;
  }

  get isStopped(): boolean {
    return this.#standstill !== undefined;
  }

  get ignoredSignals(): readonly Signal[] {
    return [...(this.#ignored ?? [])];
  }

  get parentPid(): number {
    return this.parent ? (this.parent.ended ? 1 : this.parent.pid) : 0;
  }

  /** Writes to standard output; without a reader the process ends as SIGPIPE makes it. */
  print(text: string | Uint8Array): void {
    if (!this.progress.mayPrint()) return;
    this.#outputBudget ??= new StepBudget('this much output at once');
    this.#outputBudget.spend(STEPS_PER_WRITE + text.length / 16);
    if (this.#standstill) return void this.#standstill.held.push(text);
    const isRead = this.stdout.write(typeof text === 'string' ? encoder.encode(text) : text);
    if (!isRead) this.#broken();
  }

  /** A line of a server's log. Requests that were under way finish after the process has ended, and log nothing. */
  log(line: string): void {
    if (!this.#ended) this.print(`${line}\n`);
  }

  /** Like {@link print}, and waits for a slow reader. */
  async write(text: string | Uint8Array): Promise<void> {
    this.print(text);
    const waiting = this.pace(0.002);
    if (waiting) await waiting;
    if (this.#ended) throw new ProcessExit(137);
  }

  /** For each round of a loop that prints: {@link compute}, then wait for slow readers. */
  pace(milliseconds: number, stdout = this.stdout, stderr = this.stderr): Promise<void> | undefined {
    const draining = stdout.drained?.() ?? stderr.drained?.();
    if (!draining) return this.compute(milliseconds);
    return Promise.race([draining, this.exited]).then(() => this.compute(milliseconds));
  }

  /**
   * Counts data that the simulator really keeps for this process; negative when it is freed. Unlike the figure given to
   * {@link hold}, it is limited even in a container without a memory limit. Past a limit the container is OOM-killed.
   */
  retain(bytes: number): void {
    if (this.#ended && bytes > 0) throw new ProcessExit(137);
    if (this.#ended) return;
    const { cgroup } = this.world;
    const allowed = limit('container-memory');
    const counted = Math.min(bytes || 0, allowed + 1);
    this.#dataBytes += counted;
    cgroup.dataBytes += counted;
    if (counted <= 0) return;
    if (cgroup.dataBytes > allowed) {
      this.#lastWords(`out of memory: ${limitMessage('container-memory')}`);
      cgroup.killForMemory(this);
      throw new ProcessExit(137);
    }
    if (cgroup.resources.memoryLimitBytes !== undefined) this.hold(this.memoryBytes);
  }

  /** Call before building a text of this length: it must fit in memory, and it takes time. */
  reserve(length: number): void {
    this.retain(length * TEXT_OVERHEAD);
    this.retain(-length * TEXT_OVERHEAD);
    billSteps(length);
  }

  #lastWords(message: string): void {
    try {
      this.error(`${this.name}: ${message}\n`);
    } catch (error) {
      // stderr may be a file on the disk that has just filled up.
      if (!(error instanceof FileError)) throw error;
    }
  }

  error(text: string): void {
    if (this.progress.mayPrint()) this.stderr.write(encoder.encode(text));
  }

  /** What the process does on a signal. Without a handler: PID 1 ignores it, others end. */
  onSignal(signal: Signal, handler: SignalHandler): void {
    this.#ignored?.delete(signal);
    (this.#handlers ??= new Map()).set(signal, handler);
  }

  ignoreSignal(signal: Signal): void {
    this.#handlers?.delete(signal);
    (this.#ignored ??= new Set()).add(signal);
  }

  handles(signal: Signal): boolean {
    return this.#handlers?.has(signal) ?? false;
  }

  clearSignal(signal: Signal): void {
    this.#handlers?.delete(signal);
    this.#ignored?.delete(signal);
  }

  /** `outside`: from the runtime, whose SIGKILL even PID 1 cannot ignore. */
  kill(signal: Signal, outside = true): void {
    if (this.#ended) return;
    this.world.noteProgress?.();
    if (signal === 'SIGCONT') this.#continue();
    if (this.#standstill && signal !== 'SIGKILL') return void this.#standstill.signals.push(signal);
    if (signal !== 'SIGKILL') {
      const handler = this.#handlers?.get(signal);
      if (signal !== 'SIGSTOP' && handler) return this.#handle(handler);
      if (signal !== 'SIGSTOP' && this.#ignored?.has(signal)) return;
      if (stopsByDefault(signal) && (this.pid !== 1 || (outside && signal === 'SIGSTOP')))
        this.#standstill = new Standstill();
      if (!isFatalByDefault(signal)) return;
    }
    if (this.pid === 1 && (signal !== 'SIGKILL' || !outside)) return;
    this.endedBy = signal;
    this.end(128 + SIGNAL_NUMBERS[signal]);
  }

  /** Says what it had to say, and hears what it was told meanwhile. */
  #continue(): void {
    const before = this.#standstill;
    if (!before) return;
    this.#standstill = undefined;
    for (const text of before.held) this.print(text);
    before.end();
    for (const signal of before.signals) this.kill(signal);
  }

  /** A program's own mistake ends that program and nobody else. */
  #handle(handler: SignalHandler): void {
    try {
      handler(this);
    } catch (error) {
      this.#fail(error);
    }
  }

  /** exec(2): goes on as another program. Throws {@link CommandNotFound}. */
  async become(
    argv: readonly string[],
    options: Pick<SpawnOptions, 'env' | 'cwd' | 'stdin' | 'stdout' | 'stderr'>,
  ): Promise<number> {
    const { program, argv: actual } = this.world.find(argv, options);
    this.#handlers?.clear();
    this.argv = actual;
    this.env = withVariables(options.env);
    Object.assign(this, { cwd: options.cwd, stdin: options.stdin, stdout: options.stdout, stderr: options.stderr });
    this.progress.begin(actual);
    this.retain(EXEC_BYTES);
    this.world.machine.security?.executed(this);
    const waiting = this.compute(EXEC_MS);
    if (waiting) await waiting;
    return program(this);
  }

  /** setuid(2) and its like: goes on with the rights of somebody else. */
  actAs(user: ContainerWorld['user']): void {
    this.world = { ...this.world, user, files: this.world.files.as({ ...user, override: false, chown: false }) };
  }

  /** Waits on the virtual clock; ends with the process. */
  async sleep(milliseconds: number): Promise<void> {
    // A loop of waits that take no time, such as `watch -n 0`, would stop the cluster's clock.
    this.#emptySleeps = milliseconds > 0 ? 0 : this.#emptySleeps + 1;
    await this.world.clock.sleep(this.#emptySleeps > MAX_EMPTY_SLEEPS ? 10 : milliseconds || 0, this.signal);
    this.world.cgroup.endBurst();
    if (this.#standstill) await this.#continued();
  }

  async #continued(): Promise<void> {
    while (this.#standstill) await this.#standstill.over;
    if (this.#ended) throw new ProcessExit(this.#exitCode);
  }

  /** CPU time that it has used: its own work, and what it uses just by being there. */
  get cpuMs(): number {
    return this.#busyMs + this.idleMs;
  }

  get idleMs(): number {
    return this.#ended ? 0 : (this.#idleMillis * (this.world.clock.now() - this.#idleSince)) / 1000;
  }

  charge(milliseconds: number): void {
    this.#busyMs += milliseconds;
  }

  /** What a server of its kind takes while nobody asks anything of it: memory, and thousandths of a core. */
  settle(memoryMiB: number, idleMillis = 0): void {
    this.#busyMs += this.idleMs;
    this.#idleMillis = idleMillis;
    this.#idleSince = this.world.clock.now();
    this.hold(memoryMiB * 1024 * 1024);
  }

  /** Computes for a while: await what it returns, if anything. */
  compute(milliseconds: number): Promise<void> | undefined {
    return this.#standstill ? this.#continued() : this.world.cgroup.compute(this, milliseconds + takeUnbilledMs());
  }

  /** Holds this much memory from now on; over the container's limit this is its end. */
  hold(bytes: number): void {
    this.world.cgroup.setMemory(this, bytes);
    if (this.#ended) throw new ProcessExit(137);
  }

  /** The process is over. Its waits reject, its output ends. */
  end(code: number): void {
    if (this.#ended) return;
    this.world.cgroup.retire(this.idleMs);
    this.retain(-this.#dataBytes);
    // A chain of processes that fork and exit must not keep all of its ancestors in memory.
    this.parent = undefined;
    this.#ended = true;
    this.world.processes.delete(this.pid);
    this.world.pids.remove(this);
    this.terminal?.processes.delete(this);
    this.#exitCode = code;
    this.world.noteProgress?.();
    this.#standstill?.end();
    this.#standstill = undefined;
    this.#abort?.abort(new ProcessExit(code));
    this.#finish(code);
  }

  /** Runs a program's body as this process and turns what it throws into an exit code. */
  async run(body: Program): Promise<void> {
    try {
      // One turn later, so that whoever started it can look at it first.
      await Promise.resolve();
      if (this.parent) {
        const waiting = this.compute(EXEC_MS);
        if (waiting) await waiting;
      } else {
        takeUnbilledMs();
        this.world.cgroup.endBurst();
      }
      this.end(await body(this));
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Runs a task beside the program's body, such as one connection of a server. Its failure ends this process only. */
  async contain(task: Promise<void>): Promise<void> {
    await task.catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    if (error instanceof ProcessExit) return this.end(error.exitCode);
    if (this.#ended) return;
    const cause = asLimit(error);
    logDefect(cause);
    if (cause instanceof NotSimulatedError) reportNotSimulated(this, cause.notice);
    this.#lastWords(cause instanceof Error ? cause.message : String(cause));
    this.end(1);
  }

  #broken(): void {
    if (this.#handlers?.has('SIGPIPE') || this.#ignored?.has('SIGPIPE')) return;
    this.end(141);
    throw new ProcessExit(141);
  }
}

/** A program of an image or a tool: gets its process, returns its exit code. */
export type Program = (process: Process) => Promise<number> | number;

/** Closes a pipe when its reader is gone. */
export function abandon(input: Input): void {
  (input as Partial<BytePipe>).abandon?.();
}
