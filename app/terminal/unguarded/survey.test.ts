import { expect, test } from 'vitest';
import { parseProcesses } from './processes.ts';
import { survey } from './survey.ts';

/** The terminal's guarded bash is 10, and the tmux server 50. The columns are those of `readProcesses`. */
function suspectsAmong(
  rows: string,
  { isCursorBehindText = false, servers = [{ name: 'tmux' as const, pid: 50 }] } = {},
) {
  const processes = parseProcesses(`10 1 10 Ss /bin/bash --rcfile /my data/bashrc -i\n50 1 50 Ss tmux\n${rows}`);
  const reportOf = ({ pid }: { pid: number }) => (pid === 10 || pid === 99 ? { kubeconfig: undefined } : undefined);
  return survey({ pid: 10, processes, servers, reportOf, isCursorBehindText })
    .suspects.filter(({ isWaiting }) => isWaiting)
    .map(({ program, within }) => (within ? `${program} in ${within}` : program));
}

test.each([
  ['sudo -i', '11 10 11 S+ sudo -i\n12 11 12 Ss sudo -i\n13 12 13 S+ -bash', ['bash']],
  ['zsh without start-up files', '11 10 11 S+ /bin/zsh -f', ['zsh']],
  ['another computer', '11 10 11 S+ /usr/bin/ssh bastion', ['ssh']],
  ['a container on this computer', '11 10 11 S+ docker run -it tools', ['docker']],
  ['a pane', '11 10 11 S+ /usr/bin/tmux attach\n51 50 51 Ss+ -ksh', ['ksh in tmux']],
  ['a tmux server of the user', '11 10 11 S+ tmux -S /tmp/mine attach', ['tmux']],
  ['a pane that this terminal does not show', '11 10 11 S+ vim\n51 50 51 Ss+ -ksh', []],
  ['another multiplexer than the pane’s', '11 10 11 S+ zellij\n51 50 51 Ss+ -ksh', ['zellij']],
  ['guarded panes', '11 10 11 S+ tmux new -s one\n99 50 99 Ss+ bash -i', []],
  ['an editor', '11 10 11 S+ vim app.yaml', []],
  ['a pager', '11 10 11 S+ kubectl get pods\n12 10 11 S+ less', []],
  ['kubectl exec', '11 10 11 S+ /tools/kubectl exec -it web -- sh', []],
  ['a login to a kind node', '11 10 11 S+ orrery lab.mjs shell worker-1\n12 11 11 S+ docker exec -it worker bash', []],
  ['a script that asks', '11 10 11 S+ bash ask.sh', []],
  ['a command that asks', '11 10 11 S+ sh -c read x', []],
  ['a script in a pipe', '11 10 11 S+ cat script\n12 10 11 S+ sh', []],
  ['git over ssh', '11 10 11 S+ git push\n12 11 11 S+ ssh host git-receive-pack', []],
  ['a tunnel', '11 10 11 S+ ssh -NL 80:web:80 bastion', []],
  ['a slow start-up file', '11 10 11 S+ fish\n12 11 11 S+ sleep 5', []],
  ['the worker of the Pure prompt', '11 10 11 SNs+ zsh -l -i\n12 10 12 S+ sleep 3', []],
  ['a shell below script', '11 10 11 S+ script\n12 11 12 Ss+ sh -i', ['sh']],
  ['a guarded shell inside another', '11 10 11 S sh\n99 11 99 S+ bash', []],
])('%s', (_, rows, expected) => {
  expect(suspectsAmong(rows)).toEqual(expected);
});

test('a job that a start-up file left behind hides no prompt', () => {
  expect(suspectsAmong('11 10 11 S+ ksh\n12 11 11 S+ agent', { isCursorBehindText: true })).toEqual(['ksh']);
});

test('a tmux whose server is not the workspace’s is unguarded', () => {
  expect(suspectsAmong('11 10 11 S+ tmux attach', { servers: [] })).toEqual(['tmux']);
});
