import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestShell } from './testing.ts';

describe.skipIf(process.platform === 'win32')('terminal sessions', () => {
  let shell: TestShell;
  beforeEach(async () => {
    shell = new TestShell('bash');
    await shell.open();
  });
  afterEach(() => shell.dispose());

  test('a window that joins gets the screen, the marks and its place in the stream', async () => {
    const printed = shell.output + (await shell.run("echo be''fore; false"));
    const view = shell.join();
    expect(view.replay).toContain('before');
    expect(view.sent).toBe(printed.length);
    expect(view.marks).toEqual([{ line: 0, exitCode: 1 }, { line: 2 }]);
  });

  test('a replay repeats no query and no clipboard request', async () => {
    expect(await shell.run(String.raw`printf '\e]52;c;aGk=\a\e[6n'; read -rsd R`)).toContain('\x1b[6n');
    const { replay } = shell.join();
    expect(replay).not.toContain('\x1b[6n');
    expect(replay).not.toContain('\x1b]');
  });

  test('the status says whether a full-screen program is open', async () => {
    await shell.run(String.raw`printf '\e[?1049h'`);
    expect(shell.status.isFullScreen).toBe(true);
    await shell.run(String.raw`printf '\e[?1049l'`);
    expect(shell.status.isFullScreen).toBe(false);
  });

  test('output cannot pass for a mark', async () => {
    await shell.run(String.raw`printf '\e]633;D;7;0\a'`);
    expect(shell.marks.map(({ exitCode }) => exitCode)).toEqual([undefined, 0]);
  });

  test('a line that the shell cannot parse is a failed command, and an empty line after it is none', async () => {
    await shell.run('echo <name>');
    shell.output = '';
    shell.write('\r');
    await shell.until(() => shell.output.includes(']633;B'));
    await shell.run('true');
    expect(shell.marks.map(({ commandLine, exitCode }) => [commandLine, Boolean(exitCode)])).toEqual([
      ['echo <name>', false],
      ['echo <name>', true],
      ['true', false],
      ['true', false],
    ]);
  });

  test('a command line that wraps is reported whole', async () => {
    const commandLine = `echo ${'word '.repeat(90)}end`;
    await shell.run(commandLine);
    expect(shell.marks[0]?.commandLine).toBe(commandLine);
  });

  test.for(['cd .\necho two', 'echo one \\\n  two\necho three', 'cat <<END\none\n\nEND'])(
    'the pasted lines %j are reported whole',
    async (lines, { skip }) => {
      if (!shell.takesPaste) skip();
      await shell.run(`\x1b[200~${lines}\x1b[201~`);
      expect(shell.marks[0]?.commandLine).toBe(lines);
    },
  );

  test('leaving a workspace ends its shell; scrollback, folder and history come back', async () => {
    await shell.run("mkdir -p sub; cd sub; echo ke''pt");
    const first = shell.sessions.get('one');
    await shell.open('two');
    await first.exited;
    expect(shell.output).not.toContain('kept');
    await shell.open('one');
    expect(shell.output).toContain('kept');
    expect(shell.status.cwd).toBe(path.join(shell.home, 'workspaces/one/sub'));
    expect(await shell.run('history')).toContain('mkdir -p sub');
  });

  test('in a copy of the data folder, the shell starts in the copy, and Git stays inside the workspace', async () => {
    await shell.run(`mkdir -p "${shell.home}"/{original/{state,terminals},{original,data}/workspaces/one/sub}`);
    await shell.sessions.end();
    const file = path.join(shell.home, 'data/terminals/one/screen-one.json');
    writeFileSync(file, JSON.stringify({ scrollback: '', cwd: path.join(shell.home, 'original/workspaces/one/sub') }));
    await shell.open('one');
    expect(shell.status.cwd).toBe(path.join(shell.home, 'data/workspaces/one/sub'));
    // Without the developer tools, a Mac's git only offers to install them.
    const outside = /not a git repository|git: command not found|xcode-select/;
    expect(await shell.run(`git init -q "${shell.home}"; git status`)).toMatch(outside);
    await shell.sessions.end();
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ cwd: 'workspaces/one/sub' });
  });

  test('the shell follows when a folder of your own is opened and closed', async () => {
    for (const folder of [shell.home, undefined]) {
      await shell.run('true');
      await shell.sessions.end();
      await shell.open('one', folder);
      expect(shell.status.cwd).toBe(folder ?? path.join(shell.home, 'workspaces/one'));
    }
  });

  test('a closed terminal is forgotten, and damaged saved data is ignored', async () => {
    await shell.run('echo gone');
    await shell.sessions.end();
    await shell.open();
    shell.sessions.close('one');
    await shell.open();
    expect(shell.output).not.toContain('gone');
    await shell.sessions.end();
    writeFileSync(path.join(shell.home, 'data/terminals/one/screen-one.json'), '{"scrollback":');
    await shell.open();
    expect(shell.output).not.toContain('restored');
  });
});
