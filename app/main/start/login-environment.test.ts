import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { askLoginShell, lacksLoginVariables } from './login-environment.ts';

const EXPORTED = { PATH: '/opt/homebrew/bin', KUBECONFIG: '/work.yaml', NODE_OPTIONS: '--inspect' };
const ADOPTED = { PATH: '/opt/homebrew/bin', KUBECONFIG: '/work.yaml' };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function eventsWith(read: () => Promise<typeof EXPORTED>): Promise<unknown[]> {
  const events: unknown[] = [];
  const listener = {
    onVariables: (variables: object) => events.push(variables),
    onNotice: () => events.push('notice'),
    onWithdrawn: () => events.push('withdrawn'),
  };
  void askLoginShell(new RealClock(), listener, read);
  await vi.runAllTimersAsync();
  return events;
}
const after = (ms: number) => () => new Promise<typeof EXPORTED>((resolve) => setTimeout(resolve, ms, EXPORTED));

it('asks the shell only when Finder has started the app', () => {
  expect(lacksLoginVariables('darwin', {})).toBe(true);
  expect(lacksLoginVariables('darwin', { TERM: 'xterm' })).toBe(false);
  expect(lacksLoginVariables('win32', {})).toBe(false);
});

it("adopts a slow shell's PATH and KUBECONFIG without a warning", async () => {
  expect(await eventsWith(after(8_000))).toEqual([ADOPTED, 'withdrawn']);
});

it('ends the wait for a shell that hangs or fails, and says so', async () => {
  expect(await eventsWith(() => new Promise(() => {}))).toEqual([{}, 'notice']);
  expect(await eventsWith(() => Promise.reject(new Error('no shell')))).toEqual([{}, 'notice']);
});

it('uses an answer that comes after the warning, and takes the warning back', async () => {
  expect(await eventsWith(after(60_000))).toEqual([{}, 'notice', ADOPTED, 'withdrawn']);
});
