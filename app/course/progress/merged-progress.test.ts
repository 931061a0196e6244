import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { playedIncidents, scores, stepIds } from '../drills.ts';
import { builtInChapters } from '../loader/testing.ts';
import { summaryOf } from '../run/views.ts';
import { lastingPoints } from './merged-incidents.ts';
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

const HELP = [{}, {}, { hints: 1 }, { hints: 3, solutionShown: true }, { solutionShown: true, wasUnaided: true }];

/** By chapter and id: the incidents that score in the current draw, and those that scored in any play. */
function pointsIn(progress: Progress) {
  const drills = course.flatMap(({ chapter }) => chapter.drills.map((drill) => ({ key: chapter.id, drill })));
  const shown = drills.flatMap(({ key, drill }) =>
    playedIncidents(drill, progress.get(key))
      .filter(scores)
      .map(({ call }) => `${key}/${call.id}`),
  );
  const earlier = drills.flatMap(({ key, drill }) =>
    (progress.get(key).scored?.[drill.id] ?? []).map((id) => `${key}/${id}`),
  );
  const lasting = drills.flatMap(({ key, drill }) =>
    lastingPoints(drill.id, progress.get(key)).map((id) => `${key}/${id}`),
  );
  return { shown, all: [...shown, ...earlier], lasting };
}

/** The saved cluster has the names and the incidents of `had`, unless it is told that an incident was replaced. */
function expectToFitCluster(had: ChapterProgress, has: ChapterProgress, key: string) {
  expect(has.vars, key).toMatchObject(had.vars);
  for (const [drill, ids] of Object.entries(had.drawn))
    for (const [index, id] of ids.entries())
      if (has.drawn[drill]?.[index] !== id) expect(has.redrawn, key).toContain(`${drill}-${index + 1}`);
}

const released = readdirSync(SAMPLES)
  .filter((name) => /-(data\.tar\.(br|gz)|progress\.json)$/.test(name))
  .map(progressIn);

/** A learner of today, or of an earlier release, with any steps done in the chapters that the samples share most. */
const partway = (version: 1 | 2) =>
  fc
    .tuple(
      ...['first-app', 'roll-out', 'scheduler', 'on-call', 'find-the-fault', 'find-the-component'].flatMap((id) => {
        const chapter = chapterNamed(id);
        const steps = version === 1 ? releasedEditions(id, 'sim').at(-1)?.steps : stepIds(chapter);
        if (!steps) return [];
        const [drill] = chapter.drills;
        const pool = drill
          ? [...poolOf(id), ...(version === 1 && id === 'on-call' ? poolOf('find-the-fault') : [])]
          : [];
        const take = drill?.take ?? 0;
        const names = Object.entries(chapter.vars).map(([name, { pick }]) => [name, fc.constantFrom(...pick)] as const);
        return fc
          .record({
            vars: fc.record(Object.fromEntries(names)),
            help: fc.array(fc.constantFrom(...HELP), { minLength: steps.length, maxLength: steps.length }),
            scored: fc.option(fc.subarray(pool), { freq: 2 }),
            done: fc.oneof(fc.subarray(steps), fc.constant(steps)),
            draw: fc.shuffledSubarray(pool, { minLength: take, maxLength: take }),
            quiz: fc.constantFrom({}, { 0: 'one answer' }, { 1: 'another answer' }),
          })
          .map(({ vars, help, scored, done, draw, quiz }) => [
            id,
            {
              vars,
              steps: Object.fromEntries(done.map((step, index) => [step, { state: 'done', ...help[index] }])),
              ...(drill && scored && { scored: { [drill.id]: scored } }),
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
  const pointsBefore = pointsIn(progress);
  progress.importText(exported);
  const once = progress.exportText();
  expect(progress.importText(exported)).toEqual([]);
  expect(progress.exportText()).toBe(once);

  const reopened = open();
  for (const [key, had] of before) {
    const has = reopened.get(key);
    expect(doneIn(has), key).toEqual(expect.arrayContaining(doneIn(had)));
    expect(has, key).toMatchObject({ quiz: had.quiz, predictions: had.predictions });
    expectToFitCluster(had, has, key);
  }
  const pointsAfter = pointsIn(reopened);
  const shownAfter = shown(reopened);
  const elsewhere = openWith(exported);
  const shownElsewhere = shown(elsewhere);
  expect(pointsAfter.shown).toEqual(expect.arrayContaining(pointsBefore.shown));
  expect(pointsAfter.all).toEqual(expect.arrayContaining([...pointsBefore.all, ...pointsIn(elsewhere).all]));
  expect(pointsAfter.lasting).toEqual(
    expect.arrayContaining([...pointsBefore.lasting, ...pointsIn(elsewhere).lasting]),
  );
  for (const [index, { id, stepsDone, isFinished }] of shownAfter.entries()) {
    expect(stepsDone, id).toBeGreaterThanOrEqual(shownBefore[index]!.stepsDone);
    if (shownBefore[index]!.isFinished || shownElsewhere[index]!.isFinished) expect(isFinished, id).toBe(true);
  }
}

test('an import keeps every tick, answer, point, name and finish, and importing again changes nothing', async () => {
  expect(released.length).toBeGreaterThanOrEqual(16);
  const anyProgress = fc.oneof(fc.constantFrom(...released), partway(1), partway(2));
  await fc.assert(fc.property(anyProgress, anyProgress, expectImportToLoseNothing), { numRuns: 80 });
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
  expect(mergedProgress(own, other)).toEqual({ ...own, steps: ticks(['intro', 'shift-2']), scored: { shift: ['c'] } });
  const further = { ...other, steps: ticks(['shift-1', 'shift-2']) };
  expect(mergedProgress(own, further)).toEqual({ ...further, redrawn: ['shift-1'] });
});

test('an older play with more ticks does not replace the incidents that scored here', () => {
  const own = { ...emptyChapter(), steps: ticks(['shift-1', 'shift-2']), drawn: { shift: ['a', 'b', 'c'] } };
  const helped = { ...emptyStep(), state: 'done' as const, hints: 3 };
  const steps = { 'shift-1': helped, 'shift-2': helped, 'shift-3': helped };
  expect(mergedProgress(own, { ...own, steps, drawn: { shift: ['d', 'e', 'f'] } })).toEqual(own);
  expect(mergedProgress(own, { ...own, steps })).toEqual(own);
});

test('an import does not erase the help that an open incident has had', () => {
  const own = { ...emptyChapter(), steps: { 'shift-1': { ...emptyStep(), hints: 2 } }, drawn: { shift: ['a', 'b'] } };
  const other = { ...emptyChapter(), steps: ticks(['shift-1']), drawn: { shift: ['c', 'a'] } };
  expect(mergedProgress(own, other).steps['shift-2']).toMatchObject({ state: 'open', hints: 2 });
});
