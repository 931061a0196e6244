import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { forkHost } from './fork.ts';

const { fork, error } = vi.hoisted(() => ({ fork: vi.fn<() => unknown>(), error: vi.fn<(message: string) => void>() }));
vi.mock('electron', () => ({ utilityProcess: { fork } }));
vi.mock('../log/app-log.ts', () => ({ appLog: () => ({ error }) }));

afterEach(() => void vi.restoreAllMocks());

test('what a host wrote before it crashed is logged once, even if its exit is noticed first', async () => {
  vi.spyOn(console, 'error').mockReturnValue();
  const stderr = new PassThrough();
  const child = Object.assign(new EventEmitter(), { stderr });
  fork.mockReturnValue(child);
  forkHost('host.cjs', 'Host', undefined);
  stderr.write('error: first words\n');
  await setImmediate();

  // The order of Electron's utility-process.ts.
  child.emit('exit', 1);
  // Microtasks run here if a listener starts another process.
  await Promise.resolve();
  stderr.removeAllListeners();
  await setImmediate();
  stderr.write('error: last words\n');
  await setImmediate();

  expect(error.mock.calls.flat()).toEqual(['Host: first words', 'Host ended with exit code 1', 'Host: last words']);
});
