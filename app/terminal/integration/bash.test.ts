import { afterEach, expect, test } from 'vitest';
import { TestShell } from '../testing.ts';

let shell: TestShell;
afterEach(() => shell.dispose());

// Git Bash is version 5, and macOS' own bash has no PS0.
test.skipIf(process.platform !== 'linux')('the hook for Windows sends the command line in a mark', async () => {
  shell = new TestShell('bash', { '.bashrc': 'HISTCONTROL=ignorespace __orrery_line_mark=E' });
  await shell.open();
  const line = String.raw`echo 'a\b'; echo "$(echo é)"`;
  expect(await shell.run(line)).toContain(String.raw`]633;E;echo 'a\x5cb'\x3b echo`);
  expect(shell.marks.at(-1)?.commandLine).toBe(line);
  expect(await shell.run(line)).toContain(']633;E;');

  expect(await shell.run(' echo private')).not.toContain(']633;E;');
  expect(shell.marks.at(-1)?.commandLine).toBe('echo private');
});

test.skipIf(process.platform !== 'linux').each([
  ['in colour', '', '\x1b[32m+b'],
  ["with the learner's own program", 'export KUBECTL_EXTERNAL_DIFF=cmp', 'a b differ'],
])('kubectl diff compares %s', async (_how, startup, expected) => {
  shell = new TestShell('bash', { '.bashrc': startup });
  await shell.open();
  expect(await shell.run('echo a >a; echo b >b; $KUBECTL_EXTERNAL_DIFF a b')).toContain(expected);
});

test.skipIf(process.platform === 'win32')('the prompt has a row of its own, and adds no empty one', async () => {
  shell = new TestShell('bash');
  await shell.open();
  await shell.run('printf abc');
  expect(shell.marks.at(-1)).toMatchObject({ commandLine: 'printf abc', exitCode: 0 });
  await shell.run('echo def');
  expect((await shell.rows()).slice(-5)).toEqual(['one $ printf abc', 'abc', 'one $ echo def', 'def', 'one $']);
});
