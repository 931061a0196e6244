// What `systemctl show --timestamp=us+utc` says about a unit on a kind node.
import { parseTime } from '../base/clock/index.ts';

type Property = (name: string) => string | undefined;

/** A program that keeps exiting runs for a moment at each try. */
const SETTLES_MS = 3_000;

export function startOf(property: Property): number {
  const [, day, time] = property('ExecMainStartTimestamp')?.split(' ') ?? [];
  return parseTime(`${day}T${time}Z`);
}

/** True in every phase of a crash loop: while systemd waits, while it starts the program, and while that briefly runs. */
export function keepsRestarting(property: Property, nowSeconds: number): boolean {
  const state = property('SubState') ?? '';
  const isNew = (): boolean => nowSeconds * 1_000 - startOf(property) < SETTLES_MS;
  const isAnotherTry = state.startsWith('start') || (state === 'running' && isNew());
  return state.startsWith('auto-restart') || (isAnotherTry && Number(property('NRestarts')) > 1);
}
