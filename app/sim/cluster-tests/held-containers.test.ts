import { expect, it } from 'vitest';
import { HELD_MESSAGE, ProgramControls } from '../linux/processes/controls.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';

it('holds the containers of a resumed cluster until they are released, and reports each limit once', async () => {
  const options = { workers: 1, seed: 1, speed: 1, paused: true, startAt: Date.UTC(2026, 0, 1) };
  const first = await SimCluster.create(options);
  await first.clock.advance(5_000);
  const containers = [{ name: 'main', image: 'busybox:1.36', command: ['sh', '-c', 'while sleep 1; do cal; done'] }];
  const body = { metadata: { name: 'box' }, spec: { containers } };
  await first.adminTransport().send({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, cause: [] });
  await first.clock.advance(10_000);
  await first.close();

  const controls = new ProgramControls(true);
  const notices: unknown[] = [];
  const listener = controls.notSimulated.onDidReport((notice) => notices.push(notice));
  const cluster = await SimCluster.create({
    ...options,
    startAt: first.clock.now(),
    timeline: first.timeline,
    controls,
  });
  try {
    await cluster.clock.advance(2_000);
    const held: string[] = [];
    for (const { engine } of cluster.nodes)
      for (const { id, config } of await engine.listContainers())
        if (engine.logTail(id).includes(HELD_MESSAGE)) held.push(config.name);
    expect(held).toEqual(['main']);
    expect(notices).toEqual([]);
    controls.release();
    await cluster.clock.advance(3_000);
    expect(notices).toEqual([{ kind: 'tool', what: 'the command cal', pod: { namespace: 'default', name: 'box' } }]);
  } finally {
    listener.dispose();
    await cluster.close();
  }
});
