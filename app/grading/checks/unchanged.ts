import { compareWithStart } from '../changes/comparison.ts';
import { describeDifferences, differences, type Difference } from '../changes/differences.ts';
import { matcherOf } from '../changes/keys.ts';
import type { CheckType } from './check.ts';
import { summary } from './summary.ts';

/** For a statement's "Do not change X": it is as the recorded state has it, notes and restarts aside. */
export const unchanged: CheckType<'unchanged'> = {
  kind: 'unchanged',
  async run({ only, fields, except, files }, context) {
    const { start, now } = await compareWithStart(context, files);
    const [isKept, isExcepted] = [matcherOf(only ?? ['*']), matcherOf(Object.keys(except))];
    // Deleting an object changes its uid.
    const isJudged = ({ key, path = 'uid', isNote }: Difference): boolean =>
      key in start &&
      isKept(key) &&
      !isExcepted(key) &&
      !isNote &&
      (!fields || path.split('.').some((name) => fields.includes(name)));
    const changes = describeDifferences(differences(start, now).filter(isJudged));
    return { passed: changes.length === 0, expected: 'no such change', observed: summary(changes) || 'none' };
  },
};
