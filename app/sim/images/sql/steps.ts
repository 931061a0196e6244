import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';

/** About a second, which is enough to read the largest table that a database may hold. */
const MOST_STEPS = 100_000_000;

/** The work of one statement, which cannot yield: the API server waits until it has ended. */
export class Steps {
  #spent = 0;

  spend(steps: number): void {
    billSteps(steps);
    this.#spent += steps;
    if (this.#spent <= MOST_STEPS) return;
    const remedy = 'It changed nothing. Use fewer rows, or join them by equal columns.';
    throw new NotSimulatedError('limit', 'a SQL statement that takes this much work', remedy);
  }
}
