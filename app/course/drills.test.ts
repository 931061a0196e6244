import { expect, it } from 'vitest';
import { SeededRandom } from '../base/clock/index.ts';
import { chapterSchema } from '../contracts/lab/index.ts';
import { drillViews, stepIds, withCalls } from './drills.ts';
import { drawCalls } from './incident-draw.ts';
import { progressForNextPlay, startOfNextPlay } from './play-again.ts';
import { mergedProgress } from './progress/merged-progress.ts';
import { emptyChapter, emptyStep } from './progress/progress.ts';

const check = { id: 'well', component: { id: 'etcd', running: true } };
const call = (id: string, domain: string): object => ({
  id,
  domain,
  report: `${id} is odd`,
  reread: `[${id}](chapter:${id})`,
  cause: `it was ${id}`,
  inject: { 'component.stop': id },
  revert: { 'component.start': id },
  checks: [check],
  solve: ['kubectl get pods'],
});
const chapter = chapterSchema.parse({
  apiVersion: 'lab/v1alpha1',
  kind: 'Chapter',
  id: 'a',
  title: 'A',
  minutes: 1,
  difficulty: 'beginner',
  steps: [{ id: 'first', checks: [check] }],
  drills: [
    {
      id: 'shift',
      take: 3,
      needs: ['first'],
      pool: [call('a1', 'a'), call('a2', 'a'), call('a3', 'a'), call('b1', 'b'), call('c1', 'c')],
    },
  ],
});
const done = { ...emptyStep(), state: 'done' as const };

it('draws from every domain before it draws a second time from one, and keeps what it drew', () => {
  const draws = Array.from({ length: 20 }, (_, seed) => drawCalls(chapter, {}, new SeededRandom(seed))['shift']!);
  for (const drawn of draws) expect(drawn.map((id) => id[0]).sort()).toEqual(['a', 'b', 'c']);
  expect(new Set(draws.map(String)).size).toBeGreaterThan(5);
  expect(drawCalls(chapter, { shift: draws[0]! }, new SeededRandom(99))).toEqual({ shift: draws[0] });
  expect(drawCalls(chapter, { shift: ['a1', 'gone', 'c1'] }, new SeededRandom(1))['shift']).not.toContain('gone');
});

it('makes a step and a fault of each call, one after the other', () => {
  const { steps, faults } = withCalls(chapter, { shift: ['b1', 'a2', 'c1'] });
  expect(steps.map(({ id, needs, faults: own }) => [id, needs, own])).toEqual([
    ['first', [], []],
    ['shift-1', ['first'], ['shift-1']],
    ['shift-2', ['shift-1'], ['shift-2']],
    ['shift-3', ['shift-2'], ['shift-3']],
  ]);
  expect(faults[0]).toMatchObject({ id: 'shift-1', inject: [{ 'component.stop': 'b1' }] });
  expect(stepIds(chapter)).toEqual(steps.map(({ id }) => id));
});

it('tells a call when it comes, its cause when it is closed, and the score at the end', () => {
  const at = (steps: object): unknown =>
    drillViews(chapter, { ...emptyChapter(), drawn: { shift: ['b1', 'a2', 'c1'] }, steps: steps as never })[0];
  expect(at({})).toEqual({ id: 'shift', calls: [] });
  expect(at({ first: done, 'shift-1': done })).toEqual({
    id: 'shift',
    calls: [
      { step: 'shift-1', report: '<p>b1 is odd</p>', cause: '<p>it was b1</p>' },
      { step: 'shift-2', report: '<p>a2 is odd</p>' },
    ],
  });
  expect(
    at({
      first: done,
      'shift-1': done,
      'shift-2': { ...done, solutionShown: true },
      'shift-3': { ...done, state: 'skipped' },
    }),
  ).toMatchObject({
    results: [
      { title: 'Incident 1: b', outcome: 'scored' },
      { outcome: 'helped', reread: '<a href="reference:chapter/a2/0">a2</a>' },
      { outcome: 'skipped', reread: '<a href="reference:chapter/c1/0">c1</a>' },
    ],
    score: [
      { domain: 'a', mended: 0, total: 1 },
      { domain: 'b', mended: 1, total: 1 },
      { domain: 'c', mended: 0, total: 1 },
    ],
  });
});

it('completes a saved draw that is too short, and cuts one that is too long', () => {
  const drawAfter = (...shift: string[]) => drawCalls(chapter, { shift }, new SeededRandom(1))['shift'];
  expect(drawAfter('c1', 'a3')).toEqual(['c1', 'a3', 'b1']);
  expect(drawAfter('a1', 'a2', 'a3', 'b1')).toEqual(['a1', 'a2', 'a3']);
});

it('neither explains nor counts an incident that was added behind the learner', () => {
  const added = { ...emptyStep(), state: 'skipped' as const, isNew: true };
  const steps = { first: done, 'shift-1': done, 'shift-2': done, 'shift-3': added };
  const [view] = drillViews(chapter, { ...emptyChapter(), drawn: { shift: ['b1', 'a2', 'c1'] }, steps });
  expect(view!.calls[2]).not.toHaveProperty('cause');
  expect(view!.results).toHaveLength(2);
});

it('plays again with what was missed or not seen, and keeps the other steps', () => {
  const before = {
    ...emptyChapter(),
    steps: { first: done, 'shift-1': done, 'shift-2': { ...done, hints: 1 }, 'shift-3': { ...done, hints: 1 } },
    drawn: { shift: ['b1', 'a2', 'c1'] },
    scored: { shift: ['a1', 'a2'] },
  };
  const next = progressForNextPlay({ chapter, blocks: [] }, 'shift', before);
  expect(next.steps).toEqual({ first: done });
  for (let seed = 0; seed < 10; seed++)
    expect(drawCalls(chapter, next.drawn, new SeededRandom(seed), next.scored)['shift']!.sort()).toEqual([
      'a2',
      'a3',
      'c1',
    ]);
  expect(startOfNextPlay(chapter, next)).toBe('shift-1');
  expect(startOfNextPlay(chapter, before)).toBeUndefined();
  expect(startOfNextPlay(chapter, { ...next, scored: undefined })).toBeUndefined();
});

it('keeps an imported point at Play again, until the incident is missed in a later play', () => {
  const play = (hints: number) => ({
    ...emptyChapter(),
    steps: { 'shift-1': { ...done, hints }, 'shift-2': { ...done, hints: 1 } },
    drawn: { shift: ['b1', 'a2'] },
  });
  const next = progressForNextPlay({ chapter, blocks: [] }, 'shift', mergedProgress(play(2), play(0)));
  expect(next.scored).toEqual({ shift: ['b1'] });
  const missedAgain = { ...next, steps: play(2).steps, drawn: play(2).drawn };
  expect(progressForNextPlay({ chapter, blocks: [] }, 'shift', missedAgain).scored).toEqual({ shift: [] });
  expect(mergedProgress(missedAgain, missedAgain)).toEqual(missedAgain);
});
