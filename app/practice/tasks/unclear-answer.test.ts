import { expect, test } from 'vitest';
import type { Task } from '../../contracts/lab/task.ts';
import { outcomeOf, scoreTask } from './score.ts';

const checks = [
  { id: 'work', points: 1 },
  { id: 'asked', points: 1, answer: {} },
] as Task['checks'];

function outcome(isWorkDone: boolean, unclear?: string): ReturnType<typeof outcomeOf> {
  const grade = { passed: false, expected: '', observed: '' };
  const results = new Map([
    ['work', { ...grade, passed: isWorkDone }],
    ['asked', { ...grade, ...(unclear && { unclear }) }],
  ]);
  return outcomeOf(scoreTask({ checks, constraints: [] }, results));
}

test('an unclear answer earns no points, and excuses no other failure', () => {
  expect(outcome(true, 'Give just the number.')).toEqual({ score: 0.5, isUnclear: true });
  expect(outcome(false, 'Give just the number.')).toEqual({ score: 0 });
  expect(outcome(true)).toEqual({ score: 0.5 });
});
