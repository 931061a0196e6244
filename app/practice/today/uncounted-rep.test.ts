import { expect, test } from 'vitest';
import type { Evidence } from './evidence.ts';
import { skillViews } from './overview.ts';
import { restOf, verdictsIn } from './rounds.ts';
import { repOf, SKILLS, stepOf } from './testing.ts';

const { id } = SKILLS[0]!;

test.each<[string, Evidence[]]>([
  ['new', []],
  ['assumed', [{ ...stepOf(id, 1), source: 'assumed', result: 'met' }]],
  ['practiced', [stepOf(id, 1), repOf(id, 2, 'pass')]],
])('a rep that does not count leaves a %s skill as it was', (_state, evidence) => {
  const viewsAfter = (all: Evidence[]): unknown => skillViews({ skills: SKILLS, evidence: all, today: 5 });
  expect(viewsAfter([...evidence, repOf(id, 5, 'met')])).toEqual(viewsAfter(evidence));
});

test('placement goes on after reps that do not count, and has no verdict on their chapters', () => {
  const round = { id: 'round-1', mode: 'placement', size: 12 } as const;
  const learner = { skills: SKILLS, evidence: [] as Evidence[], today: 1 };
  const chapters = new Set<string>();
  for (let turn = 0; turn < 3; turn++) {
    const next = restOf(round, learner)[0]!;
    chapters.add(next.chapter);
    learner.evidence = [...learner.evidence, repOf(next.id, 1, 'met', { source: 'placement', roundSize: round.size })];
  }
  expect(chapters.size).toBe(3);
  expect(verdictsIn([round], learner).size).toBe(0);
});
