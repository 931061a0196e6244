import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Handlers } from '../contracts/ipc/host.ts';
import type { Notice } from '../contracts/ipc/index.ts';
import { listFiles } from '../workspaces/files.ts';
import { WorkspaceStore } from '../workspaces/store.ts';
import { carryOn } from './carry-on.ts';
import { loadChapter } from './loader/loader.ts';
import { emptyChapter, emptyStep, type ChapterProgress, type StepProgress } from './progress/progress.ts';
import { layOutTexts } from './workspace.ts';

const earlier = loadChapter(path.join(import.meta.dirname, '../../labs/039-run-the-shop'));
const loaded = loadChapter(path.join(import.meta.dirname, '../../labs/040-change-the-shop'));
const [THERE, HERE] = [earlier.chapter.id, loaded.chapter.id];

let store: WorkspaceStore;
let handlers: Handlers;
let notices: Notice[];
const known = new Map<string, ChapterProgress>();

const fileIn = (chapter: string, name: string): string => path.join(store.folders(chapter).files, name);
const write = (chapter: string, texts: Record<string, string>): void => layOutTexts(texts, fileIn(chapter, ''), true);
const read = (name: string): string => readFileSync(fileIn(HERE, name), 'utf8');
const manifests = (): string[] => listFiles(fileIn(HERE, 'deploy'));
const answer = (take: boolean): unknown => handlers['lab:earlier-files']!({ chapter: HERE, take });

function setSteps(chapter: string, states: Record<string, StepProgress['state']>): void {
  const steps = Object.entries(states).map(([id, state]) => [id, { ...emptyStep(), state }] as const);
  known.set(chapter, { ...emptyChapter(), steps: Object.fromEntries(steps) });
}

/** @returns the offer */
function open(isReset = false): string | undefined {
  notices = [];
  const progress = { get: (key: string) => known.get(key) ?? emptyChapter() };
  const push = (_channel: string, notice: unknown): void => void notices.push(notice as Notice);
  handlers = carryOn({ loaded, earlier, isReset, progress, store, push });
  return notices[0]?.message;
}

beforeEach(() => {
  store = new WorkspaceStore(mkdtempSync(path.join(tmpdir(), 'orrery-carry-')));
  known.clear();
  setSteps(THERE, { serve: 'done', rebuild: 'skipped' });
  write(THERE, { 'deploy/a.yaml': 'a', 'deploy/b.yaml': 'b', 'NOTES.md': 'grüße' });
});
afterEach(() => rmSync(store.dataFolder, { recursive: true }));

it('carries the design and the notes past a skipped step, and takes a missing folder from the example', () => {
  expect(open()).toBeUndefined();
  expect(manifests()).toEqual(['a.yaml', 'b.yaml']);
  expect(read('NOTES.md')).toBe('grüße');
  expect(read('shop/Dockerfile')).toContain('busybox');
});

it('only offers the files of a chapter that was left halfway', async () => {
  setSteps(THERE, { serve: 'done' });
  expect(open()).toContain('deploy/a.yaml');
  expect(manifests()).toContain('shop.yaml');
  await answer(true);
  expect(manifests()).toEqual(['a.yaml', 'b.yaml']);
});

it.each(['shop.yaml', 'more.yaml'])('mixes nothing into an example in which the learner wrote %s', (name) => {
  known.clear();
  expect(open()).toBeUndefined();
  write(HERE, { [`deploy/${name}`]: 'mine' });
  const before = manifests();
  setSteps(THERE, { rebuild: 'done' });
  expect(open()).toBeUndefined();
  expect(manifests()).toEqual(before);
});

it('follows a correction by itself until the chapter is begun, but not in a reset', () => {
  open();
  write(THERE, { 'deploy/a.yaml': 'corrected' });
  open(true);
  expect(read('deploy/a.yaml')).toBe('a');
  expect(open()).toBeUndefined();
  expect(read('deploy/a.yaml')).toBe('corrected');
});

it('then offers corrections, and does not repeat one that was declined', async () => {
  open();
  setSteps(HERE, { deploy: 'done' });
  write(THERE, { 'deploy/a.yaml': 'corrected' });
  expect(open()).toContain('deploy/a.yaml');
  await answer(false);
  expect([open(), read('deploy/a.yaml')]).toEqual([undefined, 'a']);
  rmSync(fileIn(THERE, 'deploy/b.yaml'));
  expect(open()).toContain('deploy/b.yaml');
  await answer(true);
  expect([open(), manifests(), read('deploy/a.yaml')]).toEqual([undefined, ['a.yaml'], 'corrected']);
});

it('keeps what was changed in both chapters', async () => {
  open();
  write(HERE, { 'deploy/a.yaml': 'here', 'deploy/b.yaml': 'here' });
  write(THERE, { 'deploy/a.yaml': 'there' });
  rmSync(fileIn(THERE, 'deploy/b.yaml'));
  open();
  await answer(true);
  expect(['deploy/a.yaml', 'deploy/b.yaml', 'earlier/deploy/a.yaml'].map(read)).toEqual(['here', 'here', 'there']);
  expect(notices.at(-1)?.message).toContain('deploy/a.yaml, deploy/b.yaml');
  expect(open()).toBeUndefined();
});

it('leaves the copies of a version that kept no record, and offers changes from then on', () => {
  write(HERE, { 'deploy/a.yaml': 'here', 'deploy/b.yaml': 'b' });
  expect([open(), read('deploy/a.yaml')]).toEqual([undefined, 'here']);
  write(THERE, { 'deploy/b.yaml': 'corrected' });
  expect(open()).toContain('there: deploy/b.yaml.');
});

it('lays a deleted folder out again', () => {
  open();
  rmSync(fileIn(HERE, 'deploy'), { recursive: true });
  open();
  expect(manifests()).toEqual(['a.yaml', 'b.yaml']);
});
