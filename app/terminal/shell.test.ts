import { expect, test } from 'vitest';
import { findShell, type ShellSearch } from './shell.ts';

const GIT_BASH = 'C:\\Program Files\\Git\\bin\\bash.exe';
const PORTABLE_BASH = 'D:\\git\\bin\\bash.exe';
const WSL_BASH = 'C:\\Windows\\System32\\bash.exe';
const PWSH = 'C:\\Program Files\\PowerShell\\7\\pwsh.exe';
const POWERSHELL = 'C:\\Windows\\System32\\WindowsPowerShell\\v1.0\\powershell.exe';

const windowsWith = (files: string[]): ShellSearch => ({
  platform: 'win32',
  environment: { ProgramFiles: 'C:\\Program Files', Path: 'C:\\Windows\\System32;D:\\git\\cmd' },
  isExecutable: (file) => files.includes(file),
});

test.each([
  [GIT_BASH, [POWERSHELL, PWSH]],
  [PORTABLE_BASH, [POWERSHELL]],
  [PWSH, [POWERSHELL, WSL_BASH]],
  [POWERSHELL, [WSL_BASH]],
])('Windows prefers %s', (file, others) => {
  expect(findShell(windowsWith([...others, file])).file).toBe(file);
});

test('the setting wins if that shell is installed', () => {
  expect(findShell(windowsWith([GIT_BASH, PWSH]), 'pwsh')).toEqual({ name: 'pwsh', file: PWSH });
  expect(findShell(windowsWith([GIT_BASH]), 'pwsh').remark).toBe('pwsh is not installed, so this is bash.');
});

test.each([
  ['/opt/fish', 'fish', undefined],
  ['/nowhere/zsh', 'bash', 'Your shell /nowhere/zsh could not be started, so this is bash.'],
  ['/bin/tcsh', 'bash', 'Your shell /bin/tcsh is not supported, so this is bash.'],
])('SHELL=%s gives %s', (SHELL, name, remark) => {
  const isExecutable = (file: string) => ['/opt/fish', '/bin/tcsh', '/bin/bash'].includes(file);
  const shell = findShell({ platform: 'darwin', environment: { SHELL }, isExecutable });
  expect([shell.name, shell.remark]).toEqual([name, remark]);
});

test("the Store's PowerShell is used only when it is chosen", () => {
  const Path = 'C:\\Users\\ada\\AppData\\Local\\Microsoft\\WindowsApps';
  const search = { ...windowsWith([`${Path}\\pwsh.exe`, POWERSHELL]), environment: { Path } };
  expect(findShell(search).file).toBe(POWERSHELL);
  expect(findShell(search, 'pwsh').name).toBe('pwsh');
});
