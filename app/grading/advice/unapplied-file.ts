// A check can fail only because the learner has written a file, and has not saved or not applied it.
import type { Check } from '../../contracts/lab/index.ts';
import type { CheckContext } from '../checks/check.ts';
import type { Goal, StepFiles } from '../scene.ts';
import { candidatesAmong, type Candidate } from '../unapplied/candidates.ts';
import { concernsOf, type Failed } from '../unapplied/concerns.ts';
import { flawOf, repetitionIn, stateOf } from '../unapplied/examine.ts';
import { fileUsesOf, isWithin, type FileUses } from '../unapplied/file-uses.ts';
import { isUpgradePending } from '../unapplied/helm-files.ts';
import { checkOf, type Inquiry } from '../unapplied/inquiry.ts';
import { isPatchPending } from '../unapplied/patch-file.ts';
import { roleOf } from '../unapplied/role.ts';
import { inOrderOfNaming, isReason, standsFor } from '../unapplied/rule.ts';
import { standingsOf } from '../unapplied/standing.ts';
import {
  applyCommand,
  EDIT_WAITS,
  notSaved,
  notSent,
  wordsOn,
  type FileWords,
  type State,
} from '../unapplied/words.ts';
import { writtenFiles, type WrittenFile } from '../unapplied/written-files.ts';

export interface FileAdvice extends FileWords {
  /** Undefined while `kubectl edit` waits. */
  readonly unappliedPath?: string | undefined;
}

/** The advice, and the one check beside which it is told. */
type Told = FileAdvice & { readonly check: Check };

/** Applying a manifest does not change what the others read. */
function readsObjects({ file, overlay, chart, pushed, onNode, auditPolicy, component, machine }: Check): boolean {
  return !(file ?? overlay ?? chart ?? pushed ?? onNode ?? auditPolicy ?? component ?? machine);
}

/** One file is named at a time. */
export async function adviseOnFiles(
  step: Goal,
  stepFiles: StepFiles,
  failing: readonly Failed[],
  context: CheckContext,
): Promise<Told | undefined> {
  const [first] = failing.find(([, { isUnderway }]) => !isUnderway) ?? [];
  if (!first) return undefined;
  if (context.drafts?.().isEditWaiting) return { check: first, unapplied: EDIT_WAITS };
  const uses = fileUsesOf(step);
  const files = writtenFiles(stepFiles.digestsAtStart, context);
  // A check of the files names the difference itself.
  const comparesFiles = failing.some(([check]) => check.manifests);
  const open = comparesFiles ? [] : failing.filter(([check, { isUnderway }]) => readsObjects(check) && !isUnderway);
  const unapplied =
    open[0] &&
    ((await pendingInput(uses, files, open[0][0], context)) ??
      (await pendingManifest(uses, stepFiles, files, open, context)));
  const unsaved = files.find(({ path, isUnsaved, isEdited }) => isUnsaved && isEdited && isUsed(path, uses));
  if (!unsaved || unsaved.path === unapplied?.unappliedPath) return unapplied;
  return { check: first, unapplied: notSaved(unsaved.path), unappliedPath: unsaved.path };
}

/** Whether the step is about this file of any type, such as a Dockerfile or a chart's values. */
const isUsed = (file: string, { mentioned, checked, readWhole }: FileUses): boolean =>
  mentioned.includes(file) || [...checked, ...readWhole].some((path) => isWithin(file, path));

async function pendingManifest(
  uses: FileUses,
  stepFiles: StepFiles,
  files: readonly WrittenFile[],
  open: readonly Failed[],
  context: CheckContext,
): Promise<Told | undefined> {
  const candidates = await candidatesAmong(files, uses, context);
  if (candidates.length === 0) return undefined;
  const written = candidates.flatMap(({ reading }) => reading.definitions.map(({ object }) => object));
  const concerns = await Promise.all(open.map((failed) => concernsOf(failed, written, context)));
  // One file with a kind that cannot be listed must not silence the advice on the others.
  const ofFiles = candidates.map((file) => standingsOf(file, concerns.flat(), context).catch(() => []));
  const standings = (await Promise.all(ofFiles)).flat();
  const failing = new Map(open.map((failed, index) => [failed, concerns[index]!]));
  const inquiry = { ...stepFiles, uses, otherSteps: stepFiles.otherSteps.map(fileUsesOf), failing, standings };
  for (const file of inOrderOfNaming(candidates, inquiry)) {
    const told = await adviceOn(file, inquiry, context);
    if (told) return told;
  }
  return undefined;
}

async function adviceOn(file: Candidate, inquiry: Inquiry, context: CheckContext): Promise<Told | undefined> {
  const standings = inquiry.standings.filter((one) => one.file === file);
  const reasons = standings.filter((one) => isReason(one, inquiry));
  const flaw = roleOf(file, inquiry) === 'attempt' ? await flawOf(file, context) : undefined;
  const states: (State | undefined)[] = flaw
    ? [flaw]
    : await Promise.all(reasons.map((one) => stateOf(one, inquiry, context)));
  const isWorkedOn = file.isEdited && standings.some((one) => standsFor(one, inquiry));
  const repetition = isWorkedOn && !flaw ? repetitionIn(file, context) : undefined;
  // kubectl applies the other documents of a file, so the refused one is what remains.
  const state = states.find((one) => one && 'refusal' in one) ?? repetition ?? states.find(Boolean);
  if (!state) return undefined;
  const checks = [...inquiry.failing.keys()];
  const [check] = checks.find((failed) => reasons.some((one) => checkOf(one, inquiry) === failed)) ?? checks[0]!;
  const placed = [...reasons, ...standings].find(
    ({ definition, namespace }) => namespace && !definition.object.metadata.namespace,
  );
  const command = applyCommand(file.path, placed?.namespace, file.sending);
  return { check, ...wordsOn(file, state, command, inquiry.hidesDetails), unappliedPath: file.path };
}

/** A file that is no manifest: a patch, or an input of Helm. */
async function pendingInput(
  { patchings, releasings }: FileUses,
  files: readonly WrittenFile[],
  check: Check,
  context: CheckContext,
): Promise<Told | undefined> {
  for (const file of files.filter(({ isEdited, isUnsaved }) => isEdited && !isUnsaved)) {
    const toRun = (words: readonly string[]): Told => ({
      check,
      unapplied: notSent(file.path, words),
      unappliedPath: file.path,
    });
    for (const patching of patchings.filter(({ path }) => path === file.path))
      if (await isPatchPending(patching, file.text, context)) return toRun(patching.words);
    for (const releasing of releasings)
      if (await isUpgradePending(releasing, file, context)) return toRun(releasing.words);
  }
  return undefined;
}
