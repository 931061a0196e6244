// Turns the running processes of a container into their record.
import { ROOT } from '../../../linux/filesystem/filesystem.ts';
import type { Deadline } from '../../../linux/processes/deadline.ts';
import { partsOf, type Environment } from '../../../linux/processes/environment.ts';
import type { ContainerWorld, Input, Output, Process } from '../../../linux/processes/process.ts';
import { Shell } from '../../../userland/shell/interpreter.ts';
import { shellRecord } from '../../../userland/shell/saved/shell-record.ts';
import { streamRecord, type StreamRecord } from '../../../userland/shell/saved/stream-record.ts';
import { unlessEmpty, type Kept, type Saver } from '../../../userland/shell/saved/tables.ts';
import type { ProcessesNow, StoreValue } from '../../records/saved-processes.ts';
import {
  DEFAULT_UMASK,
  type EndedRecord,
  type FirstProcess,
  type ProcessesRecord,
  type RunningRecord,
} from './process-record.ts';

interface RunningContainer {
  readonly main: Process;
  readonly world: ContainerWorld;
  readonly first: FirstProcess;
  readonly unfinishedLines: readonly string[];
}

export function captureProcesses(container: RunningContainer, storeValue: StoreValue): ProcessesNow<ProcessesRecord> {
  return new Capture(container, storeValue).take();
}

class Capture implements Saver {
  readonly value: StoreValue;
  readonly #container: RunningContainer;
  readonly #processes = new Map<Process, number>();
  readonly #streams: (Input | Output)[];
  readonly #deadlines: Deadline[] = [];

  constructor(container: RunningContainer, storeValue: StoreValue) {
    this.#container = container;
    this.value = storeValue;
    this.#streams = [...container.first.streams];
  }

  take(): ProcessesNow<ProcessesRecord> {
    const { main, world, unfinishedLines } = this.#container;
    this.#processes.set(main, 0);
    // Parents come before their children.
    for (const process of main.ended ? [] : world.processes.values())
      if (process !== main && this.#goesOn(process)) this.#processes.set(process, this.#processes.size);
    const processes: ProcessesRecord['processes'][number][] = [];
    const births: [number, number][] = [];
    // A shell adds its ended jobs meanwhile.
    for (const process of this.#processes.keys()) {
      processes.push(process.ended ? endedRecord(process) : this.#runningRecord(process));
      births.push([process.pid, process.startedAt]);
    }
    const record = {
      streams: unlessEmpty(this.#streamRecords()),
      reads: world.appRecord?.reads,
      processes,
      unfinishedLines: unfinishedLines.some(Boolean) ? unfinishedLines.map((line) => this.value(line)) : undefined,
    };
    return { record, deadlines: this.#deadlines, births, lastPid: world.pids.lastPid };
  }

  stream(stream: Input | Output): number {
    const known = this.#streams.indexOf(stream);
    return known >= 0 ? known : this.#streams.push(stream) - 1;
  }

  deadline(deadline: Deadline): number {
    return this.#deadlines.push(deadline) - 1;
  }

  process(process: Process): number | undefined {
    if (process.ended && !this.#processes.has(process)) this.#processes.set(process, this.#processes.size);
    return this.#processes.get(process);
  }

  /** An exec, a probe and a server's child for one client end with their connections, unless they are in the background. */
  #goesOn({ world, progress, parent, background, stdin, stdout }: Process): boolean {
    const isInOwnRoot = world.files.mountTable === this.#container.world.files.mountTable;
    if (!progress.command || !isInOwnRoot) return false;
    if (background) return true;
    if (!parent || parent.ended) return world.appRecord !== undefined;
    const worksForParent = parent.progress.shell !== undefined || stdin === parent.stdin || stdout === parent.stdout;
    return worksForParent && this.#processes.has(parent);
  }

  #streamRecords(): StreamRecord[] {
    const { first, world } = this.#container;
    return this.#streams.slice(first.streams.length).map((stream) => streamRecord(stream, world.files.as(ROOT), this));
  }

  #runningRecord(process: Process): RunningRecord {
    const { first, main, world: own } = this.#container;
    const { progress, world, parent, stdin, stdout, stderr } = process;
    const { shell, command, spawnedAs, deadline, alarms } = progress;
    const streams = [stdin, stdout, stderr];
    const hasFirstStreams = streams.every((stream, number) => stream === first.streams[number]);
    const hasOwnEnv = partsOf(process.env).shared !== partsOf(first.env).shared;
    const state = progress.state();
    return {
      parent: parent && !parent.ended ? this.#processes.get(parent) : undefined,
      isOfExec: world.appRecord ? undefined : true,
      isBackground: process.background || undefined,
      hasTerminal: (process.terminal && process.terminal === main.terminal) || undefined,
      tty: process.tty || undefined,
      isStopped: process.isStopped || undefined,
      hasPrinted: progress.hasPrinted || undefined,
      command: command === first.argv ? undefined : this.value(command!),
      spawnedAs: spawnedAs === command || process === main ? undefined : this.value(spawnedAs!),
      hasOwnEnv: hasOwnEnv || undefined,
      env: unlessEmpty(this.#changes(hasOwnEnv ? { ...process.env } : process.env, hasOwnEnv ? {} : first.env)),
      cwd: process.cwd === first.cwd ? undefined : process.cwd,
      user: world.user === own.user ? undefined : world.user,
      umask: world.files.umask === DEFAULT_UMASK ? undefined : world.files.umask,
      streams: hasFirstStreams ? undefined : streams.map((stream) => this.stream(stream)),
      ignoredSignals: unlessEmpty(process.ignoredSignals),
      alarms: alarms?.map((alarm) => [alarm.signal, this.deadline(alarm.deadline)]),
      deadline: deadline && this.deadline(deadline),
      state: state === undefined ? undefined : this.value(state),
      shell: shell instanceof Shell ? shellRecord(shell, this) : undefined,
    };
  }

  #changes(env: Readonly<Environment>, base: Readonly<Environment>): (readonly [string, Kept<string>?])[] {
    const { own, hidden = [] } = partsOf(env);
    const changes: (readonly [string, Kept<string>?])[] = [];
    for (const name in own) if (own[name] !== base[name]) changes.push([name, this.value(own[name]!)]);
    for (const name in partsOf(base).own) if (!Object.hasOwn(own, name)) changes.push([name]);
    for (const name of hidden) if (!Object.hasOwn(own, name)) changes.push([name]);
    return changes;
  }
}

function endedRecord({ exitCode, endedBy }: Process): EndedRecord {
  return { exitCode, endedBy };
}
