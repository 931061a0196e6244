// Shells that start below a terminal's own, with real programs. The mock kubectl prints the name of its kubeconfig.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { ShellName } from '../../contracts/ipc/index.ts';
import { installedMultiplexers } from '../multiplexers.ts';
import { installedShells } from '../shell.ts';
import { TestShell } from '../testing.ts';

const system = { environment: process.env, platform: process.platform };
const installed = process.platform === 'win32' ? [] : [...installedShells(system), ...installedMultiplexers(system)];
// Apple's screen resets HOME.
const usable = installed.filter(({ name }) => name !== 'screen' || process.platform !== 'darwin');
const fileOf = (program: string): string => usable.find(({ name }) => name === program)?.file ?? '';
const lacks = (...programs: string[]): boolean => programs.some((program) => fileOf(program) === '');

const ON_LAB = 'target=[kubeconfig] args=[get]';
const SHELLS = ['bash', 'zsh', 'fish'] as const;

/** fish understands `export` too. */
const AT_WORK = 'export KUBECONFIG="$HOME/work" PATH="$HOME/own-bin:$PATH"\nalias k="~/own-bin/kubectl"\n';
const HOME_FILES = {
  '.bashrc': AT_WORK,
  '.bash_profile': '. ~/.bashrc',
  '.zshenv': AT_WORK,
  '.zshrc': AT_WORK,
  '.config/fish/config.fish': AT_WORK,
  'own-bin/kubectl': '#!/bin/sh\necho "target=[own kubectl] args=[$*]"',
};
/** This takes away the hook through which a bash loads the guard by itself. */
const OWN_HOOK = { '.bashrc': `${AT_WORK}PROMPT_COMMAND='history -a'` };

const started: TestShell[] = [];
afterEach(() => Promise.all(started.splice(0).map((shell) => shell.dispose())));

function start(name: ShellName, files: Record<string, string> = {}): TestShell {
  const shell = new TestShell(name, { ...HOME_FILES, ...files }, { SHELL: fileOf(name) });
  started.push(shell);
  shell.join();
  return shell;
}

async function opened(name: ShellName, files?: Record<string, string>): Promise<TestShell> {
  const shell = start(name, files);
  await shell.until(() => shell.status.phase === 'prompt');
  return shell;
}

/** Types a line wherever the keyboard is, and returns what it wrote. Under tmux, there are no marks to wait for. */
async function answerOf(shell: TestShell, line: string): Promise<string> {
  const file = path.join(shell.home, 'answer');
  rmSync(file, { force: true });
  shell.write(`${line} >~/answer\r`);
  await shell.until(() => existsSync(file) && readFileSync(file, 'utf8').endsWith('\n'));
  return readFileSync(file, 'utf8').trim();
}

async function enterPanes(shell: TestShell, line: string): Promise<void> {
  shell.write(`${line}\r`);
  await shell.until(() => shell.status.hasGuardedPanes === true);
}

describe.each(SHELLS)('from %s', (outer) => {
  test.skipIf(lacks(...SHELLS))('each shell is guarded when it is started by its full path', async () => {
    const shell = await opened(outer);
    await shell.run('mkdir sub; cd sub');
    for (const inner of SHELLS) {
      // `env` keeps the outer shell from seeing what is started.
      await shell.run(`env ${fileOf(inner)}`);
      expect(await shell.run('k get'), inner).toContain(ON_LAB);
      expect(await shell.run('kubectl get'), inner).toContain(ON_LAB);
      expect(shell.status.cwd).toMatch(/sub$/);
      await shell.run('exit');
    }
  });

  test.skipIf(lacks(...SHELLS))('a script stays on the lab, whatever a start-up file exports', async () => {
    const shell = await opened(outer, { script: 'kubectl get\nexport KUBECONFIG=own\nkubectl get\n' });
    for (const inner of SHELLS)
      expect(await shell.run(`${fileOf(inner)} -l ~/script`), inner).toMatch(/target=\[kubeconfig\][^]*target=\[own\]/);
  });
});

