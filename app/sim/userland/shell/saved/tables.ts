// Processes and shells share streams and refer to each other, so their records name those by their numbers in tables.
import type { Deadline } from '../../../linux/processes/deadline.ts';
import type { Input, Output, Process } from '../../../linux/processes/process.ts';

/** A small value stands in its record. A large one is stored once, by itself, however often the record changes. */
export type Kept<T> = T | { readonly $: number };

export interface Saver {
  /** @param value plain data that never changes */
  value<T>(value: T): Kept<T>;
  stream(stream: Input | Output): number;
  deadline(deadline: Deadline): number;
  /** Undefined for one that is not stored. */
  process(process: Process): number | undefined;
}

export interface Restorer {
  value<T>(kept: Kept<T>): T;
  /** @param user the process that has it open */
  stream<Stream extends Input | Output>(number: number, user: Process): Stream;
  deadline(number: number): Deadline;
  process(number: number): Process;
}

/** Records leave out what is empty, because a script's is made again after each of its rounds. */
export const unlessEmpty = <T>(items: readonly T[]): readonly T[] | undefined => (items.length > 0 ? items : undefined);
