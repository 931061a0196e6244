import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import type { Process } from './process.ts';

/** Ends the program that throws it: {@link Process.run} states the limit on stderr. */
export class NotSimulatedError extends Error {
  readonly notice: NotSimulated;

  constructor(kind: NotSimulated['kind'], what: string, remedy?: string) {
    const notice = { kind, what, ...(remedy === undefined ? {} : { remedy }) };
    super(notSimulatedMessage(notice));
    this.notice = notice;
  }
}

const limited = new WeakSet<Process>();

/** Notes that the result of this process, and so of those that started it, is not what a real one would give. */
export function markLimitMet(process: Process): void {
  for (let one: Process | undefined = process; one; one = one.parent) limited.add(one);
}

export const hasMetLimit = (process: Process): boolean => limited.has(process);

/** Reports a limit to the cluster. @returns the message for the program to print */
export function reportNotSimulated(process: Process, notice: NotSimulated): string {
  const { world } = process;
  markLimitMet(process);
  if (notice.kind === 'directive') world.appRecord?.ignoreSetting(notice.what);
  world.machine.controls?.notSimulated.report({ ...notice, ...(world.pod ? { pod: world.pod } : {}) });
  return notSimulatedMessage(notice);
}

/** The JavaScript engine's own limits on stack depth and sizes are limits of the simulator. Other errors pass through. */
export function asLimit(error: unknown): unknown {
  const isEngineLimit = error instanceof RangeError && /call stack|Invalid \w+ length|BigInt size/.test(error.message);
  return isEngineLimit ? new NotSimulatedError('limit', 'input this large or this deeply nested') : error;
}
