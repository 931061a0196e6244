// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { WaitingInput } from './waiting-input.svelte.ts';

function type(keys: string, mustWait: boolean) {
  const shell = { received: '' };
  const input = new WaitingInput((data) => (shell.received += data));
  for (const key of keys) input.send(key, mustWait);
  return { input, shell };
}

test('without a set-up, a command runs at once', () => {
  expect(type('ls\r', false).shell.received).toBe('ls\r');
});

test('during a set-up, Enter and what follows it wait, and arrive once and in order', () => {
  const { input, shell } = type('ls\rpw', true);
  input.send('d', false);
  expect(shell.received).toBe('ls');
  input.release();
  input.release();
  expect(shell.received).toBe('ls\rpwd');
  expect(input.isWaiting).toBe(false);
});

test('Ctrl+C cancels a waiting command', () => {
  const { input, shell } = type('ls\r\x03', true);
  input.release();
  expect(shell.received).toBe('ls\x03');
});
