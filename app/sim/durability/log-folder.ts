import { copyFileSync, mkdirSync, readdirSync, rmSync, statSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { plainReason } from '../../base/errors/index.ts';
import { markEarlierFormat } from './earlier-format.ts';
import { FORMAT } from './frames.ts';
import type { Image } from './image.ts';
import { hasWholeBase, readSegment, type SegmentContent } from './log-segment.ts';
import { readPosition, type SavedPosition } from './saved-position.ts';
import type { Past } from './timeline.ts';

const NAME = /^(\d{8})\.log$/;
const MAX_NAMED_OBJECTS = 10;

export const segmentName = (number: number): string => `${String(number).padStart(8, '0')}.log`;

export interface Segment {
  readonly number: number;
  readonly path: string;
  /** Up to here it holds whole frames. */
  readonly size: number;
  /** Roughly how much of it is the state that it starts with. */
  readonly stateBytes: number;
  /** An earlier version wrote it, and would misread what this one appends. */
  readonly hasOlderFormat?: boolean;
  /** The moment at which it joins the history of the segments before it. Undefined: it needs none of them. */
  readonly joinsAt?: number | undefined;
}

export interface ReadLog {
  /** Undefined: the folder is new, or nothing in it is readable. */
  readonly past: Past | undefined;
  readonly segments: readonly Segment[];
  /** What is damaged and what was lost. If there are any, the log must continue in a new segment. */
  readonly notes: readonly string[];
}

type LoadedSegment = Segment & SegmentContent;

/**
 * Reads all that is readable of a cluster. Each segment begins with the whole state; the newest one decides, older ones
 * are its history. Throws `data-format`, before anything is changed, if a newer version wrote any of them.
 */
export function readLog(folder: string): ReadLog {
  const segments = loadSegments(folder);
  const saved = readPosition(folder);
  if (saved) dropInterruptedWrite(segments, saved);
  return interpret(folder, segments, saved);
}

/** Changes no file. Undefined if {@link readLog} would have something to repair or report, or the log has an older format. */
export function readIntactLog(folder: string): ReadLog | undefined {
  const segments = loadSegments(folder);
  const saved = readPosition(folder);
  const isIntact = saved && reaches(segments.at(-1), saved) && !segments.some(isDamaged);
  return isIntact && !segments.at(-1)?.hasOlderFormat ? interpret(folder, segments, saved) : undefined;
}

/** Changes with every write to the log. */
export function logVersion(folder: string): string {
  const versions = segmentNames(folder).map((name) => {
    const { size, ctimeMs } = statSync(path.join(folder, name));
    return `${name} ${size} ${ctimeMs}`;
  });
  return versions.join('\n');
}

/** Of all segments together. */
export function logBytes(folder: string): number {
  return segmentNames(folder).reduce((sum, name) => sum + statSync(path.join(folder, name)).size, 0);
}

function segmentNames(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => NAME.test(name))
    .sort();
}

function loadSegments(folder: string): LoadedSegment[] {
  return segmentNames(folder).map((name) => {
    const file = path.join(folder, name);
    const content = readSegment(file);
    const hasOlderFormat = (content.begin?.format ?? FORMAT) < FORMAT;
    return { number: parseInt(name, 10), path: file, hasOlderFormat, ...content };
  });
}

function interpret(folder: string, segments: readonly LoadedSegment[], saved: SavedPosition | undefined): ReadLog {
  // A reset or an earlier recovery makes everything before it irrelevant.
  const start = segments.findLastIndex((segment) => hasWholeBase(segment) && !segment.begin?.joins);
  const relevant = segments.slice(Math.max(0, start));
  const past = joinSegments(relevant);
  const notes = relevant.filter(isDamaged).map((segment) => describeDamage(segment, segment === segments.at(-1)));
  if (saved && !reaches(segments.at(-1), saved)) {
    const revision = past ? endOf(past).revision : 0;
    const lost = revision < saved.revision ? `Revisions ${revision + 1} to ${saved.revision}` : 'The last changes';
    notes.unshift(
      `${path.join(folder, segmentName(saved.segment))} is truncated or missing. ${lost} had been saved and are lost.`,
    );
  }
  if (notes.length > 0) {
    notes.push(
      past
        ? `Everything readable was kept, up to revision ${endOf(past).revision}.`
        : 'Nothing was readable, so a new cluster was created.',
    );
  }
  return {
    past,
    notes,
    segments: segments.map(({ number, path: file, size, stateBytes, hasOlderFormat = false, begin }) => ({
      number,
      path: file,
      size,
      stateBytes,
      hasOlderFormat,
      joinsAt: begin?.joins ? begin.seq : undefined,
    })),
  };
}

