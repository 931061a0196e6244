import type { KubeClient } from '../../cluster/cluster.ts';
import { discoverResources, type ServedResource } from '../../cluster/kube-client/discovery.ts';

/** A kind that the cluster serves, in its preferred version. */
export interface ServedKind extends Omit<ServedResource, 'verbs'> {
  readonly canWatch: boolean;
}

/** Every served kind, in kubectl's order of preference: the core group first. */
export async function discoverKinds(client: KubeClient): Promise<ServedKind[]> {
  const kinds = new Map<string, ServedKind>();
  for (const { verbs, ...served } of await discoverResources(client)) {
    const key = `${served.resource}.${served.group}`;
    if (verbs.includes('get') && !kinds.has(key)) kinds.set(key, { ...served, canWatch: verbs.includes('watch') });
  }
  return [...kinds.values()];
}

/** `apps/v1` is in the group `apps`; `v1` is in the core group, whose name is empty. */
export function groupOf(apiVersion: string): string {
  return apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
}

/** Finds a kind by any name that kubectl accepts: `deploy`, `Deployment`, `deployments.apps`, `deployment.v1.apps`. */
export function findKind(kinds: readonly ServedKind[], typed: string): ServedKind | undefined {
  const [name = '', ...rest] = typed.toLowerCase().split('.');
  const suffix = rest.join('.');
  const inGroup = kinds.filter(({ group, version }) => group.startsWith(suffix) || suffix === `${version}.${group}`);
  return (
    inGroup.find(({ kind, resource }) => name === resource || name === kind.toLowerCase()) ??
    inGroup.find(({ shortNames }) => shortNames.includes(name))
  );
}
