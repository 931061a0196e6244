// What the learner has switched off, apart from the chapter, can be in the way of a step's set-up.
import type { Cluster } from '../../cluster/cluster.ts';
import { componentsNamed } from '../../cluster/component-groups.ts';
import type { Notice, PartView } from '../../contracts/ipc/index.ts';
import type { Action, CheckSpecs } from '../../contracts/lab/index.ts';

interface Names {
  readonly components: string[];
  readonly machines: string[];
}

/** What the actions and checks anywhere in a part of a chapter switch off, or expect to be off. */
export function namedAsOff(value: unknown, names: Names = { components: [], machines: [] }): Names {
  if (typeof value !== 'object' || value === null) return names;
  const { component, machine, ...action } = value as Action & Partial<Pick<CheckSpecs, 'component' | 'machine'>>;
  if (action['component.stop']) names.components.push(action['component.stop']);
  if (component?.running === false) names.components.push(component.id);
  if (action['node.stop']) names.machines.push(action['node.stop']);
  if (machine?.power === 'off') names.machines.push(machine.name);
  for (const child of Object.values(value)) namedAsOff(child, names);
  return names;
}

async function powerOn(cluster: Cluster, kept: readonly string[]): Promise<string[]> {
  const machines = cluster.capability('machines');
  const names = (machines?.list() ?? [])
    .filter(({ hasPower }) => !hasPower)
    .filter(({ name, zone }) => ![name, `node/${name}`, `zone/${zone}`].some((target) => kept.includes(target)))
    .map(({ name }) => name);
  if (names.length > 0) await machines?.setPower(names, true);
  return names;
}

export function isSwitchedOff(part: PartView, cluster: Cluster): boolean {
  if (part.running || part.isNodeOff || part.isCrashing || part.lacksCri || part.absence) return false;
  return !cluster.capability('diagnostics')?.endedWithContainer(part.id);
}

async function startComponents(cluster: Cluster, kept: readonly string[]): Promise<string[]> {
  const components = cluster.capability('components');
  const keptIds = kept.flatMap((name) => componentsNamed(name, cluster));
  const overlaps = (id: string, other: string): boolean =>
    `${id}/`.startsWith(`${other}/`) || other.startsWith(`${id}/`);
  const ids = (components?.list() ?? [])
    .filter((part) => isSwitchedOff(part, cluster) && !keptIds.some((other) => overlaps(part.id, other)))
    .map(({ id }) => id);
  // A kubelet needs its runtime, and the control plane needs that node's kubelet.
  const rank = (id: string): number => ['etcd', 'kubelet', 'container-runtime'].indexOf(id.split('/')[0]!);
  for (const id of ids.toSorted((a, b) => rank(b) - rank(a))) {
    components?.start(id);
    await components?.settled?.();
  }
  return ids;
}

/**
 * Switches on the nodes and components that are off.
 * @param intended steps, faults and actions. What they name as off stays off
 * @returns what to tell the learner, or undefined if nothing was switched
 */
export async function switchBackOn(cluster: Cluster, intended: readonly unknown[]): Promise<Notice | undefined> {
  const kept = namedAsOff(intended);
  const names = [...(await powerOn(cluster, kept.machines)), ...(await startComponents(cluster, kept.components))];
  if (names.length === 0) return undefined;
  return {
    id: 'switched-back-on',
    severity: 'info',
    title: 'Orrery started what was switched off',
    message: `To prepare this step, it first started ${names.join(', ')}.`,
    isAboutObjects: true,
  };
}
