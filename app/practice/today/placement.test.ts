import { expect, test } from 'vitest';
import type { CourseSkill } from './course-skills.ts';
import type { Evidence } from './evidence.ts';
import { placedBy } from './rounds.ts';
import { repOf, SKILLS } from './testing.ts';

const stayed: CourseSkill = { ...SKILLS[0]!, id: 'stayed', chapter: 'earlier', main: true, sort: 'read', buildsOn: [] };
const moved: CourseSkill = { ...stayed, id: 'moved', chapter: 'later', splitFrom: 'earlier', buildsOn: ['stayed'] };

function placed(results: Record<string, Evidence['result']>, skills = [stayed, moved]): string[] {
  const round = { id: 'round-1', mode: 'placement', size: 12 } as const;
  const evidence = Object.entries(results).map(([skill, result]) =>
    repOf(skill, 1, result, { source: 'placement', roundSize: round.size }),
  );
  return placedBy(round, { skills, evidence, today: 2 }).toSorted();
}

test('a placement still skips a chapter whose main skill has moved to its other half', () => {
  expect(placed({ moved: 'pass' })).toEqual(['earlier', 'later']);
  expect(placed({ moved: 'miss' })).toEqual([]);
  expect(placed({ stayed: 'miss', moved: 'pass' })).toEqual(['later']);
});

test('a half with an idea of its own does not stand for the other', () => {
  expect(placed({ moved: 'pass' }, [stayed, { ...moved, buildsOn: [] }])).toEqual(['later']);
});
