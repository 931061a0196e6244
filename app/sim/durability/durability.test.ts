import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { open as openReal } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { MemoryStore } from '../etcd/memory-store.ts';
import type { Op } from '../etcd/store.ts';
import { openDataFolder, type DataFolder } from './data-folder.ts';
import { etcdContent, type Image } from './image.ts';
import { Timeline, type Past } from './timeline.ts';

let folder: string;
let opened: DataFolder[];
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'orrery-log-'));
  opened = [];
});
afterEach(async () => {
  for (const one of opened) await one.close();
  rmSync(folder, { recursive: true });
});

function open(segmentBytes?: number, openFile?: typeof openReal): DataFolder {
  const data = openDataFolder(folder, {
    clock: new RealClock(),
    startAt: 1_000,
    ...(segmentBytes ? { segmentBytes } : {}),
    ...(openFile ? { open: openFile } : {}),
  });
  opened.push(data);
  return data;
}
async function close(data: DataFolder): Promise<void> {
  opened.splice(opened.indexOf(data), 1);
  await data.close();
}
const put = (key: string, text: string): Op => ({ type: 'put', key, value: { encode: () => Buffer.from(text) } });
const contents = (image: Image): string[] =>
  [...image.items]
    .map(([key, { value, modRevision }]) => `${key}@${modRevision}=${Buffer.from(value.encode()).toString()}`)
    .sort();
const newest = (): string =>
  path.join(
    folder,
    readdirSync(folder)
      .filter((name) => name.endsWith('.log'))
      .sort()
      .at(-1)!,
  );

/** A store whose transactions go into the timeline. */
function storeOn(timeline: Timeline): MemoryStore {
  return new MemoryStore((batch) => (timeline.record(batch), batch.cause), etcdContent(timeline.imageAt()));
}

