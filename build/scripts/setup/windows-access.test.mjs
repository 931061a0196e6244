import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { allowSandboxToRead, prepareWindowsSandbox } from './windows-access.mjs';

it("grants reading of Electron's folder alone, until that has succeeded", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-access-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const icacls = vi.fn().mockResolvedValue({ code: 0, output: '' });
  icacls.mockResolvedValueOnce({ code: 5, output: 'Access is denied.' });
  const allow = () => allowSandboxToRead(path.join(folder, 'electron.exe'), icacls);
  expect(await allow()).toContain('Access is denied.');
  expect(await allow()).toBeUndefined();
  await allow();
  expect(icacls).toHaveBeenCalledTimes(2);
  expect(icacls.mock.lastCall?.[1]).toEqual([folder, '/grant', '*S-1-15-2-1:(OI)(CI)(RX)', '*S-1-15-2-2:(OI)(CI)(RX)']);
});

it.each([
  ['win32', 1],
  ['darwin', 0],
])('on %s, preparing the sandbox runs icacls %i times', async (platform, times) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-access-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const icacls = vi.fn().mockResolvedValue({ code: 0, output: '' });
  await prepareWindowsSandbox(path.join(folder, 'electron.exe'), /** @type {NodeJS.Platform} */ (platform), icacls);
  expect(icacls).toHaveBeenCalledTimes(times);
});
