// @vitest-environment happy-dom
import { EditorState } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { replaceText } from './code-state.ts';

const replaced = (before: string, after: string, anchor = 0) =>
  EditorState.create({ doc: before, selection: { anchor } }).update(replaceText(before, after)).state;

test('a replaced text is exactly the new one, also where its start and end repeat', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'b', '\n'), maxLength: 6 });
  await fc.assert(
    fc.property(text, text, (before, after) => replaced(before, after).doc.toString() === after),
    { numRuns: 500 },
  );
});

test('the cursor stays with the text around a change', () => {
  const [before, after] = ['replicas: 1\nname: web', 'replicas: 200\nname: web'];
  for (const word of ['cas', 'web'])
    expect(replaced(before, after, before.indexOf(word)).selection.main.head).toBe(after.indexOf(word));
});
