// Where a component of the control plane runs. A missing Pod alone proves nothing: its manifest may have been moved.
import { isIP } from 'node:net';
import type { ComponentReading } from '../../contracts/explain/architecture.ts';
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import type { ComponentName } from '../../contracts/lab/view.ts';
import { controlPlaneNodes, hasRole, nameOf, nodeWithHost, type Facts } from './facts.ts';
import { holdersOf, hostOf, leaseOf } from './leases.ts';
import { argumentsOf, CORE, hasCorePods, isStatic, podsOf } from './pods.ts';
import { isDisabledInK3s, K3S, runsK3s } from './products.ts';
import { nodesCalled } from './words.ts';
import { waitsFor } from './work.ts';

export type Placement = Pick<ComponentReading, 'place' | 'where' | 'program' | 'nodes'>;

export const somewhere = (where: string): Placement => ({ place: 'unknown', where });
export const NOT_VISIBLE = somewhere('Where it runs cannot be seen.');

export function inPods(pods: readonly Pod[]): Placement {
  const nodes = [...new Set(pods.flatMap(({ spec }) => spec?.nodeName ?? []))];
  if (nodes.length === 0) return { place: 'pod', where: 'It has a Pod, which has no node yet.' };
  const kind = pods.every(isStatic) ? 'a static Pod' : 'a Pod';
  return {
    place: 'pod',
    nodes,
    where: `It runs in ${kind} on ${nodes.length > 1 ? 'each of ' : ''}${nodesCalled(nodes)}.`,
  };
}

export const inK3s = (nodes: readonly string[]): Placement => ({
  place: 'node',
  program: K3S,
  nodes,
  where: `It is part of the k3s program on ${nodesCalled(nodes)}, so it needs no Pod.`,
});

export function placeInControlPlane(name: ComponentName, facts: Facts): Placement {
  const pods = podsOf(name, facts);
  if (pods.length > 0) return inPods(pods);
  const servers = k3sServersWith(name, facts);
  if (servers.length > 0) return inK3s(servers);
  if (!facts.nodes || !facts.pods) return NOT_VISIBLE;
  if (name === 'etcd') return placeOfDatabase(facts);

  const holders = holdersOf(name, facts);
  if (holders.length > 0) return placeOfHolders(name, holders, facts);
  const advertised = name === 'kube-apiserver' ? nodesAtApiAddresses(facts) : [];
  if (advertised.length > 0) return placeOfAdvertised(advertised, facts);
  if (!facts.leases) return somewhere('Orrery found no Pod of it, and the Lease that would show more cannot be seen.');
  const lease = leaseOf(name, facts);
  const isOutside = isControlPlaneOutside(facts);
  if (isOutside && name === 'kube-apiserver')
    return {
      place: 'outside',
      where: 'It runs outside your nodes, as in a managed cluster: no control plane node is listed.',
    };
  if (isOutside && lease)
    return { place: 'outside', where: 'It runs outside your nodes: it has a Lease, and Orrery found no Pod of it.' };
  if (lease) return somewhere('Orrery found no Pod of it, and its Lease does not show where it runs.');
  if (name === 'cloud-controller-manager') return placeOfUnseenCloud(facts);
  return somewhere(`Orrery found no Pod or Lease of it.${guessedPlace(isOutside, facts)}`);
}

function placeOfHolders(name: ComponentName, nodes: readonly string[], facts: Facts): Placement {
  const where = `It holds a Lease from ${nodesCalled(nodes)}, where Orrery found no Pod of it.`;
  // Among static Pods, a Lease may just have outlasted its Pod.
  if (hasCorePods(facts)) return somewhere(where);
  // Providers name these Pods as they like, and one on the host's network holds its Lease under the node's name.
  if (name === 'cloud-controller-manager') return { ...somewhere(`${where} Its Pod may have another name.`), nodes };
  return { place: 'node', nodes, where };
}

function placeOfAdvertised(nodes: readonly string[], facts: Facts): Placement {
  const where = `The Endpoints kubernetes give the address of ${nodesCalled(nodes)}, where Orrery found no Pod of it.`;
  // Among static Pods, it may have one under another name.
  return hasCorePods(facts) ? { ...somewhere(where), nodes } : { place: 'node', nodes, where };
}

