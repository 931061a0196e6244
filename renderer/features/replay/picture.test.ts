// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Beat } from '../../../app/contracts/explain/beat.ts';
import type { Frame, JourneyStage } from '../../../app/contracts/explain/frame.ts';
import type { JourneyView } from '../../../app/contracts/explain/journey.ts';
import { bridge } from '../../bridge/bridge.ts';
import { FakeBridge } from '../../bridge/fake.ts';
import { StageState } from '../../state/stage.svelte.ts';
import { JourneyState } from '../journey/journey.svelte.ts';
import { PictureState } from './picture.svelte.ts';
import { readingTime } from './reading-pace.ts';
import { hopSegments } from './segments.ts';

const frame = (stage: JourneyStage, index: number): Frame => ({
  ...{ hop: index + 1, stage, act: 'update', component: 'you', actor: '', from: 'you', to: 'kube-apiserver' },
  ...{
    summary: `hop ${index}`,
    badge: '',
    objects: [],
    count: 0,
    nodes: [],
    revision: 10 + index,
    atMs: 0,
    stopped: [],
  },
});
const beat = (id: number, firstFrame: number, failed = false): Beat => ({
  ...{ id, firstFrame, failed, title: '', summary: `beat ${id}`, cause: 'you', effects: [] },
  ...{ revision: 100 + id, atMs: 0, stopped: [] },
});
const JOURNEY: JourneyView = {
  ...{ id: 1, at: 0, command: 'kubectl delete pod web', effect: 'changed', hops: [], ghosts: [], isTruncated: false },
  frames: (['request', 'store', 'reconcile', 'schedule'] as const).map(frame),
  beats: [beat(7, 0), beat(3, 2)],
};
const OBJECTS = { nodes: [], pods: [], services: [] };

async function replayOf(journey: JourneyView, isAboutComponents = false) {
  new FakeBridge().install().handle({
    'journey:view': () => ({ commands: [journey], journey, version: String(journey.beats.length) }),
    'replay:cluster': () => OBJECTS,
  });
  const stage = new StageState();
  const journeys = new JourneyState(bridge, stage, () =>
    (stage.wantsHops ?? isAboutComponents) ? undefined : new Set(),
  );
  await journeys.refresh();
  const present = {
    ...OBJECTS,
    provider: 'sim',
    state: 'running',
    message: '',
    version: '',
    revision: 200,
    parts: [],
  } as const;
  return { journeys, pictures: new PictureState(bridge, journeys, present) };
}

test('a beat is shown with the cluster at its revision, and the present follows the last', async () => {
  const { journeys, pictures } = await replayOf(JOURNEY);
  journeys.move(-1);
  await pictures.hold({ beat: journeys.beat }, undefined);
  expect(pictures.shown).toMatchObject({ mode: 'replay', beat: { id: 3 }, cluster: { revision: 103 } });
  journeys.move(1);
  expect(journeys.isReplaying).toBe(false);
});

test('Details opens a beat at its first hop, and closes any of its hops to it', async () => {
  const { journeys } = await replayOf(JOURNEY);
  journeys.seek(1);
  journeys.toggleDetails();
  expect([journeys.unit, journeys.index, journeys.beat]).toEqual(['hop', 2, undefined]);
  journeys.move(-1);
  journeys.toggleDetails();
  expect([journeys.unit, journeys.index, journeys.beat?.id]).toEqual(['beat', undefined, 7]);
});

test.each([
  ['a lesson about components', JOURNEY, true],
  ['a journey that was saved without beats', { ...JOURNEY, beats: [] }, false],
])('%s starts in hops', async (_name, journey, isAboutComponents) => {
  const { journeys } = await replayOf(journey, isAboutComponents);
  journeys.move(1);
  expect([journeys.unit, journeys.showsHops, journeys.index]).toEqual(['hop', true, 0]);
});

test('a running command is acted out in its new beats', async () => {
  const { journeys, pictures } = await replayOf(JOURNEY);
  pictures.narrate();
  expect(pictures.shown.beat).toBeUndefined();
  journeys.journey = { ...JOURNEY, beats: [...JOURNEY.beats, beat(8, 3)] };
  pictures.narrate();
  await vi.waitFor(() => expect(pictures.shown).toMatchObject({ mode: 'live', beat: { id: 8 }, revision: 108 }));
});

async function chainStep() {
  const { journeys, pictures } = await replayOf(JOURNEY);
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  pictures.wantsReadingPace = true;
  pictures.narrate();
  await vi.advanceTimersByTimeAsync(0);
  const happen = (id: number, ...beats: number[]) => {
    journeys.journey = { ...JOURNEY, id, beats: beats.map((one) => beat(one, 0)) };
    pictures.narrate();
  };
  const slowedAfter = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return pictures.shown.isSlowed ? pictures.shown.beat?.id : 'live';
  };
  return { journeys, pictures, happen, slowedAfter };
}

test('a chain of causes is told in its order at reading pace, the first time only', async () => {
  const { happen, slowedAfter } = await chainStep();
  happen(2, 3);
  happen(2, 1, 2, 3);
  for (const told of [1, 2, 3, 'live']) expect(await slowedAfter(readingTime('beat 1'))).toBe(told);
  happen(3, 1, 2, 3);
  expect(await slowedAfter(1_000)).toBe('live');
});

test('a chain ends when its workspace is left, whose revisions the next cluster does not have', async () => {
  const { journeys, happen, slowedAfter } = await chainStep();
  const leave = journeys.connect();
  await slowedAfter(100);
  happen(2, 1, 2, 3);
  expect(await slowedAfter(readingTime('beat 1'))).toBe(1);
  leave();
  expect(await slowedAfter(readingTime('beat 1'))).toBe('live');
});

test('catching up shows the present at once', async () => {
  const { pictures, happen, slowedAfter } = await chainStep();
  happen(2, 1, 2, 3);
  expect(await slowedAfter(500)).toBe(1);
  pictures.catchUp();
  expect([await slowedAfter(0), pictures.shown.cluster.revision]).toEqual(['live', 200]);
});

test('stages have numbers only where they count up from 1 without a gap', () => {
  const labels = (...stages: JourneyStage[]) => hopSegments(stages.map(frame), [0, 1]).map(({ label }) => label);
  expect(labels('schedule', 'network')).toEqual(['Schedule', 'Route']);
  expect(labels('request', 'store')).toEqual(['1 Request', '2 Store']);
  expect(labels('network', 'schedule')).toEqual(['Route', 'Schedule']);
});

test('a conclusion stays for the next step, and no longer', async () => {
  const { journeys } = await replayOf(JOURNEY);
  journeys.noteArrival();
  expect(journeys.isOutdated).toBe(false);
  journeys.noteArrival();
  expect(journeys.isOutdated).toBe(true);
  journeys.journey = { ...JOURNEY, beats: [...JOURNEY.beats, beat(9, 3)] };
  expect(journeys.isOutdated).toBe(false);
});

test('the picture is behind from when a command arrives until it has been told', async () => {
  const { pictures, happen, slowedAfter } = await chainStep();
  happen(2, 1);
  expect(pictures.shown.isBehind).toBe(true);
  await slowedAfter(2 * readingTime('beat 1'));
  expect(pictures.shown.isBehind).toBeUndefined();
});
