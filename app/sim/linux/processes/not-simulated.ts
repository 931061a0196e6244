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

/** Reports a limit to the cluster. @returns the message for the program to print */
export function reportNotSimulated({ world }: Process, notice: NotSimulated): string {
  world.machine.controls?.notSimulated.report({ ...notice, ...(world.pod ? { pod: world.pod } : {}) });
  return notSimulatedMessage(notice);
}

/** The JavaScript engine's own limits on stack depth and sizes are limits of the simulator. Other errors pass through. */
export function asLimit(error: unknown): unknown {
  const isEngineLimit = error instanceof RangeError && /call stack|Invalid \w+ length|BigInt size/.test(error.message);
  return isEngineLimit ? new NotSimulatedError('limit', 'input this large or this deeply nested') : error;
}
