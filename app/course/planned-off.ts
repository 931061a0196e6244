// What a chapter itself has off during a step, so that a failed check does not blame it or give it away.
import type { Cluster } from '../cluster/cluster.ts';
import { componentsNamed } from '../cluster/component-groups.ts';
import type { Chapter, Step } from '../contracts/lab/index.ts';
import { namedAsOff } from '../grading/faults/switch-back-on.ts';
import { switchesAfter } from './intended-outages.ts';
import { hidesDetails } from '../grading/scene.ts';

/**
 * @param injected the ids of the faults that are in the cluster
 * @returns a test for a component's id, or `node/NAME`
 */
export function offByPlan(
  chapter: Pick<Chapter, 'setup' | 'steps' | 'faults'>,
  step: Step,
  injected: readonly string[],
  cluster: Pick<Cluster, 'capability'>,
): (part: string) => boolean {
  return (part) => {
    const earlier = chapter.steps.slice(0, Math.max(0, chapter.steps.indexOf(step)));
    const faults = chapter.faults.filter(({ id }) => injected.includes(id)).flatMap(({ inject }) => inject);
    const [kind = '', node = ''] = part.split('/');
    const zone = cluster
      .capability('machines')
      ?.list()
      .find(({ name }) => name === node)?.zone;
    const isIt = (sort: string, name: string): boolean =>
      sort === 'node'
        ? [node, `node/${node}`, `zone/${zone}`].includes(name)
        : componentsNamed(name, cluster).some((id) => id === part || id.startsWith(`${part}/`));

    // A script on a node, or a changed object, can stop what no switch names.
    const scripts = [...faults, ...(step.setup ?? []), ...(hidesDetails(step) ? chapter.setup : [])];
    const isScripted = scripts.some(({ 'node.run': script }) => script?.node.startsWith(node || 'control-plane'));
    if (isScripted || (kind === 'kube-proxy' && faults.some(({ patch, apply }) => patch ?? apply))) return true;

    // Switching it, either way, is this step's subject.
    const { components, machines } = namedAsOff([step.setup, faults, step.checks, step.constraints]);
    const checked = step.checks.flatMap(({ component }) => component?.id ?? []);
    if ([...components, ...checked].some((name) => isIt('component', name))) return true;
    const powered = step.checks.flatMap(({ machine }) => machine?.name ?? []);
    if ([...machines, ...powered].some((name) => isIt('node', name))) return true;
    const isNamedIn = (subject: string): boolean => isIt(...(subject.split(' ') as [string, string]));
    if ([...switchesAfter([], [step], cluster).keys()].some(isNamedIn)) return true;
    return [...switchesAfter(chapter.setup, earlier, cluster)].some(([subject, isOff]) => isOff && isNamedIn(subject));
  };
}
