// What the learner is told about a file that is not applied.
import { posix } from 'node:path';
import { isKustomizationName } from '../../base/real-programs/kustomization.ts';
import { code } from '../manifests/words.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { Sending } from './file-uses.ts';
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

const differsFromCluster = (file: string): string =>
  `**${code(file)} differs from the cluster, and saving a file does not apply it.**`;

const hasUnsavedChanges = (file: string): string => `**${code(file)} has unsaved changes.**`;

export const notSaved = (file: string): string => `${hasUnsavedChanges(file)} Commands read only what is saved.`;

export const notSent = (file: string, words: readonly string[]): string =>
  `${differsFromCluster(file)} Run ${asCommand(words)}.`;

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
  | { readonly missing: string }
  | { readonly misplaced: string }
  | { readonly difference: string; readonly remedy?: string };

/** @param hidesDetails a value in the cluster, or the reason for a refusal, could be what the step hides */
export function sentenceOn(
  { path, isUnsaved, isEdited }: WrittenFile,
  state: State,
  command: string,
  hidesDetails: boolean,
): string {
  if (isUnsaved) return `${hasUnsavedChanges(path)} Save it, and then run ${command}.`;
  // That is true whether or not the learner has tried.
  const isRefused = `**${code(path)} is not applied, because applying it is refused.**`;
  if ('refusal' in state) return `${isRefused} ${hidesDetails ? `Run ${command} to see why.` : state.refusal}`;
  // The step may ask to change the file first.
  const action = isEdited ? `Run ${command}.` : `When the file is ready, run ${command}.`;
  if ('missing' in state) return `**${code(path)} defines ${state.missing}, and is not applied.** ${action}`;
  if ('misplaced' in state) return `**This version of ${code(path)} is applied ${state.misplaced}.** ${action}`;
  return [differsFromCluster(path), ...(hidesDetails ? [] : [state.difference]), state.remedy ?? action].join(' ');
}
