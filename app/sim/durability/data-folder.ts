import { lockFolder } from './folder-lock.ts';
import { readLog, type ReadLog } from './log-folder.ts';
import { LogWriter, type LogWriterOptions } from './log-writer.ts';
import { Timeline } from './timeline.ts';
import { RECOVERED } from './image.ts';

/** A cluster that outlives its process: a timeline whose entries are written to a folder. */
export interface DataFolder {
  readonly timeline: Timeline;
  readonly writer: LogWriter;
  /** What was found on opening that people should know. */
  readonly notes: readonly string[];
  close(): Promise<void>;
}

export type WriteOptions = Pick<LogWriterOptions, 'clock' | 'onTrouble' | 'segmentBytes' | 'open'>;
type LockedLog = ReadLog & { readonly release: () => void };

/**
 * Opens the folder of a cluster, or makes it.
 * @param options.clock the machine's own
 * @param options.startAt virtual time at which a new cluster begins
 * @param options.timeline of a running cluster, for a folder that is new
 * Throws an OrreryError when another process has it, or when a newer version wrote it.
 */
export function openDataFolder(
  folder: string,
  options: WriteOptions & { readonly startAt: number; readonly timeline?: Timeline | undefined },
): DataFolder {
  const { past, segments, notes, release } = readLocked(folder);
  const timeline = options.timeline ?? new Timeline({ startAt: options.startAt, ...(past ? { past } : {}) });
  if (past && notes.length > 0) timeline.put(RECOVERED, {});
  return writingTo(folder, timeline, { segments, notes, release }, options);
}

/** From now on, the timeline's entries are appended to the log. */
export function writingTo(
  folder: string,
  timeline: Timeline,
  { segments, notes, release }: Omit<LockedLog, 'past'>,
  options: WriteOptions,
): DataFolder {
  const writer = new LogWriter({
    ...options,
    folder,
    segments,
    now: () => timeline.imageAt(),
    oldestSeq: () => timeline.first.seq,
  });
  timeline.recorder = writer;
  // Nothing is appended to a damaged file.
  if (notes.length > 0) writer.startFrom(timeline.imageAt(), false);
  return {
    timeline,
    writer,
    notes,
    close: async () => {
      await writer.close();
      release();
    },
  };
}

function readLocked(folder: string): LockedLog {
  const lock = lockFolder(folder);
  try {
    return { ...readLog(folder), release: () => lock.release() };
  } catch (error) {
    lock.release();
    throw error;
  }
}
