// What follows for a whole control plane from the state of its nodes.
import type { NetworkCut, PartView } from '../contracts/ipc/map.ts';
import { isCut, OUTSIDE } from '../shared/network-cuts.ts';
import { CONTROL_PLANE_PODS } from './static-pods.ts';

export const LOAD_BALANCER = 'api-load-balancer';

const isMajority = (some: readonly unknown[], all: readonly unknown[]): boolean => some.length > all.length / 2;

/**
 * The nodes whose API server can answer this computer. Each uses only the etcd member on its own node.
 *
 * @param off ids of components, and `node/NAME`
 */
export function servingNodes(nodes: readonly string[], off: readonly string[], cuts: readonly NetworkCut[]): string[] {
  if (off.includes(LOAD_BALANCER)) return [];
  const runs = (component: string, node: string): boolean =>
    ![component, `${component}/${node}`, `node/${node}`].some((id) => off.includes(id));
  const members = nodes.filter((node) => runs('etcd', node));
  const reachedFrom = (node: string): string[] => members.filter((peer) => !isCut(cuts, node, peer));
  return members.filter(
    (node) => runs('kube-apiserver', node) && !isCut(cuts, node, OUTSIDE) && isMajority(reachedFrom(node), nodes),
  );
}

export const instancesOf = (group: string, parts: readonly PartView[]): PartView[] =>
  CONTROL_PLANE_PODS.includes(group) ? parts.filter(({ id }) => id.startsWith(`${group}/`)) : [];

/** An entry under the bare name of each component that has instances. It runs while it can do its work. */
export function groupsOf(parts: readonly PartView[]): PartView[] {
  return CONTROL_PLANE_PODS.flatMap((id) => {
    const all = instancesOf(id, parts);
    if (all.length === 0) return [];
    const running = all.filter((one) => one.running);
    const now = `${running.length} of ${all.length} running`;
    if (id !== 'etcd' || running.length === 0) return { id, running: running.length > 0, now };
    const hasQuorum = isMajority(running, all) && running.some(({ role }) => role !== 'alone');
    return { id, running: hasQuorum, now: hasQuorum ? now : `no quorum: ${now}` };
  });
}
