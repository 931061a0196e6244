// The diagram's scenes against the simulator's store.
import { afterEach, expect, it } from 'vitest';
import { diagnosePast } from '../../app/explain/replay/past-diagnosis.ts';
import { PastObjects } from '../../app/explain/replay/past-objects.ts';
import { closeClusters, JOURNEYS, pausedCluster } from '../../app/hosts/journey-tests/testing.ts';
import { etcdContent } from '../../app/sim/durability/image.ts';
import { contentsOf } from '../../app/shared/map/contents.ts';
import { itemIn, sceneOf } from '../../app/shared/map/testing.ts';
import { storyFrames } from '../../app/shared/diagram/story.ts';

afterEach(closeClusters);

/** Each frame of a journey with the objects stored at its revision, and the scene that the window would draw. */
async function replay(seconds, commands) {
  const { sim, store, run } = await pausedCluster();
  await run(...commands, `advance ${seconds}s`);
  const frames = storyFrames(store.lastChange());
  return frames.map((frame, index) => {
    const image = sim.timeline.imageAt(frame.ghost ? undefined : sim.timeline.atRevision(frame.revision));
    const stored = etcdContent(image).items.map(({ value }) => value.object);
    const parts = sim.components.map(({ id }) => ({
      id,
      now: '',
      running: !frame.stopped.some((part) => part.id === id),
    }));
    const cluster = { provider: 'sim', parts, ...new PastObjects(stored).cluster() };
    const state = { cluster, story: { frames, index }, scope: { showSystem: false }, overlays: ['components'] };
    const scene = sceneOf(cluster, state);
    const drawnPods = contentsOf(state).pods.filter(({ id }) => itemIn(scene, id));
    return { frame, stored, scene, drawnPods };
  });
}

const golden = (name) => replay(...JOURNEYS.find(([known]) => known === name).slice(1));
const isReady = ({ status }) =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') ?? false;

/** What a frame says about each of its objects, as a test of the stored one. */
const CLAIMS = {
  create: (object) => object !== undefined,
  store: (object) => object !== undefined,
  unstore: (object) => object === undefined,
  delete: (object) => !object || object.metadata.deletionTimestamp !== undefined,
  bind: (object, { nodes }) => nodes.includes(object.spec.nodeName),
  deliver: (object, { nodes }) => nodes.includes(object.spec.nodeName),
};

it.each(JOURNEYS)(
  'every scene of %s agrees with the objects stored at its revision',
  async (_name, seconds, commands) => {
    const hops = await replay(seconds, commands);
    expect(hops.length).toBeGreaterThan(3);
    let revision = 0;
    for (const { frame, stored, scene, drawnPods } of hops) {
      const at = frame.summary;
      expect(frame.revision, at).toBeGreaterThanOrEqual(revision);
      revision = frame.revision;
      const pods = stored.filter(({ kind, metadata }) => kind === 'Pod' && metadata.namespace === 'default');
      for (const drawn of drawnPods) {
        const pod = pods.find(({ metadata }) => metadata.uid === drawn.uid);
        expect(drawn.ready, at).toBe(isReady(pod));
        if (drawn.node) expect(drawn.node, at).toBe(pod.spec.nodeName);
        else expect(pod.status.phase, at).toBe('Pending');
      }
      const notDrawn = pods.filter(({ metadata }) => !drawnPods.some((pod) => pod.uid === metadata.uid));
      expect(
        notDrawn.filter(({ status }) => status.phase !== 'Pending'),
        at,
      ).toEqual([]);
      for (const { node } of scene.layout.nodes.values())
        expect(node.ready, at).toBe(
          isReady(stored.find(({ kind, metadata }) => kind === 'Node' && metadata.name === node.name)),
        );
      for (const { kind, name } of frame.ghost ? [] : frame.objects) {
        const object = stored.find((one) => one.kind === kind && one.metadata.name === name);
        expect(CLAIMS[frame.act]?.(object, frame) ?? true, at).toBe(true);
      }
      expect(
        scene.items.some(({ emphasis }) => emphasis === 'acting'),
        at,
      ).toBe(!frame.ghost);
    }
  },
);

