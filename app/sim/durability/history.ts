// The lines of `lab history`, and the moments to which they lead.
//
// A revision alone does not name a moment. Restoring etcd uses its numbers again, and faults, or commands while etcd is stopped,
// make none. So the moments of a revision are counted, as 562.1 and 562.2, and one of them also goes by the bare number.
import type { Mark, NamedMoment } from '../../cluster/cluster.ts';
import type { Revision } from '../etcd/store.ts';
import type { Entry } from './image.ts';
import { faultReader } from './machine-faults.ts';
import type { Past } from './timeline.ts';
import { isWriteLogEntry } from './write-log.ts';

type Deed = Pick<Mark, 'what' | 'isFault' | 'isCommand'>;

interface Line {
  readonly deeds: readonly Deed[];
  readonly at: number;
  /** The last entry that belongs to it. */
  seq: number;
}

/** An unbroken stretch of the timeline with one revision. */
interface Stretch {
  readonly revision: Revision;
  readonly lines: Line[];
  last: Pick<Entry, 'seq' | 'at'>;
}

function stretchesOf({ base, entries }: Past): Stretch[] {
  const faultsOf = faultReader(base);
  const lastOfCommand = new Map(entries.flatMap(({ command, seq }) => (command ? [[command.id, seq] as const] : [])));
  const deedsOf = (entry: Entry): readonly Deed[] => {
    const { mark, command, seq } = entry;
    if (mark !== undefined) return [{ what: mark }];
    if (command) return lastOfCommand.get(command.id) === seq ? [{ what: command.text, isCommand: true }] : [];
    return faultsOf(entry).map((what) => ({ what, isFault: true }));
  };
  let stretch: Stretch = { revision: base.revision, lines: [], last: base };
  const stretches = [stretch];
  for (const entry of entries) {
    const { revision, seq, at } = entry;
    if (revision !== stretch.revision) stretches.push((stretch = { revision, lines: [], last: entry }));
    stretch.last = entry;
    const deeds = deedsOf(entry);
    const line = stretch.lines.at(-1);
    if (deeds.length > 0) stretch.lines.push({ deeds, at, seq });
    else if (line?.seq === seq - 1 && continues(line, entry)) line.seq = seq;
  }
  return stretches;
}

/** A write is followed by its record for grading, and a fault by what it does to the machines. */
function continues({ deeds }: Line, entry: Entry): boolean {
  return isWriteLogEntry(entry) || (deeds[0]!.isFault === true && !entry.command);
}

/**
 * Each line is a moment, and so is the end of a stretch without lines. The bare number stands for the first line of the last
 * stretch that has lines, and otherwise for the last moment.
 *
 * @param stretches all that have the revision
 */
function namedMoments(stretches: readonly Stretch[]): NamedMoment[] {
  const ofBareNumber = stretches.findLast(({ lines }) => lines.length > 0)?.lines[0] ?? stretches.at(-1)?.last;
  let count = 0;
  return stretches.flatMap(({ revision, lines, last }, index) =>
    (lines.length > 0 ? lines : [last]).map((moment): NamedMoment => {
      const { at, seq } = moment;
      const fullName = `${revision}.${++count}`;
      const name = moment === ofBareNumber ? String(revision) : fullName;
      return { at, revision, entry: seq, name, fullName, occurrence: index + 1 };
    }),
  );
}

/** Oldest first; empty if the history does not have the revision. */
export function momentsOfRevision(past: Past, revision: Revision): NamedMoment[] {
  return namedMoments(stretchesOf(past).filter((stretch) => stretch.revision === revision));
}

/** What clients wrote, the commands that changed files, and each change of a cut or of power, oldest first. */
export function marksIn(past: Past): Mark[] {
  const stretches = stretchesOf(past);
  const ofRevision = new Map<Revision, Stretch[]>();
  for (const { revision, lines } of stretches) if (lines.length > 0) ofRevision.set(revision, []);
  for (const stretch of stretches) ofRevision.get(stretch.revision)?.push(stretch);
  const moments = [...ofRevision.values()].flatMap(namedMoments);
  const names = new Map(moments.map(({ entry, name }) => [entry, name]));
  return stretches.flatMap(({ revision, lines }) =>
    lines.flatMap(({ deeds, at, seq }) =>
      deeds.map((deed): Mark => ({ ...deed, at, revision, name: names.get(seq)! })),
    ),
  );
}

/** Whether a restore of etcd after this moment went back behind its revision, so that the number will mean another moment. */
export function restoreTest({ base, entries }: Past): (moment: Pick<Entry, 'at' | 'revision'>) => boolean {
  const restores = entries.filter(({ revision }, index) => revision < (entries[index - 1] ?? base).revision);
  return ({ at, revision }) => restores.some((restore) => restore.at > at && restore.revision <= revision);
}
