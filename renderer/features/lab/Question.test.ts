// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { beforeEach, expect, test, vi } from 'vitest';
import type { QuestionView } from '../../../app/contracts/lab/index.ts';
import type { AppState } from '../../state/app.svelte.ts';
import { FakeHosts, renderInApp } from '../../testing.ts';
import Question from './Question.svelte';

let app: AppState;
beforeEach(async () => {
  app = await new FakeHosts().startApp();
});

test('each wrong match is marked in its row', () => {
  const question = {
    kind: 'order',
    prompt: 'Match.',
    labels: ['1', '2', '3'],
    options: ['a', 'b', 'c'],
    given: ['a', 'c', 'b'],
    verdict: 'wrong',
    wrongMatches: [1, 2],
  } as const;
  renderInApp(Question, { question, draftKey: 'match', isLocked: false, onanswer: async () => {} }, app);
  const marked = screen.getAllByRole('listitem').map((row) => row.textContent.includes('Wrong match'));
  expect(marked).toEqual([false, true, true]);
});

const ORDER = { kind: 'order', prompt: 'Sort.', options: ['a', 'b', 'c'] } as const;
const shownOrder = () => [...document.querySelectorAll('.item')].map((item) => item.textContent.trim()).join('');
const pressOn = (item: string, key: string) => fireEvent.keyDown(screen.getByText(item).closest('button')!, { key });

function show(question: QuestionView, draftKey: string) {
  const onanswer = vi.fn(async () => {});
  return { onanswer, ...renderInApp(Question, { question, draftKey, isLocked: false, onanswer }, app) };
}

test.each([
  ['c', '1', 'cab'],
  ['a', 'ArrowDown', 'bac'],
  ['c', 'ArrowUp', 'acb'],
  ['a', 'End', 'bca'],
  ['c', 'Home', 'cab'],
  ['a', 'ArrowUp', 'abc'],
  ['a', '4', 'abc'],
])('on item %s, the key %s gives the order %s, and the item keeps the focus', async (item, key, order) => {
  show(ORDER, `${item} ${key}`);
  screen.getByText(item).closest('button')!.focus();
  await pressOn(item, key);
  expect(shownOrder()).toBe(order);
  await expect.poll(() => document.activeElement?.querySelector('.item')?.textContent.trim()).toBe(item);
});

test('matches swap places, so that the others stay', async () => {
  show({ ...ORDER, labels: ['1st', '2nd', '3rd'] }, 'swap');
  await pressOn('c', '1');
  expect(shownOrder()).toBe('cba');
});

test('an unchecked order outlives its pane, and is the answer that is sent', async () => {
  const { unmount } = show(ORDER, 'draft');
  await pressOn('c', '1');
  unmount();
  const { onanswer } = show(ORDER, 'draft');
  expect(shownOrder()).toBe('cab');
  await fireEvent.click(screen.getByRole('button', { name: 'Check the order' }));
  expect(onanswer).toHaveBeenCalledWith(['c', 'a', 'b']);
});

test('an unclear answer is not marked as wrong, and is sent again only once it has changed', async () => {
  const feedback = 'Give just the number.';
  const { onanswer } = show({ kind: 'text', prompt: 'How many?', given: 'a few', verdict: 'unclear', feedback }, 'few');
  expect(screen.getByRole('status').textContent.trim()).toBe(feedback);
  expect(screen.getByRole('textbox').getAttribute('aria-invalid')).toBe('false');
  await fireEvent.click(screen.getByRole('button', { name: 'Answer' }));
  await fireEvent.input(screen.getByRole('textbox'), { target: { value: '3' } });
  await fireEvent.click(screen.getByRole('button', { name: 'Answer' }));
  expect(onanswer.mock.calls).toEqual([['3']]);
});
