import { afterEach, beforeEach, expect, it } from 'vitest';
import { faultDifferences } from '../cluster/past/fault-changes.ts';
import { deployment, TestLab } from './testing.ts';

let lab: TestLab;
beforeEach(async () => void (lab = await TestLab.fromTemplate()));
afterEach(() => lab.close());

it('lists cuts and power in the history, and knows which there were at each moment', async () => {
  const past = lab.cluster.capability('snapshots');
  for (const line of [
    'network cut control-plane worker-1',
    'node stop worker-2',
    'network heal',
    'node start worker-2',
  ]) {
    await lab.run(line);
    await lab.advance(5);
  }
  expect((await lab.run('history')).match(/(?<=\d {2})[a-z].*/g)).toEqual([
    'cut the network between control-plane and worker-1',
    'powered off worker-2',
    'healed the cut between control-plane and worker-1',
    'powered on worker-2',
  ]);
  const marks = past.marks().filter(({ isFault }) => isFault);
  const before = marks.map(({ revision }) => past.faultsAt({ revision: revision - 1 }));
  expect(before.map(({ cuts, off }) => cuts.length + off.length)).toEqual([0, 1, 2, 1]);
  expect(faultDifferences(before[0]!, before[2]!).map(({ summary }) => summary)).toEqual([
    'The cut between control-plane and worker-1 is removed',
    'worker-2 is powered on',
  ]);
});

it('offers to undo a cut only with a command that leaves the others', async () => {
  expect(await lab.run('network cut worker-1 worker-2')).toContain('To undo it, run: lab network heal worker-1');
  expect(await lab.run('network cut worker-1 control-plane')).toContain(
    'To undo it, run: lab network heal control-plane',
  );
  expect(await lab.run('network cut worker-1')).toContain(
    'To remove all cuts of worker-1, run: lab network heal worker-1',
  );
});

it('marks an eviction whose wait began again when the cluster was reopened', async () => {
  const evictions = () =>
    lab.cluster
      .capability('timers')
      .read()
      .countdowns.filter(({ end, object }) => end === 'eviction' && object.namespace === 'shop');
  await lab.apply('shop', deployment({}, { nodeName: 'worker-1' }));
  await lab.advance(5);
  await lab.run('network cut worker-1');
  await lab.advance(80);
  expect(evictions().map(({ isSinceRestart }) => isSinceRestart)).toEqual([undefined]);
  await lab.run('snapshot save waiting');
  await lab.run('back waiting');
  await lab.advance(25);
  expect(evictions().map(({ isSinceRestart }) => isSinceRestart)).toEqual([true]);
});
