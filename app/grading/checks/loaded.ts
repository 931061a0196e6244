import { ifReadable } from '../../contracts/inspection/node-facts.ts';
import { code } from '../sightings/sighting.ts';
import type { CheckType } from './check.ts';

/** A setting is in effect. Its file cannot show that, because the program reads it only when it starts. */
export const loaded: CheckType<'loaded'> = {
  kind: 'loaded',
  async run({ node, by, setting, is }, { cluster }) {
    const setup = ifReadable(await cluster.capability('nodeFacts')?.setup(node));
    const file = setup?.[by].files.find(({ role }) => role === 'config');
    const value = ifReadable(file?.loaded)?.[setting];
    const seen = {
      symptom: 'The running program has not loaded that value.',
      ...(value && { detail: `The ${by} on ${code(node)} runs with ${code(`${setting}: ${value}`)}.` }),
    };
    return {
      passed: value === is,
      seen,
      expected: `${setting} is ${is}`,
      observed: value ?? 'no such setting is loaded',
    };
  },
};
