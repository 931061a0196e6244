import { expect, it } from 'vitest';
import type { TextRun } from './item.ts';
import { crosses, tieFrom } from './tags.ts';

const label = { x: 10, y: 44, width: 80, height: 26 };
const pod = {
  box: { x: 0, y: 0, width: 100, height: 72 },
  figure: { x: 30, y: 0, width: 40, height: 40 },
  texts: [label as TextRun],
};

it.each([
  ['above', { x: 200, y: -20 }, { x: 50, y: 0 }],
  ['to the right of the labels of', { x: 200, y: 60 }, { x: 70, y: 20 }],
  ['to the left of', { x: -100, y: 50 }, { x: 30, y: 20 }],
])('ties a note %s a Pod to it, and crosses no label', (_, start, end) => {
  const points = tieFrom(start, pod);
  expect(points.at(-1)).toEqual(end);
  expect(crosses(points, { box: pod.box, texts: pod.texts })).toBe(false);
});

it('notices a Pod that stands between a note and its subject', () => {
  const points = tieFrom({ x: 50, y: 200 }, pod);
  expect(crosses(points, { ...pod, box: { ...pod.box, y: 90 } })).toBe(true);
  expect(crosses(points, { ...pod, box: { ...pod.box, x: 100, y: 90 } })).toBe(false);
});
