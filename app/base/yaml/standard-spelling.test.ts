import { expect, test } from 'vitest';
import { inStandardSpelling } from './standard-spelling.ts';

test('the wrapped lines of a value are indented', () => {
  expect(inStandardSpelling('a: "b\nc"\nd: 1')).toBe('a: "b\n    c"\nd: 1');
});

// Otherwise the lines below would become part of the value, and the error would point elsewhere.
test.each(['a: "b\nc: 1\n', "a: 'b\nc: 1\n", 'a: [b,\nc: 1\n'])('a value that is never closed stays: %j', (text) => {
  expect(inStandardSpelling(text)).toBe(text);
});
