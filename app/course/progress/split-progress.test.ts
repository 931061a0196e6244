import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { builtInChapters } from '../loader/testing.ts';
import { emptyChapter, emptyStep, Progress } from './progress.ts';
import { splitsOf } from './split-progress.ts';

const SPLIT = { chapter: 'old', into: 'new', steps: ['b', 'c'], predictions: ['later'], quiz: [3, 1] };
const done = { ...emptyStep(), state: 'done' as const, hints: 1, given: 'two', isRight: true };
const whole = {
  ...emptyChapter(),
  steps: { a: done, b: done },
  predictions: { earlier: 'this', later: 'that' },
  quiz: { 0: 'first', 1: 'second', 2: 'third', 3: 'fourth' },
};
const kept = {
  ...emptyChapter(),
  steps: { a: done },
  predictions: { earlier: 'this' },
  quiz: { 0: 'second', 1: 'fourth' },
};
const moved = {
  ...emptyChapter(),
  steps: { b: done },
  predictions: { later: 'that' },
  quiz: { 0: 'third', 1: 'first' },
};

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-split-'));
});
afterEach(() => rmSync(folder, { recursive: true }));
const open = (): Progress => new Progress(path.join(folder, 'progress.json'), () => {}, 7, [SPLIT]);
const fileOf = (chapters: object): string => JSON.stringify({ version: 1, chapters });
const halves = (progress: Progress, suffix = '') => [progress.get(`old${suffix}`), progress.get(`new${suffix}`)];

test.each(['', ' on kind'])('saved progress%s is divided once', (suffix) => {
  writeFileSync(path.join(folder, 'progress.json'), fileOf({ [`old${suffix}`]: whole }));
  const progress = open();
  expect(halves(progress, suffix)).toEqual([kept, moved]);
  expect(progress.unfinishedSplits).toEqual(['new']);
  progress.finishSplit('new');
  progress.set('other', emptyChapter());
  expect(halves(open(), suffix)).toEqual([kept, moved]);
  expect(open().unfinishedSplits).toEqual([]);
});

test.each([{ b: done }, { c: done }, { b: done, c: done }])(
  'steps that an earlier release wrote back cost no answer (%#)',
  (steps) => {
    const revisited = fileOf({ old: { ...kept, steps: { a: done, ...steps } }, new: moved });
    const expected = [kept, { ...moved, steps: { b: done, ...steps } }];
    const importing = open();
    importing.importText(revisited);
    expect(halves(importing)).toEqual(expected);
    writeFileSync(path.join(folder, 'progress.json'), revisited);
    expect(halves(open())).toEqual(expected);
  },
);

test('answers given after the split stay where they are, also through an export', () => {
  const progress = open();
  progress.set('old', emptyChapter());
  progress.set('old', kept);
  expect(halves(open())).toEqual([kept, emptyChapter()]);
  rmSync(folder, { recursive: true });
  const elsewhere = open();
  elsewhere.importText(progress.exportText());
  expect(halves(elsewhere)).toEqual([kept, emptyChapter()]);
});

test('an earlier export is divided, and each half is taken only if it is further along', () => {
  const progress = open();
  const further = { ...emptyChapter(), steps: { b: done, c: done } };
  progress.set('new', further);
  expect(progress.importText(fileOf({ old: whole }))).toEqual(['old']);
  expect(halves(open())).toEqual([kept, further]);
});

test('answers alone are imported into a half that was never opened', () => {
  const progress = open();
  progress.set('old', emptyChapter());
  progress.importText(fileOf({ old: { quiz: { 2: 'third' } } }));
  expect(progress.get('new').quiz).toEqual({ 0: 'third' });
});

test('undoing a reset from before the split restores both halves', () => {
  const progress = open();
  progress.set('old', emptyChapter());
  progress.set('old', whole);
  expect(halves(progress)).toEqual([kept, moved]);
});

test('what the course declares as moved is in the new chapter, and only there', () => {
  const chapters = builtInChapters();
  const find = (id: string) => chapters.find(({ chapter }) => chapter.id === id)!.chapter;
  const stepsOf = (id: string): string[] => find(id).steps.map((step) => step.id);
  const splits = splitsOf(chapters);
  expect(splits).not.toEqual([]);
  for (const { chapter, into, steps, quiz } of splits) {
    expect([...stepsOf(into), ...(find(into).removedSteps ?? [])]).toEqual(expect.arrayContaining(steps));
    expect(stepsOf(chapter).filter((id) => steps.includes(id))).toEqual([]);
    expect(find(into).quiz.length).toBeGreaterThanOrEqual(quiz.length);
  }
});
