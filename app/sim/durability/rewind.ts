// What a cluster remembers of its last rewind.
//
// A *search* begins with a rewind and lasts until the learner changes something. Its *origin* is the present that the first
// rewind left. Meanwhile the origin's history is the one that is listed, so the learner can go forward as well as back.
import type { Revision } from '../etcd/store.ts';
import { marksIn } from './history.ts';
import type { Entry } from './image.ts';
import { STOPPED, type Stopped } from './stopped-parts.ts';
import type { Past, Timeline } from './timeline.ts';

export const REWIND = '/sim/rewind';

/** Every rewind stores one on arrival. Snapshots are given by their ids. */
export interface Rewind {
  /** The entry after which the cluster went on. */
  readonly seq: number;
  /** The automatic snapshot of the present that it left. */
  readonly left: string;
  /** Where undo leads: in a search, its origin. */
  readonly undo: string;
  readonly isSearch: boolean;
  readonly leftBehind: readonly LeftRevisions[];
}

/** Revisions of a history that the cluster has left. Its own history uses these numbers again. */
export interface LeftRevisions {
  readonly from: Revision;
  readonly to: Revision;
  /** The end of that history. */
  readonly snapshot: string;
}

/** For a change that `lab history` does not list. */
export function endSearch(timeline: Timeline): void {
  const rewind = timeline.get<Rewind>(REWIND);
  if (rewind?.isSearch) timeline.put(REWIND, { ...rewind, isSearch: false } satisfies Rewind);
}

/** Call it as a command begins. @returns what to call at its end, which ends the search if a component has stopped or started */
export function watchSwitches(timeline: Timeline): () => void {
  const stopped = (): string => String(timeline.get<Stopped>(STOPPED)?.parts ?? []);
  const lastRewind = (): string | undefined => timeline.get<Rewind>(REWIND)?.left;
  const before = { stopped: stopped(), rewind: lastRewind() };
  return () => {
    // A rewind ends the command too, and changes the components by itself.
    if (lastRewind() === before.rewind && stopped() !== before.stopped) endSearch(timeline);
  };
}

/** The part of a history after one of its entries. */
export function pastAfter(timeline: Timeline, seq: number): Past {
  return { base: timeline.imageAt(seq), entries: timeline.entries.filter((entry) => entry.seq > seq) };
}

/** The revisions of `left` that are not in the history `taken`. Undefined if there are none. */
export function revisionsLeft(left: Timeline, taken: Past): Pick<LeftRevisions, 'from' | 'to'> | undefined {
  const { base } = taken;
  const takenEntries = new Map(taken.entries.map((entry) => [entry.seq, entry]));
  const isLeft = (entry: Entry): boolean =>
    entry.seq > base.seq ? !isSameEntry(entry, takenEntries.get(entry.seq)) : entry.revision > base.revision;
  const firstLeft = left.entries.find(isLeft);
  if (!firstLeft) return undefined;
  const rest = pastAfter(left, Math.max(left.first.seq, firstLeft.seq - 1));
  // The revision at which the two part is in both, unless a line of it was left.
  const moments = [...rest.entries.filter(({ revision }) => revision !== rest.base.revision), ...marksIn(rest)];
  if (moments.length === 0) return undefined;
  return {
    from: moments.reduce((lowest, { revision }) => Math.min(lowest, revision), Infinity),
    to: moments.reduce((highest, { revision }) => Math.max(highest, revision), 0),
  };
}

/** Whether `timeline` has reached a revision at a moment that `other` does not share. */
export function reachedApart(timeline: Timeline, other: Timeline, revision: Revision): boolean {
  const reached = timeline.entries.findLast(
    (entry, index, entries) =>
      entry.revision === revision && (entries[index - 1] ?? timeline.first).revision !== revision,
  );
  return (
    reached !== undefined && !other.entries.some((entry) => entry.seq === reached.seq && isSameEntry(entry, reached))
  );
}

/** A history that was read from the disk shares no objects with the one in memory. */
function isSameEntry(entry: Entry, other: Entry | undefined): boolean {
  return entry.at === other?.at && entry.revision === other.revision && entry.mark === other.mark;
}
