import { selectAll, toggleComment } from '@codemirror/commands';
import { openSearchPanel } from '@codemirror/search';
import type { EditorView } from '@codemirror/view';
import { bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { ContextMenuItem } from '../../ui/context-menu-item.ts';

/** The right-click menu of the text. */
export function codeMenu(view: EditorView): ContextMenuItem[] {
  const hasNoSelection = view.state.selection.main.empty;
  const hasComments = view.state.languageDataAt('commentTokens', 0).length > 0;

  async function copy(): Promise<void> {
    const parts = view.state.selection.ranges.map(({ from, to }) => view.state.sliceDoc(from, to));
    await bridge.request('clipboard:write', { text: parts.join('\n') });
  }
  async function cut(): Promise<void> {
    await copy();
    view.dispatch(view.state.replaceSelection(''), { userEvent: 'delete.cut' });
  }
  async function paste(): Promise<void> {
    const text = await bridge.request('clipboard:read');
    view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.paste', scrollIntoView: true });
  }

  return [
    { label: 'Cut', shortcut: 'Mod+X', disabled: hasNoSelection, run: () => notices.attempt(cut) },
    { label: 'Copy', shortcut: 'Mod+C', disabled: hasNoSelection, run: () => notices.attempt(copy) },
    { label: 'Paste', shortcut: 'Mod+V', run: () => notices.attempt(paste) },
    { label: 'Select all', shortcut: 'Mod+A', run: () => selectAll(view) },
    { label: 'Find and replace', shortcut: 'Mod+F', separated: true, run: () => openSearchPanel(view) },
    { label: 'Toggle comment', shortcut: 'Mod+/', disabled: !hasComments, run: () => toggleComment(view) },
  ];
}
