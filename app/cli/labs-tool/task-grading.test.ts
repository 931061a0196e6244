import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { TaskLibrary, TaskRun } from '../../practice/index.ts';
import { simulated } from './ground.ts';

const BREAK = 'sed -i s/--authorization-mode/--authorisation-mode/ /etc/kubernetes/manifests/kube-apiserver.yaml';

/** In a login of the learner's own, which alone is given programs. */
async function typeAsLearner(cluster: Cluster, line: string): Promise<void> {
  const shell = cluster.capability('nodeShell')!.open('control-plane', undefined, {} as never)!;
  let hasTyped = false;
  for await (const bytes of shell.output) {
    if (!hasTyped && bytes.length > 0) shell.write(Buffer.from(`${line}; exit\n`));
    hasTyped = true;
  }
  shell.dispose();
}

test('grading tells when the learner worked on after a failed round, and when the API server is down', async () => {
  setDisposableTracker(undefined);
  const [folder, clock] = [mkdtempSync(path.join(tmpdir(), 'orrery-task-')), new RealClock()];
  const ground = await simulated({ folder, tools: folder, clock, signal: new AbortController().signal });
  const { cluster } = ground;
  // Its checks write to the API and log in to a node themselves.
  const drawn = new TaskLibrary(path.resolve(import.meta.dirname, '../../../labs')).draw('secrets-on-disk', 0);
  const run = new TaskRun({ drawn, cluster, files: path.join(folder, 'files'), clock, notify() {} });
  onTestFinished(async () => {
    await run.leave();
    await ground.dispose();
    rmSync(folder, { recursive: true });
  });
  await run.start();
  const onAmended = vi.fn();
  const untouched = await run.grade(undefined, { waitMs: 20_000, onAmended });
  expect(onAmended).not.toHaveBeenCalled();
  expect(JSON.stringify(untouched)).not.toContain('is not running');

  const time = cluster.capability('time')!;
  const advance = time.advance.bind(time);
  vi.spyOn(time, 'advance')
    .mockImplementationOnce(advance)
    .mockImplementationOnce((ms) => typeAsLearner(cluster, BREAK).then(() => advance(ms)));
  const { checks } = await run.grade(undefined, { waitMs: 20_000, onAmended });
  expect(onAmended).toHaveBeenCalled();
  for (const { finding } of checks.slice(0, 2)) expect(finding).toContain('The API server is not running.');
});
