// bash with the real starship, bash-preexec and bash-completion, which `npm test` installs.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { CLEAR_INPUT_KEY } from '../../contracts/ipc/index.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import { TestShell } from '../testing.ts';

const STARSHIP = path.resolve('.cache/shell-add-ons/conda/bin/starship');
const COMPLETION = path.resolve('.cache/shell-add-ons/conda/share/bash-completion/bash_completion');
const PREEXEC = path.resolve('.cache/shell-add-ons/bash-preexec.sh');
const KUBECTL = path.resolve('.cache/tools/kubectl');
const lacks = (...files: string[]): boolean => process.platform === 'win32' || !files.every(existsSync);

const started: TestShell[] = [];
afterEach(() => started.pop()?.dispose());

async function open(files: Record<string, string>): Promise<TestShell> {
  const shell = new TestShell('bash', files);
  started.push(shell);
  await shell.open();
  return shell;
}

const WITH_STARSHIP = `eval "$(${shellQuote(STARSHIP)} init bash)"
starship_precmd_user_func=note_starship
note_starship() { echo "starship $STARSHIP_CMD_STATUS" >>~/calls; }`;
const WITH_PREEXEC = `source ${shellQuote(PREEXEC)}
preexec() { echo "preexec $1" >>~/calls; export KUBECONFIG=hooked; }
precmd() { echo "precmd $?" >>~/calls; }`;

describe.each([
  { name: 'starship', needs: [STARSHIP], bashrc: WITH_STARSHIP, hooks: ['starship'] },
  { name: 'bash-preexec', needs: [PREEXEC], bashrc: WITH_PREEXEC, hooks: ['preexec', 'precmd'] },
  {
    name: 'both',
    needs: [STARSHIP, PREEXEC],
    // In plain bash too, starship adds its hook to bash-preexec's again whenever it is read.
    bashrc: `${WITH_PREEXEC}\nif [ -z "$once" ]; then once=1; ${WITH_STARSHIP}; fi`,
    hooks: ['preexec', 'starship', 'precmd'],
  },
])('with $name', ({ needs, bashrc, hooks }) => {
  test.skipIf(lacks(...needs)).each([
    ['from the start', undefined],
    ['after .bashrc is read again', 'source ~/.bashrc'],
    ['in a nested bash', 'bash'],
  ])('each hook runs once for a command %s, and kubectl stays on the lab', async (_when, first) => {
    const shell = await open({ '.bashrc': bashrc });
    if (first) await shell.run(first);
    for (const status of [3, 4, 5]) {
      const line = `kubectl get; (exit ${status})`;
      shell.writeFile('calls', '');
      expect(await shell.run(line)).toContain('target=[kubeconfig] args=[get]');
      expect(shell.marks.at(-1)).toMatchObject({ commandLine: line, exitCode: status });
      const calls = hooks.map((hook) => `${hook} ${hook === 'preexec' ? line : status}\n`);
      expect(readFileSync(path.join(shell.home, 'calls'), 'utf8')).toBe(calls.join(''));
    }
  });
});

test.skipIf(lacks())('Ctrl+C in a slow prompt hook loses neither that hook nor the guard', async () => {
  const hook = `hook() { export KUBECONFIG=hooked; echo hooked >&2; if [ -e ~/slow ]; then rm ~/slow; sh -c 'echo slow; exec sleep 60'; fi; }`;
  const shell = await open({ '.bashrc': `${hook}\nPROMPT_COMMAND=hook` });
  shell.write('touch ~/sl""ow\r');
  await shell.until(() => shell.output.includes('slow\r\n'));
  shell.write('\x03');
  await shell.until(() => /slow\r\n[^]*633;B/.test(shell.output));
  expect(await shell.run('kubectl get')).toMatch(/target=\[kubeconfig\][^]*hooked/);
});

/** The real kubectl completes `config`, which needs no server. For `apply -f`, this is the answer that it gives. */
const COMPLETING_KUBECTL = `#!/bin/sh
case "$1 $2" in
  'completion bash' | '__complete config') KUBECONFIG=$HOME/no-server exec ${shellQuote(KUBECTL)} "$@" ;;
  '__complete apply') printf '%s\\n' json yaml yml :8 ;;
  *) echo "args=[$*]" ;;
esac`;

describe.each([
  { how: 'without', needs: [KUBECTL], bashrc: 'unset -f _init_completion _get_comp_words_by_ref _filedir' },
  { how: 'with', needs: [KUBECTL, COMPLETION], bashrc: `source ${shellQuote(COMPLETION)}` },
])('$how bash-completion', ({ needs, bashrc }) => {
  test.skipIf(lacks(...needs)).each([
    ['kubectl apply -f webs', 'apply -f website.yaml'],
    ['k config use-context ja', 'config use-context jane'],
    ['kubectl config view --context=ja', 'config view --context=jane'],
    ['kubectl config view --minify --kubeconfig te', 'config view --minify --kubeconfig team.kubeconfig'],
  ])('the first Tab and later ones complete "%s", with no error and no notice', async (typed, completed) => {
    const shell = await open({
      '.bashrc': bashrc,
      'tools/kubectl': COMPLETING_KUBECTL,
      'no-server': 'current-context: jane\ncontexts: [{ name: jane, context: { cluster: lab } }]',
      'workspaces/one/website.yaml': '',
      'workspaces/one/team.kubeconfig': '',
    });
    for (let tab = 1; tab <= 2; tab++) {
      shell.output = '';
      shell.write(`${CLEAR_INPUT_KEY}${typed}\t`);
      await expect.poll(async () => (await shell.rows()).at(-1)).toContain(completed);
      expect(shell.output).not.toContain('bash:');
      expect(shell.status.otherCommand).toBeUndefined();
    }
  });
});
