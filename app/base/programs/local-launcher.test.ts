import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { batchArguments, findCommandFile } from './command-file.ts';
import { LocalLauncher } from './local-launcher.ts';
import { OutputLimit } from './output-limit.ts';

const NOTHING = { variables: {}, files: {} };
const launcherOf = (...command: string[]): LocalLauncher =>
  new LocalLauncher({ command, bundles: '', environment: process.env });

test('a crash is summed up by its error, and the program’s files end with it', async () => {
  const launcher = launcherOf(process.execPath, '-e', 'console.log(process.env.KUBECONFIG); null.name');
  // The tests may run on Electron.
  const variables = { ELECTRON_RUN_AS_NODE: '1' };
  const { code, summary } = await launcher.start({ variables, files: { KUBECONFIG: 'secret' } }).exited;
  expect(code).toBe(1);
  expect(summary).toMatch(/^exited with code 1 \(TypeError: Cannot read/);
  const [file = ''] = /^.*orrery-program-.*kubeconfig$/m.exec(launcher.output) ?? [];
  expect(file).not.toBe('');
  expect(() => readFileSync(file)).toThrow('ENOENT');
});

test('an error that a program prints is known while it runs', async () => {
  const script =
    'try { null.name } catch (error) { console.log(error) } console.log("x".repeat(5000), "next"); setInterval(() => {}, 999)';
  const launcher = launcherOf(process.execPath, '-e', script);
  const program = launcher.start({ variables: { ELECTRON_RUN_AS_NODE: '1' }, files: {} });
  await vi.waitUntil(() => launcher.output.endsWith('next\n'), { timeout: 60_000 });
  expect(program.printedError?.()).toBe("TypeError: Cannot read properties of null (reading 'name')");
  program.kill();
  await program.exited;
});

test.skipIf(process.platform === 'win32')('the user’s own program gets their NODE_OPTIONS back', async () => {
  const launcher = launcherOf('sh', '-c', 'echo "$NODE_OPTIONS"');
  await launcher.start({ variables: { ORRERY_NODE_OPTIONS: '--use-system-ca' }, files: {} }).exited;
  expect(launcher.output).toBe('--use-system-ca\n');
});

test('a missing command says so', async () => {
  const { summary } = await launcherOf('orrery-no-such-program').start(NOTHING).exited;
  expect(summary).toBe('could not be started: orrery-no-such-program was not found');
});

function temporaryFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-path-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

test.skipIf(process.platform === 'win32').each([
  ['missing', 'was not found'],
  // Like an unreadable folder on PATH, it gives EACCES, and does so for root too.
  ['folder', 'was not found'],
  ['./plain/below', 'was not found'],
  ['plain', 'is not executable'],
  ['script', 'needs an interpreter'],
])('the command %s %s', async (name, reason) => {
  const cwd = temporaryFolder();
  mkdirSync(path.join(cwd, 'folder'));
  writeFileSync(path.join(cwd, 'plain'), '');
  writeFileSync(path.join(cwd, 'script'), '#!/bin/sh\r\n', { mode: 0o700 });
  const launcher = new LocalLauncher({ command: [name], bundles: '', cwd, environment: { PATH: cwd } });
  expect((await launcher.start(NOTHING).exited).summary).toContain(`${name} ${reason}`);
});

test('on Windows npm is a batch file, whose arguments stay text', () => {
  const Path = temporaryFolder();
  for (const name of ['npm', 'npm.cmd']) writeFileSync(path.join(Path, name), '');
  expect(findCommandFile('npm', { Path }, '.', 'win32')).toBe(path.join(Path, 'npm.cmd'));
  expect(batchArguments(['my npm.cmd', 'start', 'a&b', '']).at(-1)).toBe('""my npm.cmd" start "a&b" """');
  expect(() => batchArguments(['npm.cmd', '%PATH%'])).toThrow('cannot be given');
});

test.skipIf(process.platform !== 'linux')('killing a program also ends what it started', async () => {
  const launcher = launcherOf('sh', '-c', 'sleep 600 & echo $!; wait');
  const program = launcher.start(NOTHING);
  await vi.waitUntil(() => launcher.output, { timeout: 60_000 });
  const isAlive = (): boolean => {
    try {
      return !readFileSync(`/proc/${launcher.output.trim()}/stat`, 'utf8').includes(') Z');
    } catch {
      return false;
    }
  };
  expect(isAlive()).toBe(true);
  program.kill();
  await program.exited;
  await expect.poll(isAlive, { timeout: 60_000 }).toBe(false);
});

test('endless output is cut with one notice, and shown again after a pause', () => {
  let shown = '';
  const limit = new OutputLimit((text) => (shown += text));
  for (let now = 0; now < 1_000; now++) limit.take('x'.repeat(1_000), now);
  expect(shown.length).toBeLessThan(40_000);
  expect(shown.match(/left out/g)).toHaveLength(1);
  limit.take('calm again', 60_000);
  expect(shown.endsWith('calm again')).toBe(true);
});
