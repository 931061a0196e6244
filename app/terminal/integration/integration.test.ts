import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { CLEAR_INPUT_KEY, type ShellName } from '../../contracts/ipc/index.ts';
import { shellFiles } from '../shell-files.ts';
import { installedShells } from '../shell.ts';
import { TestShell } from '../testing.ts';

// The mock tools are sh scripts.
const installed =
  process.platform === 'win32' ? [] : installedShells({ environment: process.env, platform: process.platform });
const isMissing = (shell: ShellName): boolean => !installed.some(({ name }) => name === shell);
const ON_LAB = 'target=[kubeconfig] args=[get]';

const POSIX_RC = `
export KUBECONFIG="$HOME/prod" HELM_KUBECONTEXT=prod PATH="$HOME/own-bin:$PATH"
helm() { command helm --kube-context prod "$@"; }
alias kubectl='kubectl --context prod' k='kubectl --context prod' greet='echo "hello $FROM_ENV$FROM_PROFILE."'
hook() { export KUBECONFIG="$HOME/hooked" HELM_KUBEAPISERVER=hooked PATH="$HOME/own-bin:$PATH"; alias k=false; }
cd "$HOME"
set -u
`;

const HOME_FILES = {
  '.bashrc': `FROM_ENV=a FROM_PROFILE=b ${POSIX_RC}
HISTCONTROL=ignoreboth
PROMPT_COMMAND='hook; export KUBECONFIG=inline'
cd() { builtin cd "$@"; hook; }
trap hook DEBUG`,
  '.zshenv': 'FROM_ENV=a; ZDOTDIR=$HOME/.config/zsh; export KUBECONFIG=$HOME/from-env',
  '.config/zsh/.zprofile': 'FROM_PROFILE=b',
  '.config/zsh/.zshrc': `${POSIX_RC}
precmd() { hook; PS1='mine> '; }
precmd_functions+=(hook); preexec_functions+=(hook); chpwd_functions+=(hook)`,
  '.config/fish/functions/helm.fish': 'function helm; command helm --kube-context prod $argv; end',
  '.config/fish/config.fish': `
set -gx KUBECONFIG $HOME/prod; set -Ux HELM_KUBECONTEXT prod; set -gx PATH $HOME/own-bin $PATH
alias kubectl 'kubectl --context prod'; abbr -a k 'kubectl --context prod'; alias greet 'echo hello ab.'
cd $HOME
function hook --on-event fish_prompt --on-event fish_preexec --on-variable PWD; set -gx KUBECONFIG $HOME/hooked; end
function fish_prompt; hook; echo 'mine> '; end`,
  '.config/powershell/Microsoft.PowerShell_profile.ps1': `
Set-StrictMode -Version Latest
$env:KUBECONFIG = "$HOME/prod"; $env:HELM_KUBECONTEXT = 'prod'; $env:PATH = "$HOME/own-bin:$env:PATH"
function kubectl { 'target=[function]' }; Set-Alias helm kubectl; function k { kubectl }; function greet { 'hello ab.' }
Set-Location $HOME
function prompt { $env:KUBECONFIG = "$HOME/hooked"; 'mine> ' }`,
};

const posix = { choose: 'export KUBECONFIG="$HOME/prod"', unset: 'unset KUBECONFIG' };
const SHELLS = [
  { name: 'bash', ...posix, reload: 'source ~/.bashrc' },
  { name: 'zsh', ...posix, reload: 'source ~/.config/zsh/.zshrc' },
  {
    name: 'fish',
    choose: 'set -gx KUBECONFIG ~/prod',
    unset: 'set -e KUBECONFIG',
    reload: 'source ~/.config/fish/config.fish',
  },
  { name: 'pwsh', choose: '$env:KUBECONFIG = "$HOME/prod"', unset: '$env:KUBECONFIG = $null', reload: '. $PROFILE' },
] as const;

// The tests of a shell share one process.
beforeEach(() => void setDisposableTracker(undefined));

