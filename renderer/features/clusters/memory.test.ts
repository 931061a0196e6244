import { expect, test } from 'vitest';
import { memoryNote } from './memory.ts';

test('an engine that holds the default cluster is too small for three control plane nodes', () => {
  const engine = 3.8 * 2 ** 30;
  expect(memoryNote(1, 2, engine).isShort).toBe(false);
  expect(memoryNote(3, 2, engine).text).toMatch(/needs about 6 GiB.* has 3\.8 GiB/);
  expect(memoryNote(3, 2).isShort).toBe(false);
});
