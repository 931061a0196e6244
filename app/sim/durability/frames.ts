import { bytesAtRest } from '../etcd/store.ts';
import { crc32 } from 'node:zlib';
import { StoredBytes, type CommandMark, type Entry, type Image, type Item, type Step } from './image.ts';

/**
 * How a log lies on disk: frames, each written whole by one write and flushed before the next one begins.
 *
 * ```
 *   magic "ORRY" │ length │ crc32 of payload │ crc32 of these 12 bytes │ payload
 *   payload:  length of head │ head (JSON: what, keys, counts, lengths) │ values, one after the other
 * ```
 * The header has a sum of its own, so that a length can be trusted: a frame that ends after the file was being written when
 * the power went; one that is whole and wrong is damage.
 */
const MAGIC = 0x4f525259;
const HEADER = 16;
const SECTOR = 512;

type ItemHead = readonly [key: string, create: number, mod: number, version: number, bytes: number, lease?: number];
type Head =
  | {
      readonly type: 'begin';
      readonly format: number;
      readonly seq: number;
      readonly at: number;
      readonly revision: number;
      readonly joins: boolean;
      readonly items: number;
      readonly label?: Label;
    }
  | { readonly type: 'items'; readonly items: readonly ItemHead[] }
  | {
      readonly type: 'entries';
      readonly entries: readonly (readonly [
        seq: number,
        at: number,
        revision: number,
        steps: readonly ItemHead[],
        mark: string | null,
        command?: CommandMark,
      ])[];
    };

/** Of a state that was kept by itself. */
export interface Label {
  readonly name: string;
  /** Real milliseconds since the epoch. */
  readonly savedAt: number;
  /** By the program: the present that somebody left. */
  readonly automatic: boolean;
}

/** All formats have the same frames. A higher one marks states that earlier versions would misread. */
export const FORMAT = 7;

export const isReadable = ({ format }: Begin): boolean => format >= 1 && format <= FORMAT;

/** What a segment says at its beginning: the state from which it goes on. */
export type Begin = Extract<Head, { type: 'begin' }>;

export type Frame =
  | Begin
  | { readonly type: 'items'; readonly items: readonly (readonly [string, Item])[] }
  | { readonly type: 'entries'; readonly entries: readonly Entry[] };

export class DamagedLogError extends Error {
  /** Of the first byte that is wrong. */
  readonly offset: number;
  constructor(offset: number, what: string) {
    super(what);
    this.name = 'DamagedLogError';
    this.offset = offset;
  }
}

export function encodeBegin({ seq, at, revision, items }: Image, joins: boolean, label?: Label): Buffer {
  return frame(
    { type: 'begin', format: FORMAT, seq, at, revision, joins, items: items.size, ...(label ? { label } : {}) },
    [],
  );
}

export function encodeItems(items: readonly (readonly [string, Item])[]): Buffer {
  const values: Uint8Array[] = [];
  return frame({ type: 'items', items: items.map((step) => headOf(step, values)) }, values);
}

export function encodeEntries(entries: readonly Entry[]): Buffer {
  const values: Uint8Array[] = [];
  return frame(
    {
      type: 'entries',
      entries: entries.map(({ seq, at, revision, steps, mark, command }) => {
        const head = [seq, at, revision, steps.map((step) => headOf(step, values)), mark ?? null] as const;
        return command ? [...head, command] : head;
      }),
    },
    values,
  );
}

function headOf([key, item]: Step, values: Uint8Array[]): ItemHead {
  if (!item) return [key, 0, 0, 0, -1];
  const bytes = bytesAtRest(item.value);
  values.push(bytes);
  const counts = [key, item.createRevision, item.modRevision, item.version, bytes.length] as const;
  return item.lease === undefined ? counts : [...counts, item.lease];
}

function frame(head: Head, values: readonly Uint8Array[]): Buffer {
  const text = Buffer.from(JSON.stringify(head));
  const length = 4 + text.length + values.reduce((sum, value) => sum + value.length, 0);
  const whole = Buffer.allocUnsafe(HEADER + length);
  whole.writeUInt32LE(text.length, HEADER);
  text.copy(whole, HEADER + 4);
  let at = HEADER + 4 + text.length;
  for (const value of values) {
    whole.set(value, at);
    at += value.length;
  }
  whole.writeUInt32LE(MAGIC, 0);
  whole.writeUInt32LE(length, 4);
  whole.writeUInt32LE(crc32(whole.subarray(HEADER)), 8);
  whole.writeUInt32LE(crc32(whole.subarray(0, 12)), 12);
  return whole;
}

