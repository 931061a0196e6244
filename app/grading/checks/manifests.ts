import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { DryRunError } from '../manifests/as-stored.ts';
import { mismatchesOf, unreadableIn, type Mismatch } from '../manifests/compare.ts';
import { readManifests, type ManifestFolder } from '../manifests/read-manifests.ts';
import { cannotRead, editorMessage, exportedInWords } from '../manifests/words.ts';
import { inParagraphs } from '../sightings/sighting.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';

/** More would bury the step. The others are named once these are fixed. */
const MOST_NAMED = 3;

type Verdict = Omit<CheckResult, 'expected'>;

/** Passes if one reading agrees with the cluster. Otherwise it tells how the nearest one differs. */
async function verdictOn(spec: CheckSpecs['manifests'], context: CheckContext): Promise<Verdict> {
  const folder = await readManifests(spec.path, context);
  let nearest: readonly Mismatch[] | undefined;
  for (const reading of folder.readings) {
    // A malformed file in a subfolder is mentioned only if a manifest is missing.
    if (nearest && unreadableIn(reading, spec).length > 0) continue;
    const mismatches = await mismatchesOf(reading, spec, context);
    if (mismatches.length === 0)
      return { passed: true, observed: 'they agree', advice: exportedInWords(reading.definitions) };
    if (!nearest || isNearer(mismatches, nearest)) nearest = mismatches;
  }
  const told = await mismatchesInWords(nearest ?? [], folder, context);
  const detail = inParagraphs([...new Set(told.map(({ text, summary = text }) => summary))]);
  const folded = inParagraphs(told.map(({ text, summary }) => summary && text));
  return { passed: false, observed: told.map(({ text }) => text).join(' '), seen: { detail, folded } };
}

/** A reading that has the objects says more than one that lacks them, however many fields differ. */
function isNearer(one: readonly Mismatch[], other: readonly Mismatch[]): boolean {
  const lacking = (all: readonly Mismatch[]): number => all.filter(({ lacksManifest }) => lacksManifest).length;
  return (lacking(one) - lacking(other) || one.length - other.length) < 0;
}

async function mismatchesInWords(
  mismatches: readonly Mismatch[],
  { texts, readings }: ManifestFolder,
  context: CheckContext,
): Promise<Mismatch[]> {
  const messageOn = (file: string): Promise<string | undefined> => editorMessage(file, texts.get(file) ?? '', context);
  const refused = mismatches.find(({ refusedFile }) => refusedFile);
  if (refused) return [{ text: (await messageOn(refused.refusedFile!)) ?? refused.text }];
  const named = mismatches.slice(0, MOST_NAMED);
  // One remedy is enough to read, and it follows the last difference that it cures.
  const remedy = named.find((one) => one.remedy)?.remedy;
  const cured = named.findLast((one) => remedy && one.remedy === remedy);
  const sentences = named.flatMap((one) => (remedy && one === cured ? [one, { text: remedy }] : one));
  const more = mismatches.length - MOST_NAMED;
  if (more > 0) {
    const text = more === 1 ? 'There is one more difference.' : `There are ${more} more differences.`;
    // It is folded with the differences that it follows.
    sentences.push({ text, summary: named.at(-1)?.summary });
  }
  if (mismatches.some(({ lacksManifest }) => lacksManifest)) {
    const [unreadable] = readings.flatMap((reading) => reading.unreadable);
    const suspects = unreadable ? [unreadable.file] : [...texts.keys()];
    const marked = (await Promise.all(suspects.map(messageOn))).find(Boolean);
    const text = marked ?? (unreadable && cannotRead(unreadable));
    if (text) sentences.push({ text });
  }
  return sentences;
}

/** The cluster agrees with the manifests in a folder of the learner's, however they are laid out. */
export const manifests: CheckType<'manifests'> = {
  kind: 'manifests',
  async run(spec, context) {
    const verdict = await verdictOn(spec, context).catch((error: unknown): Verdict => {
      if (!(error instanceof DryRunError)) throw error;
      return { passed: false, observed: `The API server would not try the manifests out: ${error.message}` };
    });
    return { ...verdict, expected: `the cluster agrees with the manifests in ${spec.path}` };
  },
};