describe('a data folder', () => {
  it('holds any sequence of transactions through any sequence of stops, and every state on the way (property)', async () => {
    const operation = fc.record({
      key: fc.constantFrom('a', 'b', 'c', 'd'),
      text: fc.string({ maxLength: 40 }),
      remove: fc.boolean(),
    });
    await fc.assert(
      fc.property(
        fc.array(fc.array(operation, { minLength: 1, maxLength: 12 }), { minLength: 1, maxLength: 4 }),
        async (runs) => {
          rmSync(folder, { recursive: true });
          const seen = new Map<number, string[]>();
          for (const run of runs) {
            const data = open(600);
            const store = storeOn(data.timeline);
            for (const { key, text, remove } of run) {
              store.txn({ compare: [], success: [remove ? { type: 'delete', key } : put(key, text)] }, []);
              seen.set(data.timeline.last.seq, contents(data.timeline.imageAt()));
            }
            await data.writer.whenSafe();
            await close(data);
          }
          const { timeline } = open();
          expect(contents(timeline.imageAt())).toEqual(seen.get(timeline.last.seq) ?? []);
          for (const [seq, state] of seen)
            if (seq >= timeline.first.seq) expect(contents(timeline.imageAt(seq))).toEqual(state);
          await close(opened[0]!);
        },
      ),
      { numRuns: 40 },
    );
  });

  it('keeps the whole history through any sequence of rewinds, undoing and stops, in few segments (property)', async () => {
    const action = fc.tuple(fc.constantFrom('write', 'write', 'back', 'undo', 'flush', 'reopen'), fc.nat());
    const linesOf = ({ base, entries }: Past): unknown[] => [
      contents(base),
      entries.map(({ seq, mark }) => [seq, mark]),
    ];
    await fc.assert(
      fc.asyncProperty(fc.array(action, { minLength: 10, maxLength: 30 }), async (actions) => {
        rmSync(folder, { recursive: true });
        let data = open();
        let left: { image: Image; past: Past } | undefined;
        for (const [index, [kind, number]] of [...actions, ['reopen', 0] as const].entries()) {
          const { timeline } = data;
          const present = { image: timeline.imageAt(), past: timeline.past };
          if (kind === 'write') {
            const store = new MemoryStore(
              (batch) => (timeline.record(batch, `write ${index}`), []),
              etcdContent(present.image),
            );
            store.txn({ compare: [], success: [put('a', String(number))] }, []);
          } else if (kind === 'flush') await timeline.whenSafe();
          else if (kind === 'reopen') {
            await close(data);
            data = open();
            expect([linesOf(data.timeline.past), data.notes]).toEqual([linesOf(present.past), []]);
            expect(contents(data.timeline.imageAt())).toEqual(contents(present.image));
          } else {
            if (kind === 'undo' && left) timeline.startFrom(left.image, left.past);
            else timeline.goBackTo(Math.max(0, timeline.last.seq - (number % 3)));
            left = present;
          }
        }
        await close(data);
        expect(readdirSync(folder).filter((name) => name.includes('.log')).length).toBeLessThanOrEqual(4);
      }),
      { numRuns: 30, seed: 1 },
    );
  });

  it('keeps a segment for as long as the history reaches into it', async () => {
    const data = open(200);
    for (let number = 0; number < 30; number++) {
      data.timeline.put('/sim/x', { text: 'x'.repeat(300), number });
      await data.timeline.whenSafe();
    }
    await close(data);
    const again = open(200);
    expect(again.timeline.entries).toHaveLength(30);
    again.timeline.startFrom(again.timeline.imageAt());
    await close(again);
    expect(readdirSync(folder).filter((name) => name.endsWith('.log'))).toHaveLength(4);
  });

  it('goes on after a write that was cut off, and says so', async () => {
    const data = open();
    const store = storeOn(data.timeline);
    store.txn({ compare: [], success: [put('a', 'safe')] }, []);
    await data.writer.whenSafe();
    const { size } = statSync(newest());
    store.txn({ compare: [], success: [put('b', 'half')] }, []);
    await data.writer.whenSafe();
    await close(data);
    truncateSync(newest(), size + 20);
    const again = open();
    expect(etcdContent(again.timeline.imageAt()).items.map(({ key }) => key)).toEqual(['a']);
    expect(again.notes.join()).toContain('Revisions 3 to 3 had been saved and are lost');
  });

  it('loses nothing that was promised when its process is killed at any moment', async () => {
    for (let round = 0; round < 4; round++) {
      const child = spawn(
        process.execPath,
        ['--import', 'tsx', path.join(import.meta.dirname, 'crash-writer.ts'), folder],
        { stdio: ['ignore', 'pipe', 'inherit'] },
      );
      let said = '';
      await new Promise<void>((resolve) => {
        child.on('exit', () => resolve());
        child.stdout.on('data', (chunk: Buffer) => {
          if (said === '') setTimeout(() => child.kill('SIGKILL'), 10 + Math.random() * 120);
          said += chunk.toString();
        });
      });
      const safe = Math.max(...said.split('\n').slice(0, -1).map(Number));
      const data = open();
      expect(safe).toBeGreaterThan(0);
      expect(data.timeline.last.seq).toBeGreaterThanOrEqual(safe);
      // Each of the last fifty keys holds what was written last, and nothing is missing between.
      const numbers = [...data.timeline.list<{ number: number }>('/sim/')]
        .map(([, { number }]) => number)
        .sort((a, b) => a - b);
      const last = data.timeline.last.seq - 1;
      expect(numbers).toEqual(
        Array.from({ length: Math.min(50, last + 1) }, (_, index) => last - Math.min(50, last + 1) + 1 + index),
      );
      await close(data);
    }
  });

  it('says that the disk is full, and goes on by itself when it is not any more', async () => {
    let isFull = false;
    const disk: typeof openReal = async (...place) => {
      const file = await openReal(...place);
      const write = file.write.bind(file) as (...what: unknown[]) => Promise<{ bytesWritten: number; buffer: Buffer }>;
      // A full disk takes the first half.
      const full = async (bytes: Buffer, from: number, length: number, position: number): Promise<never> => {
        await write(bytes, from, length >> 1, position);
        throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
      };
      return Object.assign(file, {
        write: (...what: unknown[]) => (isFull ? full(...(what as Parameters<typeof full>)) : write(...what)),
      });
    };
    const data = open(undefined, disk);
    const store = storeOn(data.timeline);
    store.txn({ compare: [], success: [put('a', 'one')] }, []);
    await data.writer.whenSafe();
    isFull = true;
    store.txn({ compare: [], success: [put('a', 'two')] }, []);
    await expect(data.writer.whenSafe()).rejects.toThrow('no space left');
    expect(data.writer.trouble?.code).toBe('ENOSPC');
    await expect(data.writer.whenSafe()).rejects.toThrow('no space left');
    isFull = false;
    await vi.waitFor(() => expect(data.writer.trouble).toBeUndefined(), 5_000);
    await data.writer.whenSafe();
    await close(data);
    expect([contents(open().timeline.imageAt()), opened[0]!.notes]).toEqual([['a@3=two'], []]);
  });

  it('gives records of machines back with their bytes, whatever kind of array they are in', async () => {
    const data = open();
    data.timeline.put('/sim/x', {
      files: [Buffer.from('text'), new Uint8Array([0, 255])],
      size: 3,
      none: new Uint8Array(),
    });
    await close(data);
    expect([...open().timeline.list('/sim/')]).toEqual([
      [
        '/sim/x',
        { files: [new Uint8Array(Buffer.from('text')), new Uint8Array([0, 255])], size: 3, none: new Uint8Array() },
      ],
    ]);
  });

  it("is one process's own; a dead one holds nothing", async () => {
    open();
    expect(() => open()).toThrow(`Another Orrery (process ${process.pid}) is using the cluster in ${folder}.`);
    writeFileSync(path.join(folder, 'lock'), '{"pid":4194303,"began":"1 x"}');
    await close(opened[0]!);
    writeFileSync(path.join(folder, 'lock'), '{"pid":4194303,"began":"1 x"}');
    open();
  });
});

