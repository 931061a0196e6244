import type { Process } from './process.ts';

/** The end of a wait that outlasts the simulator: after reopening, only the rest of it is left. */
export class Deadline {
  readonly durationMs: number;
  /** What is left when it begins to run. */
  readonly restMs: number;
  /** On the cluster's clock. Undefined until it runs. */
  endsAt: number | undefined;

  constructor(durationMs: number, restMs = durationMs) {
    this.durationMs = Math.ceil(durationMs) || 0;
    this.restMs = Math.ceil(restMs) || 0;
  }

  /** @returns the milliseconds that are left */
  run({ world }: Process): number {
    const now = world.clock.now();
    this.endsAt ??= now + this.restMs;
    world.noteProgress?.();
    return Math.max(0, this.endsAt - now);
  }
}
