// Compares the manifests that a step names in `applies` with the cluster.
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Step } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { mismatchesInWords } from '../checks/manifests.ts';
import { isManifestName } from '../host-files.ts';
import { readLearnerFiles } from '../learner-files.ts';
import { compareObject, type Mismatch } from '../manifests/compare.ts';
import { conflictingCopies } from '../manifests/copies.ts';
import { valueAt, type Difference } from '../manifests/field-differences.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import { byObject, namespaceOf, readPlainFiles, type Definition } from '../manifests/read-manifests.ts';
import { copiesInWords, leftoverRemedy } from '../manifests/words.ts';
import { lastApplied, wasPatched } from '../manifests/writers.ts';
import { applyCommand, differsFromCluster, isRefused } from './words.ts';

type Source = NonNullable<Step['applies']>;

/** kubectl adds a namespace and an empty map of annotations to its record. */
function comparable({ metadata: { labels = {}, annotations = {} }, ...rest }: KubeObject): unknown {
  return { ...rest, labels, annotations };
}

/** Whether the last apply sent just this. If so, any difference comes from a later command, and the file is no news. */
function wasApplied(manifest: KubeObject, live: KubeObject): boolean {
  const record = lastApplied(live);
  return record !== undefined && isDeepStrictEqual(comparable(record), comparable(manifest));
}

/** A later command or a fault set the field, and nothing shows that the file has changed there. */
function isMadeInCluster({ path }: Difference, manifest: KubeObject, live: KubeObject): boolean {
  const record = lastApplied(live);
  const isEdited = record !== undefined && !isDeepStrictEqual(valueAt(record, path), valueAt(manifest, path));
  return !isEdited && wasPatched(live, path);
}

/** What the file has to say that the cluster has not been sent. */
async function unappliedChanges(definition: Definition, source: Source, context: CheckContext): Promise<Mismatch[]> {
  const { object } = definition;
  const { apiVersion, kind, metadata } = object;
  const sameKind = await liveObjects({ apiVersion, kind, namespace: source.namespace }, context);
  const live = sameKind?.find((one) => one.metadata.name === metadata.name);
  if (!sameKind || (live && wasApplied(object, live))) return [];
  const mismatches = await compareObject(definition, { definitions: [] }, source, context);
  // Replacing the file's objects would also undo what a step has done to them on purpose.
  const remedy = leftoverRemedy(definition, source.namespace, false);
  return mismatches
    .filter(({ difference }) => !(live && difference && isMadeInCluster(difference, object, live)))
    .map((mismatch) => (mismatch.remedy ? { ...mismatch, remedy } : mismatch));
}

/** The first manifest that has not been applied as it is now, and in Markdown how it differs from the cluster. */
export async function unappliedInSource(
  source: Source,
  context: CheckContext,
): Promise<{ file: string; text: string } | undefined> {
  const { path, namespace } = source;
  const files = readLearnerFiles(context, path).filter(([file]) => [file, posix.dirname(file)].includes(path));
  // What Kustomize applies is in no single file.
  if (files.some(([file]) => isKustomizationName(posix.basename(file)))) return undefined;
  const texts = files.filter(([file]) => isManifestName(file)).sort(([one], [other]) => (one < other ? -1 : 1));
  const { definitions } = readPlainFiles(texts, context);
  const here = definitions.filter(({ object }) => namespaceOf(object, namespace) === namespace);
  for (const copies of byObject(here, namespace)) {
    // Of two copies, one always differs from the cluster, however often the folder is applied.
    const [conflict] = copies.length > 1 ? await conflictingCopies(copies, namespace, context) : [];
    if (conflict) return { file: conflict.earlier.file, text: copiesInWords(conflict) };
    const definition = copies.at(-1)!;
    const changes = await unappliedChanges(definition, source, context);
    if (changes.length === 0) continue;
    const details = await mismatchesInWords(changes, { texts: new Map(texts), readings: [] }, context);
    const { file } = definition;
    if (changes.some(({ refusedFile }) => refusedFile)) return { file, text: `${isRefused(file)} ${details}` };
    const action = changes.every(({ remedy }) => remedy) ? '' : ` Run ${applyCommand(file, namespace)}.`;
    return { file, text: `${differsFromCluster(file)} ${details}${action}` };
  }
  return undefined;
}
