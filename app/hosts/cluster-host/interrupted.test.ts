// A kill leaves the data folder as it is at that moment. These tests copy it in the middle of an operation and open the copy.
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Undo } from '../../course/run/undo.ts';
import { ChapterRun } from '../../course/run/chapter-run.ts';
import { PracticeHistory } from '../../practice/history.ts';
import { WorkspaceStore } from '../../workspaces/store.ts';
import { UndoCopy } from '../../workspaces/undo-copy.ts';
import { TestHost } from './testing.ts';

const CHAPTER = 'path-of-apply';
const FILE = `workspaces/${CHAPTER}/pod.yaml`;
const CONFIG_MAPS = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' };

let host: TestHost;
let afterKill: TestHost;
beforeEach(() => {
  host = new TestHost();
  afterKill = new TestHost();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all([host.remove(), afterKill.remove()]);
});

function copyData(): void {
  cpSync(host.data, afterKill.data, { recursive: true, filter: (file) => !/(\.sock|lock)$/.test(file) });
}

/** Copies the data just before or after the next call of a method. */
function killAt(when: 'before' | 'after', prototype: object, method: string): void {
  const methods = prototype as Record<string, (...args: unknown[]) => unknown>;
  const original = methods[method]!;
  vi.spyOn(methods, method).mockImplementationOnce(function (this: unknown, ...args) {
    if (when === 'before') copyData();
    const result = original.apply(this, args);
    if (when === 'after') copyData();
    return result;
  });
}

async function work(): Promise<void> {
  const step = (await host.ask('lab:open', { chapter: CHAPTER })).steps[0]!.id;
  await host.withClient((client) => client.create(CONFIG_MAPS, { metadata: { name: 'mine' } }));
  await host.ask('lab:skip', { chapter: CHAPTER, step });
  writeFileSync(host.path(FILE), 'edited');
}

async function workLeft() {
  const { stepsSkipped } = await afterKill.ask('lab:open', { chapter: CHAPTER });
  return {
    progress: stepsSkipped === 1,
    cluster: (await afterKill.withClient((client) => client.get(CONFIG_MAPS, 'mine'))) !== undefined,
    file: readFileSync(afterKill.path(FILE), 'utf8') === 'edited',
  };
}

test('an interrupted reset is completed, and can be undone', async () => {
  await work();
  killAt('after', UndoCopy.prototype, 'takeCluster');
  await host.ask('lab:reset', { chapter: CHAPTER });
  expect(await workLeft()).toEqual({ progress: false, cluster: false, file: false });
  await afterKill.ask('workspace:undo-reset');
  expect(await workLeft()).toEqual({ progress: true, cluster: true, file: true });
});

test('an interrupted undo is completed, and later work is left alone', async () => {
  await work();
  await host.ask('lab:reset', { chapter: CHAPTER });
  killAt('before', UndoCopy.prototype, 'restore');
  await host.ask('workspace:undo-reset');
  expect(await workLeft()).toEqual({ progress: true, cluster: true, file: true });
  expect(new WorkspaceStore(afterKill.data).read(CHAPTER).unfinished).toBeUndefined();
});

test.each(['before', 'after'])('a step reset that is killed %s its rewind is completed, once', async (when) => {
  await work();
  const step = (await host.ask('lab:open', { chapter: CHAPTER })).steps[0]!.id;
  if (when === 'before') killAt('before', ChapterRun.prototype, 'resetStep');
  else {
    const { undoSteps } = Undo.prototype;
    vi.spyOn(Undo.prototype, 'undoSteps').mockImplementationOnce(function (this: Undo, ids) {
      return undoSteps.call(this, ids).finally(copyData);
    });
  }
  await host.ask('lab:reset', { chapter: CHAPTER, step });
  expect(await workLeft()).toEqual({ progress: false, cluster: false, file: true });
  expect(new WorkspaceStore(afterKill.data).read(CHAPTER).stepReset).toBeUndefined();
});

test('an interrupted progress import is completed at the next start', async () => {
  const file = host.path('export.json');
  const attempt = { task: 'daily-report', seed: 1, at: 1, score: 1, source: 'practice', help: 'none' };
  const chapters = { 'two-halves': { steps: { 'count-nodes': { state: 'done' } } } };
  writeFileSync(file, JSON.stringify({ version: 1, chapters, practice: { version: 1, attempts: [attempt] } }));
  killAt('before', PracticeHistory.prototype, 'merge');
  await host.ask('progress:import', { file });
  await afterKill.ask('progress:export', { file });
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ chapters, practice: { attempts: [attempt] } });
  expect(existsSync(afterKill.path('unfinished-import.json'))).toBe(false);
});

test.each([
  ['first', 'crashed'],
  ['second', 'open'],
])(
  'after a crash of the simulator and a kill, the %s launch of the app finds the chapter %s',
  async (launch, phase) => {
    new WorkspaceStore(host.data).update(CHAPTER, { uncleanRuns: 1 });
    await host.ask('lab:open', { chapter: CHAPTER });
    copyData();
    afterKill.launch = launch;
    await afterKill.ask('workspace:open', { id: CHAPTER });
    expect(await afterKill.ask('workspace:current')).toMatchObject({ phase });
  },
);

test('a progress export imports as UTF-16, and a truncated one is called damaged', async () => {
  const file = host.path('export.json');
  const text = JSON.stringify({
    version: 1,
    chapters: { 'two-halves': { steps: { 'count-nodes': { state: 'done' } } } },
  });
  writeFileSync(file, text.slice(0, -9));
  await expect(host.ask('progress:import', { file })).rejects.toThrow('or it is damaged');
  writeFileSync(file, `\ufeff${text}\r\n`, 'utf16le');
  await host.ask('progress:import', { file });
  expect(readFileSync(host.path('progress.json'), 'utf8')).toContain('count-nodes');
});
