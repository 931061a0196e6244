import { expect, test } from 'vitest';
import { isNamed } from './figure-names.ts';

const FIGURE = { id: 'room', chapter: 'pods', folder: '/course/labs/004-pods' };

test.each([
  'room',
  'room.yaml',
  'pods',
  'pods/room',
  '004-pods/room',
  'labs/004-pods/',
  './labs/004-pods/figures/room.',
  '../004-pods/figures/room.json',
  '/course/labs/004-pods/figures/room.yaml',
  'labs\\004-pods\\chapter.md',
])('%s names the figure', (name) => {
  expect(isNamed(name, FIGURE)).toBe(true);
});

test.each(['', 'oom', 'figures', 'labs', '005-nodes/room', '004-pods/other'])('"%s" does not', (name) => {
  expect(isNamed(name, FIGURE)).toBe(false);
});
