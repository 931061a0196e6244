import { afterEach, expect, it } from 'vitest';
import { playScenario } from '../../sim/scenarios/scenario.ts';
import { closeClusters, pausedCluster } from './testing.ts';

afterEach(closeClusters);

it('gives each command on a node its own journey', async () => {
  const { sim, store, nodeShell } = await pausedCluster();
  store.mark({ terminal: 1, commandLine: 'lab shell worker-2', startedAt: 0 });
  const shell = nodeShell.open('worker-2', undefined, {} as never)!;
  const lines = ['systemctl stop containerd', 'systemctl start containerd'];
  for (const line of ['', ...lines, 'hostname']) {
    shell.write(Buffer.from(`${line}\r`));
    await sim.clock.advance(3_000);
  }
  shell.dispose();
  expect(store.changes().map(({ command }) => command)).toEqual(lines);
  expect(store.beforeNodeCommand).toBe(store.lastChange()?.id);
});

it('names the field, and says that a mirror Pod stops nothing', async () => {
  const { store, run } = await pausedCluster();
  const lastWord = () => store.lastChange()?.beats.at(-1)?.summary;
  await run('patch node worker-1 {"metadata":{"labels":{"disk":"ssd"}}}');
  expect(lastWord()).toBe('You changed metadata.labels.disk in Node worker-1.');
  await run('delete pod kube-system/etcd-control-plane', 'advance 5s');
  expect(lastWord()).toContain('only a mirror Pod, so no container stops');
  expect(store.lastChange()?.beats.at(-1)?.claim).toBeUndefined();
});

it("takes Helm's record for no change, and keeps a late failure of a large app", async () => {
  const { sim, store } = await pausedCluster();
  const effects: string[] = [];
  const listener = store.onEffect((effect) => effects.push(effect));
  store.mark({ terminal: 1, commandLine: './install.sh', startedAt: 0 });
  await playScenario(['post secret sh.helm.release.v1.shop.v1 {}'], sim);
  expect(effects).toEqual(['read']);
  const apps = Array.from({ length: 20 }, (_, index) => `create deployment app${index} nginx:1.27 1`);
  await playScenario([...apps, 'advance 9s', 'create deployment typo nginx:none 1', 'advance 9s'], sim);
  listener.dispose();
  expect(effects).toEqual(['read', 'change']);
  expect(store.lastChange()?.beats.at(-1)?.claim?.state).toBe('unhealthy');
});

it('does not give the deletion of a machine to the command that stopped it', async () => {
  const { sim, store } = await pausedCluster(1, { cloud: true });
  for (const state of ['stopped', 'deleted'] as const) {
    store.during(state, () => sim.cloud!.setMachine('worker-2', state));
    await sim.clock.advance(state === 'stopped' ? 70_000 : 6_000);
  }
  const telling = store
    .list()
    .filter(({ id }) => store.get(id)?.beats.some(({ title }) => title === 'The machine is gone'));
  expect(telling.map(({ command }) => command)).toEqual(['The machine of Node worker-2 was gone']);
});
