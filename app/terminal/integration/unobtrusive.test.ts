// The guard must not show through in what the learner's commands do and print.
import { spawnSync } from 'node:child_process';
import { afterEach, expect, test } from 'vitest';
import type { ShellName } from '../../contracts/ipc/index.ts';
import { installedShells } from '../shell.ts';
import { TestShell } from '../testing.ts';

const system = { environment: process.env, platform: process.platform };
const installed = process.platform === 'win32' ? [] : installedShells(system);
const fileOf = (shell: ShellName): string => installed.find(({ name }) => name === shell)?.file ?? '';

const started: TestShell[] = [];
afterEach(() => started.pop()?.dispose());

async function open(name: ShellName, files?: Record<string, string>): Promise<TestShell> {
  const shell = new TestShell(name, files);
  started.push(shell);
  await shell.open();
  return shell;
}

/** The rows between a line and the next prompt. */
async function printedBy(shell: TestShell, line: string): Promise<string[]> {
  const start = (await shell.rows()).length;
  await shell.run(line);
  return (await shell.rows()).slice(start, -1);
}

test.for(['bash', 'zsh'] as const)('in %s, set -x prints only the learner’s commands', async (name, { skip }) => {
  if (!fileOf(name)) skip();
  const shell = await open(name, { '.bashrc': "PROMPT_COMMAND=true; trap ': mine' DEBUG" });
  await shell.run("PS4='+ '; greet() { echo hi; }");
  expect(await printedBy(shell, 'set -x')).toEqual([]);
  expect(await printedBy(shell, 'greet; cd ..')).toEqual(['+ greet', '+ echo hi', 'hi', '+ cd ..']);
  expect(await printedBy(shell, 'set +x')).toEqual(['+ set +x']);
  expect(await printedBy(shell, 'greet')).toEqual(['hi']);
});

test
  .skipIf(!fileOf('bash'))
  .each([
    `f() { trap 'echo end; trap - RETURN' RETURN; g; echo last; }`,
    `f() { trap 'echo end' RETURN; g; echo last; }`,
    `h() { trap 'echo end' return; g; }; f() { h; g; echo last; }`,
  ])('the RETURN trap of %s fires as in plain bash, and the guard comes back', async (functions) => {
  const line = `g() { echo g; }; ${functions}; f; g`;
  const plain = spawnSync(fileOf('bash'), ['-c', line], { env: {}, encoding: 'utf8' }).stdout;
  const shell = await open('bash');
  expect(await printedBy(shell, line)).toEqual(plain.trimEnd().split('\n'));
  const guarded = await printedBy(shell, 'own() { PATH=~/own-bin:$PATH; kubectl get; }; own');
  expect(guarded).toEqual(['target=[kubeconfig] args=[get]']);
});

test.skipIf(!fileOf('bash'))('a loop does not restore variables that have not changed', async () => {
  // Only a restore unsets this name.
  const counter = 'count=0; unset() { [ "$1" != HELM_DRIVER ] || count=$((count + 1)); builtin unset "$@"; }';
  const shell = await open('bash');
  expect(await printedBy(shell, `${counter}; for i in 1 2 3; do x=$i; done; echo $count`)).toEqual(['0']);
  expect(await printedBy(shell, 'count=0; f() { LANGUAGE=de; }; f; echo $count $LANGUAGE')).toEqual(['1 en']);
});
