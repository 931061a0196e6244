import type { SearchQuery } from '@codemirror/search';
import type { EditorState } from '@codemirror/state';

const MAX_COUNTED = 1_000;

/** "2 of 5" while a match is selected. */
export function searchSummary(query: SearchQuery, state: EditorState): string {
  if (query.search === '') return '';
  if (!query.valid) return 'Invalid pattern';
  const { from, to } = state.selection.main;
  const matches = query.getCursor(state);
  let count = 0;
  let selected = 0;
  for (let match = matches.next(); !match.done; match = matches.next()) {
    if (++count > MAX_COUNTED) return `${MAX_COUNTED}+`;
    if (match.value.from === from && match.value.to === to) selected = count;
  }
  if (count === 0) return 'No results';
  return selected > 0 ? `${selected} of ${count}` : `${count} found`;
}