function reaches(segment: Segment | undefined, saved: SavedPosition): boolean {
  if (!segment) return false;
  return segment.number === saved.segment ? segment.size >= saved.size : segment.number > saved.segment;
}

/** An incomplete write beyond the saved position was never confirmed to a client, so it is no loss. */
function dropInterruptedWrite(segments: LoadedSegment[], saved: SavedPosition): void {
  const last = segments.at(-1);
  if (!last || last.damagedAt.length > 0 || !reaches(last, saved)) return;
  if (!hasWholeBase(last) && last.number > saved.segment) {
    rmSync(last.path);
    segments.pop();
  } else if (last.tornBytes > 0) {
    truncateSync(last.path, last.size);
    last.tornBytes = 0;
  }
}

function isDamaged(segment: SegmentContent): boolean {
  return segment.damagedAt.length > 0 || segment.tornBytes > 0 || !hasWholeBase(segment);
}

function endOf({ base, entries }: Past): Omit<Image, 'items'> {
  return entries.at(-1) ?? base;
}

function joinSegments(segments: readonly SegmentContent[]): Past | undefined {
  let past: Past | undefined;
  let isPastIntact = true;
  let format = FORMAT;
  for (const segment of segments) {
    // A segment whose first frame is damaged most likely has the format of the one before it.
    format = segment.begin?.format ?? format;
    const { items, entries } = segment;
    const begin = segment.begin ?? inferBegin(segment);
    if (!begin) continue;
    const { seq, at, revision, joins } = begin;
    const earlier = joins && past && past.base.seq <= seq ? past : undefined;
    // History replaces the segment's own base only if it leads there without a gap, or if that base is damaged.
    if (earlier && (!hasWholeBase(segment) || (isPastIntact && endOf(earlier).seq >= seq))) {
      past = { base: earlier.base, entries: [...earlier.entries.filter((entry) => entry.seq <= seq), ...entries] };
      isPastIntact &&= !isDamaged(segment);
    } else if (hasWholeBase(segment) || items.size + entries.length > 0) {
      past = { base: markEarlierFormat({ seq, at, revision, items }, format), entries };
      isPastIntact = !isDamaged(segment);
    }
  }
  return past;
}

/** Stands in for a damaged first frame. */
function inferBegin({
  items,
  entries: [first],
}: SegmentContent): (Omit<Image, 'items'> & { joins: boolean }) | undefined {
  if (!first && items.size === 0) return undefined;
  const revision = [...items.values()].reduce((highest, item) => Math.max(highest, item.modRevision), 1);
  return { seq: (first?.seq ?? 1) - 1, at: first?.at ?? 0, revision, joins: false };
}

function describeDamage(segment: LoadedSegment, isNewest: boolean): string {
  const [offset] = segment.damagedAt;
  const problem = offset === undefined ? `is truncated after byte ${segment.size}` : `is damaged at byte ${offset}`;
  const loss = isNewest
    ? `Any changes saved there are lost.${listAffected(segment)}`
    : 'It holds older history, which is lost.';
  return `${segment.path} ${problem}. ${loss} ${keepCopy(segment.path)}`;
}

function listAffected({ affected }: SegmentContent): string {
  const names = [...affected].map((key) => key.slice('/registry/'.length));
  if (names.length === 0) return '';
  const more = names.length > MAX_NAMED_OBJECTS ? ` and ${names.length - MAX_NAMED_OBJECTS} more` : '';
  return ` Objects that may be missing or out of date include ${names.slice(0, MAX_NAMED_OBJECTS).join(', ')}${more}.`;
}

/** Log rotation will delete the original. */
function keepCopy(file: string): string {
  const folder = path.join(path.dirname(file), 'damaged');
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    copyFileSync(file, path.join(folder, path.basename(file)));
    return `A copy of the file is in ${folder}.`;
  } catch (error) {
    return `No copy of the file could be kept: ${plainReason(error)}.`;
  }
}
