import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { stderrLog } from '../../base/log/index.ts';
import { copyToLog } from './host-log.ts';

afterEach(() => void vi.restoreAllMocks());

async function entriesOf(text: string): Promise<string[]> {
  const entries: string[] = [];
  const at = (level: string) => (message: string) => void entries.push(`[${level}] ${message}`);
  const stderr = new PassThrough();
  copyToLog(stderr, 'Host', { info: at('info'), warn: at('warn'), error: at('error') });
  stderr.write(text);
  await setImmediate();
  return entries;
}

test.each(['info', 'warn', 'error'] as const)('what a host logs as %s keeps that level', async (level) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  stderrLog[level]('It happened.');
  expect(await entriesOf(write.mock.calls[0]![0] as string)).toEqual([`[${level}] Host: It happened.`]);
});

test.each([
  ['a stack stays with its error', 'error: x\n    at a\n    at b\n', ['[error] Host: x\n    at a\n    at b']],
  ['two entries stay apart', 'error: x\n    at a\nwarn: y\n', ['[error] Host: x\n    at a', '[warn] Host: y']],
  ['a line of the runtime is a warning', '(node:1) Warning: x\n', ['[warn] Host: (node:1) Warning: x']],
])('%s', async (_, text, entries) => expect(await entriesOf(text)).toEqual(entries));