/**
 * Reads all frames of a file. Returns where the last whole one ends; what stands behind it was being written when the process
 * or the machine stopped, and nobody was told of it. Throws {@link DamagedLogError} when whole frames follow, or a frame is
 * whole and its sum is wrong. models go.etcd.io/etcd/server/storage/wal: decoder, isTornEntry
 */
export function readFrames(file: Buffer, each: (frame: Frame) => void): number {
  let offset = 0;
  while (offset < file.length) {
    const header = headerAt(file, offset);
    if (!header) {
      // The beginning of a frame is written first: it is cut off, or never came to the disk, but it is never wrong.
      const isTorn =
        file.length - offset < HEADER || file.subarray(offset, offset + HEADER).every((byte) => byte === 0);
      if (!isTorn || nextFrame(file, offset + 1) < file.length)
        throw new DamagedLogError(offset, 'no frame begins where one should');
      return offset;
    }
    const end = offset + HEADER + header.length;
    if (end > file.length) return offset;
    const payload = file.subarray(offset + HEADER, end);
    if (crc32(payload) !== header.sum) {
      if (end === file.length && hasEmptySector(file, offset, end)) return offset;
      throw new DamagedLogError(offset, 'the sum of a frame is wrong');
    }
    each(decodeAt(payload, offset));
    offset = end;
  }
  return offset;
}

/** Like {@link readFrames}, but reports the bytes of a damaged frame and continues with the next intact one. */
export function salvageFrames(
  file: Buffer,
  each: (frame: Frame) => void,
  onDamage: (bytes: Buffer, offset: number) => void,
): number {
  for (let start = 0; ;) {
    try {
      return start + readFrames(file.subarray(start), each);
    } catch (error) {
      if (!(error instanceof DamagedLogError)) throw error;
      const offset = start + error.offset;
      const header = headerAt(file, offset);
      start = header ? offset + HEADER + header.length : nextFrame(file, offset + 1);
      onDamage(file.subarray(offset, start), offset);
    }
  }
}

function headerAt(file: Buffer, offset: number): { length: number; sum: number } | undefined {
  if (offset + HEADER > file.length || file.readUInt32LE(offset) !== MAGIC) return undefined;
  if (crc32(file.subarray(offset, offset + 12)) !== file.readUInt32LE(offset + 12)) return undefined;
  return { length: file.readUInt32LE(offset + 4), sum: file.readUInt32LE(offset + 8) };
}

/** The end of the file when no frame follows. */
function nextFrame(file: Buffer, from: number): number {
  const magic = Buffer.alloc(4);
  magic.writeUInt32LE(MAGIC);
  for (let at = file.indexOf(magic, from); at >= 0; at = file.indexOf(magic, at + 1)) if (headerAt(file, at)) return at;
  return file.length;
}

/** A part of the write never reached the disk: it reads as zeros. */
function hasEmptySector(file: Buffer, start: number, end: number): boolean {
  for (let at = Math.ceil(start / SECTOR) * SECTOR; at < end; at += SECTOR)
    if (file.subarray(at, Math.min(at + SECTOR, end)).every((byte) => byte === 0)) return true;
  return false;
}

function decodeAt(payload: Buffer, offset: number): Frame {
  try {
    return decode(payload);
  } catch {
    throw new DamagedLogError(offset, 'a frame cannot be decoded');
  }
}

function decode(payload: Buffer): Frame {
  const headLength = payload.readUInt32LE(0);
  const head = JSON.parse(payload.subarray(4, 4 + headLength).toString()) as Head;
  let at = 4 + headLength;
  const item = ([key, createRevision, modRevision, version, length, lease]: ItemHead): Step => {
    if (length < 0) return [key, undefined];
    const value = new StoredBytes(payload.subarray(at, (at += length)));
    return [key, { value, createRevision, modRevision, version, ...(lease === undefined ? {} : { lease }) }];
  };
  if (head.type === 'begin') return head;
  if (head.type === 'items')
    return { type: 'items', items: head.items.map((one) => item(one) as readonly [string, Item]) };
  return {
    type: 'entries',
    entries: head.entries.map(([seq, time, revision, steps, mark, command]) => ({
      seq,
      at: time,
      revision,
      steps: steps.map(item),
      ...(mark === null ? {} : { mark }),
      ...(command && { command }),
    })),
  };
}
