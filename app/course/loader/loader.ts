import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type { Block, Chapter, ChapterProblem } from '../../contracts/lab/index.ts';
import { readInside } from '../../grading/files.ts';
import { ChapterError, parseFrontMatter } from './front-matter.ts';
import { unmarkedNodeBlocks } from './machines.ts';
import { blocksOf } from './text.ts';

export interface LoadedChapter {
  readonly chapter: Chapter;
  readonly number: number;
  /** From a teacher's folder: it runs on the simulator only, and the app never runs its solutions. */
  readonly isUntrusted?: boolean;
  readonly blocks: readonly Block[];
  /** Absolute. */
  readonly folder: string;
}

/** Chapters that the build has read already, by {@link fingerprint}: what was changed since is read anew. */
export type ReadChapters = Readonly<Record<string, Pick<LoadedChapter, 'chapter' | 'blocks'>>>;

/** Of a chapter's file. */
export const fingerprint = (text: string): string => createHash('sha256').update(text).digest('hex');

export interface BrokenChapter {
  readonly folder: string;
  readonly problems: readonly ChapterProblem[];
}

export const numberOf = (folder: string): number => Number.parseInt(path.basename(folder), 10) || 0;

/** All chapters in or directly below `root`, in order. A broken one affects only itself. */
export function scanChapters(
  root: string,
  read: ReadChapters = {},
): { chapters: LoadedChapter[]; broken: BrokenChapter[] } {
  const below = readdirSync(root, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => path.join(root, entry.name))
    .sort((a, b) => numberOf(a) - numberOf(b));
  const chapters: LoadedChapter[] = [];
  const broken: BrokenChapter[] = [];
  for (const folder of [root, ...below]) {
    const file = path.join(folder, 'chapter.md');
    if (!existsSync(file)) continue;
    try {
      chapters.push(loadChapter(folder, read));
    } catch (error) {
      const problems =
        error instanceof ChapterError ? error.problems : [{ file, line: 1, message: (error as Error).message }];
      broken.push({ folder, problems });
    }
  }
  return { chapters: inListedOrder(chapters), broken };
}

/** By number, except for a chapter that names the one that it follows. */
export function inListedOrder<T extends { number: number; chapter?: LoadedChapter['chapter'] }>(
  chapters: readonly T[],
): T[] {
  const placeOf = ({ chapter, number }: T): number => {
    const before = chapter?.listedAfter && chapters.find((other) => other.chapter?.id === chapter.listedAfter);
    return before ? before.number + 0.5 : number;
  };
  return chapters.toSorted((a, b) => placeOf(a) - placeOf(b));
}

/** @throws ChapterError */
export function loadChapter(folder: string, read: ReadChapters = {}): LoadedChapter {
  const source = readInside(folder, 'chapter.md');
  const known = read[fingerprint(source)];
  return known ? { ...known, number: numberOf(folder), folder } : parseChapter(source, folder);
}

/** What does not keep a chapter from loading. */
export function warningsOf({ folder }: LoadedChapter): ChapterProblem[] {
  return unmarkedNodeBlocks(readInside(folder, 'chapter.md'), path.join(folder, 'chapter.md'));
}

/** @param folder where the chapter's `files/` and manifests are @throws ChapterError */
export function parseChapter(source: string, folder: string): LoadedChapter {
  const file = path.join(folder, 'chapter.md');
  const { chapter, text } = parseFrontMatter(source, file);
  try {
    return { chapter, blocks: blocksOf(text), number: numberOf(folder), folder };
  } catch (error) {
    const [, line = '1', message = String(error)] = /^line (\d+): (.*)/.exec((error as Error).message) ?? [];
    throw new ChapterError([{ file, line: Number(line), message }]);
  }
}
