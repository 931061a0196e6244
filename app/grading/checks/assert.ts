import type { KubeObject } from '../../contracts/k8s/index.ts';
import { firstMismatch, show } from '../findings/values.ts';
import { mismatchSighting, missingSighting } from '../sightings/object-sightings.ts';
import type { Sighting } from '../sightings/sighting.ts';
import type { CheckType } from './check.ts';
import { contains, describe, matching, nameOf, observed, type PartialObject } from './contains.ts';
import { normalized } from './objects.ts';

function sightingOf(part: PartialObject, [nearest]: readonly KubeObject[]): Sighting {
  const { kind, metadata } = part;
  // Without a name, the nearest object would be a guess.
  if (!nearest || !metadata?.name) return missingSighting({ kind, ...metadata });
  const { path, found } = firstMismatch(nearest, normalized(part), contains);
  return mismatchSighting(kind, nearest, path.join('.'), found);
}

/** A partial object that must be contained in one found in the cluster. */
export const assert: CheckType<'assert'> = {
  kind: 'assert',
  async run(part, context) {
    const { found, near } = await matching(part, context);
    if (context.wantsFindings && found.length === 0 && part.metadata?.name) {
      if (!near[0]) return { passed: false, expected: nameOf(part), observed: 'none' };
      const mismatch = firstMismatch(near[0], normalized(part), contains);
      const verb = Array.isArray(mismatch.wanted) ? 'includes' : 'is';
      const expected = `${mismatch.path.join('.')} of ${nameOf(part)} ${verb} ${show(mismatch.wanted)}`;
      return { passed: false, expected, observed: show(mismatch.found) };
    }
    return {
      passed: found.length > 0,
      expected: describe(part),
      observed: observed(part, found.length > 0 ? found : near),
      ...(found.length === 0 && { seen: sightingOf(part, near) }),
    };
  },
};
