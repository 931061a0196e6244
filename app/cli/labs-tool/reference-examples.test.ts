// Runs every command and manifest of the reference with the real kubectl and helm.
import { exec } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { STARTERS } from '../../manifest/starters.ts';
import { plainText, routeEntry, writtenEntries } from '../../course/reference/documents.ts';
import { runOnNode } from '../../grading/checks/on-node.ts';
import { deployment, manifest, podSpec, service, TestLab } from '../../lab-server/testing.ts';

const PLACEHOLDERS: Record<string, string> = {
  POD: 'sample',
  DEPLOYMENT: 'web',
  SERVICE: 'web',
  CONTAINER: 'app',
  NODE: 'worker-1',
  FILE: 'sample.yaml',
  SUSPECT: 'kube-scheduler-control-plane',
  ADDRESS: 'web',
  NAMESPACE: 'default',
  REPLICASET: "$(kubectl get replicasets -l app=web -o jsonpath='{.items[0].metadata.name}')",
  ID: '$(crictl ps -q --name kube-apiserver)',
};

const filled = (line: string): string => line.replaceAll(/\b[A-Z]+\b/g, (word) => PLACEHOLDERS[word] ?? word);

let lab: TestLab;
async function run(line: string): Promise<string> {
  const env = {
    PATH: path.resolve('.cache/tools') + path.delimiter + process.env['PATH'],
    HOME: lab.folder,
    KUBECONFIG: lab.cluster.kubeconfigPath,
  };
  const running = promisify(exec)(filled(line), { cwd: lab.folder, env });
  running.child.stdin?.end('exit\n');
  running.child.stdin?.on('error', () => {});
  const { stdout } = await running.catch((error: Error & { code?: number; stdout: string }) => {
    // `kubectl diff` exits with 1 when it prints a difference, and timestamps differ while the clock runs fast.
    if (error.code === 1 && error.stdout.startsWith('diff ')) return error;
    throw error;
  });
  return stdout;
}

beforeAll(async () => {
  lab = await TestLab.start();
  await lab.apply('default', deployment(), service(), manifest('Pod', 'sample', { spec: podSpec() }));
  writeFileSync(path.join(lab.folder, 'sample.yaml'), STARTERS['ConfigMap']!);
  await run('kubectl apply -f FILE');
  await lab.advance(30);
  // For `logs --previous`.
  await run('kubectl exec sample -- sh -c "kill 1"').catch(() => {});
  await lab.advance(60);
  lab.cluster.capability('time').setSpeed(3);
});
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

const ROUTE_COMMAND = /<code data-machine[^<]+|<code>kubectl [^<]+/g;
const routeCode = routeEntry().blocks.flatMap((block) =>
  'html' in block ? (block.html.match(ROUTE_COMMAND) ?? []) : [],
);
const routeCommands = [...new Set(routeCode)].map((html) => ({
  command: plainText([{ type: 'html', html }]),
  isForNode: html.includes('data-machine'),
}));

it.skipIf(process.platform === 'win32').each(routeCommands)(
  'runs $command of the five questions',
  async ({ command, isForNode }) => {
    const { code, output } = isForNode
      ? await runOnNode({ node: 'control-plane', run: filled(command) }, lab)
      : { code: 0, output: await run(command) };
    expect(code, output).toBe(0);
    if (!command.includes('diff')) expect(output.trim()).not.toBe('');
    if (command.includes('describe')) expect(output).toContain('Events:');
  },
);

const examples = [...writtenEntries(path.resolve('labs'))].map(({ id, blocks }) => ({
  id,
  // In a table, inline code is an example too. In a sentence it only names a command.
  commands: blocks.flatMap((block) => {
    if (block.type === 'command') return block.command;
    const cells = 'html' in block ? (block.html.match(/(?<=<td><code>)kubectl [^<]+/g) ?? []) : [];
    return cells.map((html) => plainText([{ type: 'html', html }]));
  }),
}));
const proven = new Set<string>();

it.skipIf(process.platform === 'win32').each(examples.filter(({ commands }) => commands.length > 0))(
  'runs the examples of $id',
  async ({ commands }) => {
    for (const command of commands.filter((line) => !proven.has(line))) {
      proven.add(command);
      const output = await run(command);
      // A wrong path prints nothing and succeeds. The sample has no gates.
      if (command.includes('jsonpath') && !command.includes('schedulingGates'))
        expect(output.trim(), command).not.toBe('');
    }
  },
);

it.skipIf(process.platform === 'win32')('accepts every starter manifest', async () => {
  writeFileSync(path.join(lab.folder, 'all.yaml'), Object.values(STARTERS).join('---\n'));
  await lab.apply('starters');
  const created = await run('kubectl create -n starters -f all.yaml -o name');
  expect(created.trim().split('\n')).toHaveLength(Object.keys(STARTERS).length);
});
