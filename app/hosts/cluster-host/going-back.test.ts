import { afterEach, beforeEach, expect, test } from 'vitest';
import { TestHost } from './testing.ts';

let host: TestHost;
beforeEach(() => void (host = new TestHost()));
afterEach(() => host.remove());

const SCOPE = { namespace: 'default', showSystem: false };
const NAMES = 'jsonpath={.items[*].metadata.name}';
const lines = async () => (await host.lab('history')).match(/^\d.*/gm);

test('the window offers and draws the later moments after a rewind, also in a chapter and after quitting', async () => {
  const open = () => host.ask('lab:open', { chapter: 'first-app' });
  await open();
  for (const name of ['one', 'two', 'three']) {
    await host.kubectl('create', 'deployment', name, '--image=nginx:1.27');
    await host.lab('clock', 'skip', '20');
  }
  const [stops, listed] = [await host.ask('replay:moments'), await lines()];
  expect(stops).toHaveLength(3);
  await host.ask('past:go', { revision: stops[1]!.revision });
  await host.ask('past:go', { revision: stops[0]!.revision });
  await host.quit();
  await open();
  await host.lab('clock', 'skip', '240');
  await host.kubectl('get', 'all', '-A');
  await host.kubectl('run', 'dry', '--image=nginx:1.27', '--dry-run=server');
  await host.kubectl('exec', '-n', 'kube-system', 'etcd-control-plane', '--', 'etcdctl', 'version');
  expect([await host.ask('replay:moments'), await lines()]).toEqual([stops, listed]);

  const { revision } = stops[2]!;
  const podsAt = async (isListed: boolean) => {
    const { pods } = await host.ask('replay:cluster', { revision, isListed });
    return pods.filter(({ namespace }) => namespace === 'default').map(({ name }) => name.split('-')[0]);
  };
  // A replay is of the history that leads to the present, which has reached the same number by now.
  expect([await podsAt(true), await podsAt(false)]).toEqual([['one', 'two'], []]);
  expect(JSON.stringify(await host.ask('replay:graph', { ...SCOPE, revision, isListed: true }))).toContain('two');
  const { differences } = await host.ask('past:look', { revision });
  expect(differences).toContainEqual({ kind: 'Deployment', namespace: 'default', name: 'two', change: 'comes back' });

  await host.ask('past:go', { revision });
  expect(await host.kubectl('get', 'deployments', '-o', NAMES)).toBe('one two');
  await host.ask('past:go', { snapshot: (await host.ask('past:view')).undo!.id });
  expect(await host.kubectl('get', 'deployments', '-o', NAMES)).toBe('one three two');
});
