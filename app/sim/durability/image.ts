import type { StoreContent } from '../etcd/memory-store.ts';
import type { KeyValue, Revision, Value } from '../etcd/store.ts';
import { measure } from '../machinery/measure.ts';

/** What a key holds, with etcd's counts; all 0 for hardware, which is not in etcd. */
export type Item = Omit<KeyValue, 'key'>;

/** A key's new state; no item: it is gone. */
export type Step = readonly [key: string, item: Item | undefined];

/** What happened at once. */
export interface Entry {
  /** Counts entries from the start of the cluster. */
  readonly seq: number;
  /** Virtual milliseconds since the epoch. */
  readonly at: number;
  /** Of etcd, after it. */
  readonly revision: Revision;
  readonly steps: readonly Step[];
  /** What somebody did, where it was somebody. */
  readonly mark?: string;
  /** The learner's command during which these files changed. */
  readonly command?: CommandMark;
}

export interface CommandMark {
  /** The same in all entries of one command. */
  readonly id: number;
  /** `exec web: rm /data/old` */
  readonly text: string;
}

/** Everything that a cluster is made of, at one moment. */
export interface Image {
  readonly seq: number;
  readonly at: number;
  readonly revision: Revision;
  readonly items: ReadonlyMap<string, Item>;
}

export const HARDWARE = '/sim/';

/** Present from the recovery of a damaged log until the system objects have been recreated. */
export const RECOVERED = '/sim/recovered';

/** A cluster before its first moment. */
export function emptyImage(at: number): Image {
  return { seq: 0, at, revision: 1, items: new Map() };
}

/** The content of etcd's store. */
export function etcdContent({ revision, items }: Image): StoreContent {
  return { revision, items: [...items].flatMap(([key, item]) => (key.startsWith(HARDWARE) ? [] : [{ key, ...item }])) };
}

/** Bytes as they were read from a disk. */
export class StoredBytes implements Value {
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  encode(): Uint8Array {
    return this.#bytes;
  }
}

/** A record of the simulated hardware: JSON, in which each run of bytes is a place behind it. */
export class HardwareRecord implements Value {
  readonly record: object;
  #size: number | undefined;

  constructor(record: object) {
    this.record = record;
  }

  /** The bytes are not kept, or each file would be in memory twice. */
  encode(): Uint8Array {
    return encodeRecord(this.record);
  }

  get size(): number {
    return (this.#size ??= measure(this.record).size);
  }

  static of(value: Value): object {
    return value instanceof HardwareRecord ? value.record : decodeRecord(value.encode());
  }
}

export function hardwareItem(record: object): Item {
  return { value: new HardwareRecord(record), createRevision: 0, modRevision: 0, version: 0 };
}

const PLACE = '$bytes';

function encodeRecord(record: object): Buffer {
  const blobs: Uint8Array[] = [];
  let end = 0;
  const text = JSON.stringify(record, function (this: Record<string, unknown>, key: string, value: unknown): unknown {
    // A Buffer has become something else by now: the holder still has it.
    const original = this[key];
    if (!(original instanceof Uint8Array)) return value;
    blobs.push(original);
    end += original.length;
    return { [PLACE]: [end - original.length, end] };
  });
  const head = Buffer.from(text);
  const length = Buffer.alloc(4);
  length.writeUInt32LE(head.length);
  return Buffer.concat([length, head, ...blobs]);
}

function decodeRecord(bytes: Uint8Array): object {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const head = 4 + all.readUInt32LE(0);
  const text = all.subarray(4, head).toString();
  // A reviver makes parsing several times slower, and most records hold no bytes.
  if (!text.includes(PLACE)) return JSON.parse(text) as object;
  return JSON.parse(text, (_, value: unknown) => {
    const place = typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[PLACE] : undefined;
    if (!Array.isArray(place)) return value;
    const [from, to] = place as [number, number];
    return new Uint8Array(all.subarray(head + from, head + to));
  }) as object;
}
