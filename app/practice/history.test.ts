import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Attempt } from '../contracts/practice/index.ts';
import { emptyChapter, Progress } from '../course/index.ts';
import { PracticeHistory } from './history.ts';
import { taskEvidence } from './today/other-evidence.ts';
import { exportProgress, importProgress } from './transfer.ts';

const first: Attempt = { task: 'a', seed: 1, at: 10, score: 0.5, source: 'practice', help: 'feedback' };
const unclear: Attempt = { ...first, isUnclear: true };
const second: Attempt = { task: 'b', seed: 2, at: 20, score: 1, source: 'exam', help: 'none' };

function saved(...attempts: Attempt[]) {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-history-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'practice.json');
  const notify = vi.fn();
  const open = (): PracticeHistory => new PracticeHistory(file, notify, 99);
  open().merge(attempts);
  return { file, notify, open, progress: new Progress(path.join(folder, 'progress.json'), notify, 99) };
}

test('an attempt keeps its best score and the most help, until it is solved', () => {
  const { open } = saved(first, second, { ...first, score: 0, help: 'solution' }, first, { ...second, help: 'hint' });
  expect(open().attempts).toEqual([{ ...first, help: 'solution' }, second]);
});

test('a damaged file loses nothing, is kept, and is reported once', () => {
  const { file, open, notify } = saved(first, second);
  writeFileSync(file, 'garbage');
  open();
  expect(open().attempts).toEqual([first, second]);
  expect(readFileSync(`${file}.corrupt-99`, 'utf8')).toBe('garbage');
  expect(notify).toHaveBeenCalledOnce();
});

test('without its copy, a truncated file keeps the attempts that are whole', () => {
  const { file, open } = saved(first, second);
  rmSync(`${file}.bak`);
  writeFileSync(file, readFileSync(file).subarray(0, -10));
  expect(open().attempts).toEqual([first]);
});

test('a file from a newer version is not written', () => {
  const { file, open, notify } = saved();
  writeFileSync(file, '{"version":2}');
  open().record(first);
  expect(readFileSync(file, 'utf8')).toBe('{"version":2}');
  expect(notify).toHaveBeenCalledOnce();
});

const nothingElse = {
  exams: { finished: [], merge() {} },
  skills: { merge() {}, unsavedFile: undefined, toJSON: () => ({ version: 1, evidence: [] }) },
};

test('an import adds attempts once, and takes exports that have none', () => {
  const [there, here] = [saved(first), saved(second)];
  const text = `\uFEFF${exportProgress({ ...nothingElse, progress: there.progress, history: there.open() }).replaceAll('\n', '\r\n')}`;
  for (const exported of [text, text, there.progress.exportText()])
    importProgress(exported, { ...nothingElse, progress: here.progress, history: here.open() });
  expect(here.open().attempts).toEqual([first, second]);
});

test('an export with a damaged history changes nothing', () => {
  const { progress, open } = saved();
  const text = JSON.stringify({
    version: 1,
    chapters: { a: { position: 3 } },
    practice: { version: 1, attempts: [{}] },
  });
  expect(() => importProgress(text, { ...nothingElse, progress, history: open() })).toThrow('Nothing was imported');
  expect(progress.get('a')).toEqual(emptyChapter());
});

test.each([
  ['nothing else', [], []],
  ['the right answer', [{ ...first, score: 1 }], []],
  ['a wrong answer', [first], ['miss']],
  ['a wrong answer, an unclear one and the right one', [first, unclear, { ...first, score: 1 }], ['helped']],
])('an unclear answer sets no skill back by itself, when it is followed by %s', (_what, later, results) => {
  const { attempts } = saved(unclear, ...later).open();
  expect(taskEvidence(attempts, [{ id: 'skill', tasks: ['a'] }]).map(({ result }) => result)).toEqual(results);
});
