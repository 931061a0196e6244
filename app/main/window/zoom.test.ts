import { expect, test, vi } from 'vitest';
import { zoom } from './zoom.ts';

test.each([
  [0, 'in', 0.5],
  [0, 'out', -0.5],
  [3, 'reset', 0],
  [8.5, 'in', 8.5],
  [-7.5, 'out', -7.5],
] as const)('from level %d, %s leads to %d', (level, to, expected) => {
  const setZoomLevel = vi.fn();
  zoom({ getZoomLevel: () => level, setZoomLevel }, to);
  expect(setZoomLevel).toHaveBeenCalledWith(expected);
});
