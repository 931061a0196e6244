// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test } from 'vitest';
import { TypeAhead } from './type-ahead.svelte.ts';

let choice: AbortController;
let typeAhead: TypeAhead;
const noteKey = (event: KeyboardEvent): void => typeAhead.noteKey(event);
beforeEach(() => {
  choice = new AbortController();
  typeAhead = new TypeAhead(() => choice.signal);
  addEventListener('keydown', noteKey, true);
});
afterEach(() => {
  removeEventListener('keydown', noteKey, true);
  document.body.replaceChildren();
});

function focusNew<Tag extends keyof HTMLElementTagNameMap>(tag: Tag): HTMLElementTagNameMap[Tag] {
  const element = document.body.appendChild(document.createElement(tag));
  element.focus();
  return element;
}

/** @returns whether the key kept its usual meaning */
const press = (key: string, modifiers: KeyboardEventInit = {}): boolean =>
  document.activeElement!.dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true, ...modifiers }),
  );
const type = (text: string): boolean[] => [...text].map((key) => press(key === '\n' ? 'Enter' : key));

function chooseAgain(): void {
  choice.abort();
  choice = new AbortController();
}

test.each(['button', 'input'] as const)('keys for the %s that began the opening are caught', (tag) => {
  focusNew(tag);
  typeAhead.begin();
  expect(type('echo é\nlx')).not.toContain(true);
  for (const key of ['Backspace', 'Shift', 'Tab', 's']) press(key);
  expect(typeAhead.end()).toBe('echo é\nls');
  expect(type('a')).toEqual([true]);
});

test('until a line has begun, Space, Enter and Tab work as usual', () => {
  focusNew('button');
  typeAhead.begin();
  expect([...type(' \n'), press('Tab')]).toEqual([true, true, true]);
  expect(typeAhead.end()).toBe('');
});

test('a field that the learner goes to keeps its keys', () => {
  typeAhead.begin();
  focusNew('input');
  expect(type('pod')).not.toContain(false);
  expect(typeAhead.end()).toBe('');
});

test('its own field takes the focus and the key', () => {
  typeAhead.field = focusNew('textarea');
  focusNew('button');
  typeAhead.begin();
  expect(type('l')).toEqual([true]);
  expect(document.activeElement).toBe(typeAhead.field);
});

test('a line that began just before the opening stays whole', () => {
  type('lab open web\nec');
  typeAhead.begin();
  type('ho\n');
  expect(typeAhead.end()).toBe('echo\n');
});

test.each([
  ['a click', () => typeAhead.noteClick(), 0],
  ['a shortcut', () => press('p', { ctrlKey: true }), 0],
  ['a pause', () => {}, 3_000],
])('what was typed before %s is left behind', (_what, act, pauseMs) => {
  type('rm ');
  act();
  typeAhead.begin(performance.now() + pauseMs);
  expect(typeAhead.end()).toBe('');
});

test('lines for one workspace do not reach another that is chosen meanwhile', () => {
  typeAhead.begin();
  type('kubectl delete pod web\nls');
  typeAhead.noteClick();
  chooseAgain();
  type('pwd\n');
  expect(typeAhead.end()).toBe('pwd\n');

  typeAhead.begin();
  type('ls\n');
  chooseAgain();
  expect(typeAhead.end()).toBe('');
});

test('Ctrl+C cancels the text', () => {
  typeAhead.begin();
  type('ls\npw');
  press('c', { ctrlKey: true });
  expect(typeAhead.end()).toBe('');
});
