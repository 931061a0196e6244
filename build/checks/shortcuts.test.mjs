// Components register their commands as they appear, so no single screen shows them all. The source does.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const RENDERER = path.join(import.meta.dirname, '../../renderer');
/** Not as a property's name, which only refers to one. */
const SHORTCUT = /(?<=')(?:(?:(?:Mod|Ctrl|Alt|Shift)\+)+(?!Shift')[^'+]+|F\d+)(?='(?!:))/g;
/** A context menu only shows the keys of a command, and a comparison handles a key inside one control. */
const NO_COMMAND = /label:|key [=!]==/;
/** IBus takes these for emoji and Unicode input, so they never reach the window. */
const INPUT_METHOD_KEYS = ['Mod+.', 'Mod+;', 'Mod+Shift+E', 'Mod+Shift+U'];

/** @param {string} shortcut @returns {string} */
const normalized = (shortcut) => shortcut.replace('Ctrl', 'Mod').toLowerCase().split('+').sort().join('+');

const declared = readdirSync(RENDERER, { recursive: true, encoding: 'utf8' })
  .filter((file) => /(?<!\.test)\.(ts|svelte)$/.test(file))
  .flatMap((file) =>
    readFileSync(path.join(RENDERER, file), 'utf8')
      .split('\n')
      .filter((line) => !NO_COMMAND.test(line))
      .flatMap((line) => line.match(SHORTCUT) ?? [])
      .map((shortcut) => ({ file, keys: normalized(shortcut) })),
  );

test('no keys are given out twice', () => {
  expect(declared.map(({ keys }) => keys)).toContain(normalized('Mod+Shift+Enter'));
  expect(declared.filter((one) => declared.some((other) => other !== one && other.keys === one.keys))).toEqual([]);
});

test('no command has keys that an input method takes', () => {
  expect(declared.filter(({ keys }) => INPUT_METHOD_KEYS.map(normalized).includes(keys))).toEqual([]);
});

/** German, French and Japanese keyboards all type these without AltGr or a dead key. */
const ON_EVERY_KEYBOARD = /^([a-z\d,/-]|[A-Z]\w*)$/;
/** Such as `Ctrl+S` or `Mod+Shift+P`. Its group is the last key. */
const NAMED_KEYS = /\b(?:(?:Mod|Ctrl|Control|Cmd|CmdOrCtrl|Alt|Shift)\+)+(\w+|[^\s$<{])/g;

/** @param {string} text @returns {string[]} */
const missingOnSomeKeyboards = (text) =>
  [...text.matchAll(NAMED_KEYS)].filter(([, key = '']) => !ON_EVERY_KEYBOARD.test(key)).map(([keys]) => keys);

test('the window, the course and the manual name only keys that every keyboard has', () => {
  expect(missingOnSomeKeyboards('Ctrl+backtick, Mod+=, Ctrl+Shift+X')).toEqual(['Ctrl+backtick', 'Mod+=']);
  const named = ['renderer', 'labs', 'docs'].flatMap((folder) =>
    readdirSync(path.join(RENDERER, '..', folder), { recursive: true, encoding: 'utf8' })
      .map((file) => path.posix.join(folder, file.replaceAll('\\', '/')))
      // That file lists the keys that work without being named.
      .filter((file) => /(?<!\.test)\.(ts|svelte|md)$/.test(file) && file !== 'renderer/ui/shortcuts.ts')
      .flatMap((file) =>
        missingOnSomeKeyboards(readFileSync(path.join(RENDERER, '..', file), 'utf8')).map((keys) => `${file}: ${keys}`),
      ),
  );
  expect(named).toEqual([]);
});
