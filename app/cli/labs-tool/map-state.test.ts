import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseChapter } from '../../course/index.ts';
import { PastObjects } from '../../explain/replay/past-objects.ts';
import type { MapState } from '../../shared/map/input.ts';
import { Seats } from '../../shared/map/layout/seats.ts';
import { legibilityProblems } from '../../shared/map/legibility.ts';
import { sceneOf } from '../../shared/map/testing.ts';
import { Bench } from './bench.ts';
import { simulated } from './ground.ts';
import { mapStateAt } from './map-state.ts';
import { pictureOfMap } from './picture.ts';

let bench: Bench;
beforeEach(() => (bench = new Bench({ tools: '', labCommand: '', runtime: '' }, simulated)).start());
afterEach(() => bench.dispose());

const HEAD = { apiVersion: 'lab/v1alpha1', kind: 'Chapter', id: 'a', title: 'A', minutes: 1, difficulty: 'beginner' };
const DEPLOYMENTS = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'default' };

async function open(setup: object[] = []): Promise<void> {
  const steps = [{ id: 'look', overlays: ['storage'], checks: [{ id: 'never', cel: 'false' }] }];
  await bench.open(parseChapter(`---\n${JSON.stringify({ ...HEAD, setup, steps })}\n---\n`, `${bench.folder}/chapter`));
}

const look = (): Promise<MapState> => mapStateAt(bench.run.step('look'), bench);

/** Its Pods are Terminating for longer than the rollout takes. */
async function deploy(image: string, replicas: number, type: string): Promise<void> {
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image, lifecycle: { preStop: { sleep: { seconds: 20 } } } }];
  const template = { metadata: { labels }, spec: { containers } };
  const spec = { replicas, strategy: { type }, selector: { matchLabels: labels }, template };
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec };
  await bench.cluster.client.apply(DEPLOYMENTS, 'web', deployment);
  await bench.pass(60_000);
}

it('gives a proof the machines and countdowns, and the data of the overlays that are on', async () => {
  await open([{ 'node.stop': 'worker-1' }, { wait: '20s' }]);
  const state = await look();
  expect(state).toMatchObject({ storage: [], traffic: undefined });
  expect(state.cluster.machines).toContainEqual(expect.objectContaining({ name: 'worker-1', hasPower: false }));
  expect(pictureOfMap(state).items.find(({ id }) => id === 'node/worker-1')!.label).toContain('NotReady in');
});

it.each([
  ['RollingUpdate', 4],
  ['RollingUpdate', 8],
  ['Recreate', 6],
])('resizes no running Pod at any revision of a %s of %i replicas', async (type, replicas) => {
  await open();
  await deploy('nginx:1.27', replicas, type);
  const snapshots = bench.cluster.capability('snapshots')!;
  const first = snapshots.span.last.revision;
  await deploy('nginx:1.28', replicas, type);
  const { cluster } = await look();
  const seats = new Seats();
  const sizes = new Set<string>();
  let mostTerminating = 0;
  for (let revision = first; revision <= snapshots.span.last.revision; revision++) {
    const then = new PastObjects(snapshots.look({ revision })).cluster();
    const scene = sceneOf({ ...cluster, ...then }, { seats });
    expect(legibilityProblems(scene)).toEqual([]);
    mostTerminating = Math.max(mostTerminating, then.pods.filter(({ deleting }) => deleting).length);
    for (const { name } of then.pods.filter(({ node, deleting }) => node && !deleting)) {
      const box = scene.layout.pods.get(`pod/default/${name}`);
      if (box) sizes.add(`${box.width}×${box.height}`);
    }
  }
  expect(mostTerminating).toBe(replicas);
  expect([...sizes]).toHaveLength(1);
});
