// The parts that the sentences of beats share.
import { shortenMessage } from '../../../base/text/shorten.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import { LISTED } from '../frames.ts';
import { counted, isInPod } from '../words.ts';
import type { FoldedFact } from './fact.ts';

const MAX_QUOTE_LENGTH = 160;

/** What a folded fact says. */
export interface Wording {
  readonly title: string;
  readonly summary: string;
  /** Default: the fact's subject, else its component. */
  readonly cause?: ObjectRef | string;
  /** The sentence is about the moment before the action. */
  readonly isBefore?: boolean;
  /** Default: whether the fact is a failure. */
  readonly failed?: boolean;
}

/** @param story the facts about the same subject that came before it */
export type Teller = (fact: FoldedFact, story: readonly FoldedFact[]) => Wording;

export const named = (object: ObjectRef | undefined): string => (object ? `${object.kind} ${object.name}` : 'it');

/** A program in a Pod created it for an owner. */
export const isByOperator = ({ type, component, subject, object }: FoldedFact): boolean =>
  type === 'created' && isInPod(component) && subject?.kind !== object?.kind;

/** "Pod web" or "3 Pods". */
export function objectsOf({ count, object }: FoldedFact): string {
  return count > 1 && object ? counted(count, object.kind) : named(object);
}

/** "worker-1", "worker-1 and worker-2" or "5 nodes". */
export function nodesOf({ nodes }: FoldedFact): string {
  if (nodes.length <= 2) return nodes.join(' and ') || 'a node';
  return nodes.length === LISTED ? 'many nodes' : `${nodes.length} nodes`;
}

/** The form that agrees with the number of objects. */
export const agree = ({ count }: FoldedFact, one: string, several: string): string => (count > 1 ? several : one);

export const amount = (count: number): string => (count === 1 ? 'one' : String(count));

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Kubernetes' own message as the end of a sentence: ": its first line." */
export function quoting(message: string | undefined): string {
  const line = (message?.trim().split('\n')[0] ?? '').replace(/[.\s]+$/, '');
  if (line === '') return '.';
  return `: ${shortenMessage(line, MAX_QUOTE_LENGTH)}.`;
}

/** Deleting a mirror Pod leaves its containers alone. */
export const hasDeletedMirror = (story: readonly FoldedFact[]): boolean =>
  story.some(({ isMirror, variant }) => isMirror && variant === 'delete');

/** "spec.paused", "a and b", "a and other fields", or "the labels". */
export function fieldsOf({ fields = [] }: FoldedFact): string {
  if (fields.length > 1 && fields.every((path) => path.startsWith('metadata.labels.'))) return 'the labels';
  const names = fields.map((path) => path.replace(/^spec\.template\.spec\./, ''));
  return names.length > 2 ? `${names[0]} and other fields` : names.join(' and ');
}
