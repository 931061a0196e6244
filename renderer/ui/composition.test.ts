// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { leaveKeysToInputMethod } from './composition.ts';

test('no handler sees the Enter that confirms a word, and each sees the next one', () => {
  const page = document.createElement('div');
  leaveKeysToInputMethod(page);
  const field = page.appendChild(document.createElement('input'));
  const seen: string[] = [];
  page.addEventListener('keydown', ({ key }) => seen.push(key), { capture: true });
  field.addEventListener('keydown', ({ key }) => seen.push(key));
  for (const isComposing of [true, false])
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', isComposing, bubbles: true }));
  expect(seen).toEqual(['Process', 'Process', 'Enter', 'Enter']);
});
