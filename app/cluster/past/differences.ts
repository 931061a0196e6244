import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Difference } from '../../contracts/ipc/past.ts';

/** What follows from other objects, or tells of them: it goes along without being named. */
const FOLLOWS = new Set([
  'Event',
  'Lease',
  'Endpoints',
  'EndpointSlice',
  'ReplicaSet',
  'ControllerRevision',
  'ServiceAccount',
  'IPAddress',
  'CSINode',
  'VolumeAttachment',
  'PodMetrics',
  'APIService',
  'CertificateSigningRequest',
]);

/** What going back to `then` does to the objects that there are now. What somebody made by hand comes before Pods. */
export function differences(then: readonly KubeObject[], now: readonly KubeObject[]): Difference[] {
  const before = byPlace(then);
  const after = byPlace(now);
  const found: Difference[] = [];
  for (const [place, object] of before) {
    const current = after.get(place);
    if (!current) found.push(difference(object, 'comes back'));
    else if (current.metadata?.uid !== object.metadata?.uid || versionOf(current) !== versionOf(object))
      found.push(difference(object, 'as it was'));
  }
  for (const [place, object] of after) if (!before.has(place)) found.push(difference(object, 'goes'));
  return found.sort(
    (a, b) =>
      Number(a.kind === 'Pod') - Number(b.kind === 'Pod') ||
      a.kind.localeCompare(b.kind, 'en') ||
      a.name.localeCompare(b.name, 'en'),
  );
}

function byPlace(objects: readonly KubeObject[]): Map<string, KubeObject> {
  return new Map(
    objects
      .filter(({ kind }) => !FOLLOWS.has(kind!))
      .map((object) => [`${object.kind} ${object.metadata?.namespace ?? ''}/${object.metadata?.name}`, object]),
  );
}

/** Counts what was wished. Of what has no such count everything is a wish, except of Nodes, which report all the time. */
function versionOf({ kind, metadata }: KubeObject): unknown {
  return metadata?.generation ?? (kind === 'Node' || kind === 'Namespace' ? '' : metadata?.resourceVersion);
}

function difference({ kind, metadata }: KubeObject, change: Difference['change']): Difference {
  return {
    kind: kind!,
    ...(metadata?.namespace ? { namespace: metadata.namespace } : {}),
    name: metadata!.name!,
    change,
  };
}
