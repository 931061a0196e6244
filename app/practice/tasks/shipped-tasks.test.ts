import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { EXAMS } from '../../contracts/practice/index.ts';
import { drawFromSource } from './draw.ts';
import { TaskLibrary } from './library.ts';

const TOLERANCE_PERCENT = 4;
const library = new TaskLibrary(path.resolve(import.meta.dirname, '../../../labs'));

test('at least 80 tasks ship, and all can be listed', () => {
  expect(library.problems).toEqual([]);
  expect(library.summaries.length).toBeGreaterThanOrEqual(80);
});

test('every task says what the learner may change', () => {
  const without = library.summaries.map(({ id }) => id).filter((id) => !/^mayChange:/m.test(library.source(id)));
  expect(without).toEqual([]);
});

test('a task that an earlier version saved gets no further rule', () => {
  const source = library.source('heaviest-pod');
  const saved = drawFromSource(source.replace(/^mayChange:\n.*\n/m, ''), 0);
  expect(drawFromSource(source, 0).task.constraints.map(({ id }) => id)).toEqual(['nothing-else']);
  expect(saved.task.constraints).toEqual([]);
  expect(saved.markdown).not.toContain('nothing else');
});

describe.each(Object.values(EXAMS))('$name', ({ id: examId, domains }) => {
  const tasks = library.summaries.filter(({ exam }) => exam === examId);

  test('the weights add up to 100', () => {
    expect(domains.reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
  });

  test.each(domains)('$id has its share of the tasks, and one for each competency', ({ id, weight, competencies }) => {
    const share = (100 * tasks.filter(({ domain }) => domain === id).length) / tasks.length;
    expect(Math.abs(share - weight)).toBeLessThanOrEqual(TOLERANCE_PERCENT);
    const covered = new Set(tasks.flatMap((task) => task.competencies));
    expect(competencies.filter((competency) => !covered.has(competency.id))).toEqual([]);
  });
});
