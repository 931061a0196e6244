// The objects in the cluster that a step expects to find in the learner's files.
import { OrreryError } from '../../base/errors/index.ts';
import type { HorizontalPodAutoscaler, KubeObject, StatefulSet, Stored } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { listObjects } from '../checks/objects.ts';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob'];
/** By kind, what the name of a field that refers to such an object contains. */
const REFERRING_FIELDS: Readonly<Record<string, RegExp>> = { ConfigMap: /configMap/i, Secret: /secret/i };
/** Each look at a kind that is not served repeats the discovery of all kinds. */
const UNSERVED_FOR_MS = 30_000;

/** Those that are not being deleted. Undefined if the cluster does not serve the kind, or not in that version. */
export async function liveObjects(
  query: Parameters<typeof listObjects>[0],
  context: CheckContext,
): Promise<KubeObject[] | undefined> {
  const key = `unserved ${query.apiVersion} ${query.kind}`;
  if (context.now < ((context.memory.get(key) as number | undefined) ?? -Infinity)) return undefined;
  try {
    return (await listObjects(query, context)).filter(({ metadata }) => !metadata.deletionTimestamp);
  } catch (error) {
    // Some kinds, such as Binding, can only be created.
    if (error instanceof OrreryError && error.code === 'http-405') return [];
    if (!(error instanceof OrreryError) || error.code !== 'unknown-kind') throw error;
    context.memory.set(key, context.now + UNSERVED_FOR_MS);
    return undefined;
  }
}

/** The names that `KIND/*` stands for: not what the cluster made itself, nor a ConfigMap or Secret that nothing uses. */
export async function namesNeedingManifest(kind: string, namespace: string, context: CheckContext): Promise<string[]> {
  const list = async (one: string): Promise<KubeObject[]> =>
    (await liveObjects({ kind: one, namespace }, context)) ?? [];
  const names = (await list(kind))
    .filter(({ metadata }) => !metadata.ownerReferences?.length)
    .map(({ metadata }) => metadata.name);
  if (kind === 'Service') return names.filter((name) => name !== 'kubernetes' || namespace !== 'default');
  if (kind === 'PersistentVolumeClaim') {
    const prefixes = ((await list('StatefulSet')) as Stored<StatefulSet>[]).flatMap(({ metadata, spec }) =>
      (spec?.volumeClaimTemplates ?? []).map((template) => `${template.metadata?.name}-${metadata.name}-`),
    );
    return names.filter((name) => !prefixes.some((prefix) => name.startsWith(prefix)));
  }
  const field = REFERRING_FIELDS[kind];
  if (!field) return names;
  const users = (await Promise.all([...WORKLOADS, 'Ingress'].map(list))).flat() as { spec?: unknown }[];
  const used = users.flatMap(({ spec }) => namesUnder(field, spec));
  return names.filter((name) => used.includes(name));
}

function namesUnder(field: RegExp, value: unknown, isUnder = false): string[] {
  if (typeof value === 'string') return isUnder ? [value] : [];
  return Object.entries(value ?? {}).flatMap(([key, inner]) => namesUnder(field, inner, isUnder || field.test(key)));
}

export async function isAutoscaled({ kind, metadata }: KubeObject, context: CheckContext): Promise<boolean> {
  const autoscalers = await liveObjects({ kind: 'HorizontalPodAutoscaler', namespace: metadata.namespace }, context);
  return ((autoscalers ?? []) as Stored<HorizontalPodAutoscaler>[]).some(
    ({ spec }) => spec?.scaleTargetRef.kind === kind && spec?.scaleTargetRef.name === metadata.name,
  );
}
