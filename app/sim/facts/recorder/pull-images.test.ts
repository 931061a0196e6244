import { expect, it } from 'vitest';
import { POD_LIVES } from '../pod-lives.ts';
import { pullImages } from './pull-images.ts';

const NODES = [
  { metadata: { name: 'control-plane' }, spec: { taints: [{ effect: 'NoSchedule' }] } },
  { metadata: { name: 'worker' }, spec: {} },
];

function clusterThatPullsIn(pullMs: number) {
  const seen = { pods: [] as unknown[], waitedMs: 0 };
  const pods = () => seen.pods.map(() => ({ status: { phase: seen.waitedMs < pullMs ? 'Pending' : 'Succeeded' } }));
  const client: Parameters<typeof pullImages>[0] = {
    createNamespace: () => Promise.resolve(),
    get: (path) => Promise.resolve({ items: path.endsWith('/nodes') ? NODES : pods() }),
    accepted({ body }) {
      seen.pods.push(body);
      return Promise.resolve({});
    },
    pause: (ms) => Promise.resolve(void (seen.waitedMs += ms)),
  };
  return { client, seen };
}

it('waits until each worker has every existing image of the scenarios', async () => {
  const { client, seen } = clusterThatPullsIn(90_000);
  await pullImages(client);
  expect(seen).toMatchObject({ waitedMs: 90_000, pods: [{ spec: { nodeName: 'worker' } }] });
  const images = POD_LIVES.flatMap(([, commands]) => commands.join().match(/"image":"[^"]+"/g) ?? []);
  expect(images.filter((image) => !JSON.stringify(seen.pods).includes(image))).toEqual(['"image":"nginx:9.99-none"']);
});

it('gives up with a reason', async () => {
  await expect(pullImages(clusterThatPullsIn(Infinity).client)).rejects.toThrow('must be able to pull');
});
