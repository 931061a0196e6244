import { expect, it } from 'vitest';
import { shortenMessage } from './shorten.ts';

it('keeps what failed and why, also when the result is shortened again', () => {
  const message = `Job is invalid: ${'x'.repeat(900)}: field is immutable`;
  const short = shortenMessage(message, 100);
  expect(short).toMatch(/^Job is invalid: x+…x+: field is immutable$/);
  expect(short.length).toBeLessThanOrEqual(100);
  expect(shortenMessage(short, 100)).toBe(short);
});
