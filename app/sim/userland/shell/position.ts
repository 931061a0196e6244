// A shell is a chain of calls that wait for each other, and such a chain cannot be stored. So each call notes in a frame what it
// has finished. To go on, the shell makes the same calls again, and each skips what its frame has.
import type { Deadline } from '../../linux/processes/deadline.ts';
import type { Process } from '../../linux/processes/process.ts';
import type { Descriptor } from './descriptors.ts';
import type { Shell } from './interpreter.ts';
import type { Command } from './parser.ts';
import type { Captured, ShellPipe } from './pipes.ts';

/** Frames are stored, so changing what a field or `at` means changes the cluster's format. */
export interface Frame {
  /** The part that runs: an item, a branch, a round or a phase. */
  at: number;
  /** The test or pattern of that part has passed. */
  isInBody?: boolean | undefined;
  /** The command has run, and only its process substitutions still do. */
  isOver?: boolean;
  isTrap?: boolean;
  status?: number | undefined;
  /** When a timed pipeline began. */
  since?: number;
  /** The script of a trap, a sourced file or a typed line. */
  text?: string | undefined;
  /** Expanded. */
  words?: readonly string[];
  assignments?: readonly (readonly [name: string, value: string])[];
  /** The values that those assignments hide while a function or a built-in runs. */
  hidden?: readonly (readonly [name: string, value: string | null])[];
  /** What the substitutions and calculations gave in an expansion that is under way. */
  results?: string[] | undefined;
  /** How many redirections are in place. */
  redirected?: number;
  outerDescriptors?: Map<number, Descriptor>;
  /** The `>(script)` whose end it waits for. */
  readers?: readonly Descriptor[];
  /** Of the function that runs, which may have been defined again since. */
  body?: Command;
  outerParameters?: string[];
  /** One that has ended leaves its status. */
  subshells?: (Shell | number | null)[];
  pipes?: readonly ShellPipe[];
  captured?: Captured;
  child?: Process;
  deadline?: Deadline;
}

/** Where a shell stands in its script. */
export class Position {
  /** Outermost first. Those beyond the depth were restored, and have not been entered again yet. */
  readonly frames: Frame[] = [];
  readonly #process: Process;
  /** For each frame, how many of its results the expansion has passed. */
  readonly #passed: number[] = [];
  #depth = 0;

  constructor(process: Process) {
    this.#process = process;
  }

  get current(): Frame {
    return this.frames[this.#depth - 1]!;
  }

  /** The frame that the next call enters again. Undefined when the shell is doing something new. */
  get restored(): Frame | undefined {
    return this.frames[this.#depth];
  }

  enter(): Frame {
    this.#process.world.noteProgress?.();
    this.#passed[this.#depth] = 0;
    return (this.frames[this.#depth++] ??= { at: 0 });
  }

  leave(): void {
    this.#process.world.noteProgress?.();
    this.frames.length = --this.#depth;
  }

  /** Runs a call in a frame of its own. */
  async within<T>(call: (frame: Frame) => Promise<T>): Promise<T> {
    const frame = this.enter();
    try {
      return await call(frame);
    } finally {
      this.leave();
    }
  }

  /** What this part of an expansion gave before the simulator stopped. If there is nothing, run it and {@link note} that. */
  recall(): string | undefined {
    return this.current.results?.[this.#passed[this.#depth - 1]!++];
  }

  note(result: string): string {
    this.#passed[this.#depth - 1] = (this.current.results ??= []).push(result);
    return result;
  }

  /** The expansion is whole, and whoever asked for it keeps what it gave. */
  endExpansion(): void {
    if (this.current.results) this.current.results = undefined;
    this.#passed[this.#depth - 1] = 0;
  }
}

/**
 * When a container starts or is brought back, the components write in the same turn of the clock. A position that is stored then
 * may fall between a command's effect and the note that it has finished, so a script must first wait for a turn of its own.
 */
export function isInFirstInstant({ world }: Process): boolean {
  return world.appRecord !== undefined && !world.repeatedStart && world.clock.now() === world.startedAt;
}
