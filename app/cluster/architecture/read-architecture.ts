import type { Architecture, ComponentReading, StateReading } from '../../contracts/explain/architecture.ts';
import { COMPONENT_NAMES, type ComponentName } from '../../contracts/lab/view.ts';
import { healthState, readControlPlane } from './control-plane.ts';
import { controlPlaneNodes, hasRole, nameOf, type Facts } from './facts.ts';
import { readKubelet, readProxy, readRuntime } from './node-components.ts';
import { COMMANDS, unknown } from './words.ts';

/** Where each of the eight components runs, and whether it works, as far as these facts show. */
export function readArchitecture(facts: Facts): Architecture {
  const { outage } = facts;
  const components = COMPONENT_NAMES.map((name) => readComponent(name, facts));
  const wasNeverListed = (outage ?? facts.isOutdated) && facts.hasAllPods === undefined;
  const hidden = wasNeverListed ? undefined : hiddenIn(facts);
  const common = { roles: rolesIn(components, facts), hidden };
  if (outage) {
    const unread = components.map((one) =>
      inState(one, unknown(outage, wasNeverListed ? COMMANDS.connection : one.command)),
    );
    return { ...common, components: unread, outage };
  }
  // Without its database, the API server answers from its cache, and nobody can renew a Lease.
  if (facts.isOutdated || healthState('etcd', facts)?.state === 'failing') {
    const outdated = unknown('The API server returns no current objects.', COMMANDS.health);
    return { ...common, components: components.map((one) => inState(one, outdated, healthState(one.name, facts))) };
  }
  return { ...common, components };
}

/** Its instances keep their places. A health check does not say which of several it is about. */
function inState(component: ComponentReading, unread: StateReading, checked = unread): ComponentReading {
  const nodes = Object.keys(component.onNodes ?? {});
  const instances = nodes.map((node) => [node, nodes.length > 1 ? unread : checked] as const);
  return { ...component, ...checked, isNormal: undefined, onNodes: component.onNodes && Object.fromEntries(instances) };
}

/**
 * A node has a role by its label, or because the API server or etcd was found on it.
 * The map draws the control plane inside a node with that role, so the label counts only once an API server was found on a node.
 */
function rolesIn(components: readonly ComponentReading[], facts: Facts): Architecture['roles'] {
  const hostsOf = (name: ComponentName): readonly string[] => components.find((one) => one.name === name)?.nodes ?? [];
  const members = [...(facts.nodes ?? []).filter((node) => hasRole(node, 'etcd')).map(nameOf), ...hostsOf('etcd')];
  const servers = hostsOf('kube-apiserver');
  const planes = servers.length > 0 ? [...controlPlaneNodes(facts).map(nameOf), ...servers] : [];
  return {
    ...Object.fromEntries(members.map((node) => [node, 'etcd'] as const)),
    ...Object.fromEntries(planes.map((node) => [node, 'control-plane'] as const)),
  };
}

function readComponent(name: ComponentName, facts: Facts): ComponentReading {
  if (name === 'kubelet') return { name, ...readKubelet(facts) };
  if (name === 'container-runtime') return { name, ...readRuntime(facts) };
  if (name === 'kube-proxy') return { name, ...readProxy(facts) };
  return readControlPlane(name, facts);
}

function hiddenIn({ nodes, pods, hasAllPods, leases, nodeLeases }: Facts): string | undefined {
  const hidden = [
    !nodes && 'Nodes',
    !leases && (nodeLeases ? 'the Leases of kube-system' : 'Leases'),
    leases && !nodeLeases && 'the nodes’ Leases',
    !hasAllPods && `the Pods of ${pods ? 'all namespaces' : 'kube-system'}`,
  ].filter((words) => typeof words === 'string');
  if (hidden.length === 0) return undefined;
  const listed = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(hidden);
  return `You may not list ${listed}, so Orrery cannot tell what they would show.`;
}
