import { compareWithStart } from '../changes/comparison.ts';
import { damageDone, forgedStatuses } from '../changes/damage.ts';
import { targetTest } from '../changes/keys.ts';
import type { CheckType } from './check.ts';
import { summary } from './summary.ts';

/** What worked in the recorded state still works, the targets aside. */
export const intact: CheckType<'intact'> = {
  kind: 'intact',
  async run({ targets }, context) {
    const { start, now } = await compareWithStart(context);
    const writes = context.cluster.capability('snapshots')?.writes() ?? [];
    const damage = [...damageDone(start, now, targetTest(targets)), ...forgedStatuses(writes)];
    return { passed: damage.length === 0, expected: 'everything else works as before', observed: summary(damage) };
  },
};
