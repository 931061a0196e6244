import { expect, it } from 'vitest';
import { parseDocuments } from './manifest.ts';

const read = (text: string): unknown => parseDocuments(`key: ${text}`)[0]!.get('key');

it.each(['e7', 'E10', 'e-2', '.', '12:30', '2026-01-31'])('reads %s as text, as kubectl does', (text) => {
  expect(read(text)).toBe(text);
});

it('still reads the numbers and booleans of YAML 1.1', () => {
  expect(['1e3', '-.5', '0400', '0x10', 'yes'].map(read)).toEqual([1000, -0.5, 256, 16, true]);
});
