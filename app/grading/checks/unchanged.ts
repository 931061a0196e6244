import { forbiddenChanges, forgedStatuses } from '../changes/forbidden-changes.ts';
import { currentState, fileEntry, startingState, type State } from '../changes/state.ts';
import { readLearnerFiles } from '../learner-files.ts';
import type { CheckType } from './check.ts';
import { summary } from './summary.ts';

const stateOf = (texts: readonly [string, string][]): State =>
  Object.fromEntries(texts.map(([name, text]) => [`File ${name}`, fileEntry(name, text)]));

/** "Change nothing else": the state differs from the recorded one only where that is allowed. */
export const unchanged: CheckType<'unchanged'> = {
  kind: 'unchanged',
  async run({ except, files: given, mentioned }, context) {
    const { cluster } = context;
    const kept = Object.keys(given).flatMap((name) => readLearnerFiles(context, name));
    const changes = forbiddenChanges(
      { ...startingState(cluster), ...stateOf(Object.entries(given)) },
      { ...(await currentState(context)), ...stateOf(kept) },
      except,
      mentioned,
    );
    changes.push(...forgedStatuses(cluster.capability('snapshots')?.writes() ?? []));
    return {
      passed: changes.length === 0,
      expected: 'no other changes',
      observed: summary(changes) || 'none',
    };
  },
};
