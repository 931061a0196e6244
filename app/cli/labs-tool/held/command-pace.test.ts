import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Pod } from '../../../contracts/k8s/index.ts';
import { RepLibrary } from '../../../practice/index.ts';
import { Bench } from '../bench.ts';
import { simulated } from '../ground.ts';
import { canSeeProcesses } from './process-tree.ts';

const ROOT = path.resolve(import.meta.dirname, '../../../..');
const PODS = { group: '', version: 'v1', resource: 'pods', namespace: 'default' };
/** To the cluster, a command that computes looks like one that waits for a core. */
const COMPUTE = `'${process.execPath}' -e 'for (const end = Date.now() + 600; Date.now() < end; );'`;
const slowly = (line: string) => `${line} && ELECTRON_RUN_AS_NODE=1 ${COMPUTE}`;
const TYPING_MS = 2_000;

describe.skipIf(!canSeeProcesses)('commands on a held clock', () => {
  const drawn = new RepLibrary(path.join(ROOT, 'labs')).draw('rep-roll-back', 0);
  let bench: Bench;
  beforeEach(() => {
    bench = new Bench({ tools: path.join(ROOT, '.cache/tools'), labCommand: '', runtime: '' }, simulated);
    return bench.start();
  });
  afterEach(() => bench.dispose());

  async function play(lines: string[]) {
    await bench.openTask(drawn);
    const now = () => bench.cluster.capability('time')!.state.now;
    const durations = [];
    for (const line of lines) {
      const before = now();
      await bench.play([line], () => Promise.resolve());
      durations.push(now() - before - TYPING_MS);
    }
    const { items } = await bench.cluster.client.list<Pod>(PODS);
    return { durations, pods: items.map(({ metadata, status }) => [metadata?.name, status?.startTime]) };
  }

  it('take the same course when they are slow, and get time only while they wait', async () => {
    const lines = [
      'kubectl create deployment held -n default --image=nginx:1.27 --replicas=2',
      'kubectl set env deployment/held -n default A=1 && kubectl rollout status deployment/held -n default',
      'kubectl exec deployment/held -n default -- sleep 6',
    ];
    const quick = await play(lines);
    expect(quick.durations).toEqual([0, expect.any(Number), 7_000]);
    expect(quick.durations[1]).toBeGreaterThan(0);
    expect(await play(lines.map(slowly))).toEqual(quick);
  });

  it('come to an end when they poll', async () => {
    const { pods } = await play([
      'kubectl create deployment held -n default --image=busybox:1.36 --replicas=16 -- sleep 3600',
      'kubectl drain worker-1 --ignore-daemonsets --disable-eviction --pod-selector app=held',
    ]);
    expect(bench.output).toContain('node/worker-1 drained');
    expect(pods.filter(([name]) => name?.startsWith('held-'))).toHaveLength(16);
  });
});
