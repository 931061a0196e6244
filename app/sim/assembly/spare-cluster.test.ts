import { expect, it } from 'vitest';
import { VirtualClock } from '../../base/clock/index.ts';
import { ClusterTemplates } from './cluster-templates.ts';
import { SpareCluster } from './spare-cluster.ts';

it('leaps through a long wait, and is then on time with nothing but heartbeats behind it', async () => {
  const clock = new VirtualClock({ start: Date.UTC(2030, 0), paused: true });
  const templates = new ClusterTemplates(clock, 1);
  const spare = new SpareCluster({ shape: { workers: 1 }, templates, seed: 1, headStartMs: 0, clock });
  const sim = await spare.ready;
  await sim.clock.advance(20_000);
  const writes: string[] = [];
  const listener = sim.trace.onDidAppend(({ kind, label }) => kind === 'store' && writes.push(label));

  await clock.advance(21_000);
  for (let minute = 0; minute < 3; minute++) {
    await expect.poll(() => clock.pending, { timeout: 60_000 }).toBe(1);
    await clock.advance(60_000);
  }
  await clock.advance(20_000);
  await spare.take();
  sim.clock.pause();
  listener.dispose();

  expect(Math.abs(sim.clock.now() - clock.now())).toBeLessThan(1_000);
  expect(writes.filter((label) => !label.includes('/leases/'))).toEqual([]);
  const heartbeats = writes.filter((label) => label.endsWith('kube-node-lease/worker-1'));
  expect(heartbeats.length).toBeGreaterThan(2);
  expect(heartbeats.length).toBeLessThan(10);
  await spare.close();
});
