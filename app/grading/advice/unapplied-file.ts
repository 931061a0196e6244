// A check can fail only because the learner has written a manifest, and has not saved or not applied it.
import type { Check } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import { code } from '../manifests/words.ts';
import type { Goal, StepFiles } from '../scene.ts';
import { candidatesAmong, type Candidate } from '../unapplied/candidates.ts';
import { unappliedInSource } from '../unapplied/declared-source.ts';
import { examine, isReadBy, type Failing, type Found, type Inquiry } from '../unapplied/examine.ts';
import { fileUsesOf, isWithin, type FileUses } from '../unapplied/file-uses.ts';
import { isUpgradePending } from '../unapplied/helm-files.ts';
import { isPatchPending } from '../unapplied/patch-file.ts';
import { standingsOf } from '../unapplied/standing.ts';
import { asCommand, differsFromCluster, hasUnsavedChanges } from '../unapplied/words.ts';
import { writtenFiles } from '../unapplied/written-files.ts';
import { subjectOf } from './subjects.ts';

export interface FileAdvice {
  /** Markdown. Which file is not saved or not applied, and what to run. */
  readonly unapplied: string;
  readonly unappliedPath: string;
  /** The learner has just edited what the check reads, so a complaint about the cluster may be out of date. */
  readonly awaitsEdit: boolean;
}

/** Applying a manifest does not change what the others read. */
function readsObjects({ file, overlay, chart, pushed, onNode, auditPolicy, component, machine }: Check): boolean {
  return !(file ?? overlay ?? chart ?? pushed ?? onNode ?? auditPolicy ?? component ?? machine);
}

/** The advice for each failing check that gets any. One file is named at a time. */
export async function adviseOnFiles(
  step: Goal,
  stepFiles: StepFiles,
  failing: Failing,
  context: CheckContext,
): Promise<Map<Check, FileAdvice>> {
  const [first] = failing;
  if (!first) return new Map();
  const uses = fileUsesOf(step);
  const aboutObjects = failing.filter(([check, { isUnderway }]) => readsObjects(check) && !isUnderway);
  const subjects = aboutObjects.flatMap(([check]) => subjectOf(check) ?? []);
  const files = writtenFiles(stepFiles.digestsAtStart, context);
  const inquiry = { ...stepFiles, step, failing: aboutObjects, subjects, files, context };
  // A check of the files names the difference itself.
  const comparesFiles = failing.some(([check]) => check.manifests);
  const unapplied = aboutObjects.length > 0 && !comparesFiles ? await firstUnapplied(uses, inquiry) : undefined;
  const found = unapplied?.file.isUnsaved ? unapplied : (unsavedFile(uses, inquiry) ?? unapplied);
  if (!found) return new Map();

  const { file, text, standings } = found;
  const [told] = found === unapplied ? aboutObjects[0]! : first;
  const awaitsEdit = (graded: Failing[number]): boolean =>
    file.isEdited && (standings.some((one) => isReadBy(graded, one)) || (graded[0] === told && !!file.sending));
  const reminder = `Your changes to ${code(file.path)} are not applied yet.`;
  return new Map(
    failing
      .filter((graded) => graded[0] === told || awaitsEdit(graded))
      .map((graded) => [
        graded[0],
        { unapplied: graded[0] === told ? text : reminder, unappliedPath: file.path, awaitsEdit: awaitsEdit(graded) },
      ]),
  );
}

/** Of any type, such as a Dockerfile or a chart's values, if the step is about it. */
function unsavedFile({ mentioned, checked }: FileUses, { step, files }: Inquiry): Found | undefined {
  const paths = [...mentioned, ...checked, ...(step.applies ? [step.applies.path] : [])];
  const file = files.find((one) => one.isUnsaved && one.isEdited && paths.some((path) => isWithin(one.path, path)));
  return file && { file, standings: [], text: `${hasUnsavedChanges(file.path)} Commands read only what is saved.` };
}

async function firstUnapplied(uses: FileUses, inquiry: Inquiry): Promise<Found | undefined> {
  const { step, files, otherSteps, hasFault, hidesFault, context } = inquiry;
  const setting = { uses, otherSteps: otherSteps.map(fileUsesOf), declared: step.applies?.path, hasFault };
  const candidates = (await candidatesAmong(files, setting, context)).filter(({ isEdited }) => isEdited || !hidesFault);
  const firstAmong = async (some: readonly Candidate[]): Promise<Found | undefined> => {
    for (const file of some) {
      const found = await examine(file, inquiry);
      if (found && (file.isEdited || !(await comesLater(file, candidates, uses, inquiry)))) return found;
    }
    return undefined;
  };
  if (!step.applies) return (await pendingInput(uses, inquiry)) ?? firstAmong(candidates);
  const unsaved = await firstAmong(candidates.filter(({ isUnsaved }) => isUnsaved));
  // The files that the author names are compared in both directions, whether or not they were edited.
  const declared = unsaved ? undefined : await unappliedInSource(step.applies, context);
  const file = declared && files.find(({ path }) => path === declared.file);
  if (!file) return unsaved ?? firstAmong(candidates.filter(({ isEdited }) => isEdited));
  const standings = await standingsOf(file, step.applies.namespace, inquiry.subjects, context);
  return { file, text: declared.text, standings };
}

/** The solution first applies another file, whose objects are still missing. The order can matter, as for a PriorityClass. */
async function comesLater(
  { sending }: Candidate,
  candidates: readonly Candidate[],
  { sendings }: FileUses,
  { subjects, context }: Inquiry,
): Promise<boolean> {
  const before = sending ? sendings.slice(0, sendings.indexOf(sending)) : [];
  const earlier = candidates.filter((one) => one.sending && before.includes(one.sending));
  const standings = await Promise.all(
    earlier.map((one) => standingsOf(one, one.sending?.namespace, subjects, context)),
  );
  return standings.flat().some(({ live }) => !live);
}

/** A file that is no manifest: a patch, or an input of Helm. */
async function pendingInput(
  { patchings, releasings }: FileUses,
  { files, context }: Inquiry,
): Promise<Found | undefined> {
  for (const file of files.filter(({ isEdited, isUnsaved }) => isEdited && !isUnsaved)) {
    const toRun = ({ words }: { words: readonly string[] }): Found => ({
      file,
      standings: [],
      text: `${differsFromCluster(file.path)} Run ${asCommand(words)}.`,
    });
    for (const patching of patchings.filter(({ path }) => path === file.path))
      if (await isPatchPending(patching, file.text, context)) return toRun(patching);
    for (const releasing of releasings) if (await isUpgradePending(releasing, file, context)) return toRun(releasing);
  }
  return undefined;
}
