// Finds the fields that stay in the cluster however often a file is applied.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { asWritten } from './as-stored.ts';
import { dryRun } from './dry-run.ts';
import { isLeftOut, valueAt, type Difference } from './field-differences.ts';
import { keyOf, type Definition } from './read-manifests.ts';
import { remembered } from './remembered.ts';

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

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
  const merged = await remembered(context, `merge ${file} ${keyOf(object)}`, input, () =>
    mergedInto(live, object, context),
  );
  return candidates.filter(({ path, inCluster }) => isKept(inCluster, valueAt(merged, path)));
}

/** kubectl removes what the file had at the last apply, and the rest of a strategy that the file names. */
function isRemoved({ path }: Difference, object: KubeObject, live: KubeObject): boolean {
  const isInStrategy = path.length === 3 && path[1] === 'strategy';
  if (isInStrategy && valueAt(object, path.slice(0, 2))) return true;
  try {
    return valueAt(JSON.parse(live.metadata.annotations?.[LAST_APPLIED] ?? '{}'), path) !== undefined;
  } catch {
    return false;
  }
}

/** A map or a list may also hold what the comparison ignores. */
const isKept = (before: unknown, after: unknown): boolean =>
  typeof before === 'object' ? after !== undefined : before === after;

/** Only the server knows which lists are merged, and which are replaced as a whole. */
async function mergedInto(
  live: KubeObject,
  object: Definition['object'],
  context: CheckContext,
): Promise<KubeObject | undefined> {
  const { namespace = '', managedFields = [] } = live.metadata;
  const isServerSide = managedFields.some(({ manager, operation }) => manager === 'kubectl' && operation === 'Apply');
  const patch = (type: string, query = ''): ReturnType<typeof dryRun> => {
    const body = asWritten(object, live);
    return dryRun({ method: 'PATCH', body, namespace, contentType: `application/${type}`, query }, context);
  };
  let answer = await (isServerSide
    ? patch('apply-patch+yaml', '&fieldManager=kubectl&force=true')
    : patch('strategic-merge-patch+json'));
  // A custom resource takes no strategic patch.
  if ('code' in answer && answer.code === 415) answer = await patch('merge-patch+json');
  return 'stored' in answer ? answer.stored : undefined;
}
