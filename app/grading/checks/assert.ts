import { firstMismatch, show } from '../findings/values.ts';
import { partialSighting } from '../sightings/partial-sighting.ts';
import type { CheckType } from './check.ts';
import { contains, describe, matching, nameOf, observed } from './contains.ts';
import { normalized } from './objects.ts';

/** A partial object that must be contained in one found in the cluster. */
export const assert: CheckType<'assert'> = {
  kind: 'assert',
  async run(part, context) {
    const { found, near } = await matching(part, context);
    const seen = found.length === 0 && { seen: partialSighting(normalized(part), near) };
    if (context.wantsFindings && found.length === 0 && part.metadata?.name) {
      if (!near[0]) return { passed: false, expected: nameOf(part), observed: 'none', ...seen };
      const mismatch = firstMismatch(near[0], normalized(part), contains);
      const verb = Array.isArray(mismatch.wanted) ? 'includes' : 'is';
      const expected = `${mismatch.path.join('.')} of ${nameOf(part)} ${verb} ${show(mismatch.wanted)}`;
      return { passed: false, expected, observed: show(mismatch.found), ...seen };
    }
    return {
      passed: found.length > 0,
      expected: describe(part),
      observed: observed(part, found.length > 0 ? found : near),
      ...seen,
    };
  },
};
