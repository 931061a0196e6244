import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LAYER_NAMES, MAP_SIDES } from '../../contracts/lab/view.ts';
import { isInside } from '../diagram/testing.ts';
import { Seats } from './layout/seats.ts';
import { legibilityProblems } from './legibility.ts';
import { clusterOf, diskOf, itemIn, replica, sceneOf, trafficTo, withControlPlanes } from './testing.ts';

const RUNS = { seed: 54, numRuns: 100 };
const pod = fc.record({
  app: fc.constantFrom('db', 'web', 'storefront', 'recommendation-service-with-a-long-name'),
  place: fc.nat(100),
  status: fc.constantFrom('Running', 'Running', 'CrashLoopBackOff', 'CreateContainerConfigError'),
});
const situations = fc
  .record({
    workers: fc.oneof(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 20 })),
    pods: fc.oneof(fc.array(pod, { maxLength: 14 }), fc.array(pod, { maxLength: 80, size: 'max' })),
    size: fc.record({ width: fc.integer({ min: 400, max: 1400 }), height: fc.integer({ min: 160, max: 600 }) }),
    planes: fc.constantFrom(1, 1, 2, 3),
    zones: fc.integer({ min: 1, max: 3 }),
    isCut: fc.boolean(),
    enlarges: fc.constantFrom(...MAP_SIDES),
    subject: fc.subarray(['Deployment/web', 'kubelet', 'Node/worker-1']),
    overlays: fc.subarray([...LAYER_NAMES]),
  })
  .map(({ workers, pods, planes, zones, isCut, ...view }) => {
    const plain = clusterOf(
      workers,
      pods.map(({ app, place, status }, index) =>
        replica(app, index, place % (workers + 1), { status, ...(place > 92 && { node: 'control-plane' }) }),
      ),
    );
    const grown = withControlPlanes(planes, plain);
    const cluster = {
      ...grown,
      nodes: grown.nodes.map((node, index) => ({ ...node, zone: `zone-${index % zones}` })),
      cuts: isCut ? [{ nodes: ['worker-1'] }] : [],
    };
    const storage = cluster.pods.slice(0, 4).map((one, index) => diskOf(one, index % 2 === 0));
    return { cluster, storage, traffic: trafficTo(cluster), ...view };
  });

it('is legible, and keeps each Pod in its node', async () => {
  const property = fc.property(situations, ({ cluster, ...view }) => {
    const scene = sceneOf(cluster, view);
    expect(legibilityProblems(scene)).toEqual([]);
    for (const { name, node } of cluster.pods.filter((one) => one.node))
      expect(isInside(itemIn(scene, `pod/default/${name}`)!.box, itemIn(scene, `frame/node/${node}`)!.box)).toBe(true);
  });
  await fc.assert(property, RUNS);
});

it('gives a word to each fault that Why has found, under any overlay', async () => {
  const property = fc.property(situations, ({ cluster, ...view }) => {
    const wanted = cluster.wanted!.map((one) => ({ ...one, state: 'gap' as const }));
    const pods = cluster.pods.map(({ namespace, name }) => ({ kind: 'Pod', namespace, name }));
    const objects = [...pods, ...wanted.map(({ ref }) => ref)];
    const flags = objects.map((object) => ({ object, tone: 'bad' as const, brief: 'has a fault', summary: '' }));
    // An overlay's own words about a card are plain.
    const services = wanted.map(({ ref }) => ({ ref, note: 'no endpoints', isBroken: false }));
    const traffic = { ...view.traffic, map: { ...view.traffic.map!, services } };
    expect(legibilityProblems(sceneOf({ ...cluster, wanted }, { ...view, traffic, flags }))).toEqual([]);
  });
  await fc.assert(property, RUNS);
});

it('notices a failure without its word, and an item on another', () => {
  const scene = sceneOf(clusterOf(1, [replica('web', 1, 1, { status: 'Error' })]));
  const failed = scene.items.find(({ shape }) => shape === 'pod')!;
  const silent = { ...failed, id: 'copy', texts: failed.texts!.filter(({ tone }) => tone !== 'bad') };
  expect(legibilityProblems({ ...scene, items: [...scene.items, silent] })).toEqual([
    `${failed.id} overlaps copy`,
    'copy does not show that it fails',
  ]);
});

it('moves no node or Pod for an overlay', async () => {
  const property = fc.property(situations, ({ cluster, ...view }) => {
    const [plain, marked] = [[], view.overlays].map((overlays) =>
      sceneOf(cluster, { ...view, overlays })
        .items.filter(({ id }) => /^(pod|frame\/node)\//.test(id))
        .map(({ id, box }) => [id, box]),
    );
    expect(marked).toEqual(plain);
  });
  await fc.assert(property, RUNS);
});

it('stays legible while any Pods come, terminate and go', async () => {
  const moment = fc.array(fc.constantFrom('gone', 'Running', 'Terminating'), { maxLength: 40, size: 'max' });
  const property = fc.property(
    fc.array(moment, { maxLength: 5 }),
    fc.integer({ min: 1, max: 8 }),
    (moments, workers) => {
      const seats = new Seats();
      for (const statuses of moments) {
        const pods = statuses.map((status, index) =>
          replica('web', index, 1, { status, deleting: status !== 'Running' }),
        );
        const present = pods.filter(({ status }) => status !== 'gone');
        const scene = sceneOf(clusterOf(workers, present), { seats });
        expect(scene.layout.pods.size).toBe(present.length);
        expect(legibilityProblems(scene)).toEqual([]);
      }
    },
  );
  await fc.assert(property, RUNS);
});

it('keeps a Pod in its place while others come and go', async () => {
  const all = [
    ...Array.from({ length: 4 }, (_, index) => replica('web', index, 1 + (index % 2))),
    ...[0, 1].map((index) => replica('agent', index, 0, { node: 'control-plane' })),
  ];
  const property = fc.property(fc.array(fc.subarray(all), { minLength: 2 }), (moments) => {
    const seats = new Seats();
    const places = moments.map((pods) => sceneOf(clusterOf(2, pods), { seats }).layout.pods);
    for (const [index, now] of places.slice(1).entries())
      for (const [id, box] of places[index]!) if (now.has(id)) expect(now.get(id)).toEqual(box);
  });
  await fc.assert(property, RUNS);
});
