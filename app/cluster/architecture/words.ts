import type { StateReading } from '../../contracts/explain/architecture.ts';
import { SYSTEM, type Facts } from './facts.ts';

const MOST_NAMES = 3;

export const COMMANDS = {
  health: 'kubectl get --raw "/readyz?verbose"',
  nodes: 'kubectl get nodes -o wide',
  nodeLeases: 'kubectl get leases -n kube-node-lease -o "custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime"',
  leases: 'kubectl get leases -n kube-system',
  providerIds: 'kubectl get nodes -o "custom-columns=NAME:.metadata.name,PROVIDER-ID:.spec.providerID"',
  mayListNodes: 'kubectl auth can-i list nodes -A',
  mayListPods: 'kubectl auth can-i list pods -n kube-system',
  mayListLeases: 'kubectl auth can-i list leases -n kube-system',
  connection: 'kubectl version',
} as const;

/** Lists where Orrery looked for a Pod. It picks a list that has entries, since an empty one shows nothing. */
export function searchCommand({ pods = [], hasAllPods, nodes = [] }: Facts): string {
  if (pods.some(({ metadata }) => metadata?.namespace === SYSTEM)) return `kubectl get pods -n ${SYSTEM} -o wide`;
  if (hasAllPods && pods.length > 0) return 'kubectl get pods -A -o wide';
  return nodes.length > 0 ? COMMANDS.nodes : COMMANDS.health;
}

/** `a, b, c and 4 more` */
export function someOf(names: readonly string[]): string {
  const rest = names.length - MOST_NAMES;
  const shown = rest > 0 ? [...names.slice(0, MOST_NAMES), `${rest} more`] : names;
  return new Intl.ListFormat('en-GB').format(shown);
}

export const nodesCalled = (names: readonly string[]): string =>
  names.length === 1 ? `the node ${names[0]}` : `${names.length} nodes`;

export const unknown = (evidence: string, command: string, brief = 'state unknown'): StateReading => ({
  state: 'unknown',
  evidence,
  brief,
  command,
});

/** The first instance in this state, with the names of the other nodes that have one. */
export function firstIn(
  state: StateReading['state'],
  onNodes: Readonly<Record<string, StateReading>>,
): StateReading | undefined {
  const [first, ...others] = Object.entries(onNodes).filter(([, instance]) => instance.state === state);
  if (!first || others.length === 0) return first?.[1];
  const also = state === 'unknown' ? 'Its state is also unknown' : `It is also ${state}`;
  return { ...first[1], evidence: `${first[1].evidence} ${also} on ${someOf(others.map(([node]) => node))}.` };
}
