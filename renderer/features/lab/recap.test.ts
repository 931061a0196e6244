import { expect, it } from 'vitest';
import { commandsIn } from './recap.ts';

it('lists each subcommand of a chapter once', () => {
  const blocks = [
    {
      type: 'command',
      language: 'sh',
      machine: 'local',
      command: 'kubectl get pods\nkubectl get nodes\nkubectl rollout status deploy/a',
    },
    {
      type: 'task',
      step: 'a',
      html: '<p>Use <code>kubectl apply</code> or else <code>kubectl rollout undo deploy/a</code></p>',
    },
    {
      type: 'task',
      step: 'b',
      html: '<pre><code class="language-sh" data-machine="worker-1">kubeadm reset\n</code></pre>',
    },
    {
      type: 'debrief',
      html: '<p>Run <code data-machine="any-node">crictl ps</code> and <code data-machine="any-node">exit</code></p>',
    },
  ] as const;
  expect(commandsIn(blocks).map(({ command, machine }) => `${machine}: ${command}`)).toEqual([
    'local: kubectl get pods',
    'local: kubectl rollout status deploy/a',
    'local: kubectl rollout undo deploy/a',
    'worker-1: kubeadm reset',
    'any-node: crictl ps',
  ]);
});

it('leaves out the commands of a question that is folded', () => {
  const fold = (attributes: string, command: string): string =>
    `<details${attributes}><summary class="question">Why?</summary><code>${command}</code></details>`;
  const html = fold(' name="a"', 'kubectl describe replicaset REPLICASET') + fold(' open', 'kubectl describe pod POD');
  expect(commandsIn([{ type: 'html', html }])).toEqual([{ command: 'kubectl describe pod POD', machine: 'local' }]);
});

it('lists describe once for each kind', () => {
  const command = 'kubectl describe pods -l app=a\nkubectl describe pod a\nkubectl describe service a';
  const shown = commandsIn([{ type: 'command', language: 'sh', machine: 'local', command }]);
  expect(shown.map((one) => one.command)).toEqual(['kubectl describe pods -l app=a', 'kubectl describe service a']);
});
