import { unwantedSighting } from '../sightings/object-sightings.ts';
import { unwantedField } from '../sightings/partial-sighting.ts';
import type { CheckType } from './check.ts';
import { describe, matching, nameOf, observed } from './contains.ts';

/** No object found may contain this one. */
export const absent: CheckType<'absent'> = {
  kind: 'absent',
  async run(part, context) {
    const { found } = await matching(part, context);
    const mustNotExist = describe(part) === nameOf(part);
    const [first] = found;
    const isLeaving = first?.metadata.deletionTimestamp !== undefined;
    const detail = first && !mustNotExist && !isLeaving ? unwantedField(part, first) : undefined;
    return {
      passed: found.length === 0,
      expected: `no ${describe(part)}`,
      observed: found.length === 0 ? 'none' : observed(part, found),
      ...(first && { seen: { ...unwantedSighting(part.kind, first, mustNotExist), ...(detail && { detail }) } }),
    };
  },
};
