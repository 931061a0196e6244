// Finds the fields that stay in the cluster however often a file is applied.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { asWritten } from './as-stored.ts';
import { dryRun } from './dry-run.ts';
import { isLeftOut, isMap, valueAt, type Difference } from './field-differences.ts';
import { isAutoscaled } from './live-objects.ts';
import { keyOf, namespaceOf, type Definition } from './read-manifests.ts';
import { remembered } from './remembered.ts';
import { lastApplied } from './writers.ts';

/** `kubectl replace` fails on these or drops their class, because the cluster fills fields in when it creates them. */
const IRREPLACEABLE = ['PersistentVolumeClaim', 'Ingress', 'Job', 'Pod'];

/** Of the differences, those about a field that the file leaves out and that `kubectl apply` would keep. */
export async function leftovers(
  found: readonly Difference[],
  { file, object }: Definition,
  live: KubeObject,
  context: CheckContext,
): Promise<Difference[]> {
  const candidates = found.filter(
    (difference) =>
      difference.inCluster !== undefined && isLeftOut(object, difference) && !isRemoved(difference, object, live),
  );
  if (candidates.length === 0) return [];
  const input = `${live.metadata.resourceVersion} ${JSON.stringify(object)}`;
  const answer = await remembered(context, `merge ${file} ${keyOf(object)}`, input, () =>
    tryToMerge(live, object, context),
  );
  const merged = 'stored' in answer ? answer.stored : undefined;
  return candidates.filter(({ path, inCluster }) => isKept(inCluster, valueAt(merged, path)));
}

/** Whether `kubectl replace` of a file with these definitions would work, and harm none of their objects. */
export async function isReplaceable(
  definitions: readonly Definition[],
  defaultNamespace: string,
  context: CheckContext,
): Promise<boolean> {
  for (const { object } of definitions) {
    if (IRREPLACEABLE.includes(object.kind) || object.metadata.resourceVersion) return false;
    // A replacement without `replicas` scales a workload down to one Pod.
    const metadata = { ...object.metadata, namespace: namespaceOf(object, defaultNamespace) };
    const lacksReplicas = valueAt(object, ['spec', 'replicas']) === undefined;
    if (lacksReplicas && (await isAutoscaled({ ...object, metadata }, context))) return false;
  }
  return true;
}

/** kubectl removes what the file had at the last apply and has no more, with all that is below it. */
function isRemoved({ path }: Difference, object: KubeObject, live: KubeObject): boolean {
  const firstMissing = path.findIndex((_, index) => valueAt(object, path.slice(0, index + 1)) === undefined);
  const dropped = firstMissing < 0 ? path : path.slice(0, firstMissing + 1);
  return valueAt(lastApplied(live), dropped) !== undefined;
}

/** kubectl has the server clear the rest of a Deployment's strategy, unless the file's is empty. */
function withRetainedKeys(manifest: Definition['object']): Definition['object'] {
  const spec = valueAt(manifest, ['spec']);
  const strategy = valueAt(spec, ['strategy']);
  if (manifest.kind !== 'Deployment' || !isMap(spec) || !isMap(strategy)) return manifest;
  const $retainKeys = Object.keys(strategy).filter((key) => strategy[key] !== null);
  if ($retainKeys.length === 0) return manifest;
  return { ...manifest, spec: { ...spec, strategy: { ...strategy, $retainKeys } } } as Definition['object'];
}

/** A map or a list may also hold what the comparison ignores. */
const isKept = (before: unknown, after: unknown): boolean =>
  typeof before === 'object' ? after !== undefined : before === after;

/** A dry run of an apply that removes nothing. Only the server knows which lists are merged, and which are replaced. */
export async function tryToMerge(
  live: KubeObject,
  object: Definition['object'],
  context: CheckContext,
): ReturnType<typeof dryRun> {
  const { namespace = '', managedFields = [] } = live.metadata;
  const isServerSide = managedFields.some(({ manager, operation }) => manager === 'kubectl' && operation === 'Apply');
  const written = asWritten(object, live);
  const patch = (type: string, body = written, query = ''): ReturnType<typeof dryRun> =>
    dryRun({ method: 'PATCH', body, namespace, contentType: `application/${type}`, query }, context);
  let answer = await (isServerSide
    ? patch('apply-patch+yaml', written, '&fieldManager=kubectl&force=true')
    : patch('strategic-merge-patch+json', withRetainedKeys(written)));
  // A custom resource takes no strategic patch.
  if ('code' in answer && answer.code === 415) answer = await patch('merge-patch+json');
  return answer;
}
