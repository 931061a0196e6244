import type { NotSimulated } from '../contracts/explain/not-simulated.ts';

/** The wording for stderr, Warning headers, events and logs. */
export function notSimulatedMessage({ what, remedy = 'Run this on a kind cluster.' }: NotSimulated): string {
  return `${what} is not simulated. ${remedy}`;
}
