import { NotSimulatedError } from './not-simulated.ts';

/** A step is about ten nanoseconds of real work. */
const STEPS_PER_MS = 100_000;
/** The most that may be done without a pause, during which the API server cannot answer. */
const MAX_STEPS = 10_000_000;
/** Less than this is covered by the flat cost of a command. */
const FREE_STEPS = 2_000;

// Module state, because it describes the one JavaScript thread that all programs share.
let unbilledSteps = 0;
let currentRun: object | undefined;

/** Counts work done where no process is at hand. The next `Process.compute` pays for it, and so yields sooner. */
export function billSteps(steps: number): void {
  unbilledSteps += steps;
}

export function takeUnbilledMs(): number {
  const steps = unbilledSteps;
  unbilledSteps = 0;
  return steps > FREE_STEPS ? Math.min(steps, MAX_STEPS) / STEPS_PER_MS : 0;
}

/** For the simulator's own work. */
export function withoutBilling<T>(work: () => T): T {
  const before = unbilledSteps;
  try {
    return work();
  } finally {
    unbilledSteps = before;
  }
}

/** An identity that lasts until the running code reaches its next `await`. */
function synchronousRun(): object {
  if (!currentRun) void Promise.resolve().then(() => (currentRun = undefined));
  return (currentRun ??= {});
}

/** Bounds synchronous work, which can neither yield nor be killed. The budget is full again after an `await`. */
export class StepBudget {
  readonly #what: string;
  #run: object | undefined;
  #spent = 0;

  /** @param what the subject of "... is not simulated" */
  constructor(what: string) {
    this.#what = what;
  }

  spend(steps: number): void {
    const run = synchronousRun();
    this.#spent = run === this.#run ? this.#spent + steps : steps;
    this.#run = run;
    billSteps(steps);
    if (this.#spent <= MAX_STEPS) return;
    throw new NotSimulatedError('limit', this.#what, 'Use a smaller input.');
  }
}