/** A scene in words: who is lit, what the arrows carry, and where the Pods are. */
function retell({ scene: { items }, drawnPods }) {
  const labels = (start) =>
    items
      .filter(({ id }) => id.startsWith(start))
      .map(({ label }) => label)
      .sort();
  const actors = items.filter(({ emphasis }) => emphasis === 'acting').map(({ id }) => id);
  const pods = drawnPods.map((pod) => `${pod.name} at ${pod.node ?? 'scheduler'}: ${pod.status}`);
  return [actors.sort().join(' '), `[${labels('carried/')}]`, ...pods, ...labels('verdict/')].join(' | ');
}

it('acts out kubectl apply without its sentences', async () => {
  expect((await golden('apply-pod')).map(retell)).toMatchInlineSnapshot(`
    [
      "you | [Pod web: create]",
      "kube-apiserver | [Pod web: allowed and valid]",
      "etcd | [Pod web: stored]",
      "kube-scheduler | [Watch event: no node yet] | web at scheduler: Pending",
      "kube-scheduler | [Decision: best node: worker-1] | web at scheduler: Pending | control-plane: Taint not tolerated | worker-1: Fits, won the tie | worker-2: Fits, lost the tie",
      "kube-scheduler | [Binding: node: worker-1] | web at scheduler: Pending",
      "kubelet/worker-1 | [Watch event: Assigned to this node] | web at worker-1: Pending",
      "kubelet/worker-1 | [Pod web: Setting up the network] | web at worker-1: ContainerCreating",
      "container-runtime/worker-1 | [Pod web: Pulling nginx:1.27: its status follows later] | web at worker-1: ContainerCreating",
      "container-runtime/worker-1 | [Pod web: Container started: its status follows later] | web at worker-1: ContainerCreating",
      "kubelet/worker-1 | [Pod web: Running and Ready] | web at worker-1: Running",
      "kube-controller-manager | [Pod web: added to Service web] | web at worker-1: Running",
      "kube-proxy/control-plane kube-proxy/worker-1 kube-proxy/worker-2 | [Service web: rule: 1 Pod] | web at worker-1: Running",
    ]
  `);
});

it('shows a rollout wave by wave, with never fewer than two ready Pods', async () => {
  const hops = await golden('rollout');
  const images = hops.map(({ drawnPods }) =>
    drawnPods
      .filter((pod) => pod.health === 'ready')
      .map((pod) => pod.image.slice(-2))
      .sort()
      .join(),
  );
  expect(images.filter((text, index) => text !== images[index - 1])).toEqual([
    '27,27',
    '27,27,28',
    '27,28',
    '27,28,28',
    '28,28',
  ]);
});

it('draws a component stopped only from the hop on at which it was', async () => {
  const [first] = await golden('kubelet-stopped');
  expect(itemIn(first.scene, 'kubelet/worker-1').state).toBe('stopped');
  expect([...first.scene.layout.nodes.values()].every(({ node }) => node.ready)).toBe(true);
  const last = (await golden('scheduler-stopped')).at(-1);
  expect(last.scene.links.some(({ state }) => state === 'ghost')).toBe(true);
  expect(last.scene.layout.tray.count).toBe(1);
});

it('says how much a Pod needs and a node has', async () => {
  const spec = { containers: [{ name: 'main', image: 'nginx:1.27', resources: { requests: { cpu: '64' } } }] };
  const choice = (await replay(2, [`post pod big ${JSON.stringify({ spec })}`])).find(
    ({ frame }) => frame.act === 'choose',
  );
  expect(itemIn(choice.scene, 'verdict/worker-1').label).toMatch(/^worker-1: Needs 64 CPUs, has [\d.]+ free$/);
});

it('marks an object as unhealthy only from the hop on at which it was', async () => {
  const problemsAt = ({ stored }) =>
    diagnosePast(new PastObjects(stored), 'sim').flags.map(({ object }) => `${object.kind} ${object.name}`);
  const failing = (await golden('missing-image')).map(problemsAt);
  expect(failing[2]).toEqual([]);
  expect(failing.at(-1)).toEqual(['Pod web']);
  expect((await golden('rollout')).flatMap(problemsAt)).toEqual([]);
});
