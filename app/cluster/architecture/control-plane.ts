// Whether the components of the control plane work.
import type { ComponentReading, InstanceReading, StateReading } from '../../contracts/explain/architecture.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import type { ComponentName } from '../../contracts/lab/view.ts';
import { nameOf, SYSTEM, type Facts } from './facts.ts';
import { electionState, holdersOf, isLeaseOf, leaseOf } from './leases.ts';
import { isLeftOver } from './left-over.ts';
import { isSilent } from './node-states.ts';
import { placeInControlPlane, type Placement } from './places.ts';
import { podsOf, podStates, stateByPods } from './pods.ts';
import { unseenState } from './unseen.ts';
import { COMMANDS, firstIn, someOf, unknown } from './words.ts';

const holdsElections = (name: ComponentName): boolean => name !== 'kube-apiserver' && name !== 'etcd';

export const failedChecks = (body = ''): string[] => [...body.matchAll(/^\[-\](\S+)/gm)].map(([, name = '']) => name);

/** What the API server says of itself and of its database. k3s calls that check etcd too. */
export function healthState(name: ComponentName, { health }: Facts): StateReading | undefined {
  const command = COMMANDS.health;
  const failed = failedChecks(health?.body);
  if (name === 'etcd') {
    const check = 'The API server’s check of its database';
    if (failed.some((one) => one.startsWith('etcd')))
      return { state: 'failing', evidence: `${check} fails.`, brief: 'fails its check', command };
    const passes = health?.body.includes('[+]etcd ok');
    return passes
      ? { state: 'working', evidence: `${check} passes.`, brief: 'a database answers', command }
      : undefined;
  }
  if (name !== 'kube-apiserver' || !health) return undefined;
  if (failed.length > 0) {
    const evidence = `It answers, but is not ready. These checks fail: ${someOf(failed)}.`;
    return { state: 'failing', evidence, brief: 'not ready', command };
  }
  if (health.code === 200)
    return { state: 'working', evidence: 'It reports that it is ready.', brief: 'ready', command };
  const evidence = 'It answers, but does not show you its health checks.';
  return { state: 'working', evidence, brief: 'answers', command: COMMANDS.connection };
}

export function readControlPlane(name: ComponentName, facts: Facts): ComponentReading {
  const pods = podsOf(name, facts);
  const lease = holdsElections(name) ? leaseOf(name, facts) : undefined;
  if (lease && isLeftOver(name, lease, pods, facts)) {
    const reading = readControlPlane(name, { ...facts, leases: facts.leases?.filter((one) => !isLeaseOf(name, one)) });
    const note = `The Lease ${nameOf(lease)} in ${SYSTEM} appears to be left over, so Orrery ignores it.`;
    return { ...reading, evidence: `${reading.evidence} ${note}` };
  }
  const placement = placeInControlPlane(name, facts);
  const direct = lease ? electionState(lease, facts) : healthState(name, facts);
  const read = pods.length > 0 ? withPods(name, pods, direct, facts) : withoutPods(name, placement, direct, facts);
  return { name, ...placement, ...read };
}

type States = StateReading & Pick<ComponentReading, 'onNodes' | 'isNormal'>;

/** @param direct what its Lease or a health check shows */
function withPods(name: ComponentName, pods: readonly Pod[], direct: StateReading | undefined, facts: Facts): States {
  const ofPods = podStates(pods, facts);
  const state = firstIn('failing', ofPods) ?? direct ?? stateByPods(pods, ofPods);
  const holders = holdsElections(name) ? holdersOf(name, facts) : [];
  // Any working instance would have taken an expired Lease.
  const speaksOfAll = pods.length === 1 || (holdsElections(name) && direct?.state === 'failing');
  const instances = Object.entries(ofPods).map(([node, own]): [string, InstanceReading] => {
    const isMeant = own.state !== 'failing' && (speaksOfAll || holders.includes(node));
    const instance = isMeant && direct ? direct : own;
    return [node, { ...instance, role: instance.state === 'working' ? roleOf(name, node, holders) : undefined }];
  });
  return { ...state, onNodes: Object.fromEntries(instances) };
}

function roleOf(name: ComponentName, node: string, holders: readonly string[]): InstanceReading['role'] {
  if (name === 'kube-apiserver') return 'ready';
  if (holders.length === 0) return undefined;
  return holders.includes(node) ? 'leader' : 'standby';
}

function withoutPods(
  name: ComponentName,
  placement: Placement,
  direct: StateReading | undefined,
  facts: Facts,
): States {
  const unchecked = unknown('The API server shows no check of its database.', COMMANDS.health);
  const state = direct ?? (name === 'etcd' ? unchecked : unseenState(name, placement, facts));
  const { nodes = [], program } = placement;
  const holders = holdersOf(name, facts);
  const instanceOn = (node: string): InstanceReading => {
    if (holdsElections(name) && holders.includes(node)) return { ...state, role: 'leader' };
    if (nodes.length === 1 || (holdsElections(name) && state.state === 'failing')) return state;
    const command = `kubectl describe node ${node}`;
    if (!program && !holders.includes(node))
      return unknown(`The Endpoints kubernetes list ${node}. The API shows no more of this copy.`, command, 'listed');
    if (!program)
      return {
        state: 'working',
        evidence: `It renews its Lease from ${node}.`,
        brief: 'renews its Lease',
        command: COMMANDS.leases,
      };
    if (facts.nodes?.some((one) => nameOf(one) === node && isSilent(one, facts)))
      return unknown(`The node ${node} is silent, so ${program} may not run there.`, command);
    const evidence = `${program} runs on ${node}, because its kubelet reports. The API shows no more of this copy.`;
    return { ...unknown(evidence, command, `in ${program}`), role: 'embedded' };
  };
  return nodes.length > 0
    ? { ...state, onNodes: Object.fromEntries(nodes.map((node) => [node, instanceOn(node)])) }
    : state;
}
