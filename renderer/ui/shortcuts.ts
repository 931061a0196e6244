import { COMPOSING_KEY } from './composition.ts';

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'shiftKey' | 'altKey'>;

/** Shift and Alt change the character of these keys, so they are also matched by position. */
const CODES: Readonly<Record<string, string>> = { '`': 'Backquote', '\\': 'Backslash', ',': 'Comma', '.': 'Period' };

/** An Apple keyboard sends a function key only together with Fn, so the most used ones have a second shortcut there. */
const MAC_ALTERNATIVES: Readonly<Record<string, string>> = {
  F3: 'Mod+Shift+O',
  F6: 'Mod+J',
  'Shift+F6': 'Mod+Shift+J',
};

/** These work too, but are never shown, because many keyboards lack them. */
const UNNAMED_ALTERNATIVES: Readonly<Record<string, string>> = {
  'Mod+Shift+X': 'Ctrl+`',
  'Mod+Plus': 'Mod+=',
};

/** What shortcuts are made of. A key that types one of these never stands for its position. */
const SHORTCUT_CHARACTER = /^[a-z\d+=,-]$/i;
/** Some layouts need Shift for these. */
const DIGIT_OR_SIGN = /^[^a-z]$/i;

const keysOf = (shortcut: string): string[] => shortcut.split('+').map((key) => (key === 'Plus' ? '+' : key));

/** Whether this key was pressed. Its position counts only where the layout has put no Latin character in the way. */
export function isKey(key: string, press: Pick<KeyPress, 'key' | 'code'>): boolean {
  if (press.key === COMPOSING_KEY) return false;
  if (press.key.toLowerCase() === key.toLowerCase()) return true;
  if (/^[A-Z]$/.test(key)) return press.code === `Key${key}` && !/^[ -~\p{Script=Latin}]+$/u.test(press.key);
  return press.code === (CODES[key] ?? `Digit${key}`) && !SHORTCUT_CHARACTER.test(press.key);
}

/** A shortcut, and its alternative on this system if it has one. */
export function withAlternative(shortcut: string, isMac: boolean): string[] {
  const alternative = isMac ? MAC_ALTERNATIVES[shortcut] : undefined;
  return alternative ? [shortcut, alternative] : [shortcut];
}

/** @param shortcut such as `Mod+Shift+P`, where `Mod` is Command on macOS and Ctrl elsewhere */
export function matchesShortcut(shortcut: string, press: KeyPress, isMac: boolean): boolean {
  const unnamed = UNNAMED_ALTERNATIVES[shortcut];
  return [...withAlternative(shortcut, isMac), ...(unnamed ? [unnamed] : [])].some((one) => {
    const parts = keysOf(one.replace('Mod', isMac ? 'Meta' : 'Ctrl'));
    const key = parts.at(-1)!;
    const mayNeedShift = press.key === key && DIGIT_OR_SIGN.test(key);
    return (
      isKey(key, press) &&
      press.ctrlKey === parts.includes('Ctrl') &&
      press.metaKey === parts.includes('Meta') &&
      (mayNeedShift || press.shiftKey === parts.includes('Shift')) &&
      press.altKey === parts.includes('Alt')
    );
  });
}

const MAC_KEYS: Readonly<Record<string, string>> = { Mod: '⌘', Shift: '⇧', Alt: '⌥', Ctrl: '⌃' };

/** The key caps of a shortcut on this system. */
export function keyCaps(shortcut: string, isMac: boolean): string[] {
  const caps = keysOf(shortcut).map((key) => (isMac ? (MAC_KEYS[key] ?? key) : key.replace('Mod', 'Ctrl')));
  return isMac && /\bF\d+$/.test(shortcut) ? ['fn', ...caps] : caps;
}

/** A shortcut in words, for a screen reader. */
export const spokenKeys = (shortcut: string): string => shortcut.replace('Mod', isMac() ? 'Command' : 'Control');

export const isMac = (): boolean => navigator.userAgent.includes('Macintosh');
