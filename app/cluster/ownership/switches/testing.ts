import type { Switches } from '../capability.ts';

export const CONTROL_PLANE = 'node/control-plane';

/** Switches that are connected to nothing. */
export class FakeSwitches implements Switches {
  readonly #off = new Set<string>();
  switchedOff = (): string[] => [...this.#off];
  stopsApi = (ids: readonly string[]): boolean => ids.includes(CONTROL_PLANE);
  start = (id: string): void => void this.#off.delete(id);
  stop = (id: string): void => void this.#off.add(id);
  refresh = (): Promise<void> => Promise.resolve();
  settled = (): Promise<void> => Promise.resolve();
}
