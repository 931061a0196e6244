// @vitest-environment happy-dom
import { Terminal } from '@xterm/xterm';
import { expect, it } from 'vitest';
import { conptyOptions, macWordMove } from './system-habits.ts';

it.each([
  ['MacIntel', { key: 'ArrowLeft', altKey: true }, '\x1bb'],
  ['MacIntel', { key: 'ArrowRight', altKey: true }, '\x1bf'],
  ['MacIntel', { key: 'ArrowLeft' }, undefined],
  ['MacIntel', { key: 'ArrowLeft', altKey: true, metaKey: true }, undefined],
  ['Win32', { key: 'ArrowLeft', altKey: true }, undefined],
])('on %s, %j is sent as %j', (platform, key, sent) => {
  expect(macWordMove(new KeyboardEvent('keydown', key), platform)).toBe(sent);
  expect(macWordMove(new KeyboardEvent('keyup', key), platform)).toBeUndefined();
});

it('keeps a half-typed command when a terminal on ConPTY gets narrower', async () => {
  const terminal = new Terminal({ cols: 20, ...conptyOptions(26100) });
  await new Promise<void>((resolve) => terminal.write('kubectl get pods', resolve));
  terminal.resize(12, 24);
  expect(terminal.buffer.active.getLine(1)?.translateToString(true)).toBe('pods');
  terminal.dispose();
});
