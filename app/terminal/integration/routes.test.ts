// Each way of starting kubectl, in real shells: where it goes, and what the window says.
import path from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { installedMultiplexers } from '../multiplexers.ts';
import { canExecute, installedShells, unixFolders } from '../shell.ts';
import { TestShell } from '../testing.ts';
import { RESET_NOTICE, RESTORED_NOTICE } from './guarded.ts';

const SHELLS = ['bash', 'zsh', 'fish'] as const;
type Name = (typeof SHELLS)[number];

const system = { environment: process.env, platform: process.platform };
const installed = process.platform === 'win32' ? [] : [...installedShells(system), ...installedMultiplexers(system)];
const fileOf = (program: string): string | undefined => installed.find(({ name }) => name === program)?.file;
const isOnPath = (program: string): boolean =>
  unixFolders(process.env).some((folder) => canExecute(path.join(folder, program)));

/** Prints the context that the real tool would choose, with a number that tells its runs apart. */
const TOOL = String.raw`#!/bin/sh
[ "$1" = completion ] && exit
files=$KUBECONFIG context=$HELM_KUBECONTEXT
for word; do
  case $previous in --kubeconfig) files=$word ;; --context | --kube-context) context=$word ;; esac
  previous=$word
done
IFS=:
[ -n "$context" ] || context=$(sed -n 's/^current-context: //p' $files | head -n 1)
echo "used=$context#$(cat "$HOME/number")."`;

const LAB = `current-context: orrery
clusters: [{ name: lab, cluster: { server: lab } }]
contexts: [{ name: orrery, context: { cluster: lab } }, { name: added, context: { cluster: elsewhere } }]`;

const ASK = 'config current-context';
const AT_WORK = `export PATH="$HOME/own-bin:$PATH"
export KUBECONFIG="$HOME/work"
alias kw='kubectl --kubeconfig ~/work'
alias ke='KUBECONFIG=~/work kubectl'
`;
const POSIX_RC = `${AT_WORK}
kf() { KUBECONFIG=~/work kubectl "$@"; }
kx() { export KUBECONFIG=~/work; kubectl "$@"; }
kp() { PATH=~/own-bin:$PATH; kubectl "$@"; }
`;
const FISH_RC = `${AT_WORK}
function kf; KUBECONFIG=~/work kubectl $argv; end
function kx; set -gx KUBECONFIG ~/work; kubectl $argv; end
function kp; set -gx PATH ~/own-bin $PATH; kubectl $argv; end
function fish_prompt; echo -n '$ '; end
`;
const RC_FILES = { bash: '.bashrc', zsh: '.zshrc', fish: '.config/fish/config.fish' };
const HOME_FILES = {
  [RC_FILES.bash]: `${POSIX_RC}PROMPT_COMMAND='history -a'`,
  [RC_FILES.zsh]: `${POSIX_RC}setopt local_traps`,
  [RC_FILES.fish]: FISH_RC,
  '.bash_profile': '. ~/.bashrc',
  // tmux then draws on the normal screen.
  '.tmux.conf': "set -ga terminal-overrides ',*:smcup@:rmcup@'\nset -g status off",
  'env.sh': 'export KUBECONFIG="$HOME/work"\nexport PATH="$HOME/own-bin:$PATH"',
  'tools/kubectl': TOOL,
  'tools/helm': TOOL,
  'own-bin/kubectl': '#!/bin/sh\necho "used=own-kubectl#$(cat "$HOME/number")."',
  'data/kubeconfig': LAB,
  work: 'current-context: work\ncontexts: [{ name: work, context: { cluster: work } }]',
  jane: LAB.replaceAll('orrery', 'jane'),
  'script.sh': `#!/bin/sh\nkubectl ${ASK}`,
  'work.sh': `#!/bin/sh\nexport KUBECONFIG="$HOME/work"\nkubectl ${ASK}`,
  'project/.envrc': 'export KUBECONFIG="$HOME/work"',
  '.config/direnv/direnv.toml': '[whitelist]\nprefix = ["/"]',
};

interface Route {
  /** RC stands for the shell's start-up file. Several lines are pasted together. */
  readonly line: string;
  readonly context: string;
  readonly says?: string;
  readonly shells?: readonly Name[];
  readonly needs?: string;
}

