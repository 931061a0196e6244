import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { findCommandFile } from '../base/programs/command-file.ts';
import { withShellVariables } from './shell-environment.ts';
import { temporaryFolder, writeScript } from './testing.ts';

const { signal } = new AbortController();
const PATH = '/usr/bin:/bin';
const EXPORTS = 'echo Welcome; export PATH="$HOME/plug-ins:$PATH"; export AWS_PROFILE="a=b\nc"\n';

function homeWith(file: string): string {
  const home = temporaryFolder();
  mkdirSync(path.dirname(path.join(home, file)), { recursive: true });
  writeFileSync(path.join(home, file), EXPORTS);
  // Otherwise fish starts to make completions from every manual page.
  for (const base of ['.local/share', '.cache'])
    mkdirSync(path.join(home, base, 'fish/generated_completions'), { recursive: true });
  return home;
}

describe.skipIf(process.platform === 'win32')('the variables of the user’s shell', () => {
  for (const [name, file] of [
    ['bash', '.bashrc'],
    ['zsh', '.zshrc'],
    ['zsh', '.zprofile'],
    ['fish', '.config/fish/config.fish'],
  ] as const) {
    const SHELL = findCommandFile(name, process.env);
    it.runIf(SHELL)(`include those of ${file}`, async () => {
      const HOME = homeWith(file);
      const variables = await withShellVariables({ SHELL, HOME, PATH, AWS_PROFILE: 'inherited' }, 'linux', signal);
      expect(variables['PATH']?.split(':')[0]).toBe(`${HOME}/plug-ins`);
      expect(variables['AWS_PROFILE']).toBe('a=b\nc');
    });
  }

  for (const [lastLine, nextFile] of [
    ['exec sh', '.bashrc'],
    ['exec zsh', '.zshrc'],
    ['zsh', '.zshrc'],
    ['exec fish', '.config/fish/config.fish'],
  ] as const) {
    const next = findCommandFile(lastLine.replace('exec ', ''), process.env);
    it.runIf(next)(`include those of ${nextFile} when .bashrc ends with "${lastLine}"`, async () => {
      const HOME = homeWith(nextFile);
      appendFileSync(path.join(HOME, '.bashrc'), `export FROM_BASH=yes\n${lastLine}\n`);
      const onSilence = vi.fn();
      const inherited = { SHELL: findCommandFile('bash', process.env), HOME, PATH: `${PATH}:${path.dirname(next!)}` };
      const variables = await withShellVariables(inherited, 'linux', signal, onSilence);
      expect(variables['PATH']).toContain(`${HOME}/plug-ins`);
      expect(variables['FROM_BASH']).toBe('yes');
      expect(onSilence).not.toHaveBeenCalled();
    });
  }

  it('come after those of a terminal that started Orrery', async () => {
    const HOME = homeWith('.bashrc');
    const inherited = { SHELL: findCommandFile('bash', process.env), HOME, PATH, AWS_PROFILE: 'typed', TERM: 'xterm' };
    const variables = await withShellVariables(inherited, 'linux', signal);
    expect(variables['PATH']).toContain(`${PATH}:${HOME}/plug-ins:`);
    expect(variables['AWS_PROFILE']).toBe('typed');
  });

  it('are left out on Windows, and when the shell is missing or tells nothing', async () => {
    const HOME = homeWith('.bashrc');
    writeScript(path.join(HOME, 'silent'), 'exit 1');
    for (const [SHELL, platform] of [
      [findCommandFile('bash', process.env), 'win32'],
      [path.join(HOME, 'missing'), 'linux'],
      [path.join(HOME, 'silent'), 'linux'],
    ] as const)
      expect(await withShellVariables({ SHELL, HOME, PATH }, platform, signal)).toEqual({ SHELL, HOME, PATH });
  });

  it('are left out when the shell hangs and the wait is ended', async () => {
    const SHELL = path.join(temporaryFolder(), 'hanging');
    writeScript(SHELL, ': > "$0.started"; exec sleep 600');
    const abort = new AbortController();
    const variables = withShellVariables({ SHELL, PATH }, 'linux', abort.signal);
    await expect.poll(() => existsSync(`${SHELL}.started`), { timeout: 10_000 }).toBe(true);
    abort.abort();
    expect(await variables).toEqual({ SHELL, PATH });
  });
});
