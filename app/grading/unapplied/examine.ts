// Decides whether one file is a reason for a failing check, and what to say of it.
import { posix } from 'node:path';
import type { Check } from '../../contracts/lab/index.ts';
import { needsOf } from '../advice/check-needs.ts';
import { subjectOf, type Subject } from '../advice/subjects.ts';
import type { CheckContext, CheckResult } from '../checks/check.ts';
import { keyOf } from '../manifests/read-manifests.ts';
import {
  cannotRead,
  code,
  differenceInWords,
  editorMessage,
  subjectOf as inWords,
  unservedKind,
} from '../manifests/words.ts';
import { lastApplied } from '../manifests/writers.ts';
import type { Goal, StepFiles } from '../scene.ts';
import type { Candidate } from './candidates.ts';
import { isDelivered, isSubject, standingsOf, type Standing } from './standing.ts';
import { refusalToCreate, tryUpdate } from './unsent-changes.ts';
import {
  applyCommand,
  differsFromCluster,
  hasUnsavedChanges,
  isRefused,
  POD_IS_FIXED,
  quotedRefusal,
} from './words.ts';
import type { WrittenFile } from './written-files.ts';

export type Failing = readonly (readonly [Check, CheckResult])[];

export interface Found {
  readonly file: WrittenFile & Partial<Candidate>;
  /** Markdown. */
  readonly text: string;
  readonly standings: readonly Standing[];
}

/** One look at the files, for the checks that fail. */
export interface Inquiry extends StepFiles {
  readonly step: Goal;
  readonly failing: Failing;
  readonly subjects: readonly Subject[];
  readonly files: readonly WrittenFile[];
  readonly context: CheckContext;
}

export function isReadBy([check, { seen }]: Failing[number], standing: Standing): boolean {
  return [subjectOf(check), ...(seen?.objects ?? [])].some((one) => one && isSubject(standing, one));
}

/** Whether applying the object would take back what the chapter has broken on purpose. */
function undoesFault({ definition, resource, namespace, live, overwritten }: Standing, { faulted }: Inquiry): boolean {
  const isFaulted = faulted.includes([resource, namespace, definition.object.metadata.name].join('/'));
  return isFaulted && (!live || overwritten.length > 0);
}

/** Whether the object is a reason to name its file. */
function isPending(standing: Standing, file: Candidate, { failing, subjects }: Inquiry): boolean {
  const { definition, live, unsent, isElsewhere } = standing;
  if (isDelivered(standing) || isElsewhere) return false;
  const isMissed = !live && subjects.some((subject) => isSubject(standing, subject));
  if (file.needs === 'missed' || isMissed) return isMissed;
  const isRead = failing.some(
    (graded) => isReadBy(graded, standing) || needsOf(graded[0]).names.has(definition.object.metadata.name),
  );
  // The learner may have taken another route than the given file.
  if ((file.needs === 'read' || !file.isEdited) && !isRead) return false;
  // What was saved from `kubectl get` may be the backup of an object that was then deleted on purpose.
  if (!live) return definition.object.metadata.uid === undefined;
  // An untouched file is no news for an object that was made in another way.
  return unsent.length > 0 && (file.isEdited || lastApplied(live) !== undefined);
}

/** The learner has applied another file in its place: a second attempt, or the original of a copy in another folder. */
async function isSuperseded(standing: Standing, file: Candidate, inquiry: Inquiry): Promise<boolean> {
  if (!standing.live) return false;
  const key = keyOf(standing.definition.object);
  const isRival = (other: WrittenFile): boolean =>
    other.path !== file.path && (other.isEdited || posix.dirname(other.path) !== posix.dirname(file.path));
  const rivals = inquiry.files.filter((other) => isRival(other) && (!file.sending || !file.isEdited));
  const definitions = rivals
    .flatMap(({ reading }) => reading.definitions)
    .filter(({ object }) => keyOf(object) === key);
  for (const definition of definitions) {
    const reading = { definitions: [definition], unreadable: [] };
    const [rival] = await standingsOf({ reading }, standing.namespace, [], inquiry.context);
    // A copy that was saved from `kubectl get` agrees with the cluster without having been applied.
    if (rival?.live === standing.live && rival.unsent.length === 0 && !definition.object.metadata.uid) return true;
  }
  return false;
}

