import { expect, it } from 'vitest';
import { legibilityProblems } from './legibility.ts';
import { sentencesOf } from './sentences.ts';
import { clusterOf, replica, sceneOf } from './testing.ts';

const pod = replica('web', 1, 1);
const cluster = { ...clusterOf(2, []), pods: [pod] };

it.each([
  ['warning', 'waiting'],
  ['bad', 'failed'],
] as const)('draws and speaks the tone %s of a ready Pod, and leaves the line under the map alone', (tone, state) => {
  const marks = [
    {
      object: { kind: 'Pod', namespace: pod.namespace, name: pod.name },
      tone,
      wordings: ['brief'],
      summary: 'It cannot reach db.',
    },
  ];
  const scene = sceneOf(cluster, { marks });
  const item = scene.items.find(({ shape }) => shape === 'pod');
  expect(legibilityProblems(scene)).toEqual([]);
  expect(item?.state).toBe(state);
  expect(item?.label).toMatch(/brief.*It cannot reach db\.$/);
  expect(sentencesOf({ cluster, overlays: [], scope: { showSystem: false }, marks }).overlay).toBeUndefined();
});
