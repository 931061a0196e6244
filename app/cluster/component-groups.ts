// Names that stand for several components, in `lab component` and in a chapter's actions and checks.
import { closestOrLonger } from '../base/text/similar.ts';
import { COMPONENT_LABELS, kindOf } from '../shared/diagram/parts.ts';
import type { Cluster } from './cluster.ts';

const NODE_COMPONENTS = ['kubelet', 'container-runtime', 'kube-proxy'];
/** The API server comes first, because its outage is the one that a learner notices. */
const CONTROL_PLANE = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
];

/** Together, these stand for all eight components. */
export const COMPONENT_GROUPS = ['control-plane', 'container-runtime', 'kubelet', 'kube-proxy'];

export const meansEverything = (typed: string): boolean => /^(-{0,2}all|-a|everything|cluster|\*)$/i.test(typed);

/** The component or group that an unknown name most likely means. @param ids of the cluster's components */
export function nearestComponent(typed: string, ids: readonly string[]): string | undefined {
  const known = [...new Set([...COMPONENT_GROUPS, ...ids.map(kindOf), ...ids])];
  const labels = [...COMPONENT_LABELS].filter(([, name]) => known.includes(name)).map(([label]) => label);
  const meant = known.find((name) => name === `kube-${typed}`) ?? closestOrLonger(typed, [...known, ...labels]);
  return meant && (COMPONENT_LABELS.get(meant) ?? meant);
}

/** The names in the words of a command. A label of two words, such as `API server`, needs no quotes. */
export function namesIn(words: readonly string[]): string[] {
  const names: string[] = [];
  for (const word of words) {
    const label = `${names.at(-1)} ${kindOf(word)}`.toLowerCase();
    if (COMPONENT_LABELS.has(label)) names.push(`${names.pop()!} ${word}`);
    else names.push(word);
  }
  return names;
}

/** `runtime/worker-1`, as the map labels it, is `container-runtime/worker-1`. */
function ownNameOf(typed: string): string {
  const [label = '', ...place] = typed.split('/');
  return [COMPONENT_LABELS.get(label.toLowerCase()) ?? label, ...place].join('/');
}

/** `kubelet` means that of every worker, and `control-plane` all of its components. Any other name means one. */
export function componentsNamed(typed: string, cluster: Pick<Cluster, 'capability'>): string[] {
  const name = ownNameOf(typed);
  const members = membersOf(name, cluster);
  const known = members.length > 0 ? (cluster.capability('components')?.list() ?? []) : [];
  const found = members.filter((member) => known.some(({ id }) => id === member));
  return found.length > 0 ? found : [name];
}

function membersOf(name: string, cluster: Pick<Cluster, 'capability'>): readonly string[] {
  if (name === 'control-plane') return CONTROL_PLANE;
  if (!NODE_COMPONENTS.includes(name)) return [];
  const workers =
    cluster
      .capability('machines')
      ?.list()
      .filter(({ role }) => role === 'worker') ?? [];
  // A machine without power has no switches to press.
  return workers.filter(({ hasPower }) => hasPower).map((worker) => `${name}/${worker.name}`);
}
