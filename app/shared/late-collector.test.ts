import { expect, it, vi } from 'vitest';
import { LateCollector } from './late-collector.ts';

it('collects once the learner stays, and now and then if they never do', () => {
  const collect = vi.fn();
  const timers: (() => void)[] = [];
  const collector = new LateCollector(collect, (callback) => timers.push(callback));
  const close = () => {
    collector.closed();
    return collect.mock.calls.length;
  };
  expect([close(), close(), close()]).toEqual([0, 0, 0]);
  for (const timer of timers) timer();
  expect(Array.from({ length: 6 }, close)).toEqual([1, 1, 1, 1, 2, 2]);
});

it('leaves a slow opening alone, and collects once soon after it', () => {
  const collect = vi.fn();
  const timers: { callback: () => void; delayMs: number }[] = [];
  const collector = new LateCollector(collect, (callback, delayMs) => timers.push({ callback, delayMs }));
  collector.closed();
  expect(timers.filter(({ delayMs }) => delayMs < 10_000)).toEqual([]);
  collector.opened();
  timers.find(({ delayMs }) => delayMs < 2_000)!.callback();
  expect(collect).toHaveBeenCalledTimes(1);
  for (const { callback } of timers) callback();
  expect(collect).toHaveBeenCalledTimes(1);
});
