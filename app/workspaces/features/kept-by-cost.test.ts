import { expect, test } from 'vitest';
import { keptByCost } from './kept-by-cost.ts';

function answering(costMs: number) {
  const clock = { time: 0, now: () => clock.time };
  const ask = keptByCost(clock, (input: string) => {
    clock.time += costMs;
    return input;
  });
  return { clock, ask };
}

test('a cheap answer is always fresh', () => {
  const { ask } = answering(99);
  expect([ask('first'), ask('second')]).toEqual(['first', 'second']);
});

test('a costly answer is repeated for eight times its cost', () => {
  const { clock, ask } = answering(300);
  ask('first');
  clock.time += 2_399;
  expect(ask('second')).toBe('first');
  clock.time += 1;
  expect(ask('third')).toBe('third');
});
