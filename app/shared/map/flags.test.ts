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

it.each([
  ['warning', 'waiting'],
  ['bad', 'failed'],
] as const)('draws a Pod and a Deployment that wait, with the tone %s, as %s and in their own words', (tone, state) => {
  const pending = replica('web', 1, 0, { phase: 'Pending', ready: false, status: 'Pending' });
  const plain = clusterOf(2, [pending]);
  const unmet = { ...plain, wanted: plain.wanted!.map((view) => ({ ...view, state: 'gap' as const })) };
  const objects = [{ kind: 'Pod', namespace: pending.namespace, name: pending.name }, unmet.wanted[0]!.ref];
  const marks = objects.map((object) => ({ object, tone, wordings: ['brief'], summary: 'No node fits.' }));
  const scene = sceneOf(unmet, { marks });
  const items = objects.map(({ kind, name }) => scene.items.find(({ label }) => label?.startsWith(`${kind} ${name},`)));
  expect(legibilityProblems(scene)).toEqual([]);
  expect(items.map((item) => item?.state)).toEqual([state, state]);
  expect(items[0]?.label).toContain('Pending');
  expect(items.map((item) => item?.label).join()).not.toContain('brief');
});
