// What the learner is told about a file that is not in effect. Whether they have tried to apply it is not known.
import { posix } from 'node:path';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import { code, differsFromCluster } from '../manifests/words.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { Sending } from './file-uses.ts';
import type { RepeatedField } from './repeated-field.ts';
import type { WrittenFile } from './written-files.ts';

const LONGEST_REFUSAL = 220;

const asWord = (text: string): string => (/^[\w./=:@-]+$/.test(text) ? text : shellQuote(text));

const asCommand = (words: readonly string[]): string => code(words.map(asWord).join(' '));

/** @param namespace for the objects whose manifests name none */
export function applyCommand(file: string, namespace = 'default', sending?: Sending): string {
  const source = isKustomizationName(posix.basename(file)) ? ['-k', posix.dirname(file)] : ['-f', file];
  const place = namespace === 'default' ? [] : ['-n', namespace];
  // A user who may only create cannot apply. For anybody else, an apply also works the second time.
  const verb = sending?.identity.length ? sending.verb : 'apply';
  return asCommand(['kubectl', verb, ...source, ...place, ...(sending?.identity ?? [])]);
}

const hasUnsavedChanges = (file: string): string => `**${code(file)} has unsaved changes.**`;

export const notSaved = (file: string): string => `${hasUnsavedChanges(file)} Commands read only what is saved.`;

export const notSent = (file: string, words: readonly string[]): string =>
  `**${differsFromCluster(file)}** Run ${asCommand(words)}.`;

export const EDIT_WAITS =
  '**`kubectl edit` is still waiting.** Choose **Save and close** in the Editor to send your change.';

export const POD_IS_FIXED =
  'Most fields of a Pod cannot be changed once it exists. Delete the Pod, and then apply the file.';

/** A message can go on with a diff of the whole spec. The text is the server's, so it is not Markdown. */
export function quotedRefusal(message: string): string {
  const [line = ''] = message.split('\n');
  const short = line.length > LONGEST_REFUSAL ? `${line.slice(0, LONGEST_REFUSAL).replace(/\s\S*$/, '')} …` : line;
  return `The API server says: ${code(short)}`;
}

/** Why a file is not in effect. The texts are Markdown, and a `remedy` takes the place of applying it. */
export type State =
  | { readonly refusal: string }
  | { readonly repeated: RepeatedField }
  | { readonly missing: string }
  | { readonly misplaced: string }
  | { readonly difference: string; readonly remedy?: string };

export interface FileWords {
  /** Markdown. What is known of the file, in one short sentence, and then what to do. */
  readonly unapplied: string;
  /** Markdown. The path and the value of a field that differs. */
  readonly unappliedDetails?: string;
}

/** @param hidesDetails a value in the cluster, or the reason for a refusal, could be what the step hides */
export function wordsOn(
  { path, isUnsaved, isEdited }: WrittenFile,
  state: State,
  command: string,
  hidesDetails: boolean,
): FileWords {
  const told = (finding: string, rest: string): FileWords => ({ unapplied: `**${finding}** ${rest}` });
  const file = code(path);
  if (isUnsaved) return { unapplied: `${hasUnsavedChanges(path)} Save it, and then run ${command}.` };
  if ('refusal' in state)
    return told(`${file} is refused when you apply it.`, hidesDetails ? `Run ${command} to see why.` : state.refusal);
  if ('repeated' in state) {
    const { name, lines } = state.repeated;
    return told(
      `${file} has ${code(name)} twice.`,
      `kubectl uses the one in line ${lines[1]}, and ignores the one in line ${lines[0]}. Keep only one.`,
    );
  }
  // The step may ask to change the file first.
  const action = isEdited ? `Run ${command}.` : `When the file is ready, run ${command}.`;
  if ('missing' in state) return told(`${file} defines ${state.missing}, which the cluster does not have.`, action);
  if ('misplaced' in state) return told(`This version of ${file} is applied ${state.misplaced}.`, action);
  return {
    ...told(differsFromCluster(path), state.remedy ?? action),
    ...(!hidesDetails && { unappliedDetails: state.difference }),
  };
}
