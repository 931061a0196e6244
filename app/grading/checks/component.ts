import { componentsNamed } from '../../cluster/component-groups.ts';
import { nodeOfAgent } from '../../shared/diagram/parts.ts';
import type { PartView } from '../../contracts/ipc/index.ts';
import { code, listed } from '../sightings/sighting.ts';
import type { CheckContext, CheckType } from './check.ts';

const MOST_NAMED = 4;

/** Whole components and the nodes' agents. A controller or an instance only follows its component. */
function switchedSinceFirstRun(parts: readonly PartView[], memory: CheckContext['memory']): PartView[] {
  if (!memory.has('first')) memory.set('first', new Map(parts.map(({ id, running }) => [id, running])));
  const first = memory.get('first') as ReadonlyMap<string, boolean>;
  return parts.filter(({ id, running }) => first.get(id) === !running && (!id.includes('/') || nodeOfAgent(id)));
}

/** A part of the cluster runs, or is stopped. For what nobody can see through the API: that the API itself is gone. */
export const component: CheckType<'component'> = {
  kind: 'component',
  async run({ id, running }, { cluster, memory }) {
    const ids = componentsNamed(id, cluster);
    const all = cluster.capability('components')?.list() ?? [];
    const parts = all.filter((candidate) => ids.includes(candidate.id));
    const part = parts.find((member) => member.running !== running) ?? parts[0];
    const word = (is: boolean): string => (is ? 'running' : 'stopped');
    const wrong = parts.filter((member) => member.running !== running);
    const switched = switchedSinceFirstRun(all, memory).filter(
      (one) => one.running === running && !ids.includes(one.id),
    );
    const state = (some: readonly PartView[], is: boolean): string =>
      `${listed(some.map((one) => code(one.id)))} ${some.length > 1 ? 'are' : 'is'} ${word(is)}`;
    const instead = switched.length > 0 && switched.length <= MOST_NAMED ? ` ${state(switched, running)} now.` : '';
    return {
      passed: part?.running === running,
      expected: `${id} ${word(running)}`,
      observed: part ? `${part.id} ${word(part.running)}` : `no component named ${id}`,
      seen: {
        ...(wrong.length > 0 && { detail: `${state(wrong, !running)}.${instead}`, about: id }),
        fallback: running ? 'Something in the cluster is still not running.' : 'It is still running.',
      },
    };
  },
};
