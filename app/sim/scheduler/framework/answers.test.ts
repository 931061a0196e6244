import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SeededRandom, VirtualClock } from '../../../base/clock/index.ts';
import type { Node, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { Informer } from '../../client/informer.ts';
import { pods } from '../../client/resource-types.ts';
import { deepFreeze } from '../../machinery/objects.ts';
import { NodeCache } from '../cache/node-cache.ts';
import { Nominator } from '../cache/nominator.ts';
import { defaultPlugins } from '../plugins/index.ts';
import { profileOf } from '../profiles/profile.ts';
import { DEFAULT_PROFILE } from '../settings.ts';
import { AssumedVolumes } from '../volumes/assumed-volumes.ts';
import { Framework } from './framework.ts';
import { schedulePod, type Decision } from './schedule-pod.ts';
import type { ClusterView, Plugin } from './types.ts';

const NODES = 6;
const IMAGES = ['nginx:1.29', 'redis:8'];
/** Each differs from the first in one wish. Few, so that Pods of one kind come one after another. */
const KINDS: readonly object[] = [
  {},
  { image: 'redis:8' },
  { cpu: '2' },
  { tolerations: [{ key: 'dedicated', operator: 'Exists' }] },
  { nodeSelector: { disk: 'ssd' } },
  { hostPort: 80 },
];

/** What happens to a node, or a Pod that asks for one. */
const step = fc.oneof(
  fc.record({
    node: fc.nat(NODES - 1),
    cpu: fc.constantFrom('1', '4'),
    pods: fc.constantFrom('2', '9'),
    taint: fc.constantFrom('NoSchedule', 'PreferNoSchedule', undefined),
    disk: fc.constantFrom('ssd', 'hdd'),
    unschedulable: fc.boolean(),
    images: fc.subarray(IMAGES),
  }),
  fc.record({ leaves: fc.nat(40) }),
  fc.record({ kind: fc.nat(2 * KINDS.length) }),
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

function nodeOf({
  node,
  cpu,
  pods: room,
  taint,
  disk,
  unschedulable,
  images,
}: Extract<Step, { node: number }>): Stored<Node> {
  const name = `node-${node}`;
  return deepFreeze({
    metadata: { name, uid: name, labels: { 'kubernetes.io/hostname': name, disk } },
    spec: { unschedulable, taints: taint ? [{ key: 'dedicated', value: 'x', effect: taint }] : [] },
    status: {
      allocatable: { cpu, memory: '4Gi', pods: room },
      images: images.map((image) => ({ names: [image], sizeBytes: 200_000_000 * image.length })),
    },
  }) as unknown as Stored<Node>;
}

function podOf(
  number: number,
  { image = 'nginx:1.29', cpu = '100m', hostPort, ...spec }: { image?: string; cpu?: string; hostPort?: number },
): Stored<Pod> {
  const container = {
    name: 'main',
    image,
    resources: { requests: { cpu } },
    ports: hostPort ? [{ containerPort: hostPort, hostPort }] : [],
  };
  return deepFreeze({
    metadata: { name: `pod-${number}`, uid: `pod-${number}`, namespace: 'default', labels: { app: image } },
    spec: { containers: [container], ...spec },
  }) as unknown as Stored<Pod>;
}

/** A scheduler's decisions without the rest of it: each Pod stays where it is put. */
function decide(steps: readonly Step[], plugins: readonly Plugin[]): Decision[] {
  const clock = new VirtualClock({ start: 0, paused: true });
  const nothing = new Informer<any>(undefined as never, clock, pods as never);
  nothing.dispose();
  const cache = new NodeCache();
  const cluster: ClusterView = {
    cache,
    nominator: new Nominator(),
    assumed: new AssumedVolumes(),
    client: undefined as never,
    clock,
    random: new SeededRandom(1),
    claims: nothing,
    volumes: nothing,
    classes: nothing,
    csiNodes: nothing,
    services: nothing,
    replicaSets: nothing,
    replicationControllers: nothing,
    statefulSets: nothing,
    namespaces: nothing,
    budgets: nothing,
    resourceClaims: nothing,
    resourceSlices: nothing,
    deviceClasses: nothing,
    assumedDevices: new Map(),
  };
  const framework = new Framework(profileOf(DEFAULT_PROFILE, plugins));
  const rotation = { next: 0 };
  const placed: Stored<Pod>[] = [];
  return steps.flatMap((taken, number) => {
    if ('node' in taken) return (cache.setNode(nodeOf(taken)), []);
    if ('leaves' in taken) return (placed.splice(taken.leaves, 1).forEach((pod) => cache.removePod(pod)), []);
    const pod = podOf(number, KINDS[taken.kind] ?? {});
    const decision = schedulePod(framework.newCycle(pod, cluster), framework, rotation);
    if (decision.chosen) cache.setPod(pod, decision.chosen);
    if (decision.chosen) placed.push(pod);
    return [decision];
  });
}

it('decides as if it had asked every node anew', async () => {
  const forgetful = defaultPlugins.map(({ sign: _, ...plugin }): Plugin => plugin);
  await fc.assert(
    fc.property(fc.array(step, { minLength: 10, maxLength: 60 }), (steps) => {
      expect(decide(steps, defaultPlugins)).toEqual(decide(steps, forgetful));
    }),
    { numRuns: 300 },
  );
});
