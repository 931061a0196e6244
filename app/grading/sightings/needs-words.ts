import type { Check, CheckKind } from '../../contracts/lab/index.ts';
import { hasSighting } from './cel-sighting.ts';

/** Each failure of these has a sentence, also while a fault is hidden. */
const ALWAYS_SPEAK: readonly CheckKind[] = [
  'absent',
  'access',
  'admission',
  'answer',
  'assert',
  'cel',
  'component',
  'count',
  'hang',
  'http',
  'keeps',
  'loaded',
  'machine',
  'over',
  'permissions',
  'rehearsal',
  'requested',
  'trace',
];

/** An exit code, or an expression over text, says nothing to a learner. */
const NEVER_SPEAK: readonly CheckKind[] = ['auditPolicy', 'chart', 'file', 'inPod', 'logs', 'onNode', 'pushed'];

/**
 * Whether the check can fail with nothing to say, unless its author gives it a sentence. The types in neither list
 * report what they observed, which is a detail.
 */
export function needsWords(check: Check, hidesDetails: boolean): boolean {
  const isOneOf = (kinds: readonly CheckKind[]): boolean => kinds.some((kind) => check[kind] !== undefined);
  const expressions = [check.cel, check.over?.cel, check.requires].filter((one) => one !== undefined);
  if (isOneOf(NEVER_SPEAK) || !expressions.every(hasSighting)) return true;
  return hidesDetails && !isOneOf(ALWAYS_SPEAK);
}
