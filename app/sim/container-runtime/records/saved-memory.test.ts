import { expect, it } from 'vitest';
import { Timeline } from '../../durability/timeline.ts';
import { valueSize } from '../../etcd/store.ts';
import type { Process } from '../../linux/processes/process.ts';
import { NodeRecords } from './node-records.ts';
import { SavedMemory } from './saved-memory.ts';

/** A program that keeps a list, in the container `box`. */
function startProgram(saved: SavedMemory, name = 'list/1') {
  let exit = (_code: number): void => {};
  const process = { ended: false, exited: new Promise<number>((resolve) => (exit = resolve)) };
  const list: string[] = [];
  const memory = saved.of('box').open<string[], string>(process as Process, name, () => list);
  list.push(...(memory.earlier?.state ?? []), ...(memory.earlier?.changes ?? []));
  return {
    list,
    add(item: string): void {
      list.push(item);
      memory.saveChange(item);
    },
    async end(): Promise<void> {
      process.ended = true;
      exit(0);
      await process.exited;
    },
  };
}

function openNode(timeline: Timeline, running = ['box']): SavedMemory {
  timeline.saveFiles();
  const saved = new SavedMemory(new NodeRecords(timeline, 'node'));
  saved.resume(new Set(running));
  return saved;
}

function keys(timeline: Timeline): string[] {
  timeline.saveFiles();
  return [...timeline.imageAt().items.keys()];
}

it('gives each program what it held at that moment, also after further changes', () => {
  const timeline = new Timeline({ startAt: 0 });
  const saved = openNode(timeline);
  const first = startProgram(saved);
  for (const item of ['größe', '\ud800']) first.add(item);
  startProgram(saved, 'other').add('not mine');
  const second = startProgram(openNode(timeline));
  const moment = timeline.last.seq;
  second.add('later');
  expect(startProgram(openNode(timeline)).list).toEqual(['größe', '\ud800', 'later']);
  timeline.goBackTo(moment);
  expect(startProgram(openNode(timeline)).list).toEqual(['größe', '\ud800']);
});

it('stores little for each of 10,000 writes to one list, even with an entry after each', () => {
  const timeline = new Timeline({ startAt: 0 });
  const program = startProgram(openNode(timeline));
  for (let number = 0; number < 10_000; number++) {
    program.add(`item-${number}`);
    timeline.saveFiles();
  }
  expect(startProgram(openNode(timeline)).list).toEqual(program.list);
  expect(keys(timeline).length).toBeLessThan(1_000);
  const sizes = timeline.entries.flatMap(({ steps }) => steps.map(([, item]) => valueSize(item?.value)));
  expect(sizes.reduce((sum, size) => sum + size) / 10_000).toBeLessThan(400);
});

it('applies no change twice when the whole state is stored again within one entry', () => {
  const timeline = new Timeline({ startAt: 0 });
  const program = startProgram(openNode(timeline));
  for (let number = 0; number < 3_000; number++) program.add(`item-${number}`);
  expect(startProgram(openNode(timeline)).list).toEqual(program.list);
});

it('forgets the memory of a process that has ended', async () => {
  const timeline = new Timeline({ startAt: 0 });
  const saved = openNode(timeline);
  const program = startProgram(saved);
  program.add('one');
  timeline.saveFiles();
  await program.end();
  program.add('too late');
  expect([keys(timeline), startProgram(saved).list]).toEqual([[], []]);
});

it('forgets the memory of a container that no longer runs', () => {
  const timeline = new Timeline({ startAt: 0 });
  startProgram(openNode(timeline)).add('one');
  openNode(timeline, []);
  expect(keys(timeline)).toEqual([]);
});

it("keeps a second process of the same name from the first one's memory", async () => {
  const timeline = new Timeline({ startAt: 0 });
  const saved = openNode(timeline);
  startProgram(saved).add('one');
  const second = startProgram(saved);
  second.add('two');
  await second.end();
  expect(startProgram(openNode(timeline)).list).toEqual(['one']);
});

it('stops at a page that a damaged log has lost, and goes on from there', () => {
  const timeline = new Timeline({ startAt: 0 });
  const program = startProgram(openNode(timeline));
  for (const item of ['one', 'two', 'lost', 'four']) {
    program.add(item);
    timeline.saveFiles();
  }
  timeline.delete(keys(timeline)[2]!);
  startProgram(openNode(timeline)).add('five');
  expect(startProgram(openNode(timeline)).list).toEqual(['one', 'two', 'five']);
});