describe.skipIf(lacks('bash'))('a bash whose .bashrc', () => {
  test.for(['bash', 'zsh'] as const)('replaces PROMPT_COMMAND is guarded when %s starts it', async (outer, context) => {
    if (lacks(outer)) return context.skip();
    const shell = await opened(outer, OWN_HOOK);
    await shell.run(fileOf('bash'));
    expect(await shell.run('kubectl get')).toContain(ON_LAB);
    expect(await shell.run(`${fileOf('bash')} -c 'echo "a  b"; exit 3'`)).toContain('a  b');
    expect(shell.marks.at(-1)?.exitCode).toBe(3);
  });

  test('adds hooks around ours keeps them, and they choose no cluster', async () => {
    const hooks = 'PROMPT_COMMAND="echo before; $PROMPT_COMMAND; export KUBECONFIG=hooked; echo after"';
    const shell = await opened('bash', { '.bashrc': `${AT_WORK}alias export=export local=false\n${hooks}` });
    await shell.run(`env ${fileOf('bash')}`);
    expect(await shell.run('kubectl get')).toMatch(/target=\[kubeconfig\][^]*before[^]*after/);
    expect(shell.status.kubeconfig).toBeUndefined();
  });

  test.skipIf(lacks('zsh', 'fish'))('moves the folders of zsh and fish still starts them guarded', async () => {
    const moved = 'export ZDOTDIR="$HOME/z" XDG_DATA_DIRS=/usr/share';
    const shell = await opened('bash', { '.bashrc': moved, 'z/.zshrc': `${AT_WORK}alias greet='echo moved'` });
    await shell.run(fileOf('zsh'));
    expect(await shell.run('greet; kubectl get')).toMatch(/moved\s+target=\[kubeconfig\]/);
    await shell.run(fileOf('fish'));
    expect(await shell.run('kubectl get')).toContain(ON_LAB);
  });
});

describe.skipIf(lacks('tmux', ...SHELLS))('in tmux', () => {
  test.each([
    ['no configuration', '', 'bash'],
    ['another shell', `set -g default-shell ${fileOf('fish')}`, 'fish'],
    [
      'a default command',
      `set -g default-shell ${fileOf('zsh')}\nset -g default-command 'exec ${fileOf('bash')} -l'`,
      'bash',
    ],
    ['variables', `set -g default-shell ${fileOf('zsh')}\nsetenv -g ZDOTDIR /none\nsetenv -g KUBECONFIG work`, 'zsh'],
  ])('with %s, the first window and a new pane are guarded', async (_, configuration, expectedShell) => {
    const shell = await opened('bash', { ...OWN_HOOK, '.tmux.conf': `set -g @mine kept\n${configuration}` });
    await enterPanes(shell, 'tmux');
    expect(await answerOf(shell, 'kubectl get')).toBe(ON_LAB);
    expect(await answerOf(shell, 'tmux show -gv @mine')).toBe('kept');
    expect(await answerOf(shell, `tmux source ~/.tmux.conf; tmux split-window -P -F '#{pane_index}'`)).toBe('1');
    expect(await answerOf(shell, 'k get')).toBe(ON_LAB);
    expect(await answerOf(shell, `sh -c 'ps -o comm= -p $PPID'`)).toContain(expectedShell);
    expect(shell.status.unguarded).toBeUndefined();
  });

  test('a file named with -f is read, and a pane’s own command stays on the lab', async () => {
    const shell = await opened('bash', { ...OWN_HOOK, other: 'setenv -g KUBECONFIG work\nset -g @mine other' });
    await enterPanes(shell, `tmux -2 -f ~/other new -s one 'kubectl get >~/first; exec bash'`);
    expect(await answerOf(shell, 'cat ~/first')).toBe(ON_LAB);
    expect(await answerOf(shell, 'tmux show -gv @mine')).toBe('other');
  });

  test('the status tells of a chosen kubeconfig and of a pane without the guard', async () => {
    const shell = await opened('bash');
    await enterPanes(shell, 'tmux');
    shell.write('export KUBECONFIG=/mine\r');
    await shell.until(() => shell.status.kubeconfig === '/mine');
    shell.write('unset KUBECONFIG; tmux new-window sh\r');
    await shell.until(() => shell.status.unguarded !== undefined && shell.status.kubeconfig === undefined);
    expect(shell.status.unguarded).toEqual({ program: 'sh', within: 'tmux' });
    shell.write('exit\r');
    await shell.until(() => shell.status.unguarded === undefined);
  });

  test('that a start-up file begins, the shell is guarded', async () => {
    const shell = start('bash', { '.bashrc': `${AT_WORK}[ -n "$TMUX" ] || exec ${fileOf('tmux')}` });
    await shell.until(() => shell.status.hasGuardedPanes === true);
    expect(await answerOf(shell, 'kubectl get')).toBe(ON_LAB);
  });
});

