// Everything that a person has changed since the start, whether or not it matters.
import { fieldChanges, type FieldChange } from './field-changes.ts';
import { kindOf, nameOf, type KeyTest } from './keys.ts';
import type { Entry, State } from './state.ts';

export interface Difference {
  readonly key: string;
  readonly how: 'created' | 'deleted' | 'deleted and created again' | FieldChange['how'];
  /** Of a field that differs. */
  readonly path?: string;
  /** A label or annotation that selects and configures nothing. */
  readonly isNote?: boolean;
}

/** What a restart or writing the object again leaves in a Pod template. */
const RESTART = /template\.metadata\.(creationTimestamp|annotations\.kubectl\.kubernetes\.io\/restartedAt)$/;

/** The cluster made it because of something else. */
function isConsequence(key: string, { replaceableUid, fields }: Entry): boolean {
  const isDefaultAccount = kindOf(key) === 'ServiceAccount' && nameOf(key) === 'default';
  const isRunning = ['Component', 'Settings', 'StaticPod'].includes(kindOf(key));
  return !!replaceableUid || !!fields['isProvisioned'] || isDefaultAccount || isRunning;
}

function differencesOf(key: string, before: Entry | undefined, after: Entry | undefined): Difference[] {
  if (before === after) return [];
  if (!before || !after)
    return isConsequence(key, (before ?? after)!) ? [] : [{ key, how: after ? 'created' : 'deleted' }];
  if (after.replaceableUid && after.replaceableUid !== before.replaceableUid) return [];
  // A state that an earlier version recorded has no uids and no such metadata.
  const isRecreated = before.uid !== undefined && before.uid !== after.uid;
  const notes = before.metadata ? fieldChanges({ metadata: before.metadata }, { metadata: after.metadata }) : [];
  return [
    ...(isRecreated ? [{ key, how: 'deleted and created again' as const }] : []),
    ...fieldChanges(before.fields, after.fields).flatMap(({ path, how }) =>
      RESTART.test(path) ? [] : { key, how, path },
    ),
    ...notes.map(({ path, how }) => ({ key, how, path, isNote: true })),
  ];
}

export function differences(start: State, now: State): Difference[] {
  const keys = new Set([...Object.keys(start), ...Object.keys(now)]);
  return [...keys].flatMap((key) => differencesOf(key, start[key], now[key]));
}

const SHOWN_FIELDS = 4;

/** One sentence for each object or file. */
export function describeDifferences(all: readonly Difference[]): string[] {
  return [...new Set(all.map(({ key }) => key))].map((key) => {
    const own = all.filter((one) => one.key === key);
    // The text of a file is known only by its digest.
    const fields = own.filter(({ path }) => path && path !== 'content');
    if (fields.length === 0) return `${key} was ${own[0]!.how}`;
    const more = fields.length > SHOWN_FIELDS ? `, and ${fields.length - SHOWN_FIELDS} more` : '';
    const shown = fields.slice(0, SHOWN_FIELDS).map(({ path, how }) => `${path} was ${how}`);
    return `${key}: ${shown.join(', ')}${more}`;
  });
}

/** The changes outside a task's targets, and the notes that were put on them. */
export const isLeftBehind = ({ key, isNote, how }: Difference, isTarget: KeyTest): boolean =>
  !isTarget(key) || (isNote === true && how === 'added');
