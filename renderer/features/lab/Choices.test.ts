// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { beforeEach, expect, test } from 'vitest';
import { renderInApp, useFakeBridge } from '../../testing.ts';
import Choices from './Choices.svelte';

beforeEach(() => void useFakeBridge());

const show = (given: string) =>
  renderInApp(Choices, { options: ['One', 'Four'], given, verdict: undefined, isLocked: false, onchoose() {} })
    .container;

test('an answer that is no longer an option stays in view', () => {
  expect(show('a single one').textContent).toContain('This question has changed since you answered “a single one”.');
  expect(screen.queryByRole('button', { pressed: true })).toBeNull();
});

test('a current answer is marked among the options', () => {
  expect(show('One').textContent).not.toContain('has changed');
  expect(screen.getByRole('button', { pressed: true }).textContent).toContain('One');
});

test('the arrow keys move between the options', async () => {
  show('One');
  const [one, four] = screen.getAllByRole('button');
  await fireEvent.keyDown(one!, { key: 'ArrowDown' });
  expect(document.activeElement).toBe(four);
  await fireEvent.keyDown(four!, { key: 'ArrowUp' });
  expect(document.activeElement).toBe(one);
});