describe('Timeline', () => {
  it('saves the other disks when one fails, and is not safe until that one is saved too', async () => {
    const timeline = new Timeline({ startAt: 0 });
    let isBroken = true;
    for (const name of ['first', 'broken', 'last']) {
      const save = (): void => {
        if (name === 'broken' && isBroken) throw new Error('cannot be saved');
        timeline.put(`/sim/${name}`, {});
      };
      timeline.saveBeforeNextEntry({ kind: 'files', save });
    }
    storeOn(timeline).txn({ compare: [], success: [put('a', 'one')] }, []);
    const keys = (): string[] => [...timeline.imageAt().items.keys()];
    expect(keys()).toEqual(['/sim/first', '/sim/last', 'a']);
    await expect(timeline.whenSafe()).rejects.toThrow('cannot be saved');
    isBroken = false;
    await timeline.whenSafe();
    expect(keys()).toContain('/sim/broken');
  });

  it('goes back, forgets the future that it left, and comes back to a state that was kept', () => {
    let now = 0;
    const timeline = new Timeline({ startAt: now, remembered: 10 });
    timeline.now = () => now;
    const store = storeOn(timeline);
    for (now = 1; now <= 5; now++) store.txn({ compare: [], success: [put('a', `at ${now}`)] }, []);
    const [future, past] = [timeline.imageAt(), timeline.past];
    expect([timeline.atRevision(3), timeline.atTime(4), timeline.atRevision(9)]).toEqual([2, 4, undefined]);
    timeline.goBackTo(2);
    expect([contents(timeline.imageAt()), timeline.last]).toEqual([['a@3=at 2'], { seq: 2, at: 2, revision: 3 }]);
    timeline.put('/sim/x', { bytes: new Uint8Array([1, 2]) });
    expect([...timeline.list('/sim/')]).toEqual([['/sim/x', { bytes: new Uint8Array([1, 2]) }]]);
    expect(contents(timeline.imageAt(1))).toEqual(['a@2=at 1']);
    timeline.startFrom(future, past);
    expect([contents(timeline.imageAt()), contents(timeline.imageAt(4))]).toEqual([['a@6=at 5'], ['a@5=at 4']]);
    for (now = 6; now <= 40; now++) timeline.put('/sim/x', { now });
    expect(timeline.entries.length).toBeLessThanOrEqual(11);
    expect(() => timeline.imageAt(5)).toThrow('moment 5 is not in the history');
    expect(contents(timeline.imageAt(timeline.first.seq))).toContain('a@6=at 5');
  });
});
