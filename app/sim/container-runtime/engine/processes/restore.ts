// Brings the processes of a container back from their record. All exist at once, so that they can be stored again at any
// moment. They go on from the first process down.
import { ROOT } from '../../../linux/filesystem/filesystem.ts';
import type { Deadline } from '../../../linux/processes/deadline.ts';
import { withVariables, type Environment } from '../../../linux/processes/environment.ts';
import {
  Process,
  type ContainerWorld,
  type Input,
  type Output,
  type Program,
} from '../../../linux/processes/process.ts';
import type { Terminal } from '../../../linux/processes/terminal.ts';
import { findProgram, spawn } from '../../../linux/processes/world.ts';
import { Shell } from '../../../userland/shell/interpreter.ts';
import { restoreShell } from '../../../userland/shell/saved/shell-record.ts';
import { restoreStream } from '../../../userland/shell/saved/stream-record.ts';
import type { Kept, Restorer } from '../../../userland/shell/saved/tables.ts';
import { runShell } from '../../../userland/tools/sh.ts';
import type { EarlierProcesses } from '../../records/saved-processes.ts';
import type { EndedRecord, FirstProcess, ProcessesRecord, RunningRecord } from './process-record.ts';

interface ResumedContainer {
  readonly world: ContainerWorld;
  readonly worldOfExecs: () => ContainerWorld;
  readonly first: FirstProcess;
  readonly terminal: Terminal | undefined;
  /** Delays the first process, and with it all others. */
  readonly hold: (program: Program) => Program;
}

const isEnded = (record: RunningRecord | EndedRecord): record is EndedRecord => 'exitCode' in record;

/** @returns the first process */
export function restoreProcesses(earlier: EarlierProcesses<ProcessesRecord>, container: ResumedContainer): Process {
  return new Restoration(earlier, container).run();
}

class Restoration implements Restorer {
  readonly #earlier: EarlierProcesses<ProcessesRecord>;
  readonly #container: ResumedContainer;
  readonly #processes: Process[] = [];
  readonly #records = new Map<Process, RunningRecord>();
  readonly #streams: (Input | Output)[];

  constructor(earlier: EarlierProcesses<ProcessesRecord>, container: ResumedContainer) {
    this.#earlier = earlier;
    this.#container = container;
    this.#streams = [...container.first.streams];
  }

