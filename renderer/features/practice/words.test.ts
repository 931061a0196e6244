import { expect, test } from 'vitest';
import { stakesText } from './words.ts';

test.each([
  ['new', true, /^To master this task/],
  ['mastered', true, /^You have mastered this task/],
  ['helped', false, /^This attempt is for practice/],
] as const)('a %s task says what the attempt can earn', (status, canMaster, text) => {
  expect(stakesText({ standing: { status }, canMaster })).toMatch(text);
});
