import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Fifo } from './fifo.ts';
import { remembered } from './remembered.ts';
import { SortedKeys } from './sorted-keys.ts';

test('what went in first comes out first, however long the queue became', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: -60, max: 90 }), { maxLength: 30 }), (steps) => {
      const [fifo, plain] = [new Fifo<number>(), [] as number[]];
      let next = 0;
      for (const step of steps) {
        for (let i = 0; i < step; i++) (fifo.push(next), plain.push(next++));
        for (let i = 0; i > step; i--) expect(fifo.shift()).toBe(plain.shift());
        expect([fifo.size, fifo.first, ...fifo]).toEqual([plain.length, plain[0], ...plain]);
      }
    }),
  );
});

test('keys are in order, and counted without a look at each', () => {
  const [keys, wanted] = [new SortedKeys(), [] as string[]];
  for (let i = 0; i < 3_000; i++) {
    const key = `pod-${(i * 7_919) % 3_001}`;
    keys.add(key);
    wanted.push(key);
  }
  for (const gone of wanted.splice(100, 900)) keys.remove(gone);
  wanted.sort();
  expect([...keys.range('', '~')]).toEqual(wanted);
  for (const key of ['', 'pod-1', 'pod-2500', 'pod-25000', '~'])
    expect(keys.countBefore(key)).toBe(wanted.filter((other) => other < key).length);
});

test('a full cache drops its oldest result, and undefined is not cached', () => {
  const asked: string[] = [];
  const lengthOf = remembered(2, (key) => (asked.push(key), key === '' ? undefined : key.length));
  expect(['a', '', 'bb', 'ccc', 'ccc', '', 'bb', 'a'].map(lengthOf)).toEqual([1, undefined, 2, 3, 3, undefined, 2, 1]);
  expect(asked).toEqual(['a', '', 'bb', 'ccc', '', 'a']);
});
