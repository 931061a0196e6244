import { componentsNamed } from '../../cluster/component-groups.ts';
import { code } from '../sightings/sighting.ts';
import type { CheckType } from './check.ts';

/** A part of the cluster runs, or is stopped. For what nobody can see through the API: that the API itself is gone. */
export const component: CheckType<'component'> = {
  kind: 'component',
  async run({ id, running }, { cluster }) {
    const ids = componentsNamed(id, cluster);
    const parts =
      cluster
        .capability('components')
        ?.list()
        .filter((candidate) => ids.includes(candidate.id)) ?? [];
    const part = parts.find((member) => member.running !== running) ?? parts[0];
    const word = (is: boolean): string => (is ? 'running' : 'stopped');
    return {
      passed: part?.running === running,
      expected: `${id} ${word(running)}`,
      observed: part ? `${part.id} ${word(part.running)}` : `no component named ${id}`,
      seen: {
        ...(part && { detail: `${code(part.id)} is ${word(part.running)}.`, about: id }),
        fallback: running ? 'Something in the cluster is still not running.' : 'It is still running.',
      },
    };
  },
};