export async function examine(file: Candidate, inquiry: Inquiry): Promise<Found | undefined> {
  const { step, subjects, context } = inquiry;
  const intended = file.sending ? file.sending.namespace : step.applies?.namespace;
  const standings = await standingsOf(file, intended, subjects, context);
  if (standings.some((one) => undoesFault(one, inquiry))) return undefined;
  const placed = standings.find(({ definition, namespace }) => namespace && !definition.object.metadata.namespace);
  const command = applyCommand(file.path, placed?.namespace, file.sending);
  const tell = (state: State): Found => ({ file, standings, text: sentenceOn(file, state, command, inquiry) });

  const flaw = file.isEdited && file.needs === 'nothing' ? await flawOf(file, context) : undefined;
  if (flaw) return tell({ refusal: flaw });
  let firstState: State | undefined;
  for (const standing of standings.filter((one) => isPending(one, file, inquiry))) {
    if (await isSuperseded(standing, file, inquiry)) continue;
    const state = await stateOf(standing, standings, file, inquiry);
    // kubectl applies the other documents of a file, so the refused one is what remains.
    if (state && 'refusal' in state) return tell(state);
    firstState ??= state;
  }
  return firstState && tell(firstState);
}

/** Why kubectl does not even send the file. */
async function flawOf({ path, text, reading, sending }: Candidate, context: CheckContext): Promise<string | undefined> {
  const [unreadable] = reading.unreadable;
  // A file without any object can be a kubeconfig or a component's settings, unless the step applies it.
  const isIncomplete = !!reading.incomplete?.length || (sending !== undefined && reading.definitions.length === 0);
  if (!unreadable && !isIncomplete) return undefined;
  const plain = unreadable ? cannotRead(unreadable) : 'A document lacks its `apiVersion`, `kind` or name.';
  return unreadable?.file === path && unreadable.text === undefined
    ? plain
    : ((await editorMessage(unreadable?.file ?? path, unreadable?.text ?? text, context)) ?? plain);
}

/** The texts are Markdown. */
type State = { readonly refusal: string } | { readonly missing: string } | { readonly difference: string };

async function stateOf(
  { definition, namespace = '', resource, live, unsent }: Standing,
  inSameFile: readonly Standing[],
  file: Candidate,
  { hidesDetails, context }: Inquiry,
): Promise<State | undefined> {
  const missing = { missing: inWords(keyOf(definition.object)) };
  // That a given file is refused may be what the learner is to find out. And a dry run speaks only for Orrery's user.
  const isTried = (file.isEdited || !hidesDetails) && !file.isUnsaved && !file.sending?.identity.length;
  if (!resource) {
    const bringsKind = inSameFile.some((one) => one.definition.object.kind === 'CustomResourceDefinition');
    return isTried && !bringsKind ? { refusal: unservedKind(definition) } : missing;
  }
  if (!live) {
    const refusal = isTried ? await refusalToCreate(definition, namespace, context) : undefined;
    return refusal ? { refusal: quotedRefusal(refusal) } : missing;
  }
  const { refusal, changes } = await tryUpdate(definition, live, unsent, context);
  if (refusal && isTried) {
    // Deleting another kind, such as a claim, can lose data.
    const needsNewPod = definition.object.kind === 'Pod' && !(await refusalToCreate(definition, namespace, context));
    return { refusal: needsNewPod ? POD_IS_FIXED : quotedRefusal(refusal) };
  }
  return changes[0] && { difference: differenceInWords(definition, changes[0]) };
}

function sentenceOn(file: Candidate, state: State, command: string, { hidesDetails }: Inquiry): string {
  const { path, isUnsaved, isEdited } = file;
  if (isUnsaved) return `${hasUnsavedChanges(path)} Save it, and then run ${command}.`;
  // A value in the cluster, or the reason for a refusal, could be what the step hides.
  if ('refusal' in state) return `${isRefused(path)} ${hidesDetails ? `Run ${command} to see why.` : state.refusal}`;
  // The step may ask to change the file first.
  const action = isEdited ? `Run ${command}.` : `When the file is ready, run ${command}.`;
  if ('missing' in state) return `**${code(path)} defines ${state.missing}, and is not applied.** ${action}`;
  return [differsFromCluster(path), ...(hidesDetails ? [] : [state.difference]), action].join(' ');
}
