import { expect, it } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import { OutsideClock } from './outside-clock.ts';

const NIGHT_MS = 8 * 3_600_000;

function computer(speed: number) {
  const time = { monotonic: 0, date: 0 };
  const timers = new Set<{ at: number; callback: () => void }>();
  const clock = new VirtualClock({
    start: 0,
    speed,
    host: {
      now: () => time.monotonic,
      date: () => time.date,
      setTimer(delayMs, callback) {
        const timer = { at: time.monotonic + delayMs, callback };
        timers.add(timer);
        return { dispose: () => void timers.delete(timer) };
      },
      afterTurn: queueMicrotask,
    },
  });
  async function run(seconds: number) {
    for (let second = 0; second <= seconds; second++) {
      if (second > 0) for (const name of ['monotonic', 'date'] as const) time[name] += 1_000;
      for (const timer of [...timers]) if (timer.at <= time.monotonic) timer.callback();
      await new Promise(setImmediate);
    }
  }
  return { clock, time, run };
}

it.each([
  ['Windows and macOS', 1, NIGHT_MS],
  ['Windows and macOS', 10, NIGHT_MS],
  ['Linux', 1, 0],
])('on %s at speed %i, a night is a pause, and kubectl still gets the right ages', async (_, speed, leapMs) => {
  const { clock, time, run } = computer(speed);
  const outside = new OutsideClock(clock, { now: () => time.date });
  let fired = 0;
  const repeat = (): void => void clock.sleep(2_000).then(() => (fired++, repeat()));
  repeat();
  await run(4);
  time.monotonic += leapMs;
  time.date += NIGHT_MS;
  await run(4);
  expect([clock.now(), fired]).toEqual([8_000 * speed, 4 * speed]);
  expect(clock.now() - outside.aheadMs).toBe(time.date);
  outside.dispose();
  clock.dispose();
});

it('does not take a long wait for a sleep', async () => {
  const { clock, run } = computer(1);
  let firedAt = 0;
  clock.schedule(60_000, () => (firedAt = clock.now()));
  await run(60);
  expect(firedAt).toBe(60_000);
  clock.dispose();
});
