// Finds what would keep a folder from being applied to an empty cluster, although this cluster agrees with it.
import type { CheckContext } from '../checks/check.ts';
import { asWritten } from './as-stored.ts';
import type { Mismatch } from './compare.ts';
import { dryRun, REFUSALS } from './dry-run.ts';
import { valueAt } from './field-differences.ts';
import { liveObjects } from './live-objects.ts';
import { byObject, keyOf, namespaceOf, type Definition, type Reading } from './read-manifests.ts';
import { remembered } from './remembered.ts';
import { code, subjectOf, unservedKind } from './words.ts';

/** A provisioner names a volume after the uid of its claim. */
const GENERATED_VOLUME = /^pvc-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;
/** With this, a claim waits for no new volume: it is `Lost`. */
const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';

/** @param compared the definitions that the API server has accepted already */
export async function unusableManifests(
  { definitions, incomplete = [] }: Reading,
  compared: readonly Definition[],
  namespace: string,
  context: CheckContext,
): Promise<Mismatch[]> {
  const effective = byObject(definitions, namespace).map((copies) => copies.at(-1)!);
  const others = effective.filter((one) => !compared.includes(one));
  const refusals = await Promise.all(others.map((one) => refusalOf(one, namespace, context)));
  return [
    ...incomplete.map((file) => ({
      text: `${code(file)} has a document without an \`apiVersion\`, a \`kind\` or a name, which kubectl refuses.`,
      refusedFile: file,
    })),
    ...refusals.flatMap((refusal) => refusal ?? []),
    ...compared.flatMap((one) => boundClaim(one, definitions) ?? []),
  ];
}

async function refusalOf(
  definition: Definition,
  defaultNamespace: string,
  context: CheckContext,
): Promise<Mismatch | undefined> {
  const { file, object } = definition;
  const { apiVersion, kind, metadata } = object;
  const namespace = namespaceOf(object, defaultNamespace);
  const all = await liveObjects({ apiVersion, kind, namespace }, context);
  if (!all) return { text: unservedKind(definition), refusedFile: file };
  const live = all.find((one) => one.metadata.name === metadata.name);
  const body = asWritten(object, live);
  // The server validates an object before it notices that the name is taken.
  const answer = await remembered(context, `create ${file} ${keyOf(object)}`, JSON.stringify(body), () =>
    dryRun({ method: 'POST', body, namespace }, context),
  );
  const isRefused = 'code' in answer && REFUSALS.includes(answer.code);
  return isRefused ? { text: `${code(file)}: ${answer.message}`, refusedFile: file } : undefined;
}

/** A claim that was saved with `kubectl get` is tied to a volume that is deleted with it. */
function boundClaim({ file, object }: Definition, all: readonly Definition[]): Mismatch | undefined {
  if (object.kind !== 'PersistentVolumeClaim') return undefined;
  const volume = valueAt(object, ['spec', 'volumeName']);
  const isMarked = valueAt(object, ['metadata', 'annotations', BIND_COMPLETED]) !== undefined;
  const start = `In ${code(file)}, ${subjectOf(keyOf(object))}`;
  if (!volume && isMarked)
    return {
      text: `${start} has the annotation ${code(BIND_COMPLETED)}. A new claim that has it gets no volume, and is \`Lost\`. Remove it from the file.`,
    };
  if (typeof volume !== 'string' || !GENERATED_VOLUME.test(volume)) return undefined;
  if (all.some((one) => keyOf(one.object) === `PersistentVolume/${volume}`)) return undefined;
  const annotation = isMarked ? ` and the annotation ${code(BIND_COMPLETED)}` : '';
  return {
    text: `${start} names the volume ${code(volume)}, which the cluster generated for one claim. A new claim would not get it, and would get no other. Remove \`spec.volumeName\`${annotation} from the file.`,
  };
}
