import type { Check } from '../../contracts/lab/index.ts';
import type { CheckType } from './check.ts';
import { fillExpressions } from './expression.ts';

/** The learner has tried it out. The grader leaves out the requests from before the step's work was done. */
export const requested: CheckType<'requested'> = {
  kind: 'requested',
  async run({ to = [], from, reads = [] }, context) {
    const all = context.requests ?? [];
    // A real cluster's audit log may be off, and leaves out some reads. There, the learner is trusted.
    const isTrusted = reads.length > 0 && context.cluster.provider !== 'sim';
    if (isTrusted || all.some(({ resource }) => resource && reads.includes(resource)))
      return { passed: true, expected: '', observed: '' };
    const sent = all.filter(({ node, resource }) => !resource && (from === undefined || node === from));
    for (const written of sent.length > 0 ? to : []) {
      // An expression may give a list of hosts.
      const wanted = (await fillExpressions(written, context)).split(',');
      const passed = sent.some(({ host }) => wanted.some((one) => host === one || host.startsWith(`${one}.`)));
      if (passed) return { passed, expected: '', observed: '' };
    }
    const seen = { fallback: 'Orrery has seen no such request from you since the other checks passed.' };
    return { passed: false, expected: '', observed: '', seen };
  },
};

/** For grading the work alone, where nobody watches the experiment. */
export function withoutRequests<Goal extends { readonly checks: readonly Check[] }>(goal: Goal): Goal {
  return { ...goal, checks: goal.checks.filter((check) => !check.requested) };
}
