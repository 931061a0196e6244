import { readFileSync } from 'node:fs';
import { OrreryError } from '../../base/errors/index.ts';
import { FORMAT, isReadable, salvageFrames, type Begin, type Frame } from './frames.ts';
import type { Entry, Item } from './image.ts';

/** All that is readable in one log file. */
export interface SegmentContent {
  begin?: Begin;
  readonly items: Map<string, Item>;
  readonly entries: Entry[];
  /** Where damaged frames start. */
  readonly damagedAt: number[];
  /** Objects named in unreadable bytes that no later frame writes again. */
  readonly affected: Set<string>;
  /** Roughly how much of the file is the state that it starts with. */
  stateBytes: number;
  /** Where the last complete frame ends. */
  size: number;
  /** Length of an incomplete frame after that. */
  tornBytes: number;
}

/** Never changes the file. Throws `data-format` for a file of a newer version. */
export function readSegment(file: string): SegmentContent {
  const bytes = readFileSync(file);
  const content: SegmentContent = {
    items: new Map(),
    entries: [],
    damagedAt: [],
    affected: new Set(),
    stateBytes: 0,
    size: 0,
    tornBytes: 0,
  };
  const noteAffected = (unreadable: Buffer): void => {
    for (const [, key] of unreadable.toString('latin1').matchAll(/\["(\/registry\/[\w./:-]+)",\d/g))
      content.affected.add(key!);
  };
  const onFrame = (frame: Frame): void => {
    if (frame.type === 'begin') content.begin = checkFormat(frame, file);
    else if (frame.type === 'items') for (const [key, item] of frame.items) content.items.set(key, item);
    else {
      content.entries.push(...frame.entries);
      for (const { steps } of frame.entries) for (const [key] of steps) content.affected.delete(key);
    }
  };
  content.size = salvageFrames(bytes, onFrame, (damaged, offset) => {
    content.damagedAt.push(offset);
    noteAffected(damaged);
  });
  for (const [key, { value }] of content.items) content.stateBytes += key.length + value.encode().length;
  content.tornBytes = bytes.length - content.size;
  noteAffected(bytes.subarray(content.size));
  return content;
}

/** Whether the state that the segment starts with is complete. */
export function hasWholeBase({ begin, items }: SegmentContent): boolean {
  return begin !== undefined && items.size >= begin.items;
}

function checkFormat(begin: Begin, file: string): Begin {
  if (isReadable(begin)) return begin;
  throw new OrreryError(
    'data-format',
    `${file} was written by a newer version of Orrery (format ${begin.format}; this version reads up to format ${FORMAT}). It was left untouched.`,
    { remedy: 'Update Orrery to open this cluster.' },
  );
}
