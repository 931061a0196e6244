// Reopening a cluster, going back and copying it call each running program again. For the cluster that is no restart, so a
// program gets back what it held in memory.
import type { Process } from './process.ts';

/** What a process held when the simulator stopped: a state, and the changes after it, oldest first. */
export interface EarlierMemory<State, Change> {
  readonly state: State;
  readonly changes: readonly Change[];
}

/** States and changes are stored as JSON, which is made at once, so the program may go on changing them. */
export interface KeptMemory<State, Change = never> {
  /** Undefined after a real start, when a program has only its files. */
  readonly earlier: EarlierMemory<State, Change> | undefined;
  /** Stores the whole state. */
  saveState(): void;
  /**
   * Stores one change, at a cost that does not grow with the state. Call it right after the change is complete, because now and
   * then the whole state is stored in its place.
   */
  saveChange(change: Change): void;
}

/** The memory of one container's processes. */
export interface ContainerMemory {
  open<State, Change>(process: Process, name: string, currentState: () => State): KeptMemory<State, Change>;
}

const NOT_KEPT: KeptMemory<never, never> = { earlier: undefined, saveState() {}, saveChange() {} };

/**
 * Makes a program's data part of the timeline, until its process ends.
 *
 * @param name tells it from the container's other programs, as `memcached:11211` does
 */
export function keepMemory<State, Change = never>(
  process: Process,
  name: string,
  currentState: () => State,
): KeptMemory<State, Change> {
  return process.world.memory?.open(process, name, currentState) ?? (NOT_KEPT as KeptMemory<State, Change>);
}

/** A small value that is stored whole whenever it is set. `initial` is not stored, so it must be the same at each start. */
export function keptValue<T>(process: Process, name: string, initial: T): { value: T } {
  let value = initial;
  const memory = keepMemory(process, name, () => ({ value }));
  if (memory.earlier) value = memory.earlier.state.value;
  return {
    get value() {
      return value;
    },
    set value(next) {
      value = next;
      memory.saveState();
    },
  };
}
