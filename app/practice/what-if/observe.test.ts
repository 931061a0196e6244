import { expect, test } from 'vitest';
import { tallyIn } from './observe.ts';

test('a tally adds numbers, counts other matches, and keeps a name that has none', () => {
  const tally = tallyIn('a 2\na 3\nb GET\nb GET\nc starting\n', '^(\\w) (\\d+|GET)?');
  expect(Object.fromEntries(tally)).toEqual({ a: 5, b: 2, c: 0 });
});
