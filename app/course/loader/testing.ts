import path from 'node:path';
import { readInside } from '../../grading/files.ts';
import { fingerprint, scanChapters, type LoadedChapter, type ReadChapters } from './loader.ts';

const LABS = path.resolve(import.meta.dirname, '../../../labs');

let json: string | undefined;

/**
 * The built-in chapters as the build hands them to the app. Parsing them takes seconds, so a test worker does it once,
 * and each caller gets a copy.
 */
export function parsedChapters(): ReadChapters {
  json ??= JSON.stringify(
    Object.fromEntries(
      scanChapters(LABS).chapters.map(({ folder, chapter, blocks }) => [
        fingerprint(readInside(folder, 'chapter.md')),
        { chapter, blocks },
      ]),
    ),
  );
  return JSON.parse(json) as ReadChapters;
}

export const builtInChapters = (): LoadedChapter[] => scanChapters(LABS, parsedChapters()).chapters;
