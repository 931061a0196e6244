import { expect, test } from 'vitest';
import { SavedColors } from './saved-colors.ts';
import { podView } from './testing.ts';
import { assignColors, drawnPods } from './workloads.ts';

const draw = (names: string[]) => drawnPods({ pods: names.map((name) => podView(name)), parts: [] });

test('workloads whose names want the same colour keep theirs after a restart', () => {
  let stored = 'damaged';
  const storage = { getItem: () => stored, setItem: (_: string, text: string) => void (stored = text) };
  const created = ['web', 'shop', 'db', 'cache', 'api'];
  const session = new SavedColors(storage);
  const before = created.map((_, index) => session.of(draw(created.slice(0, index + 1)))).at(-1);
  expect(assignColors(draw(created))).not.toEqual(before);

  const restarted = new SavedColors(storage);
  restarted.of([]);
  expect(restarted.of(draw(created))).toEqual(before);
});
