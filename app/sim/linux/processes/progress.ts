// Reopening a cluster, going back and copying it bring each process of a container back. A shell goes on from its position. Any
// other program is called again, and skips what its progress says is done.
import { Deadline } from './deadline.ts';
import type { ContainerWorld, Process } from './process.ts';
import type { Signal } from './signals.ts';

export interface Alarm {
  readonly signal: Signal;
  readonly deadline: Deadline;
}

/** A child that was running when the simulator stopped. It goes on when its parent asks for it again. */
export interface WaitingChild {
  readonly process: Process;
  goOn(world: ContainerWorld): void;
}

/** How far a process has come. All of it is stored in the timeline. */
export class Progress {
  readonly #process: Process;
  /** What it was spawned as. Undefined for a part of another program, such as a worker, which that program makes again. */
  spawnedAs: readonly string[] | undefined;
  /** The arguments of the program that runs now. `argv` may have become a title. */
  command: readonly string[] | undefined;
  /** This program was running when the simulator stopped. */
  isResumed = false;
  hasPrinted = false;
  /** The shell that runs in it, whose class this layer does not know. */
  shell: object | undefined;
  deadline: Deadline | undefined;
  alarms: readonly Alarm[] | undefined;
  waitingChildren: WaitingChild[] | undefined;
  #state: (() => unknown) | undefined;
  /** In this instant it prints again what it printed when it started. */
  #repeatsAt: number | undefined;

  constructor(process: Process) {
    this.#process = process;
  }

  /** What the program has stored with {@link save}, also before the simulator stopped. */
  state<State>(): State | undefined {
    return this.#state?.() as State | undefined;
  }

  /** @param state small plain data that does not change afterwards. Much data belongs in `keepMemory`. */
  save(state: unknown): void {
    this.saveLater(state === undefined ? undefined : () => state);
  }

  /** For a state that is costly to make. It is asked for whenever the container's processes are stored. */
  saveLater(currentState: (() => unknown) | undefined): void {
    this.#state = currentState;
    this.#process.world.noteProgress?.();
  }

  /** Another program begins in this process. */
  begin(command: readonly string[]): void {
    this.spawnedAs ??= command;
    this.command = command;
    this.isResumed = false;
    this.hasPrinted = false;
    this.shell = undefined;
    this.deadline = undefined;
    this.#repeatsAt = undefined;
    this.save(undefined);
    this.#keepInput();
  }

  /** The same program is about to be called again. */
  resume(): void {
    const process = this.#process;
    // What a filter prints comes of its new input.
    const isFilter = process.stdin.keepReadWhile !== undefined;
    if (this.hasPrinted && !isFilter && !this.shell) this.#repeatsAt = process.world.clock.now();
    if (!this.shell) this.#keepInput();
    for (const alarm of this.alarms ?? []) this.#arm(alarm);
  }

  /** Call before printing. @returns false if this was printed before the simulator stopped */
  mayPrint(): boolean {
    const { world } = this.#process;
    if (!this.hasPrinted) world.noteProgress?.();
    this.hasPrinted = true;
    return this.#repeatsAt === undefined || this.#repeatsAt !== world.clock.now();
  }

  /** The milliseconds that are left of the program's one long wait, which begins at the first call. */
  restOf(milliseconds: number): number {
    // What it prints after this wait is new, even if nothing is left of it.
    this.#repeatsAt = undefined;
    return (this.deadline ??= new Deadline(milliseconds)).run(this.#process);
  }

  /** Sends the process a signal later, whichever program runs in it by then. */
  setAlarm(milliseconds: number, signal: Signal): void {
    const alarm = { signal, deadline: new Deadline(milliseconds) };
    this.alarms = [...(this.alarms ?? []), alarm];
    this.#arm(alarm);
  }

  /** The child that was spawned with these arguments before the simulator stopped, if it still waits. */
  takeWaitingChild(argv: readonly string[], world: ContainerWorld): Process | undefined {
    const isSame = ({ process }: WaitingChild): boolean => process.progress.spawnedAs?.join('\0') === argv.join('\0');
    const child = this.waitingChildren?.find(isSame);
    if (!child) return undefined;
    this.waitingChildren = this.waitingChildren?.filter((other) => other !== child);
    child.goOn(world);
    return child.process;
  }

  #arm(alarm: Alarm): void {
    const process = this.#process;
    const timer = process.world.clock.schedule(alarm.deadline.run(process), () => {
      this.alarms = this.alarms?.filter((other) => other !== alarm);
      process.world.noteProgress?.();
      process.kill(alarm.signal, false);
    });
    void process.exited.then(() => timer.dispose());
  }

  /** A program that has only read so far, as `sort` has, gets the same input when it is called again. */
  #keepInput(): void {
    const process = this.#process;
    process.stdin.keepReadWhile?.(() => !process.ended && !this.hasPrinted && !this.shell && this.#state === undefined);
  }
}
