import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SavedScreens } from './saved-screens.ts';

let data: string;
let screens: SavedScreens;
beforeEach(() => {
  data = mkdtempSync(path.join(tmpdir(), 'orrery-screens-'));
  screens = new SavedScreens(data, 10);
});
afterEach(() => rmSync(data, { recursive: true }));

function leave(workspace: string, scrollback?: string, id = 'first'): void {
  screens.writeFolder(workspace, id, { cwd: 'sub' });
  screens.noteLeft(workspace, id, scrollback);
}

const kept = (): (string | undefined)[] => ['a', 'b', 'c'].map((name) => screens.read(name, 'first')?.scrollback);

test('over its budget, it drops the output of the workspaces that were left longest ago, and keeps their folders', () => {
  leave('a', 'aaaaa');
  leave('b', 'bbbbb');
  expect(kept()).toEqual(['aaaaa', 'bbbbb', undefined]);
  leave('c', 'c');
  expect(kept()).toEqual([undefined, 'bbbbb', 'c']);
  expect(screens.read('a', 'first')?.cwd).toBe('sub');
});

test('a visit without a command counts as a visit', () => {
  leave('a', 'aaaaa');
  leave('b', 'bbbbb');
  leave('a');
  leave('c', 'c');
  expect(kept()).toEqual(['aaaaa', undefined, 'c']);
});

test('every terminal counts, and the workspace that was left last always stays', () => {
  leave('a', 'a');
  leave('b', 'bbbbbb');
  leave('b', 'bbbbbb', 'second');
  expect(kept()).toEqual([undefined, 'bbbbbb', undefined]);
});

test('a workspace whose files were deleted has no output', () => {
  leave('a', 'a');
  rmSync(screens.folderOf('a'), { recursive: true });
  expect(screens.read('a', 'first')).toBeUndefined();
});
