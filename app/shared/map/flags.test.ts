import { expect, it } from 'vitest';
import type { Flag } from '../../contracts/explain/diagnosis.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import { summarizeApps } from '../diagram/workloads.ts';
import { legibilityProblems } from './legibility.ts';
import { sentencesOf } from './sentences.ts';
import { clusterOf, replica, sceneOf } from './testing.ts';

const ready = clusterOf(2, [replica('web', 1, 1)]);
const unmet = (status: string, state: 'gap' | 'failed'): ClusterSnapshot => {
  const plain = clusterOf(2, [replica('web', 1, 1, { phase: 'Pending', ready: false, status })]);
  return { ...plain, wanted: plain.wanted!.map((view) => ({ ...view, state })) };
};
const CLUSTERS = { ready, pending: unmet('Pending', 'gap'), failing: unmet('ErrImagePull', 'failed') };

const podOf = ({ pods: [pod] }: ClusterSnapshot) => ({ kind: 'Pod', namespace: pod!.namespace, name: pod!.name });

/** Gives the Pod and its Deployment a tone. */
function draw(cluster: ClusterSnapshot, tone: Flag['tone'] | undefined) {
  const objects = [podOf(cluster), cluster.wanted![0]!.ref];
  const flags = tone ? objects.map((object) => ({ object, tone, brief: 'brief', summary: 'It cannot reach db.' })) : [];
  const scene = sceneOf(cluster, { flags });
  const [pod, card] = objects.map(({ kind, name }) =>
    scene.items.find(({ label }) => label?.startsWith(`${kind} ${name},`)),
  );
  const slot = card!.glyphs!.find(({ kind }) => kind === 'slot');
  return { scene, flags, pod: pod!, card: card!, slot: slot!, chip: summarizeApps(cluster, undefined, flags)[0]! };
}

it.each([
  ['ready', undefined, 'ready', false],
  ['ready', 'warning', 'warning', true],
  ['ready', 'bad', 'failed', true],
  ['ready', 'waiting', 'waiting', true],
  ['pending', undefined, 'waiting', false],
  ['pending', 'warning', 'warning', true],
  ['pending', 'bad', 'failed', false],
  ['failing', undefined, 'failed', false],
  ['failing', 'waiting', 'waiting', false],
  ['failing', 'past', 'idle', false],
] as const)('draws a %s app with the flag %s as %s everywhere', (name, tone, state, saysBrief) => {
  const { scene, pod, card, slot, chip } = draw(CLUSTERS[name], tone);
  expect(legibilityProblems(scene)).toEqual([]);
  expect([pod.state, card.state, slot.state, chip.health]).toEqual([state, state, state, state]);
  for (const words of [pod.label, card.label, chip.status]) expect(words!.includes('brief')).toBe(saysBrief);
  const tones = scene.items.flatMap(({ texts = [] }) => texts.map((run) => run.tone));
  expect(tones.includes('warn')).toBe(state === 'warning');
  expect(tones.includes('bad')).toBe(state === 'failed');
});

it('writes in red that a Pod is stuck terminating', () => {
  const stuck = clusterOf(2, [replica('web', 1, 1, { deleting: true, status: 'Terminating' })]);
  const { scene, pod } = draw(stuck, 'bad');
  expect(legibilityProblems(scene)).toEqual([]);
  expect(pod.texts).toContainEqual(expect.objectContaining({ text: 'Terminating', tone: 'bad' }));
});

it('speaks a flag, and leaves the line under the map alone', () => {
  const { pod, flags } = draw(ready, 'warning');
  expect(pod.label).toMatch(/brief.*It cannot reach db\.$/);
  expect(sentencesOf({ cluster: ready, overlays: [], scope: { showSystem: false }, flags }).overlay).toBeUndefined();
});

it('takes words from a mark, and no colour', () => {
  const marks = [{ object: podOf(ready), wordings: ['probe failed'], summary: 'Its probe failed.' }];
  const pod = sceneOf(ready, { marks }).items.find(({ shape }) => shape === 'pod');
  expect(pod).toMatchObject({ state: 'ready', label: expect.stringContaining('probe failed') as string });
});
