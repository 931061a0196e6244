// Compares one reading of the learner's folder with the cluster, in both directions.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { authored, storedForm, without } from './as-stored.ts';
import { conflictingCopies } from './copies.ts';
import { concerns, differences, isLeftOut } from './field-differences.ts';
import { isReplaceable, leftovers } from './leftovers.ts';
import { isAutoscaled, liveObjects, namesNeedingManifest } from './live-objects.ts';
import { keyOf, namespaceOf, type Definition, type Reading, type Unreadable } from './read-manifests.ts';
import { unusableManifests } from './unusable.ts';
import {
  cannotRead,
  code,
  copiesInWords,
  differenceInWords,
  differsFromCluster,
  leftoverRemedy,
  subjectOf,
  unservedKind,
} from './words.ts';

type Spec = CheckSpecs['manifests'];

export interface Mismatch {
  readonly text: string;
  /** The text has a field's path and value, and this is what stands in its place until it is unfolded. */
  readonly summary?: string | undefined;
  /** kubectl would refuse this file, and the editor may say better why. */
  readonly refusedFile?: string;
  /** No file defines the object, perhaps because of a mistake in one. */
  readonly lacksManifest?: boolean;
  /** The way out, if applying the file is none. */
  readonly remedy?: string;
}

/** Empty only if at least one object was compared, and all agree. */
export async function mismatchesOf(reading: Reading, spec: Spec, context: CheckContext): Promise<Mismatch[]> {
  const unreadable = unreadableIn(reading, spec);
  if (unreadable.length > 0) return unreadable.map((one) => ({ text: cannotRead(one), refusedFile: one.file }));
  // Until it is clear which copy is meant, a difference would point at the wrong file.
  const copies = await conflictingCopies(reading.definitions, spec.namespace, context);
  if (copies.length > 0) return copies.map((pair) => ({ text: copiesInWords(pair) }));
  const here = reading.definitions.filter(({ object }) => namespaceOf(object, spec.namespace) === spec.namespace);
  const keys = new Set((await Promise.all(spec.objects.map((key) => expanded(key, here, spec, context)))).flat());
  if (keys.size === 0)
    return [{ text: `${code(spec.path)} defines none of ${spec.objects.map(code).join(', ')}.`, lacksManifest: true }];
  const definitions = [...keys].map((key) => here.findLast(({ object }) => keyOf(object) === key));
  const compared = [...keys].map((key, index) => {
    const definition = definitions[index];
    return definition
      ? compareObject(definition, reading, spec, context)
      : Promise.resolve([lackOf(key, reading, spec)]);
  });
  const mismatches = (await Promise.all(compared)).flat();
  if (mismatches.length > 0 || spec.fields) return mismatches;
  return unusableManifests(
    reading,
    definitions.filter((one) => !!one),
    spec.namespace,
    context,
  );
}

/** A step about a few fields is not held up by a file that cannot be about its objects. */
export function unreadableIn({ unreadable }: Reading, { fields, objects }: Spec): readonly Unreadable[] {
  const mentions = (text: string, key: string): boolean =>
    key.split('/').every((word) => word === '*' || text.includes(word));
  return unreadable.filter(({ text }) => !fields || text === undefined || objects.some((key) => mentions(text, key)));
}

/** `KIND/*` stands for the objects of both sides. A cluster that does not serve the kind cannot have any. */
async function expanded(
  key: string,
  definitions: readonly Definition[],
  { namespace }: Spec,
  context: CheckContext,
): Promise<string[]> {
  const [kind = '', name] = key.split('/');
  if (name !== '*') return [key];
  if (!(await liveObjects({ kind, namespace }, context))) return [];
  const written = definitions.filter(({ object }) => object.kind === kind).map(({ object }) => keyOf(object));
  return [...written, ...(await namesNeedingManifest(kind, namespace, context)).map((one) => `${kind}/${one}`)];
}

function lackOf(key: string, { definitions }: Reading, { path, namespace, objects }: Spec): Mismatch {
  const subject = subjectOf(key);
  const elsewhere = definitions.find(({ object }) => keyOf(object) === key);
  if (elsewhere)
    return {
      text: `${code(elsewhere.file)} puts ${subject} in the namespace ${code(String(elsewhere.object.metadata.namespace))}, not in ${code(namespace)}.`,
    };
  const text = objects.includes(key)
    ? `No YAML or JSON file in ${code(path)} defines ${subject}.`
    : `${subject} is in the cluster, but no YAML or JSON file in ${code(path)} defines it.`;
  return { text, lacksManifest: true };
}

/** How one definition differs from its object in the cluster. */
async function compareObject(
  definition: Definition,
  { definitions }: Pick<Reading, 'definitions'>,
  spec: Omit<Spec, 'objects'>,
  context: CheckContext,
): Promise<Mismatch[]> {
  const { file, object } = definition;
  const { apiVersion, kind, metadata } = object;
  const subject = subjectOf(keyOf(object));
  const all = await liveObjects({ apiVersion, kind, namespace: spec.namespace }, context);
  if (!all) return [{ text: unservedKind(definition), refusedFile: file }];
  const live = all.find((one) => one.metadata.name === metadata.name);
  const written = JSON.stringify(object);
  const trial = await storedForm(definition, spec.namespace, live, context);
  if ('refusal' in trial) return [{ text: `${code(file)}: ${trial.refusal}`, refusedFile: file }];
  if (!live) return [{ text: `${code(file)} defines ${subject}, but the cluster does not have it.` }];
  const ignored = [
    ...((await isAutoscaled(live, context)) ? ['replicas'] : []),
    // Its default follows the image that the object was created with, and stays when the image changes.
    ...(written.includes('"imagePullPolicy"') ? [] : ['imagePullPolicy']),
  ];
  const comparable = (one: KubeObject): unknown => without(authored(one), (key) => ignored.includes(key));
  const found = differences(comparable(trial.stored), comparable(live)).filter(
    (difference) => !spec.fields || concerns(difference, spec.fields),
  );
  // A default that the cluster lacks follows from another difference, as `rollingUpdate` does from a strategy's type.
  const causes = found.filter((one) => one.inCluster !== undefined || !isLeftOut(object, one));
  const kept = await leftovers(causes, definition, live, context);
  const inSameFile = definitions.filter((one) => one.file === file);
  const mayReplace = kept.length > 0 && (await isReplaceable(inSameFile, spec.namespace, context));
  return (causes.length > 0 ? causes : found).map((difference) => ({
    text: differenceInWords(definition, difference),
    summary: differsFromCluster(file),
    ...(kept.includes(difference) && { remedy: leftoverRemedy(definition, spec.namespace, mayReplace) }),
  }));
}
