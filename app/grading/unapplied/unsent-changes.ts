// What a manifest says that the API server has not been sent, and whether it would take it.
import { isDeepStrictEqual } from 'node:util';
import type { KubeObject, Secret } from '../../contracts/k8s/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { normalized } from '../checks/objects.ts';
import { asWritten, authored, storedForm } from '../manifests/as-stored.ts';
import { dryRun, REFUSALS } from '../manifests/dry-run.ts';
import { differences, valueAt, type Difference } from '../manifests/field-differences.ts';
import { tryToMerge } from '../manifests/leftovers.ts';
import { keyOf, type Definition } from '../manifests/read-manifests.ts';
import { remembered } from '../manifests/remembered.ts';
import { lastApplied, wasPatched } from '../manifests/writers.ts';

type Answer = Awaited<ReturnType<typeof dryRun>>;
export type Refusal = Extract<Answer, { code: number }>;

/** Admission refuses with 403, and validation with one of the others. */
const isRefusal = (answer: Answer): answer is Refusal => 'code' in answer && [403, ...REFUSALS].includes(answer.code);

/** The fields that an author decides, spelled as the API server stores them where that needs no request. */
export function comparable(object: KubeObject): unknown {
  const { stringData = {}, ...rest } = normalized(object) as KubeObject & Pick<Secret, 'data' | 'stringData'>;
  const encoded = Object.entries(stringData).map(([key, text]) => [key, Buffer.from(String(text)).toString('base64')]);
  const data = encoded.length > 0 && { data: { ...rest.data, ...Object.fromEntries(encoded) } as object };
  // A kind can be served in several versions.
  return { ...authored({ ...rest, ...data }), apiVersion: undefined };
}

/** It was saved from `kubectl get`, and that part of the object has not changed since. */
function isCurrentExport({ metadata }: KubeObject, live: KubeObject, [part]: Difference['path']): boolean {
  const version = part !== 'spec' || live.metadata.generation === undefined ? 'resourceVersion' : 'generation';
  return metadata[version] !== undefined && metadata[version] === live.metadata[version];
}

export interface Divergence {
  /** The file has changed there since it was applied, or was never applied. */
  readonly unsent: readonly Difference[];
  /** A later command or a fault set these fields, and an apply would set them back. */
  readonly overwritten: readonly Difference[];
  /** The unsent changes are fields that were removed from the file, and that an apply would keep. */
  readonly isKept?: boolean;
}

export function divergenceOf(manifest: KubeObject, live: KubeObject): Divergence {
  const record = lastApplied(live);
  const sent = record && comparable(record);
  const { uid, resourceVersion } = manifest.metadata;
  // A copy from `kubectl get` that has itself been applied is a manifest like any other.
  const wasSent = uid === record?.metadata.uid && resourceVersion === record?.metadata.resourceVersion;
  const isExport = (uid ?? resourceVersion) !== undefined && !wasSent;
  const isUnsent = ({ path, inFile }: Difference): boolean => {
    // kubectl's record has an empty map of annotations, which the file never had.
    if (inFile === undefined)
      return (
        (!isExport || isCurrentExport(manifest, live, path)) && differences(undefined, valueAt(sent, path)).length > 0
      );
    if (isCurrentExport(manifest, live, path)) return true;
    if (sent && differences(inFile, valueAt(sent, path)).length === 0) return false;
    return (sent !== undefined && !isExport) || !wasPatched(live, path);
  };
  const found = differences(comparable(manifest), comparable(live));
  return {
    unsent: found.filter(isUnsent),
    overwritten: found.filter((one) => one.inFile !== undefined && !isUnsent(one) && wasPatched(live, one.path)),
  };
}

/** Without kubectl's record, as after `kubectl create`, only the file's earlier version shows that a field was removed. */
export async function divergenceOverTime(
  definition: Definition,
  live: KubeObject,
  context: CheckContext,
): Promise<Divergence> {
  const divergence = divergenceOf(definition.object, live);
  if (divergence.unsent.length > 0) return divergence;
  const agreed = remembered(context, `agreed ${definition.file} ${keyOf(live)}`, live.metadata.uid ?? '', () =>
    comparable(definition.object),
  );
  const removedFrom = (object: KubeObject): Difference[] =>
    differences(comparable(object), comparable(live)).filter(
      ({ path, inFile }) => inFile === undefined && valueAt(agreed, path) !== undefined && !wasPatched(live, path),
    );
  const removed = removedFrom(definition.object);
  if (removed.length === 0) return divergence;
  // The server fills in a default again.
  const trial = await storedForm(definition, live.metadata.namespace ?? '', live, context).catch(() => undefined);
  const unsent = trial && 'stored' in trial ? removedFrom(trial.stored) : [];
  return { ...divergence, unsent, isKept: unsent.length > 0 };
}

interface Trial {
  readonly refusal?: Refusal;
  /** Without those that are only another spelling, such as `0.5` for `500m`. */
  readonly changes: readonly Difference[];
}

/** What an apply would do to an object that exists. */
export function tryUpdate(
  { file, object }: Definition,
  live: KubeObject,
  unsent: readonly Difference[],
  context: CheckContext,
): Promise<Trial> {
  const input = JSON.stringify([object, live.metadata.uid, unsent]);
  return remembered(context, `update ${file} ${keyOf(object)}`, input, async () => {
    const merged = await tryToMerge(live, object, context);
    if ('stored' in merged) return { changes: unsent.filter((one) => isChangedIn(merged.stored, live, one)) };
    if (!isRefusal(merged)) return { changes: unsent };
    // That merge removes nothing, so it also fails where one port or probe takes the place of another.
    const written = asWritten(object, live);
    const body = { ...written, metadata: { ...written.metadata, resourceVersion: live.metadata.resourceVersion } };
    const replaced = await dryRun({ method: 'PUT', body, namespace: live.metadata.namespace ?? '' }, context);
    return { changes: unsent, ...(isRefusal(replaced) && { refusal: replaced }) };
  });
}

function isChangedIn(merged: KubeObject, live: KubeObject, { path, inFile }: Difference): boolean {
  // A position in a list means another item after a merge, so the whole list is compared.
  const position = path.findIndex((segment) => typeof segment === 'number');
  const stable = position < 0 ? path : path.slice(0, position);
  return inFile === undefined || !isDeepStrictEqual(valueAt(merged, stable), valueAt(live, stable));
}

/** A refusal can depend on other objects, such as a quota or a policy, so a creation is tried again after this long. */
const TRIAL_LASTS_MS = 5_000;

export async function refusalToCreate(
  { file, object }: Definition,
  namespace: string,
  context: CheckContext,
): Promise<Refusal | undefined> {
  const body = asWritten(object, undefined);
  const input = JSON.stringify([body, namespace, Math.floor(context.now / TRIAL_LASTS_MS)]);
  const answer = await remembered(context, `create ${file} ${keyOf(object)}`, input, () =>
    dryRun({ method: 'POST', body, namespace }, context),
  );
  return isRefusal(answer) ? answer : undefined;
}