test.skipIf(lacks('screen', ...SHELLS)).each([
  ['', 'bash'],
  ['shell -$SHELL', 'bash'],
  [`shell "${fileOf('bash')}"`, 'bash'],
  [`defshell -${fileOf('zsh')}`, 'zsh'],
])('in screen, with "%s", the shell is a guarded %s', async (setting, expectedShell) => {
  const shell = await opened('bash', {
    ...OWN_HOOK,
    '.screenrc': `startup_message off\nsetenv MINE kept\n${setting}\n`,
  });
  await enterPanes(shell, 'screen');
  expect(await answerOf(shell, 'kubectl get')).toBe(ON_LAB);
  expect(await answerOf(shell, 'echo $(screen -Q title)')).toBe(expectedShell);
  expect(await answerOf(shell, 'echo $MINE $0')).toMatch(new RegExp(`^kept .*${expectedShell}$`));
  expect(shell.status.unguarded).toBeUndefined();
});

describe.skipIf(lacks('bash'))('a shell without the guard', () => {
  test.each([
    ['sh', 'sh'],
    [`exec ${fileOf('bash')}`, 'bash'],
    [`env -i ${fileOf('bash')} --norc`, 'bash'],
  ])('is noticed after "%s", also while it runs a command', async (line, program) => {
    const shell = await opened('bash', OWN_HOOK);
    shell.write(`${line}\r`);
    await shell.until(() => shell.status.unguarded !== undefined);
    const before = shell.status;
    shell.write('sleep 30\r');
    await shell.until(() => shell.status !== before);
    expect(shell.status.unguarded).toEqual({ program });
  });

  test('is noticed where sh is bash, as on macOS, and starts without an error', async () => {
    const shell = await opened('bash');
    await shell.run(`ln -s ${fileOf('bash')} ~/own-bin/sh`);
    shell.write('sh\r');
    await shell.until(() => shell.status.unguarded !== undefined);
    expect(shell.status.unguarded).toEqual({ program: 'sh' });
    expect(await answerOf(shell, 'kubectl get')).toBe(ON_LAB);
    expect(shell.output).not.toContain('not a valid identifier');
  });

  test('is forgotten at the next guarded prompt', async () => {
    const shell = await opened('bash');
    shell.write('sh\r');
    await shell.until(() => shell.status.unguarded !== undefined);
    shell.write('exit\r');
    await shell.until(() => shell.status.phase === 'prompt');
    expect(shell.status.unguarded).toBeUndefined();
  });

  test('cannot use our kubectl once it has lost the variables, as under sudo', async () => {
    const shell = await opened('bash');
    expect(await shell.run('env -i "$ORRERY_BIN/kubectl" get')).toContain('the cluster is unknown');
  });
});

test.skipIf(lacks('bash'))('sudo runs everything but kubectl and helm', async () => {
  const shell = new TestShell('bash', { 'system/sudo': '#!/bin/sh\necho "sudo=[$*]"' });
  started.push(shell);
  shell.environment['PATH'] = `${shell.home}/system:${process.env['PATH']}`;
  await shell.open();
  for (const line of ['sudo kubectl get', 'sudo -u root -E /usr/bin/helm get'])
    expect(await shell.run(line)).toMatch(/without sudo[^]*target=\[kubeconfig\] args=\[get\]/);
  for (const rest of ['-u kubectl ls -l', 'kubectl --kubeconfig x get', '-l kubectl', '-i'])
    expect(await shell.run(`sudo ${rest}`)).toContain(`sudo=[${rest}]`);
});