  run(): Process {
    const { record, lastPid } = this.#earlier;
    const { world, hold } = this.#container;
    if (world.appRecord) world.appRecord.reads = record.reads;
    for (const [number, one] of record.processes.entries()) this.#processes.push(this.#create(one, number));
    world.pids.skip(Math.max(0, lastPid - world.pids.lastPid));
    for (const [process, one] of this.#records) this.#restoreProgress(process, one);
    const main = this.process(0);
    if (!main.ended) void main.run(hold(() => this.#goOn(main, world)));
    return main;
  }

  value<T>(kept: Kept<T>): T {
    return this.#earlier.value(kept);
  }

  stream<Stream extends Input | Output>(number: number, user: Process): Stream {
    const { first, world } = this.#container;
    const record = this.#earlier.record.streams?.[number - first.streams.length];
    return (this.#streams[number] ??= restoreStream(record!, user, world.files.as(ROOT), this)) as Stream;
  }

  deadline(number: number): Deadline {
    return this.#earlier.deadlines[number]!;
  }

  process(number: number): Process {
    return this.#processes[number]!;
  }

  #create(record: RunningRecord | EndedRecord, number: number): Process {
    const { world, worldOfExecs, first, terminal } = this.#container;
    const running = isEnded(record) ? {} : record;
    const [stdin, stdout, stderr] = first.streams;
    const [pid, startedAt] = this.#earlier.births[number]!;
    const argv = running.command ? this.value(running.command) : first.argv;
    const process = new Process(running.isOfExec ? worldOfExecs() : world, argv, {
      env: this.#environment(running),
      cwd: running.cwd ?? first.cwd,
      stdin,
      stdout,
      stderr,
      tty: running.tty ?? false,
      background: running.isBackground ?? false,
      ...(terminal && running.hasTerminal ? { terminal } : {}),
      earlier: { pid, startedAt },
    });
    if (isEnded(record)) {
      process.endedBy = record.endedBy;
      process.end(record.exitCode);
    } else this.#records.set(process, record);
    return process;
  }

  #environment({ env = [], hasOwnEnv }: RunningRecord): Environment {
    const environment = withVariables(hasOwnEnv ? {} : this.#container.first.env);
    for (const [name, value] of env) {
      if (value === undefined) delete environment[name];
      else environment[name] = this.value(value);
    }
    return environment;
  }

  #restoreProgress(process: Process, record: RunningRecord): void {
    const { progress } = process;
    // The kernel gives an orphan to the first process.
    if (process !== this.process(0)) process.parent = this.process(record.parent ?? 0);
    const [stdin, stdout, stderr] = record.streams?.map((number) => this.stream(number, process)) ?? [];
    if (record.streams) Object.assign(process, { stdin, stdout, stderr });
    this.#restoreRights(process, process.world);
    for (const signal of record.ignoredSignals ?? []) process.ignoreSignal(signal);
    progress.command = process.argv;
    progress.spawnedAs = record.spawnedAs ? this.value(record.spawnedAs) : process.argv;
    progress.isResumed = true;
    progress.hasPrinted = record.hasPrinted ?? false;
    progress.alarms = record.alarms?.map(([signal, deadline]) => ({ signal, deadline: this.deadline(deadline) }));
    progress.deadline = record.deadline === undefined ? undefined : this.deadline(record.deadline);
    progress.shell = record.shell && restoreShell(record.shell, process, this);
    progress.save(this.value(record.state));
  }

  /** @param inherited the world of whoever started it, which `su` has changed by now */
  #restoreRights(process: Process, inherited: ContainerWorld): void {
    const { user, umask, shell } = this.#records.get(process)!;
    process.world = inherited;
    if (user && user.uid !== inherited.user.uid) process.actAs(user);
    if (shell && process.world !== inherited) {
      // Its commands run as that user too.
      const world: ContainerWorld = {
        ...process.world,
        spawn: (argv, options) => spawn(world, argv, options),
        find: (argv, options) => findProgram(world, argv, options),
      };
      process.world = world;
    }
    if (umask !== undefined) process.world.files.umask = umask;
  }

  /** The body of a process that was brought back. */
  #goOn(process: Process, inherited: ContainerWorld): Promise<number> | number {
    const { progress } = process;
    const { shell } = progress;
    this.#restoreRights(process, inherited);
    progress.resume();
    for (const child of this.#childrenOf(process)) {
      const goOn = (world: ContainerWorld): void => void child.run(() => this.#goOn(child, world));
      if (this.#records.get(child)!.parent === undefined) goOn(child.world);
      else if (shell || child.background) goOn(process.world);
      else (progress.waitingChildren ??= []).push({ process: child, goOn });
    }
    if (progress.waitingChildren) void process.world.clock.sleep(1).then(() => this.#endWaitingChildren(process));
    // It must listen again before it stops.
    if (this.#records.get(process)!.isStopped)
      void process.contain(process.sleep(0).then(() => process.kill('SIGSTOP')));
    if (shell instanceof Shell) return runShell(shell, shell.script!);
    return process.world.find(process.argv, process).program(process);
  }

  #childrenOf(process: Process): Process[] {
    return [...this.#records.keys()].filter(({ parent }) => parent === process);
  }

  /** Their parent has not asked for them again. */
  #endWaitingChildren({ progress }: Process): void {
    const end = (process: Process): void => {
      for (const child of this.#childrenOf(process)) end(child);
      process.kill('SIGKILL');
    };
    for (const { process } of progress.waitingChildren ?? []) end(process);
    progress.waitingChildren = undefined;
  }
}
