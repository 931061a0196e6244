import { expect, test } from 'vitest';
import { fitToDisplays, minimumSize } from './placement.ts';

const laptop = { x: 0, y: 0, width: 1280, height: 720 };
const monitor = { x: 1280, y: 0, width: 2560, height: 1440 };
const onMonitor = { x: 1500, y: 100, width: 1000, height: 1200 };

test('the first window fits a small screen', () => {
  expect(fitToDisplays(undefined, laptop, [laptop])).toEqual(laptop);
});

test('a window returns to its display, or to the primary one when that is gone', () => {
  expect(fitToDisplays(onMonitor, laptop, [laptop, monitor])).toEqual(onMonitor);
  expect(fitToDisplays(onMonitor, laptop, [laptop])).toEqual({ x: 140, y: 0, width: 1000, height: 720 });
});

test('a window that hung over an edge is moved in', () => {
  expect(fitToDisplays({ x: 500, y: -40, width: 1000, height: 600 }, laptop, [laptop])).toMatchObject({ x: 280, y: 0 });
});

test('the window can be as small as a scaled laptop screen', () => {
  expect(minimumSize([monitor]).minHeight).toBeLessThanOrEqual(560);
  expect(minimumSize([monitor, { ...laptop, width: 911, height: 464 }])).toEqual({ minWidth: 900, minHeight: 464 });
});
