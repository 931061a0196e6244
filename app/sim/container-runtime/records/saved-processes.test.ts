import { expect, it } from 'vitest';
import { Timeline } from '../../durability/timeline.ts';
import { Deadline } from '../../linux/processes/deadline.ts';
import { NodeRecords } from './node-records.ts';
import { SavedProcesses } from './saved-processes.ts';

const KEY = '/sim/node/processes/box';
const PADDING = 'x'.repeat(190);

/** A container whose record holds `state.value`, and which waits for `state.deadlines`. */
function openContainer(timeline: Timeline, time = { now: () => 0, stoodStillMs: 0 }) {
  const saved = new SavedProcesses(new NodeRecords(timeline, 'node'), time);
  saved.resume(new Set(['box']));
  const tree = saved.of('box');
  const earlier = tree.readEarlier<{ value: string }>();
  return {
    saved,
    value: earlier && earlier.value(earlier.record.value),
    rests: earlier?.deadlines.map(({ restMs }) => restMs),
    store(value: string, deadlines: Deadline[] = []): void {
      tree.attach((storeValue) => {
        const record = { padding: PADDING, value: storeValue(value) };
        return { record, deadlines, births: [], lastPid: 1 };
      });
      timeline.saveFiles();
    },
  };
}

const ending = (endsAt: number): Deadline => Object.assign(new Deadline(1_000), { endsAt });
const keys = (timeline: Timeline): string[] => [...timeline.imageAt().items.keys()];

it('gives the record of each moment, through changes, large values and text that looks like a reference', () => {
  const timeline = new Timeline({ startAt: 0 });
  const container = openContainer(timeline);
  const values = ['😀', '😁', 'long '.repeat(99), '{"$":7}', 'a'.repeat(150), 'b'.repeat(150), 'c'.repeat(150), ''];
  const moments = values.map((value) => (container.store(value), timeline.last.seq));
  for (const [index, seq] of [...moments.entries()].reverse()) {
    timeline.goBackTo(seq);
    expect(openContainer(timeline).value).toBe(values[index]);
  }
});

it('deletes a large value with its last use, and all with the container', () => {
  const timeline = new Timeline({ startAt: 0 });
  const container = openContainer(timeline);
  container.store('one '.repeat(99));
  container.store('two '.repeat(99));
  expect(keys(timeline).sort()).toEqual([KEY, `${KEY}/1`, `${KEY}/change`]);
  container.saved.remove('box');
  timeline.saveFiles();
  expect(keys(timeline)).toEqual([]);
});

it.each([
  ['a large value', (timeline: Timeline) => timeline.delete(`${KEY}/0`)],
  [
    'the text that a change fits',
    (timeline: Timeline) => timeline.put(KEY, { ...timeline.get<object>(KEY), version: 0 }),
  ],
])('has no record if a damaged log lacks %s', (_, damage) => {
  const timeline = new Timeline({ startAt: 0 });
  const container = openContainer(timeline);
  container.store('short');
  container.store('long '.repeat(99));
  damage(timeline);
  expect(openContainer(timeline).value).toBeUndefined();
});

it('foretells the waits of a loop, but repeats no other wait', () => {
  const timeline = new Timeline({ startAt: 0 });
  let now = 300;
  const time = { now: () => now, stoodStillMs: 0 };
  const container = openContainer(timeline, time);
  container.store('same', [ending(1_000)]);
  now = 1_300;
  expect(openContainer(timeline, time).rests).toEqual([0]);
  container.store('same', [ending(2_000)]);
  const { seq } = timeline.last;
  now = 7_400;
  container.store('same', [ending(8_000)]);
  expect(timeline.last.seq).toBe(seq);
  expect(openContainer(timeline, { now: () => now + 5_555, stoodStillMs: 5_555 }).rests).toEqual([600]);
  // The round that was due in this very instant has run, and must not be foretold as still to come.
  now = 8_000;
  container.store('same', [ending(9_000)]);
  expect(openContainer(timeline, time).rests).toEqual([1_000]);
});
