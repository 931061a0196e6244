import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import type { ShellStatus } from '../../contracts/ipc/index.ts';
import { PromptWatch } from './prompt-watch.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function unguardedOnWindows(runningCommand: string, status: ShellStatus = { phase: 'running' }) {
  const screen = { status, runningCommand, isCursorBehindText: true };
  const clock = new RealClock();
  const watch = new PromptWatch({ pid: 1, screen, folder: undefined, platform: 'win32', clock, onLooked() {} });
  watch.noteOutput();
  await vi.runAllTimersAsync();
  watch.dispose();
  return watch.status.unguarded?.program;
}

test.each([
  ['cmd', 'cmd'],
  ['wsl -d Ubuntu', 'wsl'],
  [String.raw`& "C:\Program Files\PowerShell\7\pwsh.exe" -NoLogo`, 'pwsh'],
  ['powershell -File deploy.ps1', undefined],
  ['cmd /c dir', undefined],
  ['kubectl exec -it web -- sh', undefined],
])('on Windows, the line %s leads to the unguarded program %s', async (line, program) => {
  expect(await unguardedOnWindows(line)).toBe(program);
});

test('a login to a node is no unguarded ssh', async () => {
  const login = { node: 'worker-1', isAtPrompt: true };
  expect(await unguardedOnWindows('ssh worker-1', { phase: 'running', login })).toBeUndefined();
});
