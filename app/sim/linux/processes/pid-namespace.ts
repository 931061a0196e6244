import type { Process } from './process.ts';

/**
 * Processes that see each other: those of a container, of a Pod that shares its namespace, or of the whole machine, which
 * sees all others too, under numbers of its own. models pid_namespaces(7)
 */
export class PidNamespace {
  readonly processes = new Map<number, Process>();
  /** Of processes that have a namespace of their own below this one. */
  #numbers: Map<Process, number> | undefined;
  readonly #parent: PidNamespace | undefined;
  #last = 0;

  constructor(parent?: PidNamespace) {
    this.#parent = parent;
  }

  get lastPid(): number {
    return this.#last;
  }

  /** Takes a new process in and gives it its number. @param earlier the one that it had, which it gets if that is free */
  add(process: Process, earlier?: number): number {
    this.#parent?.add(process);
    const pid = earlier === undefined || this.processes.has(earlier) ? this.#last + 1 : earlier;
    this.#last = Math.max(this.#last, pid);
    this.processes.set(pid, process);
    if (process.world.pids !== this) (this.#numbers ??= new Map()).set(process, pid);
    return pid;
  }

  /** Numbers of processes that came and went too fast to be seen. */
  skip(count: number): void {
    this.#last += count;
  }

  remove(process: Process): void {
    this.#parent?.remove(process);
    this.processes.delete(this.pidOf(process));
    this.#numbers?.delete(process);
  }

  /** The number of a process here; 0 when it cannot be seen from here. */
  pidOf(process: Process | undefined): number {
    if (!process) return 0;
    return process.world.pids === this ? process.pid : (this.#numbers?.get(process) ?? 0);
  }

  /** The number of its parent here: an orphan's is 1. */
  parentPidOf({ parent }: Process): number {
    return parent ? (parent.ended ? 1 : this.pidOf(parent)) : 0;
  }
}
