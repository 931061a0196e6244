import { expect, it } from 'vitest';
import { keyCaps, matchesShortcut } from './shortcuts.ts';

const NONE = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };

it.each([
  ['Russian', 'Mod+S', 'ы', 'KeyS', true],
  ['Russian', 'Mod+Shift+P', 'З', 'KeyP', true],
  ['Russian', 'Mod+,', 'б', 'Comma', true],
  ['Dvorak', 'Mod+V', 'k', 'KeyV', false],
  ['Dvorak', 'Mod+V', 'v', 'Period', true],
  ['Dvorak', 'Mod+,', 'w', 'Comma', false],
  ['Dvorak', 'Mod+Shift+W', '<', 'KeyW', false],
  ['Turkish F', 'Mod+S', 'ü', 'KeyS', false],
  ['AZERTY', 'Mod+2', 'é', 'Digit2', true],
  ['Czech', 'Mod+1', '+', 'Digit1', false],
  ['an input method', 'Mod+1', 'Process', 'Digit1', false],
])('on %s, %s matches the character %s at %s: %s', (_, shortcut, key, code, isMatch) => {
  const press = { ...NONE, key, code, ctrlKey: true, shiftKey: shortcut.includes('Shift') };
  expect(matchesShortcut(shortcut, press, false)).toBe(isMatch);
});

it.each([
  ['US', '`', 'Backquote', false, 'Mod+Shift+X'],
  ['German', 'Dead', 'Backquote', false, 'Mod+Shift+X'],
  ['German', 'X', 'KeyX', true, 'Mod+Shift+X'],
  ['German', 'x', 'KeyX', false, undefined],
  ['German', 'Dead', 'Equal', true, undefined],
  ['US', '=', 'Equal', false, 'Mod+Plus'],
  ['US', '+', 'Equal', true, 'Mod+Plus'],
  ['US', '_', 'Minus', true, undefined],
  ['German', '+', 'BracketRight', false, 'Mod+Plus'],
  ['German', '=', 'Digit0', true, 'Mod+Plus'],
  ['German', '-', 'Slash', false, 'Mod+-'],
  ['French', '-', 'Digit6', false, 'Mod+-'],
  ['French', '-', 'NumpadSubtract', false, 'Mod+-'],
  ['French', 'à', 'Digit0', false, 'Mod+0'],
  ['French', '0', 'Digit0', true, 'Mod+0'],
  ['French', '1', 'Digit1', true, 'Mod+1'],
  ['French', ',', 'KeyM', false, 'Mod+,'],
  ['Japanese', '+', 'Semicolon', true, 'Mod+Plus'],
  ['Turkish', '+', 'Digit4', true, 'Mod+Plus'],
  ['Hungarian', '0', 'Backquote', false, 'Mod+0'],
])('on %s, Ctrl with %s at %s (Shift: %s) is only %s', (_, key, code, shiftKey, shortcut) => {
  const press = { ...NONE, key, code, shiftKey, ctrlKey: true };
  const all = ['Mod+Shift+X', 'Mod+Plus', 'Mod+-', 'Mod+0', 'Mod+1', 'Mod+,'];
  expect(all.filter((one) => matchesShortcut(one, press, false))).toEqual(shortcut ? [shortcut] : []);
});

it('has a Command shortcut beside F3 and F6 on macOS, and leaves Ctrl+J to the shell', () => {
  const commandJ = { ...NONE, key: 'j', code: 'KeyJ', metaKey: true };
  expect(matchesShortcut('F6', commandJ, true)).toBe(true);
  expect(matchesShortcut('Shift+F6', commandJ, true)).toBe(false);
  expect(matchesShortcut('F6', { ...NONE, key: 'F6', code: 'F6' }, true)).toBe(true);
  expect(matchesShortcut('F3', { ...commandJ, key: 'o', code: 'KeyO', shiftKey: true }, true)).toBe(true);
  expect(matchesShortcut('F6', { ...commandJ, metaKey: false, ctrlKey: true }, false)).toBe(false);
});

it('shows Fn before a function key on macOS', () => {
  expect(keyCaps('Shift+F6', true)).toEqual(['fn', '⇧', 'F6']);
  expect(keyCaps('Mod+F', true)).toEqual(['⌘', 'F']);
  expect(keyCaps('Mod+Plus', false)).toEqual(['Ctrl', '+']);
  expect(keyCaps('F3', false)).toEqual(['F3']);
});
