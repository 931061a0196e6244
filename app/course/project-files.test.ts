import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { listFiles } from '../workspaces/files.ts';
import { builtInChapters } from './loader/testing.ts';
import { layOutProject, projectFolders } from './project-files.ts';
import { playLine } from './run/solution.ts';
import { layOutFiles } from './workspace.ts';

let root: string;
const at = (name: string): string => path.join(root, name);
const read = (folder: string): Record<string, string> =>
  Object.fromEntries(listFiles(folder).map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]));

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'orrery-project-'));
});
afterEach(() => rmSync(root, { recursive: true }));

const chapters = builtInChapters();

it.each(chapters.filter(({ chapter }) => chapter.continues))(
  'has in $chapter.id the example that the solutions before it write',
  async (loaded) => {
    const before = chapters.find(({ chapter }) => chapter.id === loaded.chapter.continues)!;
    const files = at('solved');
    layOutFiles(path.join(before.folder, 'files'), files, true);
    layOutProject(before, files);
    const skip = (): Promise<number> => Promise.resolve(0);
    for (const line of before.chapter.steps.flatMap(({ solve }) => solve))
      await playLine(line, { files, run: skip, wait: skip });
    expect(projectFolders(loaded)).not.toEqual([]);
    for (const name of projectFolders(loaded))
      expect(read(path.join(loaded.folder, 'files/example', name))).toEqual(read(path.join(files, name)));
  },
);
