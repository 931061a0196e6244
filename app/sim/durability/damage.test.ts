import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { RealClock } from '../../base/clock/index.ts';
import { setLimits } from '../../base/limits/index.ts';
import { MemoryStore } from '../etcd/memory-store.ts';
import { openDataFolder, type DataFolder } from './data-folder.ts';
import { FORMAT, encodeBegin } from './frames.ts';
import { emptyImage, etcdContent, StoredBytes } from './image.ts';
import { SnapshotShelf } from './snapshot-shelf.ts';
import { Timeline } from './timeline.ts';

const NAMES = ['one', 'two', 'three'];
const LABEL = { name: 'kept', savedAt: 0, automatic: false };
let root: string;
let folder: string;
let log: string;
/** The size of the log after each write. */
let sizes: number[];

const open = (at = folder): DataFolder => openDataFolder(at, { clock: new RealClock(), startAt: 0 });

beforeEach(async () => {
  root = mkdtempSync(path.join(tmpdir(), 'orrery-damage-'));
  folder = path.join(root, 'log');
  log = path.join(folder, '00000001.log');
  sizes = [];
  const data = open();
  const store = new MemoryStore((batch) => {
    data.timeline.record(batch);
    return [];
  });
  for (const name of NAMES) {
    const value = new StoredBytes(Buffer.from(`=${name}`));
    store.txn({ compare: [], success: [{ type: 'put', key: `/registry/configmaps/${name}`, value }] }, []);
    await data.writer.whenSafe();
    sizes.push(statSync(log).size);
  }
  await data.close();
});
afterEach(() => rmSync(root, { recursive: true }));

async function reopen(at = folder): Promise<{ names: string[]; notes: string }> {
  const data = open(at);
  await data.close();
  const names = etcdContent(data.timeline.imageAt()).items.map(({ value }) =>
    Buffer.from(value.encode()).toString().slice(1),
  );
  return { names, notes: data.notes.join(' ') };
}

function damage(file: string, text: string): void {
  const bytes = readFileSync(file);
  bytes[bytes.indexOf(text)]! ^= 0x40;
  writeFileSync(file, bytes);
}

function newerFormat(): Buffer {
  const frame = encodeBegin(emptyImage(0), false, LABEL);
  frame.write(`"format":${FORMAT + 1}`, frame.indexOf(`"format":${FORMAT}`));
  frame.writeUInt32LE(crc32(frame.subarray(16)), 8);
  frame.writeUInt32LE(crc32(frame.subarray(0, 12)), 12);
  return frame;
}

it.each(NAMES)('loses only the damaged frame, names it once and keeps a copy: %s', async (name) => {
  damage(log, `=${name}`);
  const { names, notes } = await reopen();
  expect(names).toEqual(NAMES.filter((other) => other !== name));
  expect(notes).toContain(`configmaps/${name}`);
  expect(readFileSync(path.join(folder, 'damaged/00000001.log'))).toEqual(readFileSync(log));
  expect(await reopen()).toEqual({ names, notes: '' });
});

it('reports a log that was truncated exactly between two frames', async () => {
  truncateSync(log, sizes[0]);
  expect((await reopen()).notes).toContain('Revisions 3 to 4 had been saved and are lost');
  expect(await reopen()).toEqual({ names: ['one'], notes: '' });
});

it('reports a truncated log that has no position file', async () => {
  rmSync(path.join(folder, 'position'));
  truncateSync(log, sizes[2]! - 2);
  expect((await reopen()).notes).toMatch(/truncated.*configmaps\/three/);
});

it('reports a missing log', async () => {
  rmSync(log);
  expect((await reopen()).notes).toContain('Nothing was readable');
});

it('does not call an unconfirmed write a loss', async () => {
  appendFileSync(log, Buffer.alloc(4_096));
  expect(await reopen()).toEqual({ names: NAMES, notes: '' });
});

it.each(['00000001.log', '00000002.log'])('takes the state from the other segment when %s is damaged', async (name) => {
  const data = open();
  data.writer.startFrom(data.timeline.imageAt(), true);
  await data.close();
  damage(path.join(folder, name), '=two');
  expect((await reopen()).names).toEqual(NAMES);
});

it('leaves the data of a newer version untouched', () => {
  writeFileSync(path.join(folder, '00000002.log'), newerFormat());
  const contents = (): Buffer[] => readdirSync(folder).map((name) => readFileSync(path.join(folder, name)));
  const before = contents();
  expect(open).toThrow('newer version');
  expect(contents()).toEqual(before);
});

it('never overwrites a snapshot that it cannot read', async () => {
  writeFileSync(path.join(root, '1.orrery'), newerFormat());
  writeFileSync(path.join(root, '2.orrery'), 'damaged');
  const shelf = new SnapshotShelf(root);
  expect(shelf.unreadable).toHaveLength(2);
  expect((await shelf.save(emptyImage(0), LABEL)).id).toBe('3');
});

it('reports a failure to save that has no error code', async () => {
  const data = open();
  data.timeline.put('/sim/unwritable', { value: 1n });
  await expect(data.writer.whenSafe()).rejects.toThrow('BigInt');
  expect(data.writer.trouble).toBeInstanceOf(TypeError);
  await data.close();
});

it('bounds history and snapshots by size', async () => {
  onTestFinished(setLimits({ history: 10_000, snapshots: 1_500 }));
  const timeline = new Timeline({ startAt: 0 });
  for (let count = 0; count < 100; count++) timeline.put('/sim/file', { bytes: new Uint8Array(1_000) });
  expect(timeline.entries).toHaveLength(9);
  const shelf = new SnapshotShelf();
  await shelf.save(timeline.imageAt(), LABEL);
  await expect(shelf.save(timeline.imageAt(), LABEL)).rejects.toThrow('ORRERY_LIMITS=snapshots');
});

it('fuzz: any damage opens, invents nothing and loses nothing silently', async () => {
  const whole = readFileSync(log);
  const edit = fc.tuple(fc.nat(whole.length), fc.nat(60), fc.uint8Array({ maxLength: 20 }));
  const property = fc.property(fc.array(edit, { minLength: 1, maxLength: 3 }), async (edits) => {
    const copy = mkdtempSync(path.join(root, 'copy-'));
    cpSync(folder, copy, { recursive: true });
    const bytes = [...whole];
    for (const [at, removed, inserted] of edits) bytes.splice(at, removed, ...inserted);
    writeFileSync(path.join(copy, '00000001.log'), Buffer.from(bytes));
    const { names, notes } = await reopen(copy);
    expect(NAMES).toEqual(expect.arrayContaining(names));
    if (notes === '') expect(names).toEqual(NAMES);
    expect(await reopen(copy)).toEqual({ names, notes: '' });
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});
