import type { Terminal } from '@xterm/xterm';
import { bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { ContextMenuItem } from '../../ui/context-menu-item.ts';
import { isMac } from '../../ui/shortcuts.ts';
import type { TerminalsState } from './terminals.svelte.ts';

/** The right-click menu of the active terminal. */
export function terminalMenu(terminals: TerminalsState, terminal: Terminal): ContextMenuItem[] {
  const modifier = isMac() ? 'Mod' : 'Mod+Shift';
  const copy = () => bridge.request('clipboard:write', { text: terminal.getSelection() });
  const paste = async () => terminal.paste(await bridge.request('clipboard:read'));
  return [
    { label: 'Copy', shortcut: `${modifier}+C`, disabled: !terminal.hasSelection(), run: () => notices.attempt(copy) },
    { label: 'Paste', shortcut: `${modifier}+V`, run: () => notices.attempt(paste) },
    { label: 'Select all', run: () => terminal.selectAll() },
    { label: 'Find', shortcut: 'Mod+Shift+F', separated: true, run: () => terminals.find() },
    { label: 'Split terminal', shortcut: 'Mod+Shift+D', disabled: !terminals.canSplit, run: () => terminals.split() },
    { label: 'Close terminal', shortcut: 'Mod+Shift+W', run: () => terminals.closeActive() },
  ];
}
