import { expect, onTestFinished, test, vi } from 'vitest';
import { watchScreenReader } from './screen-reader.ts';

test('a screen reader that starts and ends later is reported once each time, without any event', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let isOn = false;
  const reported: boolean[] = [];
  watchScreenReader({ isAccessibilitySupportEnabled: () => isOn }, (value) => reported.push(value));
  for (isOn of [false, true, true, false]) vi.advanceTimersByTime(2_000);
  expect(reported).toEqual([true, false]);
});
