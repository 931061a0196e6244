import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { FinishedCommand } from '../../../app/contracts/explain/command-help.ts';
import { CommandHelpState, type HelpSources } from './command-help.svelte.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A running command, and a host that explains every "not found". */
function start(commandLine = 'kubectl exec -it web -- sh') {
  const listeners = new Map<string, (event: unknown) => void>();
  const request = vi.fn((_: string, { output }: FinishedCommand) =>
    Promise.resolve(output.includes('not found') ? { explanation: `about ${output.trim()}` } : undefined),
  );
  const on = (name: string, listener: (event: unknown) => void) => {
    listeners.set(name, listener);
    return () => listeners.delete(name);
  };
  const help = new CommandHelpState({
    bridge: { on, request } as unknown as HelpSources['bridge'],
    statusOf: () => undefined,
    isFailureExpected: () => false,
    aboutSteps: () => ({ stepNames: [] }),
    unsavedFileOf: () => Promise.resolve(undefined),
  });
  listeners.get('terminal:command')!({ terminal: 'one', commandLine });
  const print = async (data: string, id = 'one') => {
    listeners.get('terminal:data')!({ id, data });
    await vi.advanceTimersByTimeAsync(200);
  };
  return { help, request, print, listeners };
}

test('an error in an open shell is explained until newer output follows it', async () => {
  const { help, print } = start();
  await print('sh: bash: not found\r\n/ # ');
  expect(help.shown?.explanation).toBe('about sh: bash: not found');
  await print('ls');
  expect(help.shown).toBeDefined();
  await print('\r\nbin etc\r\n/ # ');
  expect(help.shown).toBeUndefined();
});

test('a command typed into a watch stays the subject while the watch prints more', async () => {
  const { request, print } = start('kubectl get pods -w');
  await print('NAME READY\r\nkubectl logs web\r\nweb 0/1\r\n');
  expect(request.mock.lastCall?.[1]).toMatchObject({ output: 'kubectl logs web\r', isRunning: true });
});

test('ordinary output, and that of another terminal, asks the host nothing', async () => {
  const { request, print } = start();
  await print('GET / 200\r\n');
  await print('sh: bash: not found\r\n', 'two');
  expect(request).not.toHaveBeenCalled();
});

test('advice goes once the host says that its failure has ended', async () => {
  const { help, request, listeners } = start();
  request.mockResolvedValueOnce({ explanation: 'It failed.', mayEnd: true } as never);
  request.mockResolvedValueOnce(false as never).mockResolvedValueOnce(true as never);
  listeners.get('terminal:result')!({ id: 'one', result: { commandLine: 'lab http web', output: '', exitCode: 1 } });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(help.shown?.explanation).toBe('It failed.');
  await vi.advanceTimersByTimeAsync(2_000);
  expect(help.shown).toBeUndefined();
  expect(request.mock.calls.map(([channel]) => channel)).toEqual(['help:explain', 'help:has-ended', 'help:has-ended']);
});

test('advice goes when the next command starts on a node', () => {
  const { help, listeners } = start('ssh worker-1');
  const report = (isAtPrompt: boolean) =>
    listeners.get('terminal:status')!({ id: 'one', status: { login: { isAtPrompt } } });
  help.shown = { terminal: 'one', explanation: 'It failed.' };
  report(false);
  report(true);
  expect(help.shown).toBeDefined();
  report(false);
  expect(help.shown).toBeUndefined();
});