const POSIX = ['bash', 'zsh'] as const;
const ROUTES: readonly Route[] = [
  { line: `kubectl ${ASK}`, context: 'orrery' },
  { line: `source RC; kubectl ${ASK}`, context: 'orrery', says: RESTORED_NOTICE },
  { line: `source RC\nk ${ASK}`, context: 'orrery', says: RESTORED_NOTICE },
  { line: `source ~/env.sh && kubectl ${ASK}`, context: 'orrery', says: RESTORED_NOTICE },
  { line: `source ~/env.sh && command kubectl ${ASK} | cat`, context: 'orrery', says: RESTORED_NOTICE },
  { line: `source ~/env.sh && env helm ${ASK}`, context: 'orrery', says: RESTORED_NOTICE },
  { line: `source ~/env.sh && echo ${ASK} | xargs kubectl`, context: 'orrery', says: RESTORED_NOTICE },
  { line: 'source ~/env.sh && ~/script.sh', context: 'orrery', says: RESTORED_NOTICE },
  { line: `(source ~/env.sh; kubectl ${ASK})`, context: 'orrery', says: RESTORED_NOTICE, shells: POSIX },
  { line: `export PATH="$HOME/own-bin:$PATH" && kubectl ${ASK}`, context: 'orrery' },
  { line: `PATH="$HOME/own-bin:$PATH" kubectl ${ASK}`, context: 'orrery' },
  { line: `kp ${ASK}`, context: 'orrery' },
  { line: `bash -ic 'kubectl ${ASK}'`, context: 'orrery' },
  { line: `zsh -ic 'kubectl ${ASK}'`, context: 'orrery', needs: 'zsh' },
  { line: `fish -ic 'kubectl ${ASK}'`, context: 'orrery', needs: 'fish' },
  { line: `KUBECONFIG=~/jane kubectl ${ASK}`, context: 'jane' },
  { line: `KUBECONFIG="$KUBECONFIG:$HOME/work" kubectl ${ASK}`, context: 'orrery' },
  { line: `KUBECONFIG="$HOME/work:$KUBECONFIG" kubectl ${ASK}`, context: 'work' },
  { line: `kw ${ASK}`, context: 'work' },
  { line: `ke ${ASK}`, context: 'work' },
  { line: `kf ${ASK}`, context: 'work' },
  { line: `kx ${ASK}`, context: 'work', says: RESET_NOTICE, shells: POSIX },
  { line: `kx ${ASK}`, context: 'orrery', says: RESTORED_NOTICE, shells: ['fish'] },
  { line: `source RC && ke ${ASK}`, context: 'work', says: RESTORED_NOTICE },
  { line: `kw ${ASK} 2>&1 | cat`, context: 'work' },
  { line: `echo ${ASK} | env KUBECONFIG="$HOME/work" xargs kubectl`, context: 'work' },
  { line: '~/work.sh', context: 'work' },
  { line: `sh -c 'sleep 0.3; ~/work.sh' &`, context: 'work' },
  { line: `bash -ic 'kw ${ASK}'`, context: 'work' },
  { line: `KUBECONFIG=~/work fish -c 'kubectl ${ASK}'`, context: 'work', needs: 'fish' },
  { line: `direnv exec ~/project kubectl ${ASK}`, context: 'work', needs: 'direnv' },
  { line: `kubectl --context added ${ASK}`, context: 'added' },
  { line: `helm --kube-context added ${ASK}`, context: 'added' },
  { line: `HELM_KUBECONTEXT=added helm ${ASK}`, context: 'added' },
];
const ON_LAB = ['orrery', 'jane'];

let shell: TestShell;
const started: TestShell[] = [];
afterEach(() => started.pop()?.dispose());

async function start(name: Name, isInTmux = false): Promise<void> {
  shell = new TestShell(name, HOME_FILES, { SHELL: fileOf(name) });
  started.push(shell);
  await shell.open();
  if (!isInTmux) return;
  shell.write('tmux\r');
  await shell.until(() => shell.status.hasGuardedPanes === true);
}

interface Run {
  readonly context: string | undefined;
  /** The cluster that the window's notice names. */
  readonly notice: string | undefined;
  readonly says: string | undefined;
}

/** Pastes and enters a line. tmux passes no marks on, so this waits for the tool's output and the prompt's text. */
async function enter(line: string, number: number): Promise<Run> {
  shell.writeFile('number', String(number));
  const printed = new RegExp(`used=(\\S*)#${number}\\.`);
  // bash 3.2 knows no pasting.
  const isPasted = line.includes('\n') && shell.takesPaste;
  shell.write(`${isPasted ? `\x1b[200~${line}\x1b[201~` : line.replaceAll('\n', '; ')}\r`);
  const screen = async (): Promise<string> => (await shell.rows()).join('\n');
  await expect.poll(screen, { message: line, interval: 20 }).toMatch(printed);
  const notice = shell.status.otherCommand?.target;
  if (line.endsWith('&')) shell.write('\r');
  await expect.poll(screen, { message: line, interval: 20 }).toMatch(/\$$/);
  // From the prompt before the tool's output to the one after it.
  const text = (await screen()).split('$ ').findLast((part) => printed.test(part)) ?? '';
  const says = [RESTORED_NOTICE, RESET_NOTICE].find((sentence) => text.includes(sentence));
  return { context: printed.exec(text)?.[1], notice, says };
}

describe.each(SHELLS)('in %s', (name) => {
  test.for(['outside', 'inside'])('each route is guarded or reported, %s tmux', async (place, { skip }) => {
    const isInTmux = place === 'inside';
    if (!fileOf(name) || !fileOf('bash') || (isInTmux && !fileOf('tmux'))) skip();
    await start(name, isInTmux);
    const routes = ROUTES.filter(({ shells = SHELLS, needs }) => shells.includes(name) && (!needs || isOnPath(needs)));
    for (const [index, { line, context, says }] of routes.entries()) {
      const ran = await enter(line.replace('RC', `~/${RC_FILES[name]}`), 2 * index);
      expect.soft(ran, line).toEqual({ context, notice: ON_LAB.includes(context) ? undefined : context, says });
      const next = await enter(`kubectl ${ASK}`, 2 * index + 1);
      expect.soft(next, `after ${line}`).toEqual({ context: 'orrery' });
    }
    expect(shell.status.unguarded).toBeUndefined();
  });

  test('the shell that vim or exec starts is guarded', async ({ skip }) => {
    if (!fileOf(name)) skip();
    await start(name);
    await shell.run('exec $SHELL -l');
    expect((await enter(`kubectl ${ASK}`, 0)).context).toBe('orrery');
    if (!isOnPath('vim')) return;
    shell.write(`vim -u NONE -N -c 'terminal ++curwin'\r`);
    await shell.until(() => shell.status.isFullScreen === true);
    await expect.poll(async () => (await shell.rows()).at(-1)).toMatch(/\$$/);
    expect((await enter(`kubectl ${ASK}`, 1)).context).toBe('orrery');
    expect((await enter(`kw ${ASK}`, 2)).context).toBe('work');
    expect(shell.status.otherCommand).toEqual({ tool: 'kubectl', target: 'work' });
  });
});
