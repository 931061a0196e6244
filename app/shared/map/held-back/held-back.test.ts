import { expect, it } from 'vitest';
import type { Block, HeldBack } from '../../../contracts/lab/view.ts';
import type { MapState } from '../input.ts';
import { sentencesOf } from '../sentences.ts';
import { clusterOf, replica, sceneOf, trafficTo } from '../testing.ts';
import { filterMap } from './filter.ts';
import { asksForCause, heldBackBy, heldBackIn } from './open-questions.ts';

const cluster = clusterOf(2, [replica('web', 1, 1), replica('web', 2, 2)]);
const healthy: MapState = { cluster, overlays: ['components'], scope: { showSystem: false } };

function stopping(id: string, now: string): MapState {
  const parts = [...cluster.parts.filter((part) => part.id !== id), { id, running: false, now }];
  return { ...healthy, cluster: { ...cluster, parts, state: 'degraded' } };
}

function shown(state: MapState, heldBack: HeldBack): string {
  const filtered = filterMap({ ...state, heldBack });
  const { items } = sceneOf(filtered.cluster, filtered);
  return JSON.stringify([items, sentencesOf(filtered)]);
}

it('does not say what follows from a stopped component', () => {
  const broken = stopping('kube-scheduler', 'stopped: Pods wait');
  expect(shown(broken, [])).toContain('Pods wait');
  expect(shown(broken, ['explanations'])).not.toContain('Pods wait');
});

it.each<[string, MapState]>([
  ['a stopped container runtime', stopping('container-runtime/worker-1', 'stopped')],
  ['a stopped kube-proxy', stopping('kube-proxy/worker-1', 'stopped')],
  ['a stopped scheduler', stopping('kube-scheduler', 'stopped')],
  ['a cut', { ...healthy, cluster: { ...cluster, cuts: [{ nodes: ['worker-1'] }] } }],
])('draws %s that nobody has reported like a healthy cluster', (_, broken) => {
  expect(shown(broken, [])).not.toBe(shown(healthy, []));
  expect(shown(broken, ['unreported'])).toBe(shown(healthy, ['unreported']));
  expect(shown(broken, ['unreported'])).toContain('only what the API server knows');
});

it('says that a request of an incident failed, but neither where nor why', () => {
  const request = { path: ['rules/worker-1'], failure: { label: 'no rule', summary: 'There is no rule.' } };
  const failing: MapState = { ...healthy, overlays: ['traffic'], traffic: trafficTo(cluster), request };
  expect(shown(failing, [])).toContain('no rule');
  expect(shown(failing, ['unreported', 'explanations'])).not.toContain('no rule');
  expect(shown(failing, ['unreported', 'explanations'])).toContain('Your request failed.');
});

it('draws where a visitor fails, but not why, while explanations are held back', () => {
  const failure = { label: 'refuses port 8080', summary: 'The Pod refuses connections on port 8080.' };
  const traffic = trafficTo(cluster);
  const pod = traffic.map!.stations.find(({ role }) => role === 'pod')!;
  const visits = [{ seq: 1, path: ['visitors/worker-1', 'rules/worker-1', pod.id], failure }];
  const failing: MapState = { ...healthy, overlays: ['traffic'], traffic: { ...traffic, visits } };
  expect(shown(failing, [])).toContain('port 8080');
  expect(shown(failing, ['explanations'])).not.toContain('8080');
  expect(shown(failing, ['explanations'])).toContain('request fails');
});

it('folds the map for an entry that empties the band', () => {
  expect(heldBackBy(['band', 'explanations'])).toEqual(['map', 'band', 'explanations']);
});

it("leaves the last step's result in view until the reader has arrived", () => {
  const steps = [{ id: 'ask', state: 'open', isActive: true, heldBack: ['map'] }] as const;
  expect(heldBackIn({ steps, blocks: [], predictions: {} }, false)).toEqual([]);
  expect(heldBackIn({ steps, blocks: [], predictions: {} }, true)).toEqual(['map']);
});

it('asks for a cause as soon as the step is current, unless its fault is still to come', () => {
  const step = { id: 'fix', state: 'open', isActive: true, heldBack: ['explanations'] } as const;
  expect(asksForCause({ steps: [step] })).toBe(true);
  expect(asksForCause({ steps: [{ ...step, waitsForReader: true }] })).toBe(false);
  expect(asksForCause({ steps: [{ ...step, heldBack: undefined }] })).toBe(false);
});

it('holds back for a prediction from when it is next until it has a guess', () => {
  const blocks: Block[] = [
    { type: 'task', step: 'first', html: '' },
    { type: 'predict', id: 'guess', step: 'second', html: '', answer: '', holdsBack: ['explanations'] },
    { type: 'task', step: 'second', html: '' },
  ];
  const heldAt = (current: string, predictions = {}): HeldBack => {
    const steps = ['first', 'second'].map((id) => ({ id, state: 'open' as const, isActive: id === current }));
    return heldBackIn({ blocks, steps, predictions }, false);
  };
  expect(heldAt('first')).toEqual([]);
  expect(heldAt('second')).toEqual(['explanations']);
  expect(heldAt('second', { guess: 'No' })).toEqual([]);
});

it('names a failing probe, unless explanations are held back', () => {
  const { name, uid } = cluster.pods[0]!;
  const object = { kind: 'Pod', namespace: 'default', name };
  const marks = [{ object, wordings: ['liveness failed'], summary: 'Its liveness probe failed.' }];
  const probe = {
    podUid: uid,
    container: 'web',
    kind: 'liveness',
    last: false,
    inARow: 1,
    failureThreshold: 3,
  } as const;
  const timers = { now: 0, heartbeats: [], countdowns: [], probes: [probe], isInferred: false };
  for (const state of [
    { ...healthy, marks },
    { ...healthy, timers },
  ]) {
    expect(shown(state, [])).toContain('liveness');
    expect(shown(state, ['explanations'])).toBe(shown(healthy, ['explanations']));
  }
});
