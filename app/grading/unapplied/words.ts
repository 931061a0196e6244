// What the learner is told about a file that is not applied.
import { posix } from 'node:path';
import { shellQuote } from '../checks/on-node.ts';
import { code } from '../manifests/words.ts';
import type { Sending } from './file-uses.ts';

const LONGEST_REFUSAL = 220;

const asWord = (text: string): string => (/^[\w./=:@-]+$/.test(text) ? text : shellQuote(text));

export const asCommand = (words: readonly string[]): string => code(words.map(asWord).join(' '));

/** @param namespace for the objects whose manifests name none */
export function applyCommand(file: string, namespace = 'default', sending?: Sending): string {
  const source = sending?.as === 'kustomization' ? ['-k', posix.dirname(file)] : ['-f', file];
  const place = namespace === 'default' ? [] : ['-n', namespace];
  // A user who may only create cannot apply. For anybody else, an apply also works the second time.
  const verb = sending?.identity.length ? sending.verb : 'apply';
  return asCommand(['kubectl', verb, ...source, ...place, ...(sending?.identity ?? [])]);
}

export const differsFromCluster = (file: string): string =>
  `**${code(file)} differs from the cluster, and saving a file does not apply it.**`;

export const hasUnsavedChanges = (file: string): string => `**${code(file)} has unsaved changes.**`;

/** It is true whether or not the learner has tried. */
export const isRefused = (file: string): string => `**${code(file)} is not applied, because applying it is refused.**`;

export const POD_IS_FIXED =
  'Most fields of a Pod cannot be changed once it exists. Delete the Pod, and then apply the file.';

/** A message can go on with a diff of the whole spec. The text is the server's, so it is not Markdown. */
export function quotedRefusal(message: string): string {
  const [line = ''] = message.split('\n');
  const short = line.length > LONGEST_REFUSAL ? `${line.slice(0, LONGEST_REFUSAL).replace(/\s\S*$/, '')} …` : line;
  return `The API server says: ${code(short)}`;
}
