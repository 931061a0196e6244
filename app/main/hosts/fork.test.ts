import { PassThrough } from 'node:stream';
import { expect, it, vi } from 'vitest';
import { forkHost } from './fork.ts';

const fork = vi.hoisted(() => vi.fn());
vi.mock('electron', () => ({ utilityProcess: { fork } }));
vi.mock('../log/app-log.ts', () => ({ appLog: vi.fn() }));

it('passes no stream of its own to a host, and drains the pipes', () => {
  const child = { stdout: new PassThrough(), stderr: new PassThrough(), on: vi.fn() };
  fork.mockReturnValue(child);
  forkHost('host.cjs', 'Host', undefined);
  expect(fork.mock.calls[0]?.[2]).toMatchObject({ stdio: ['ignore', 'pipe', 'pipe'] });
  expect([child.stdout.readableFlowing, child.stderr.readableFlowing]).toEqual([true, true]);
});
