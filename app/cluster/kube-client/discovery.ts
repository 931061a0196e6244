import type { KubeClient, ResourceRef } from '../cluster.ts';
import { readAnswer } from './read-answer.ts';

/** One version of a resource that the cluster serves. */
export interface ServedResource extends ResourceRef {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly shortNames: readonly string[];
  readonly verbs: readonly string[];
}

interface DiscoveredResource {
  readonly resource: string;
  readonly responseKind?: { readonly kind: string };
  readonly scope: string;
  readonly shortNames?: readonly string[];
  readonly verbs?: readonly string[];
}

interface DiscoveredGroup {
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly { readonly version: string; readonly resources?: readonly DiscoveredResource[] }[];
}

/** A frozen API server accepts connections and never answers. */
const DISCOVERY_TIMEOUT_MS = 15_000;

const AGGREGATED_DISCOVERY = ['v2', 'v2beta1']
  .map((version) => `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`)
  .join(',');

/**
 * Every served resource, in kubectl's order of preference. The API server answers this itself: a request for one
 * group is passed on to its extension server, and waits 30 seconds if that server's node has just failed.
 */
export async function discoverResources(client: KubeClient): Promise<ServedResource[]> {
  const groups = await Promise.all(['/api', '/apis'].map((path) => readGroups(client, path)));
  return groups.flat().flatMap((group) => [...resourcesOf(group)]);
}

async function readGroups(client: KubeClient, path: string): Promise<readonly DiscoveredGroup[]> {
  const signal = AbortSignal.timeout(DISCOVERY_TIMEOUT_MS);
  const answer = await client.raw('GET', path, { headers: { accept: AGGREGATED_DISCOVERY }, signal });
  return (readAnswer(answer, 'GET', path) as { items?: DiscoveredGroup[] }).items ?? [];
}

function* resourcesOf({ metadata, versions = [] }: DiscoveredGroup): Iterable<ServedResource> {
  const group = metadata?.name ?? '';
  for (const { version, resources = [] } of versions) {
    const apiVersion = group ? `${group}/${version}` : version;
    for (const { resource, responseKind, scope, shortNames = [], verbs = [] } of resources) {
      const kind = responseKind?.kind;
      const namespaced = scope === 'Namespaced';
      if (kind) yield { group, version, resource, apiVersion, kind, namespaced, shortNames, verbs };
    }
  }
}
