// What a terminal printed stays in memory.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestShell } from './testing.ts';

/** The quotes keep the printed word out of the command line, which the shell's history holds. */
const PRINT_TOKEN = "echo hunter''2";
const SCREEN_FILE = 'data/terminals/one/screen-one.json';

describe.skipIf(process.platform === 'win32')('what a terminal printed', () => {
  let shell: TestShell;
  beforeEach(() => void (shell = new TestShell('bash')));
  afterEach(() => shell.dispose());

  async function restart(): Promise<void> {
    await shell.sessions.end();
    shell.sessions = shell.newSessions();
  }

  const filesWith = (text: string): string[] =>
    readdirSync(shell.home, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name))
      .filter((file) => readFileSync(file, 'utf8').includes(text))
      .map((file) => path.relative(shell.home, file));

  test.each(['sim', 'context/work'] as const)('on %s comes back with its workspace, from no file', async (cluster) => {
    shell.cluster = cluster;
    await shell.open('one');
    await shell.run(PRINT_TOKEN);
    for (const workspace of ['two', 'one', 'two', 'one']) {
      await shell.open(workspace);
      expect(shell.output.includes('hunter2')).toBe(workspace === 'one');
    }
    await shell.sessions.end();
    expect(filesWith('hunter2')).toEqual([]);

    shell.sessions.forget('one');
    await shell.open('one');
    expect(shell.output).not.toContain('hunter2');
  });

  test('is gone after a restart, while the folder and the history come back', async () => {
    await shell.open();
    await shell.run(`mkdir sub; cd sub; ${PRINT_TOKEN}`);
    await restart();
    await shell.open();
    expect(shell.output).not.toMatch(/hunter2|restored/);
    expect(shell.status.cwd).toBe(path.join(shell.home, 'workspaces/one/sub'));
    expect(await shell.run('history')).toContain('mkdir sub');
  });

  test.each([
    ['before it', '', 'echo typed'],
    ['in the middle of it', 'echo ty', 'ped'],
    ['before one that the history leaves out', '', ' echo typed'],
  ])('is no part of a command line, which journeys store, when a job prints %s', async (_where, begun, rest) => {
    await shell.open();
    await shell.run(`HISTCONTROL=ignoreboth; mkfifo go; (read <go; ${PRINT_TOKEN}) &`);
    shell.write(begun);
    await shell.until(() => shell.output.endsWith(begun));
    shell.writeFile('workspaces/one/go', '\n');
    await shell.until(() => shell.output.includes('hunter2'));
    await shell.run(rest);
    expect(shell.marks.at(-1)?.commandLine).toBe('echo typed');
  });

  describe('in an earlier release', () => {
    beforeEach(async () => {
      shell.writeFile(SCREEN_FILE, JSON.stringify({ scrollback: 'hunter2' }));
      await shell.open();
    });

    test('is shown, and moves from the disk to memory once the terminal is used', async () => {
      await restart();
      await shell.open();
      expect(shell.output).toContain('hunter2');
      expect(filesWith('hunter2')).toEqual([SCREEN_FILE]);
      await shell.run('true');
      await shell.open('two');
      expect(filesWith('hunter2')).toEqual([]);
      await shell.open('one');
      expect(shell.output).toContain('hunter2');
    });

    test('leaves the disk when the terminal is closed', () => {
      shell.sessions.close('one');
      expect(filesWith('hunter2')).toEqual([]);
    });
  });
});
