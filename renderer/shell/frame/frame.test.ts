// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest';
import { StageState } from '../../state/stage.svelte.ts';
import { arrange, leaderAmong, offeredPanes } from './arrangement.ts';
import { watchTyping } from './typing.ts';

test('the map folds only where another pane leads in a low window', () => {
  expect(arrange('map', 600, {}).isFolded).toBe(false);
  expect(arrange('terminal', 728, {})).toMatchObject({ isFolded: true, mapHeight: 52 });
  expect(arrange('editor', 1040, {})).toMatchObject({ isFolded: false, mapHeight: 410 });
});

test('a size that was dragged in an earlier release is the map’s, and takes nothing from the editor', () => {
  const released = { columns: [25, 75], rows: [40, 60] };
  expect(arrange('map', 728, released).upperPercent).toBe(40);
  expect(arrange('editor', 728, released)).toEqual(arrange('editor', 728, {}));
});

test('the terminal stands in for a map that would give the answer away', () => {
  const offered = offeredPanes({ hasMap: false, hasEditor: true });
  expect([leaderAmong(offered, 'map'), leaderAmong(offered, 'editor')]).toEqual(['terminal', 'editor']);
});

test.each([
  ['editor', 'editor', 'architecture'],
  ['terminal', 'terminal', 'architecture'],
  ['objects', 'map', 'objects'],
  ['from-a-later-version', 'map', 'architecture'],
])('the saved view %s opens with the %s in the lead', (saved, leader, tab) => {
  const stage = new StageState();
  stage.restoreView(saved);
  expect([stage.leader, stage.tab]).toEqual([leader, tab]);
});

test('a saved view yields to a step that is about to take over', () => {
  const stage = new StageState();
  stage.suggest('terminal');
  stage.restoreView('editor');
  expect(stage.suggested).toBe('terminal');
});

test.each([
  ['xterm', { key: 'Enter' }, false],
  ['xterm', { key: 'c', ctrlKey: true }, false],
  ['xterm', { key: 'ArrowLeft' }, true],
  ['cm-editor', { key: 'Enter' }, true],
  ['cm-editor', { key: 'c', ctrlKey: true }, true],
  ['cm-editor', { key: 'Enter', ctrlKey: true, shiftKey: true }, false],
])('in %s, after a letter and %o, typing goes on: %s', (className, lastKey, expected) => {
  const field = document.body.appendChild(Object.assign(document.createElement('div'), { className }));
  let isTyping: boolean | undefined;
  onTestFinished(watchTyping((is) => (isTyping = is)));
  for (const key of [{ key: 'k' }, lastKey]) field.dispatchEvent(new KeyboardEvent('keydown', key));
  field.remove();
  expect(isTyping).toBe(expected);
});
