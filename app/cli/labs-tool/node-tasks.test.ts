// The samples are tasks as version 0.3 shipped them. Never update them.
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { machinesOf } from '../../cluster/machines.ts';
import { runOnNode } from '../../grading/checks/on-node.ts';
import { expectsEarlierFalco } from '../../grading/earlier-falco.ts';
import { TaskLibrary, TaskRun } from '../../practice/index.ts';
import { drawFromSource, type DrawnTask } from '../../practice/tasks/draw.ts';
import { simulated } from './ground.ts';

const LABS = path.resolve(import.meta.dirname, '../../../labs');
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const AT_ONCE = { waitMs: 0 };

const released = (id: string): DrawnTask =>
  drawFromSource(readFileSync(path.join(import.meta.dirname, `samples/0c1f1e7-${id}.md`), 'utf8'), 0);

async function startCluster() {
  setDisposableTracker(undefined);
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-task-'));
  const clock = new RealClock();
  const ground = await simulated({ folder, tools: folder, clock, signal: new AbortController().signal });
  const { cluster } = ground;
  let run: TaskRun | undefined;
  onTestFinished(async () => {
    await run?.leave();
    await ground.dispose();
    rmSync(folder, { recursive: true });
  });
  const open = async (drawn: DrawnTask): Promise<TaskRun> => {
    await run?.leave();
    run = new TaskRun({ drawn, cluster, files: path.join(folder, 'files'), clock, notify() {} });
    await run.start();
    return run;
  };
  const solve = async ({ task }: DrawnTask): Promise<void> => {
    for (const line of task.solve as { node: string; run: string }[]) await runOnNode(line, ground);
  };
  return { cluster, open, solve };
}

test('a Falco task of version 0.3 is solved by its own solution', async () => {
  const { open, solve } = await startCluster();
  const drawn = released('alert-to-a-file');
  const run = await open(drawn);
  expect(await run.grade(undefined, AT_ONCE)).toMatchObject({ points: 0 });
  await solve(drawn);
  expect(await run.grade(undefined, AT_ONCE)).toMatchObject({ points: 4, maxPoints: 4 });
});

test('a saved attempt at one keeps its work, however often it is opened', async () => {
  const { open, solve } = await startCluster();
  const drawn = released('tune-a-rule');
  // A saved disk holds only changes, so it comes back on top of the present installation.
  const saved = await open({ ...drawn, task: { ...drawn.task, hints: ['falco-modern-bpf'] } });
  await solve(drawn);
  expect(await saved.grade(undefined, AT_ONCE)).toMatchObject({ points: 0 });
  await open(drawn);
  const resumed = await open(drawn);
  expect(await resumed.grade(undefined, AT_ONCE)).toMatchObject({ points: 1, maxPoints: 1 });
});

test('all shipped content gets the present Falco', () => {
  const files = readdirSync(LABS, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
  const frontMatter = (file: string) => readFileSync(path.join(LABS, file), 'utf8').split(/\n---\r?\n/, 1);
  expect(files.filter((file) => expectsEarlierFalco(frontMatter(file)))).toEqual([]);
});

test('a kubelet is judged by its settings even if it could not start', async () => {
  const { cluster, open } = await startCluster();
  const run = await open(new TaskLibrary(LABS).draw('tune-a-rule', 0));
  const weaken = `sed -i 's/mode: Webhook/mode: AlwaysAllow/' ${KUBELET_CONFIG}; mv /etc/kubernetes/kubelet.conf /root`;
  await runOnNode({ node: 'worker-1', run: weaken }, { cluster });
  expect(JSON.stringify(await run.gradeNow())).toContain('worker-1, once it restarts, allows every request');
});

test('metrics-server gets nothing from a kubelet that checks no tokens', async () => {
  const { cluster } = await startCluster();
  const run = `sed -i 's/enabled: true/enabled: false/' ${KUBELET_CONFIG}; systemctl restart kubelet`;
  await runOnNode({ node: 'worker-1', run }, { cluster });
  await cluster.capability('time')!.advance(90_000);
  const statusOf = async (node: string) =>
    (await cluster.client.raw('GET', `/apis/metrics.k8s.io/v1beta1/nodes/${node}`)).code;
  expect([await statusOf('worker-1'), await statusOf('worker-2')]).toEqual([404, 200]);
});

test('a kind is resolved while the node of metrics-server does not answer', async () => {
  const { cluster } = await startCluster();
  // No timeout of the cluster can end the wait.
  cluster.capability('time')!.pause();
  await machinesOf(cluster).setPower(['worker-1', 'worker-2'], false);
  expect(await cluster.client.resolveKind('v1', 'Node')).toMatchObject({ resource: 'nodes', namespaced: false });
  await expect(cluster.client.resolveKind(undefined, 'Widget')).rejects.toThrow('serves no Widget');
});