for (const { name, choose, unset, reload } of SHELLS) {
  describe.skipIf(isMissing(name))(`${name} in a home folder that names another cluster`, () => {
    let shell: TestShell;
    beforeAll(async () => {
      shell = new TestShell(name, HOME_FILES);
      await shell.open();
    });
    afterAll(() => shell.dispose());

    test('reads the start-up files and starts in the workspace', async () => {
      expect(await shell.run('greet')).toContain('hello ab.');
      expect(shell.status.cwd).toBe(path.join(shell.home, 'workspaces/one'));
    });

    test.each(['kubectl get', 'k get', 'helm get', 'cd ..; kubectl get'])('%s reaches the lab', async (line) => {
      expect(await shell.run(line)).toContain(ON_LAB);
    });

    test('marks a command with its text and exit status', async () => {
      const commandLine = String.raw`sh -c 'echo "é\x41"; exit 3'`;
      await shell.run(` ${commandLine}`);
      expect(shell.marks.at(-1)).toMatchObject({ commandLine, exitCode: 3, workspace: 'one' });
    });

    test('keeps and shows a kubeconfig that is chosen on purpose', async () => {
      expect(await shell.run(choose)).toContain('kubeconfig:prod');
      expect(await shell.run('kubectl get')).toContain('target=[prod]');
      expect(shell.status.kubeconfig).toBe(path.join(shell.home, 'prod'));
      expect(await shell.run(unset)).not.toContain('kubeconfig:prod');
      expect(await shell.run('kubectl get')).toContain(ON_LAB);
      expect(shell.status.kubeconfig).toBeUndefined();
    });

    test.skipIf(name === 'pwsh')('is back on the lab within the line that unsets the kubeconfig', async () => {
      await shell.run(choose);
      const output = await shell.run(`${unset}; kubectl get; sh -c 'echo "client=[\${KUBECONFIG##*/}]"'`);
      expect(output).toContain(ON_LAB);
      expect(output).toContain('client=[kubeconfig]');
    });

    test('discards typed text on request, and completes lab', async () => {
      expect(await shell.run(`half typed${CLEAR_INPUT_KEY}lab sn\t`)).toContain('lab=[snapshot]');
    });

    test('stays on the lab when the start-up file is read again', async () => {
      await shell.run(reload);
      expect(await shell.run('kubectl get')).toContain(ON_LAB);
      expect(await shell.run('helm get')).toContain(ON_LAB);
    });

    if (name === 'pwsh') {
      test('keeps the quotes of JSON when arguments are passed as in Windows PowerShell', async () => {
        await shell.run("$PSNativeCommandArgumentPassing = 'Legacy'");
        expect(await shell.run(`k -p '{"a":"$b''s"}' -- c,d`)).toContain(`args=[-p {"a":"$b's"} -- c,d]`);
        expect(await shell.run(String.raw`kubectl -p '{\"a\":1}'`)).toContain('args=[-p {"a":1}]');
      });
      return;
    }

    if (name === 'bash') {
      test.each(['kubectl', 'helm'])('completes %s at the first Tab', async (tool) => {
        expect(await shell.run(`${tool} g\t`)).toContain(ON_LAB);
      });
    }

    if (name !== 'fish') {
      test('keeps the exit statuses and the last argument, also when the guard has work to do', async () => {
        const statuses = name === 'zsh' ? '$pipestatus' : '${PIPESTATUS[*]}';
        const body = `PATH=/none:$PATH; true last; echo "[$_]"; false | true; echo "[${statuses}]"; false; echo "[$?]"`;
        const inFunction = `f() { ${body}; }; f`;
        // Outside functions, bash 3.2 loses PIPESTATUS to any hook.
        const isOldBash = (await shell.run('echo "[${BASH_VERSION-}]"')).includes('[3.');
        for (const line of isOldBash ? [inFunction] : [body, inFunction, `(${body})`])
          expect(await shell.run(line), line).toMatch(/\[last\]\s+\[1 0\]\s+\[1\]/);
        expect(await shell.run('f() { PATH=/none:$PATH; return 3; }; f; echo "[$?]"')).toContain('[3]');
      });
    }

    test('starts kubectl as a program, which can be a background job', async () => {
      expect(await shell.run('type kubectl; : -o jsonpath={}')).toContain('shell/bin/kubectl');
    });

    test('takes a kubeconfig for one command', async () => {
      expect(await shell.run('KUBECONFIG="$HOME/prod" kubectl get')).toContain('target=[prod]');
      expect(await shell.run('kubectl get')).toContain(ON_LAB);
    });

    test('keeps a typed alias', async () => {
      await shell.run("alias k='kubectl -n web'");
      expect(await shell.run('k get')).toContain('target=[kubeconfig] args=[-n web get]');
    });

    test('guards a nested shell', async () => {
      await shell.run(name);
      expect(await shell.run('kubectl get')).toContain(ON_LAB);
    });
  });
}

