import { componentsNamed } from '../../cluster/component-groups.ts';
import { nodeOfAgent } from '../../shared/diagram/parts.ts';
import { awaitsEtcd } from '../../shared/map/switched-off.ts';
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

const word = (isRunning: boolean): string => (isRunning ? 'running' : 'stopped');

const withVerb = (parts: readonly PartView[]): string =>
  `${listed(parts.map(({ id }) => code(id)))} ${parts.length > 1 ? 'are' : 'is'}`;

/** @param parts all run, or none does */
const stateOf = (parts: readonly PartView[]): string => `${withVerb(parts)} ${word(parts[0]!.running)}`;

/** A component that was started and cannot run is not "stopped": starting it again would not help. */
function whyNotRunning(parts: readonly PartView[], all: readonly PartView[]): string | undefined {
  if (!parts.every(({ isCrashing }) => isCrashing)) return undefined;
  const lacksEtcd = parts.some((part) => awaitsEtcd(part, all));
  const keeps = parts.length > 1 ? 'keep' : 'keeps';
  return `${withVerb(parts)} switched on, but ${lacksEtcd ? 'cannot serve without etcd' : `${keeps} exiting`}.`;
}

/** A part of the cluster runs, or is stopped. For what nobody can see through the API: that the API itself is gone. */
export const component: CheckType<'component'> = {
  kind: 'component',
  async run({ id, running }, { cluster, memory }) {
    const ids = componentsNamed(id, cluster);
    const all = cluster.capability('components')?.list() ?? [];
    const parts = all.filter((candidate) => ids.includes(candidate.id));
    const part = parts.find((member) => member.running !== running) ?? parts[0];
    const wrong = parts.filter((member) => member.running !== running);
    const switched = switchedSinceFirstRun(all, memory).filter(
      (one) => one.running === running && !ids.includes(one.id),
    );
    const instead = switched.length > 0 && switched.length <= MOST_NAMED ? ` ${stateOf(switched)} now.` : '';
    return {
      passed: part?.running === running,
      expected: `${id} ${word(running)}`,
      observed: part ? `${part.id} ${word(part.running)}` : `no component named ${id}`,
      seen: {
        ...(wrong.length > 0 && { detail: whyNotRunning(wrong, all) ?? `${stateOf(wrong)}.${instead}`, about: id }),
        fallback: running ? 'Something in the cluster is still not running.' : 'It is still running.',
      },
    };
  },
};
