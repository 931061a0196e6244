import { SearchQuery } from '@codemirror/search';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { searchSummary } from './search-summary.ts';

test.each([
  ['', ''],
  ['web', '2 of 3'],
  ['we', '3 found'],
  ['db', 'No results'],
  ['(', 'Invalid pattern'],
  ['x', '1000+'],
])('searching for "%s" shows "%s"', (search, summary) => {
  const state = EditorState.create({ doc: `web web Web ${'x'.repeat(1_001)}`, selection: { anchor: 4, head: 7 } });
  expect(searchSummary(new SearchQuery({ search, regexp: true }), state)).toBe(summary);
});
