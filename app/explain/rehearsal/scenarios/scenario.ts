import type { ScenarioResult } from '../../../contracts/explain/rehearsal.ts';
import type { Cause } from '../cures.ts';
import type { Trial } from '../trial.ts';

/** How the operation itself ended. A failed request overrules it. */
export interface Ending extends Cause {
  readonly verdict: ScenarioResult['verdict'];
  /** For an operation that failed: `blocked`. */
  readonly headline?: string;
  /** Stands before the cause of failed requests, which may not say what was played. */
  readonly occasion?: string;
  /** Requests that were sent before this time are counted, and may fail. */
  readonly forgivenUntil?: number;
}

/** To add one, list it in `index.ts`. */
export interface Scenario {
  readonly title: string;
  /** It is played once for each of these nodes or zones, and the worst result counts. */
  readonly places?: (trial: Trial) => readonly string[];
  /** What it leaves out. */
  readonly assumptions?: (trial: Trial) => readonly string[];
  /** It is played only when it is asked for by its id. */
  readonly isOptional?: boolean;
  play(trial: Trial, place: string): Promise<Ending>;
}
