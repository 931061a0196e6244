import { expect, it } from 'vitest';
import { right, sharedArea } from '../../diagram/geometry.ts';
import type { StoryFrame } from '../../diagram/story.ts';
import { legibilityProblems } from '../legibility.ts';
import { isSolid } from '../sheet.ts';
import { clusterOf, itemIn, replica, sceneOf, trafficTo, wordsOf } from '../testing.ts';

const API = 'kube-apiserver';
const HOPS = [
  ['request', 'you', API, ['worker-1', 'worker-2']],
  ['check', API, API, ['worker-1', 'worker-2']],
  ['store', API, 'etcd', ['worker-1', 'worker-2']],
  ['choose', 'kube-scheduler', 'kube-scheduler', ['worker-1', 'worker-2']],
  ['bind', 'kube-scheduler', API, ['worker-1', 'worker-2']],
  ['deliver', API, 'kubelet/worker-2', ['worker-1']],
  ['run', 'kubelet/worker-2', 'container-runtime/worker-2', ['control-plane', 'worker-1']],
] as const;

it.each([
  [680, 260, 'workers'],
  [763, 296, 'workers'],
  [853, 330, 'control-plane'],
  [910, 408, 'workers'],
  [910, 408, 'control-plane'],
] as const)('at %i×%i, with room for the %s, no message stands on another machine', (width, height, enlarges) => {
  for (const [act, from, to, others] of HOPS) {
    const objects = [{ kind: 'Service', namespace: 'default', name: 'web' }];
    const frame = {
      act,
      from,
      to,
      component: from,
      objects,
      count: 1,
      nodes: ['worker-2'],
      badge: 'allowed and valid',
    };
    const story = { frames: [frame as unknown as StoryFrame], index: 0 };
    const scene = sceneOf(clusterOf(2, [replica('web', 1, 2)]), {
      size: { width, height },
      enlarges,
      story,
      overlays: ['components'],
    });
    const message = itemIn(scene, 'carried/0');
    expect(wordsOf(message), act).toMatch(/^Service web (allowed and valid|best node)/);
    expect(
      others.filter((name) => sharedArea(message!.box, scene.layout.nodes.get(name)!.box) > 0),
      act,
    ).toEqual([]);
    expect(wordsOf(itemIn(scene, 'kube-proxy/worker-1'))).toContain('proxy');
    expect(legibilityProblems(scene)).toEqual([]);
  }
});

it.each([
  [910, 408, 'control-plane'],
  [853, 330, 'control-plane'],
  [1300, 600, 'control-plane'],
] as const)('at %i×%i, the scheduler’s messages stand on its side of the API server', (width, height, enlarges) => {
  const pod = replica('web', 1, 0, { phase: 'Pending' });
  const objects = [{ kind: 'Pod', namespace: 'default', name: pod.name }];
  for (const [act, from, to, badge, title] of [
    ['queue', API, 'kube-scheduler', 'no node yet', 'Watch event'],
    ['bind', 'kube-scheduler', API, 'node: worker-1', 'Binding'],
  ]) {
    const frame = { act, from, to, component: 'kube-scheduler', objects, count: 1, nodes: [], badge };
    const story = { frames: [frame as unknown as StoryFrame], index: 0 };
    const scene = sceneOf(clusterOf(2, [pod]), { size: { width, height }, enlarges, story, overlays: ['components'] });
    const message = itemIn(scene, 'carried/0')!;
    expect(message.label).toBe(`${title}: ${badge}`);
    expect(right(message.box), act).toBeLessThanOrEqual(scene.layout.apiServer.x);
    expect(legibilityProblems(scene)).toEqual([]);
  }
});

it.each([910, 1300])('at a width of %i, the lines of a Service’s rules cross no header', (width) => {
  const workers = ['worker-1', 'worker-2'];
  const pods = [replica('web', 1, 1), replica('web', 2, 2)];
  const system = workers.map((_, index) => replica('kube-proxy', index, index + 1, { namespace: 'kube-system' }));
  const service = { kind: 'Service', namespace: 'default', name: 'web' };
  const podUids = pods.map(({ uid }) => uid);
  const services = [{ ...service, uid: 'service', type: 'ClusterIP', clusterIP: '10.96.0.9', ports: ['80'], podUids }];
  const proxy = 'kube-proxy/worker-1';
  const frame = { act: 'route', from: proxy, to: proxy, component: proxy, objects: [service], count: 1 };
  const story = { frames: [{ ...frame, nodes: workers, badge: 'rule' } as unknown as StoryFrame], index: 0 };
  const cluster = { ...clusterOf(2, [...pods, ...system]), services };

  for (const overlays of [['components'], ['components', 'resources'], ['components', 'traffic']] as const) {
    const scene = sceneOf(cluster, { size: { width, height: 408 }, story, overlays, traffic: trafficTo(cluster) });
    const { header } = scene.layout.nodes.get('worker-2')!;
    const written = scene.items.filter((item) => isSolid(item) && sharedArea(item.box, header) > 0);
    const { points } = scene.links.find(({ from, to }) => from === proxy && to.includes(pods[1]!.name))!;
    const upright = points.find((point, index) => point.y < header.y && points[index + 1]!.y > header.y)!;

    expect(written.map(({ id }) => id)).toContain('node/worker-2');
    expect(written.filter(({ box }) => box.x < upright.x && right(box) > upright.x).map(({ id }) => id)).toEqual([]);
    expect(legibilityProblems(scene)).toEqual([]);
  }
});
