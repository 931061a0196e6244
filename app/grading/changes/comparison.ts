import type { CheckContext } from '../checks/check.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { currentState, fileEntry, startingState, type State } from './state.ts';

export interface Comparison {
  readonly start: State;
  readonly now: State;
}

const stateOfRound = new WeakMap<object, Promise<State>>();

const stateOfFiles = (texts: readonly [string, string][]): State =>
  Object.fromEntries(texts.map(([name, text]) => [`File ${name}`, fileEntry(name, text)]));

/**
 * The recorded state and the present one, which is read once in a round of checks.
 * @param given the texts that files in the learner's folder began with
 */
export async function compareWithStart(
  context: CheckContext,
  given: Readonly<Record<string, string>> = {},
): Promise<Comparison> {
  const start = startingState(context.cluster);
  const round = context.lists ?? {};
  const now = stateOfRound.get(round) ?? currentState(context);
  stateOfRound.set(round, now);
  const kept = Object.keys(given).flatMap((name) => readLearnerFiles(context, name));
  return {
    start: { ...start, ...stateOfFiles(Object.entries(given)) },
    now: { ...(await now), ...stateOfFiles(kept) },
  };
}