/** The nodes whose address or name an API server gives as its own. Every machine has the loopback address. */
function nodesAtApiAddresses({ nodes = [], apiAddresses = [] }: Facts): string[] {
  const given = apiAddresses.filter((address) => !isLoopback(address));
  const namesOf = (node: Node): string[] => [
    nameOf(node),
    ...(node.status?.addresses ?? []).map(({ address }) => address),
  ];
  return nodes.filter((node) => namesOf(node).some((name) => given.includes(name))).map(nameOf);
}

function guessedPlace(isOutside: boolean, facts: Facts): string {
  if (isOutside) return ' It probably runs outside your nodes, beside the API server.';
  if (hasCorePods(facts)) return '';
  // A node's role label is no evidence: a virtual cluster lists the nodes of its host.
  if (nodesAtApiAddresses(facts).length > 0) return ' It probably runs beside the API server, outside any Pod.';
  return ' It may run outside your nodes, or on one of them outside any Pod.';
}

function isControlPlaneOutside(facts: Facts): boolean {
  if (controlPlaneNodes(facts).length > 0 || podsOf('kube-apiserver', facts).length > 0) return false;
  if (nodesAtApiAddresses(facts).length > 0) return false;
  const leases = CORE.flatMap((name) => leaseOf(name, facts) ?? []);
  return leases.length > 0 && !leases.some((lease) => nodeWithHost(hostOf(lease), facts));
}

function k3sServersWith(name: ComponentName, facts: Facts): string[] {
  const servers = name === 'etcd' ? facts.nodes?.filter((node) => hasRole(node, 'etcd')) : controlPlaneNodes(facts);
  return (servers ?? [])
    .filter((node) => runsK3s(node) && !isDisabledInK3s(name, node))
    .filter(({ spec }) => name !== 'cloud-controller-manager' || spec?.providerID?.startsWith(`${K3S}://`))
    .map(nameOf);
}

const isLoopback = (host: string): boolean => /^(127\.|::1$|localhost$)/.test(host);

function placeOfDatabase(facts: Facts): Placement {
  const { nodes = [] } = facts;
  if (nodes.some(runsK3s) && !isControlPlaneOutside(facts))
    return somewhere('No node has the etcd role. k3s then uses SQLite, unless it was given an external database.');
  if (isControlPlaneOutside(facts) && !nodes.some((node) => hasRole(node, 'etcd')))
    return {
      place: 'outside',
      where: 'It is outside your nodes, with the API server. A provider may use another database in its place.',
    };
  const flags = podsOf('kube-apiserver', facts).flatMap(argumentsOf);
  const servers = flags.filter((flag) => flag.startsWith('--etcd-servers=')).join();
  const hosts = [...servers.matchAll(/\/\/\[?([^,\]]+)\]?:\d+/g)].map(([, host = '']) => host);
  const own = nodes.flatMap(({ status }) => status?.addresses ?? []).map(({ address }) => address);
  // A name could lead to any machine.
  const isForeign = (host: string): boolean => isIP(host) > 0 && !isLoopback(host) && !own.includes(host);
  if (hosts.length > 0 && hosts.every(isForeign))
    return {
      place: 'outside',
      where: 'It runs outside your nodes: the API server’s --etcd-servers names none of them.',
    };
  // A proxy could listen there, or a Pod under another name.
  if (hosts.length > 0 && hosts.every((host) => isLoopback(host) || own.includes(host)))
    return somewhere(
      'Orrery found no Pod of it. The API server’s --etcd-servers names your own nodes, so it probably runs there.',
    );
  return somewhere('Orrery found no Pod of it, and the API does not show where it runs.');
}

function placeOfUnseenCloud(facts: Facts): Placement {
  const { nodes = [], hasAllPods } = facts;
  // kind sets one without any cloud.
  if (nodes.some(({ spec }) => spec?.providerID))
    return somewhere('There may be none. The nodes have a provider’s ID, but that does not prove that one runs.');
  if (waitsFor('cloud-controller-manager', facts))
    return somewhere('A node’s taint shows that it waits for one, but Orrery found no Pod or Lease of one.');
  if (!hasAllPods || nodes.length === 0)
    return somewhere('There may be none: Orrery found no Pod or Lease of one in kube-system.');
  return { place: 'absent', where: 'This cluster has none. No node has a cloud provider’s ID.' };
}
