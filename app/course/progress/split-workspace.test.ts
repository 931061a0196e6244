import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeWhole } from '../../base/files/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import { WorkspaceStore } from '../../workspaces/store.ts';
import { loadChapter } from '../loader/loader.ts';
import { layOutFiles } from '../workspace.ts';
import { emptyChapter, Progress } from './progress.ts';
import { splitsOf } from './split-progress.ts';
import { completeSplit } from './split-workspace.ts';

const load = (name: string) => loadChapter(path.join(import.meta.dirname, '../../../labs', name));
const [earlier, later] = [load('024-doors-and-walls'), load('046-network-policies')];
const [EARLIER, LATER] = [earlier.chapter.id, later.chapter.id];
const chapters = [earlier, later];
const STEPS = chapters.flatMap(({ chapter }) => chapter.steps.map(({ id }) => id));
const KEPT = earlier.chapter.steps.length;

let store: WorkspaceStore;
let notices: Notice[];
beforeEach(() => {
  store = new WorkspaceStore(mkdtempSync(path.join(tmpdir(), 'orrery-split-')));
  store.update(EARLIER, { openedAt: 1_000 });
  notices = [];
});
afterEach(() => rmSync(store.dataFolder, { recursive: true }));

const at = (name: string): string => path.join(store.dataFolder, name);
const read = (name: string): string => readFileSync(at(name), 'utf8');
const write = (name: string, text: string): void => writeWhole(at(name), text);
const done = (from: number, to: number) => ({
  steps: Object.fromEntries(STEPS.slice(from, to).map((id) => [id, { state: 'done' }])),
});
const saveProgress = (saved: object): void => write('progress.json', JSON.stringify({ version: 1, chapters: saved }));

function start(): Progress {
  const notify = (notice: Notice): void => void notices.push(notice);
  const progress = new Progress(at('progress.json'), notify, 0, splitsOf(chapters));
  completeSplit(later, { chapters, progress, store, notify });
  return progress;
}

test.each([
  ['in the first half', EARLIER, { [EARLIER]: done(0, 1) }],
  ['at the first moved step', LATER, { [EARLIER]: done(0, KEPT) }],
  ['in the second half', LATER, { [EARLIER]: done(0, KEPT + 2) }],
  ['there, with a later step of the first half open', LATER, { [EARLIER]: done(KEPT, KEPT + 1) }],
  ['there, with divided progress', LATER, { [EARLIER]: done(0, KEPT), [LATER]: done(KEPT, KEPT + 2) }],
  ['at the very end', EARLIER, { [EARLIER]: done(0, STEPS.length) }],
  ['at the end of the shorter chapter', EARLIER, { [EARLIER]: done(0, KEPT), [LATER]: {} }],
])('for a learner who stopped %s, the last workspace is %s', (_, id, saved) => {
  saveProgress(saved);
  start();
  expect(store.list()[0]).toMatchObject({ id, wasBegunBeforeSplit: id === LATER || undefined });
});

test('work that came after the split chapter stays the last', () => {
  saveProgress({ [EARLIER]: done(0, KEPT + 2) });
  store.update('playground', { openedAt: 2_000 });
  start();
  expect(store.list().map(({ id }) => id)).toEqual(['playground', LATER, EARLIER]);
});

test('a copy that failed is completed later, once, and replaces no newer work', () => {
  const draft = (name: string, text: string) => ({ path: name, draft: { text } });
  const saveEditor = (id: string, files: object[]) => write(`state/${id}/editor.json`, JSON.stringify({ files }));
  saveProgress({ [EARLIER]: done(0, KEPT + 2) });
  for (const name of ['a/notes.md', 'deny.yaml', 'dns.yaml']) write(`workspaces/${EARLIER}/${name}`, 'older');
  saveEditor(EARLIER, [draft('client-to-web.yaml', 'older'), draft('deny.yaml', 'older')]);
  write(`workspaces/${LATER}/a`, 'a file in the way of a folder');
  const progress = start();
  expect(notices.splice(0)).toMatchObject([{ id: `unfinished-split-${LATER}` }]);

  progress.set('other', emptyChapter());
  expect(progress.exportText()).not.toContain('unfinishedSplits');
  layOutFiles(path.join(later.folder, 'files'), store.folders(LATER).files, false);
  write(`workspaces/${LATER}/deny.yaml`, 'newer');
  saveEditor(LATER, [{ path: 'client-to-web.yaml' }, draft('deny.yaml', 'newer')]);
  rmSync(at(`workspaces/${LATER}/a`));
  start();
  const texts = ['a/notes.md', 'dns.yaml', 'deny.yaml'].map((name) => read(`workspaces/${LATER}/${name}`));
  expect(texts).toEqual(['older', 'older', 'newer']);
  expect(JSON.parse(read(`state/${LATER}/editor.json`))).toMatchObject({
    files: [draft('deny.yaml', 'newer'), draft('client-to-web.yaml', 'older')],
  });
  expect(JSON.parse(read(`state/${EARLIER}/editor.json`))).toMatchObject({ files: [draft('deny.yaml', 'older')] });

  rmSync(at(`workspaces/${LATER}/a/notes.md`));
  start();
  expect(() => read(`workspaces/${LATER}/a/notes.md`)).toThrow('ENOENT');
  expect(notices).toEqual([]);
});
