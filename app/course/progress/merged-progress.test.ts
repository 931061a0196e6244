import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { stepIds } from '../drills.ts';
import { builtInChapters } from '../loader/testing.ts';
import { summaryOf } from '../run/views.ts';
import { mergedProgress } from './merged-progress.ts';
import { emptyChapter, emptyStep, Progress, type ChapterProgress } from './progress.ts';
import { releasedEditions } from './released-course.ts';
import { followCourse } from './revised-course.ts';
import { splitsOf } from './split-progress.ts';

const SAMPLES = path.join(import.meta.dirname, '../../workspaces/samples');
const course = builtInChapters();
const folder = mkdtempSync(path.join(tmpdir(), 'orrery-import-'));
const file = path.join(folder, 'progress.json');
afterAll(() => rmSync(folder, { recursive: true }));

const open = () =>
  new Progress(
    file,
    () => {},
    0,
    splitsOf(course),
    (entries) => followCourse(course, entries),
  );

function openWith(text: string) {
  writeFileSync(file, text);
  return open();
}

function progressIn(sample: string): string {
  const bytes = readFileSync(path.join(SAMPLES, sample));
  if (sample.endsWith('.json')) return bytes.toString();
  const archive = path.join(folder, 'sample.tar');
  writeFileSync(archive, sample.endsWith('.br') ? brotliDecompressSync(bytes) : gunzipSync(bytes));
  const tar = (...args: string[]) => execFileSync('tar', args, { cwd: folder, encoding: 'utf8' });
  const names = tar('tf', 'sample.tar').split(/\r?\n/);
  return tar(
    'xOf',
    'sample.tar',
    names.find((name) => path.basename(name) === 'progress.json')!,
  );
}

const ticks = (ids: readonly string[]) =>
  Object.fromEntries(ids.map((id) => [id, { ...emptyStep(), state: 'done' as const }]));
const doneIn = ({ steps }: ChapterProgress) => Object.keys(steps).filter((id) => steps[id]?.state === 'done');
const chapterNamed = (id: string) => course.find(({ chapter }) => chapter.id === id)!.chapter;
const poolOf = (id: string) => chapterNamed(id).drills[0]!.pool.map((one) => one.id);

const released = readdirSync(SAMPLES)
  .filter((name) => /-(data\.tar\.(br|gz)|progress\.json)$/.test(name))
  .map(progressIn);

/** A learner of today, or of an earlier release, with any steps done in the chapters that the samples share most. */
const partway = (version: 1 | 2) =>
  fc
    .tuple(
      ...['first-app', 'roll-out', 'on-call', 'find-the-fault', 'find-the-component'].flatMap((id) => {
        const chapter = chapterNamed(id);
        const steps = version === 1 ? releasedEditions(id, 'sim').at(-1)?.steps : stepIds(chapter);
        if (!steps) return [];
        const [drill] = chapter.drills;
        const pool = drill
          ? [...poolOf(id), ...(version === 1 && id === 'on-call' ? poolOf('find-the-fault') : [])]
          : [];
        const take = drill?.take ?? 0;
        return fc
          .record({
            done: fc.oneof(fc.subarray(steps), fc.constant(steps)),
            draw: fc.shuffledSubarray(pool, { minLength: take, maxLength: take }),
            quiz: fc.constantFrom({}, { 0: 'one answer' }, { 1: 'another answer' }),
          })
          .map(({ done, draw, quiz }) => [
            id,
            {
              steps: ticks(done),
              quiz,
              drawn: drill ? { [drill.id]: draw } : {},
              ...(version === 2 && { outline: 'today' }),
            },
          ]);
      }),
    )
    .map((entries) => JSON.stringify({ version, chapters: Object.fromEntries(entries) as object }));

function expectImportToLoseNothing(own: string, exported: string) {
  const progress = openWith(own);
  const before = Object.entries(progress.toJSON().chapters);
  const shown = (one: Progress) => course.map((loaded) => summaryOf(loaded, one.get(loaded.chapter.id), true));
  const shownBefore = shown(progress);
  progress.importText(exported);
  const once = progress.exportText();
  expect(progress.importText(exported)).toEqual([]);
  expect(progress.exportText()).toBe(once);

  const reopened = open();
  for (const [key, had] of before) {
    const has = reopened.get(key);
    expect(doneIn(has), key).toEqual(expect.arrayContaining(doneIn(had)));
    expect(has, key).toMatchObject({ quiz: had.quiz, predictions: had.predictions });
  }
  const shownAfter = shown(reopened);
  const shownElsewhere = shown(openWith(exported));
  for (const [index, { id, stepsDone, isFinished }] of shownAfter.entries()) {
    expect(stepsDone, id).toBeGreaterThanOrEqual(shownBefore[index]!.stepsDone);
    if (shownBefore[index]!.isFinished || shownElsewhere[index]!.isFinished) expect(isFinished, id).toBe(true);
  }
}

test('an import keeps every tick, answer and finish, and importing again changes nothing', () => {
  expect(released.length).toBeGreaterThanOrEqual(16);
  const anyProgress = fc.oneof(fc.constantFrom(...released), partway(1), partway(2));
  fc.assert(fc.property(anyProgress, anyProgress, expectImportToLoseNothing), { numRuns: 80 });
});

test('incidents inherited from a finished on-call do not replace five steps, and the sixth stays open', () => {
  const own = {
    outline: 'today',
    steps: ticks(['reproduce', 'first-no', 'repair', 'shift-1', 'shift-2']),
    quiz: { 0: 'my answer' },
    drawn: { shift: poolOf('find-the-fault').slice(2, 5) },
  };
  const progress = openWith(JSON.stringify({ version: 2, chapters: { 'find-the-fault': own } }));
  const onCall = {
    steps: ticks(releasedEditions('on-call', 'sim').at(-1)!.steps),
    drawn: { shift: [...poolOf('on-call').slice(0, 3), ...poolOf('find-the-fault').slice(0, 2)] },
  };
  progress.importText(JSON.stringify({ version: 1, chapters: { 'on-call': onCall } }));
  const loaded = course.find(({ chapter }) => chapter.id === 'find-the-fault')!;
  expect(progress.get('find-the-fault')).toMatchObject(own);
  expect(summaryOf(loaded, progress.get('find-the-fault'), true)).toMatchObject({
    isFinished: true,
    stepsDone: 5,
    stepsTotal: 6,
  });
});

test('a tick stays with its incident, and the saved cluster learns of a replaced draw', () => {
  const own = { ...emptyChapter(), steps: ticks(['shift-2']), drawn: { shift: ['a', 'b'] } };
  const other = { ...emptyChapter(), steps: ticks(['intro', 'shift-1']), drawn: { shift: ['c', 'b'] } };
  expect(mergedProgress(own, other)).toEqual({ ...own, steps: ticks(['intro', 'shift-2']) });
  const further = { ...other, steps: ticks(['shift-1', 'shift-2']) };
  expect(mergedProgress(own, further)).toEqual({ ...further, redrawn: ['shift-1'] });
});
