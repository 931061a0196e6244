import { FitAddon } from '@xterm/addon-fit';
import { SearchAddon } from '@xterm/addon-search';
import { UnicodeGraphemesAddon } from '@xterm/addon-unicode-graphemes';
import { WebLinksAddon } from '@xterm/addon-web-links';
import { Terminal, type ITheme } from '@xterm/xterm';
import { TERMINAL_SCROLLBACK } from '../../../app/contracts/ipc/terminals.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { PANE_KEYS } from '../../ui/pane-keys.ts';
import { WORK_SHORTCUT } from '../../ui/focus.ts';
import { isKey, spokenKeys } from '../../ui/shortcuts.ts';
import { CommandGutter } from './command-gutter.ts';
import { macWordMove } from './system-habits.ts';

export interface OpenTerminal {
  readonly terminal: Terminal;
  readonly search: SearchAddon;
  readonly gutter: CommandGutter;
  /** xterm.js measures a font when it is set, so it must have loaded by then. */
  loadFont(): Promise<void>;
  fit(): void;
  dispose(): void;
}

const FONT = '"JetBrains Mono Variable", monospace';

Terminal.strings.tooMuchOutput = ' Only the start of this output is read. F3 opens all of it. ';

/** The theme from the page's own colours, so that light and dark have one source. */
export function themeOf(element: Element): ITheme {
  const style = getComputedStyle(element);
  const colour = (name: string): string => style.getPropertyValue(name).trim();
  return {
    background: colour('--paper'),
    foreground: colour('--ink'),
    cursor: colour('--accent'),
    cursorAccent: colour('--paper'),
    selectionBackground: `${colour('--accent')}44`,
    black: colour('--ink'),
    red: colour('--bad'),
    green: colour('--good'),
    yellow: colour('--warn'),
    blue: colour('--accent'),
    magenta: colour('--part-scheduler'),
    cyan: colour('--part-controller-manager'),
    white: colour('--muted'),
    brightBlack: colour('--muted'),
    brightRed: colour('--bad'),
    brightGreen: colour('--good'),
    brightYellow: colour('--warn'),
    brightBlue: colour('--accent'),
    brightMagenta: colour('--part-scheduler'),
    brightCyan: colour('--part-controller-manager'),
    brightWhite: colour('--ink'),
  };
}

/** One xterm.js with all that a learner expects, not yet joined to a shell. */
export function openTerminal(element: HTMLElement, fontSize: number, bridge: Bridge): OpenTerminal {
  const terminal = new Terminal({
    // xterm.js measures a font when it is named, so one that has not loaded yet is named later.
    fontFamily: document.fonts.check(`${fontSize}px ${FONT}`) ? FONT : 'monospace',
    fontSize,
    lineHeight: 1.13,
    scrollback: TERMINAL_SCROLLBACK,
    allowProposedApi: true,
    cursorBlink: false,
    theme: themeOf(element),
    linkHandler: { activate: (_event, url) => void bridge.request('shell:openExternal', { url }) },
  });
  const fit = new FitAddon();
  const search = new SearchAddon();
  const gutter = new CommandGutter(terminal);
  for (const addon of [
    fit,
    search,
    new UnicodeGraphemesAddon(),
    new WebLinksAddon((_event, url) => void bridge.request('shell:openExternal', { url })),
  ])
    terminal.loadAddon(addon);
  terminal.open(element);
  // Tab and Escape belong to the shell, so a screen reader has to name the way out.
  terminal.textarea?.setAttribute('aria-description', `${spokenKeys(WORK_SHORTCUT)} goes to the lesson and back.`);
  terminal.attachCustomKeyEventHandler((event) => keys(event, terminal, gutter, bridge));
  return {
    terminal,
    search,
    gutter,
    async loadFont() {
      await document.fonts.load(`${fontSize}px ${FONT}`);
      if (element.isConnected) terminal.options.fontFamily = FONT;
    },
    fit() {
      // A collapsed pane must not squeeze its shell into one row.
      if (element.clientHeight >= 20 && element.clientWidth >= 40) fit.fit();
    },
    dispose: () => terminal.dispose(),
  };
}

/** Copy and paste as terminals on each system have them, and the window's own keys. False: xterm.js leaves the key alone. */
function keys(event: KeyboardEvent, terminal: Terminal, gutter: CommandGutter, bridge: Bridge): boolean {
  if (event.key in PANE_KEYS) return false;
  const wordMove = macWordMove(event, navigator.platform);
  // vi would take the sequence for Esc and a command.
  if (wordMove && terminal.buffer.active.type === 'normal') {
    event.preventDefault();
    terminal.input(wordMove);
    return false;
  }
  const isMac = navigator.platform.startsWith('Mac');
  const withModifier = isMac ? event.metaKey : event.ctrlKey && event.shiftKey;
  // The shell would take Ctrl+V as "insert the next key as it is", and spoil a later paste. vim needs it for blocks.
  const isPlainPaste =
    !isMac && event.ctrlKey && !event.altKey && isKey('V', event) && terminal.buffer.active.type === 'normal';
  if (event.type !== 'keydown' || !(withModifier || isPlainPaste)) return true;
  if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
    gutter.scrollToCommand(event.key === 'ArrowUp' ? 'previous' : 'next');
    return false;
  }
  if (isKey('C', event)) {
    if (terminal.hasSelection()) void bridge.request('clipboard:write', { text: terminal.getSelection() });
    return false;
  }
  if (isKey('V', event)) {
    event.preventDefault();
    void bridge.request('clipboard:read').then((text) => terminal.paste(text));
    return false;
  }
  return true;
}
