// A Deployment whose kubelet refuses every Pod: how long an hour of that takes to skip, and what the API and Why do meanwhile.
import { setTimeout } from 'node:timers/promises';
import { limit } from '../../app/base/limits/index.ts';
import { deployment, TestLab } from '../../app/lab-server/testing.ts';
import { now, rounded, timed, type Figures } from './measure.ts';

const NODES = { group: '', version: 'v1', resource: 'nodes' };
const PAUSE_MS = 10;

export async function podFlood(): Promise<Figures> {
  const lab = await TestLab.start();
  await lab.run('clock pause');
  await lab.apply('default', deployment({ resources: { requests: { cpu: '64' } } }, { nodeName: 'worker-1' }));
  let isSkipping = true;
  const skip = timed(() => lab.run('clock skip 1h')).finally(() => (isSkipping = false));
  let slowestMs = 0;
  while (isSkipping) {
    const dueAt = now() + PAUSE_MS;
    await setTimeout(PAUSE_MS);
    await lab.cluster.client.get(NODES, 'worker-1');
    slowestMs = Math.max(slowestMs, now() - dueAt);
  }
  const why = await timed(() => lab.run('why'));
  await lab.close();
  if (!why.result.includes(`limit of ${limit('failed-pods')} failed`))
    throw new Error(`Why does not report the flood:\n${why.result}`);
  return {
    floodHourMs: rounded((await skip).ms, 0),
    floodHourCpuMs: (await skip).cpuMs,
    floodSlowestAnswerMs: rounded(slowestMs),
    floodWhyMs: why.ms,
    floodProblems: why.result.match(/lab why /g)?.length ?? 0,
  };
}
