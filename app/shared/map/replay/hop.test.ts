import { expect, it } from 'vitest';
import { sharedArea } from '../../diagram/geometry.ts';
import type { StoryFrame } from '../../diagram/story.ts';
import { legibilityProblems } from '../legibility.ts';
import { clusterOf, itemIn, replica, sceneOf, wordsOf } from '../testing.ts';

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
