import { expect, it, vi } from 'vitest';
import { VirtualClock } from '../base/clock/index.ts';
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

it('leaves a slow opening alone, and collects once soon after it', async () => {
  const collect = vi.fn();
  const clock = new VirtualClock({ start: 0, paused: true });
  const collector = new LateCollector(collect, (callback, delayMs) => clock.schedule(delayMs, callback));
  collector.closed();
  await clock.advance(5_000);
  collector.opened();
  expect(collect).toHaveBeenCalledTimes(0);
  await clock.advance(1_000);
  expect(collect).toHaveBeenCalledTimes(1);
  await clock.advance(60_000);
  expect(collect).toHaveBeenCalledTimes(1);
});
