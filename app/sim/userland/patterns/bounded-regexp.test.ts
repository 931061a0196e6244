import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BoundedRegExp } from './bounded-regexp.ts';

const atom = fc.constantFrom('a', 'b', '.', '[^a]', '\\w', '(a|ab)', '(b+)', '(?:a* ?)', ' ');
const repeated = fc
  .tuple(atom, fc.constantFrom('', '*', '+', '?', '*?', '{2}', '{1,2}'))
  .map((parts) => parts.join(''));
const unit = fc.oneof(repeated, fc.constantFrom('^', '$', '|', '\\b', '(?=a)', '(?<!b)'));

it('replaces and splits as the native engine does', async () => {
  const texts = fc.string({ unit: fc.constantFrom('a', 'A', 'b', ' ') });
  const property = fc.property(
    fc.string({ unit, maxLength: 5 }),
    texts,
    fc.constantFrom('', 'g', 'gi'),
    (source, text, flags) => {
      const results = (expression: RegExp): unknown => [text.replace(expression, '<$&:$1>'), text.split(expression)];
      expect(results(new BoundedRegExp(source, flags))).toEqual(results(new RegExp(source, flags)));
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 2_000 });
});

it.each(['^([a-z]+ ?)*$', '(a*)*b', '(a|aa)+$', '.*.*.*.*b'])('answers %s within the budget', (source) => {
  expect(new BoundedRegExp(source).test(`${'a'.repeat(10_000)}!`)).toBe(false);
});

it.each(['(a+)+\\1b', '((a{999}){999}){999}'])('names the limit for %s', (source) => {
  expect(() => new BoundedRegExp(source).test('a'.repeat(100))).toThrow('is not simulated');
});
