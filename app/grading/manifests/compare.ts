// Compares one reading of the learner's folder with the cluster, in both directions.
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { asStored, authored, without } from './as-stored.ts';
import { concerns, differences } from './field-differences.ts';
import { isAutoscaled, liveObjects, namesNeedingManifest } from './live-objects.ts';
import { keyOf, type Definition, type Reading } from './read-manifests.ts';
import { remembered } from './remembered.ts';
import { cannotRead, code, differenceInWords, subjectOf } from './words.ts';

type Spec = CheckSpecs['manifests'];

export interface Mismatch {
  readonly text: string;
  /** kubectl would refuse this file, and the editor may say better why. */
  readonly refusedFile?: string;
  /** No file defines the object, perhaps because of a mistake in one. */
  readonly lacksManifest?: boolean;
}

/** Empty only if at least one object was compared, and all agree. */
export async function mismatchesOf(reading: Reading, spec: Spec, context: CheckContext): Promise<Mismatch[]> {
  if (reading.unreadable.length > 0)
    return reading.unreadable.map((one) => ({ text: cannotRead(one), refusedFile: one.file }));
  const here = reading.definitions.filter(
    ({ object }) => (object.metadata.namespace || spec.namespace) === spec.namespace,
  );
  const keys = new Set((await Promise.all(spec.objects.map((key) => expanded(key, here, spec, context)))).flat());
  if (keys.size === 0)
    return [{ text: `${code(spec.path)} defines none of ${spec.objects.map(code).join(', ')}.`, lacksManifest: true }];
  const compared = [...keys].map((key) => {
    const definition = here.findLast(({ object }) => keyOf(object) === key);
    return definition ? compare(definition, spec, context) : Promise.resolve([lackOf(key, reading, spec)]);
  });
  return (await Promise.all(compared)).flat();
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

async function compare(definition: Definition, spec: Spec, context: CheckContext): Promise<Mismatch[]> {
  const { file, object } = definition;
  const { apiVersion, kind, metadata } = object;
  const subject = subjectOf(keyOf(object));
  const all = await liveObjects({ apiVersion, kind, namespace: spec.namespace }, context);
  if (!all) return [{ text: `${code(file)}: this cluster has no kind ${kind} in ${apiVersion}.`, refusedFile: file }];
  const live = all.find((one) => one.metadata.name === metadata.name);
  const written = JSON.stringify(object);
  // A default, such as the storage class, may have changed by the time that the object is created again.
  const trial = await remembered(context, `try ${file} ${subject}`, `${live?.metadata.uid} ${written}`, () =>
    asStored(definition, spec.namespace, context),
  );
  if ('refusal' in trial) return [{ text: `${code(file)}: ${trial.refusal}`, refusedFile: file }];
  if (!live) return [{ text: `${code(file)} defines ${subject}, but the cluster does not have it.` }];
  const ignored = [
    ...((await isAutoscaled(live, context)) ? ['replicas'] : []),
    // Its default follows the image that the object was created with, and stays when the image changes.
    ...(written.includes('"imagePullPolicy"') ? [] : ['imagePullPolicy']),
  ];
  const comparable = (one: KubeObject): unknown => without(authored(one), (key) => ignored.includes(key));
  return differences(comparable(trial.stored), comparable(live))
    .filter((difference) => !spec.fields || concerns(difference, spec.fields))
    .map((difference) => ({ text: differenceInWords(definition, difference) }));
}