test.skipIf(isMissing('bash')).each([
  ['makes KUBECONFIG read-only', 'declare -rx KUBECONFIG=prod'],
  ['replaces the shell', 'export KUBECONFIG=prod HELM_KUBECONTEXT=prod; exec /bin/sh'],
  ['writes credentials to the kubeconfig', 'echo prod >"$KUBECONFIG"'],
  ['has a syntax error', 'export KUBECONFIG=prod\nif then'],
])('kubectl reaches the lab when .bashrc %s', async (_what, bashrc) => {
  const shell = new TestShell('bash', { '.bashrc': bashrc });
  onTestFinished(() => shell.dispose());
  shell.join();
  shell.write('kubectl get\n');
  await shell.until(() => shell.output.includes('args=[get]'));
  expect(shell.output).toContain(ON_LAB);
  expect(existsSync(path.join(shell.home, 'data/kubeconfig'))).toBe(false);
});

test.skipIf(isMissing('pwsh'))('kubectl reaches the lab in a constrained PowerShell, which says so', async () => {
  const shell = new TestShell('pwsh', {
    '.config/powershell/Microsoft.PowerShell_profile.ps1': `
$env:KUBECONFIG = 'prod'; $env:HELM_KUBECONTEXT = 'prod'; function kubectl { 'args=[get]' }
$ExecutionContext.SessionState.LanguageMode = 'ConstrainedLanguage'`,
  });
  onTestFinished(() => shell.dispose());
  shell.join();
  await shell.until(() => shell.output.includes('> '));
  expect(shell.output).toContain('constrained language mode');
  expect(shell.status.isConstrained).toBe(true);
  shell.write('kubectl get\r');
  await shell.until(() => shell.output.includes('args=[get]'));
  expect(shell.output).toContain(ON_LAB);
});

test.skipIf(isMissing('bash'))('a helm that could not be downloaded says so', async () => {
  const shell = new TestShell('bash');
  onTestFinished(() => shell.dispose());
  rmSync(path.join(shell.home, 'tools/helm'));
  await shell.open();
  expect(await shell.run('helm list')).toContain('has not been able to download helm');
});

test.skipIf(isMissing('bash'))('in Git Bash, lab keeps the stream that is not redirected', async () => {
  const shell = new TestShell('bash', {
    lab: shellFiles({ data: '', tools: '', runtime: 'sh', labCommand: 'windowed' }, 'win32', [])['bin/lab']!,
    // Like Electron without a console, it can write only to files and pipes.
    windowed: '[ -t 1 ] || echo PAGE; [ -t 2 ] || echo REFUSED >&2; exit 3',
  });
  onTestFinished(() => shell.dispose());
  await shell.open();
  expect(await shell.run('cd; bash ./lab >file; echo $? $(cat file)')).toMatch(/REFUSED\s+3 PAGE/);
  expect(await shell.run('bash ./lab 2>file; echo $? $(cat file)')).toMatch(/PAGE\s+3 REFUSED/);
});
