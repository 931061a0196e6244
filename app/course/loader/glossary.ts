import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import type { ChapterProblem, GlossaryEntry } from '../../contracts/lab/index.ts';
import { readInside } from '../../grading/files.ts';

const glossaryFile = z.record(z.string(), z.string());

/** Reads `glossary/CHAPTER-ID.yaml` files, each a map from `term | other spelling` to its definition. */
export function loadGlossary(root: string): { entries: GlossaryEntry[]; problems: ChapterProblem[] } {
  const folder = path.join(root, 'glossary');
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.yaml')) : [];
  const entries: GlossaryEntry[] = [];
  const problems: ChapterProblem[] = [];
  for (const name of names) {
    try {
      const terms = glossaryFile.parse(parse(readInside(root, path.join('glossary', name))) ?? {});
      for (const [spellings, definition] of Object.entries(terms)) {
        const [term, ...also] = spellings
          .split('|')
          .map((word) => word.trim())
          .filter(Boolean);
        if (term) entries.push({ term, also, definition, chapter: path.basename(name, '.yaml') });
      }
    } catch (error) {
      const { message, linePos } = error as Error & { linePos?: { line: number }[] };
      problems.push({ file: path.join(folder, name), line: linePos?.[0]?.line ?? 1, message });
    }
  }
  return { entries: entries.sort((a, b) => a.term.localeCompare(b.term, 'en')), problems };
}
