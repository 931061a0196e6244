// Finds out what applying a file would do.
import type { CheckContext } from '../checks/check.ts';
import { keyOf } from '../manifests/read-manifests.ts';
import { remembered } from '../manifests/remembered.ts';
import {
  cannotRead,
  code,
  copiesInWords,
  differenceInWords,
  editorMessage,
  leftoverRemedy,
  subjectOf,
  unservedKind,
} from '../manifests/words.ts';
import type { Candidate } from './candidates.ts';
import type { Inquiry } from './inquiry.ts';
import { repeatedField } from './repeated-field.ts';
import { overwriterOf } from './rivals.ts';
import type { Standing } from './standing.ts';
import { refusalToCreate, tryUpdate, type Refusal } from './unsent-changes.ts';
import { POD_IS_FIXED, quotedRefusal, type State } from './words.ts';

/** The API server could not even decode the manifest. */
const BAD_REQUEST = 400;

/** Why kubectl does not even send the file. */
export async function flawOf({ path, text, reading }: Candidate, context: CheckContext): Promise<State | undefined> {
  const [unreadable] = reading.unreadable;
  if (!unreadable && !reading.incomplete?.length && reading.definitions.length > 0) return undefined;
  const plain = unreadable ? cannotRead(unreadable) : 'A document lacks its `apiVersion`, `kind` or name.';
  if (unreadable?.file === path && unreadable.text === undefined) return { refusal: plain };
  return { refusal: (await editorMessage(unreadable?.file ?? path, unreadable?.text ?? text, context)) ?? plain };
}

/** Such a file can agree with the cluster, and still not do what the learner has written. */
export function repetitionIn({ path, text }: Candidate, context: CheckContext): State | undefined {
  const repeated = remembered(context, `repeated ${path}`, text, () => repeatedField(text));
  return repeated && { repeated };
}

/** Undefined if the file only spells something differently. */
export async function stateOf(standing: Standing, inquiry: Inquiry, context: CheckContext): Promise<State | undefined> {
  const { file, definition, namespace = '', resource, live, unsent, isKept, appliedIn } = standing;
  const missing = { missing: subjectOf(keyOf(definition.object)) };
  // That a given file is refused may be what the learner is to find out. And a dry run speaks only for Orrery's user.
  const isTried = (file.isEdited || !inquiry.hidesDetails) && !file.isUnsaved && !file.sending?.identity.length;
  const refused = async ({ code: status, message }: Refusal): Promise<State> => {
    const atLine = status === BAD_REQUEST ? await editorMessage(file.path, file.text, context) : undefined;
    return { refusal: atLine ?? quotedRefusal(message) };
  };
  if (!resource) {
    const bringsKind = file.reading.definitions.some(({ object }) => object.kind === 'CustomResourceDefinition');
    return isTried && !bringsKind ? { refusal: unservedKind(definition) } : missing;
  }
  if (!live) {
    const refusal = isTried ? await refusalToCreate(definition, namespace, context) : undefined;
    return refusal ? refused(refusal) : missing;
  }
  if (isKept)
    return {
      difference: differenceInWords(definition, unsent[0]!),
      remedy: leftoverRemedy(definition, namespace || 'default', false),
    };
  const { refusal, changes } = await tryUpdate(definition, live, unsent, context);
  if (refusal && isTried) {
    // Deleting another kind, such as a claim, can lose data.
    const needsNewPod = definition.object.kind === 'Pod' && !(await refusalToCreate(definition, namespace, context));
    return needsNewPod ? { refusal: POD_IS_FIXED } : refused(refusal);
  }
  if (!changes[0]) return undefined;
  if (appliedIn) return { misplaced: `in namespace ${code(appliedIn)}, and not in ${code(namespace)}` };
  const winner = overwriterOf(standing, inquiry)?.definition;
  return {
    difference: differenceInWords(definition, changes[0]),
    ...(winner && { remedy: copiesInWords({ earlier: definition, winner }) }),
  };
}
