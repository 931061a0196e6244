import type { EditorView, Panel } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import { writable } from 'svelte/store';
import SearchBar from './SearchBar.svelte';

/** Puts the window's own controls in place of CodeMirror's search form. */
export function createSearchPanel(view: EditorView): Panel {
  const dom = document.createElement('div');
  const editorState = writable(view.state);
  const bar = mount(SearchBar, { target: dom, props: { view, editorState } });
  return {
    dom,
    top: true,
    mount() {
      const field = dom.querySelector('input');
      // Ctrl+F returns to the field that has this attribute.
      field?.setAttribute('main-field', 'true');
      field?.select();
    },
    update: ({ state }) => editorState.set(state),
    destroy: () => void unmount(bar),
  };
}
