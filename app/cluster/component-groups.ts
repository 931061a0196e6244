// Names that stand for several components, in `lab component` and in a chapter's actions and checks.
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

/** `kubelet` means that of every worker, and `control-plane` all of its components. Any other name means itself. */
export function componentsNamed(name: string, cluster: Pick<Cluster, 'capability'>): string[] {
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
