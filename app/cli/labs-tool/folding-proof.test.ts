import { expect, test } from 'vitest';
import { parseChapter, type LoadedChapter } from '../../course/index.ts';
import { foldingProblems } from './folding-proof.ts';

const HEAD = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', title: 'A', minutes: 1, difficulty: 'beginner' };
const checks = [{ id: 'done', cel: 'size(pods) > 0' }];

interface Sample {
  readonly number?: number;
  readonly length?: number;
  /** What each of the first steps holds back. */
  readonly held?: readonly string[];
  readonly drills?: readonly object[];
  readonly text?: string;
}

function chapterOf({ number = 13, length = 10, held = [], drills = [], text = '' }: Sample): LoadedChapter {
  const steps = Array.from({ length }, (_, index) => ({
    id: `s${index}`,
    checks,
    holdsBack: held.slice(index, index + 1),
  }));
  const matter = JSON.stringify({ ...HEAD, id: `c${number}`, steps, drills });
  return { ...parseChapter(`---\n${matter}\n---\n${text}`, 'chapter'), number };
}

const problemsOf = (...samples: Sample[]): string[] => [...foldingProblems(samples.map(chapterOf))];

test('one step in ten may fold the map, counted over all chapters', () => {
  const folding = { held: ['map', 'band'] };
  expect(problemsOf(folding, { number: 14 })).toEqual([]);
  expect(problemsOf(folding, { number: 14, length: 9 })).toEqual([
    "at most 1 of the course's 19 steps may fold the map, but these do: c13/s0, c13/s1",
  ]);
});

test('four steps may fold it in chapters 1 to 12', () => {
  const first = { number: 1, length: 40, held: ['map', 'map', 'map', 'map'] };
  expect(problemsOf(first, { number: 13, held: ['map'] })).toEqual([]);
  expect(problemsOf(first, { number: 12, held: ['map'] })).toEqual([
    'at most 4 of the steps in chapters 1 to 12 may fold the map, but these do: c1/s0, c1/s1, c1/s2, c1/s3, c12/s0',
  ]);
});

test('leaving facts out does not count, and neither does an incident', () => {
  const incident = {
    id: 'stopped',
    domain: 'cka/troubleshooting',
    report: 'No Pod starts.',
    cause: 'The scheduler was stopped.',
    inject: { 'component.stop': 'kube-scheduler' },
    symptom: { component: { id: 'kube-scheduler', running: false } },
    revert: { 'component.start': 'kube-scheduler' },
    checks,
    solve: ['lab component start kube-scheduler'],
  };
  const drills = [{ id: 'night', take: 1, pool: [incident] }];
  expect(problemsOf({ held: ['map', 'explanations', 'unreported'], drills })).toEqual([]);
});

test('no prediction may fold the map', () => {
  const predicting = (entry: string): Sample => ({
    text: `:::predict{#guess step=s0 holdsBack=${entry} answer="Yes."}\nWill it?\n:::\n`,
  });
  expect(problemsOf(predicting('explanations'))).toEqual([]);
  expect(problemsOf(predicting('band'))).toEqual([expect.stringContaining('prediction c13/guess folds the map')]);
});
