import { bridge } from '../../bridge/bridge.ts';
import type { Command } from '../../state/commands.svelte.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { TerminalsState } from './terminals.svelte.ts';

export const READ_SHORTCUT = 'F3';

export function setFontSize(size: number): void {
  void notices.attempt(() => bridge.request('settings:set', { terminalFontSize: Math.min(32, Math.max(8, size)) }));
}

export function terminalCommands(terminals: TerminalsState, fontSize: () => number, readOutput: () => void): Command[] {
  const command = (id: string, title: string, run: () => unknown, shortcut?: string): Command => ({
    id: `terminal.${id}`,
    group: 'Terminal',
    title,
    run,
    shortcut,
  });
  return [
    command('focus', 'Focus the terminal', () => terminals.focus()),
    command('read', 'Show all of the last output', readOutput, READ_SHORTCUT),
    command('new', 'New terminal', () => terminals.add(), 'Mod+Shift+T'),
    command('split', 'Split terminal', () => terminals.split(), 'Mod+Shift+D'),
    command('close', 'Close terminal', () => terminals.closeActive(), 'Mod+Shift+W'),
    command('find', 'Find in terminal', () => terminals.find(), 'Mod+Shift+F'),
    command('next', 'Next terminal', () => terminals.focusNext(1), 'Mod+PageDown'),
    command('previous', 'Previous terminal', () => terminals.focusNext(-1), 'Mod+PageUp'),
    command('larger', 'Larger terminal text', () => setFontSize(fontSize() + 1)),
    command('smaller', 'Smaller terminal text', () => setFontSize(fontSize() - 1)),
  ];
}
