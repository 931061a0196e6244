import { Content, isZeros, zeros } from '../../linux/filesystem/content.ts';
import type { NodeRecords } from './node-records.ts';

export type ByteRange = readonly [from: number, to: number];

export interface PieceRecord {
  readonly bytes: Uint8Array;
}

/** What a file's own record says of its content. Whatever neither a piece nor the tail covers is zeros. */
export interface ContentRecord {
  readonly size?: number;
  /** The last bytes, while they are too few for a piece. */
  readonly tail?: Uint8Array;
}

/** A write into the middle of a file stores its pieces again, so 16 KiB or so. A file of 100 MiB has 6,400 keys. */
const PIECE_BYTES = 16 * 1024;
/** A key takes about this much memory, so short appends share one. An append stores at most this many old bytes again. */
const TAIL_BYTES = 512;

/** The bytes of one file in the timeline: pieces under the file's key, each named by its offset. */
export class SavedContent {
  readonly #records: NodeRecords;
  readonly #key: string;
  /** In order. */
  #pieces: ByteRange[] = [];
  #record: ContentRecord = {};

  constructor(records: NodeRecords, key: string) {
    this.#records = records;
    this.#key = key;
  }

  get record(): ContentRecord {
    return this.#record;
  }

  restore({ size = 0, tail }: ContentRecord, pieces: ReadonlyMap<number, PieceRecord> | undefined): Content {
    const content = new Content();
    const place = (offset: number, bytes: Uint8Array): void => {
      if (offset < content.size) content.truncate(offset);
      for (const chunk of zeros(offset - content.size)) content.append(chunk);
      content.append(bytes);
    };
    for (const [offset, { bytes }] of [...(pieces ?? [])].sort(([one], [other]) => one - other)) {
      place(offset, bytes);
      this.#pieces.push([offset, offset + bytes.length]);
    }
    place(size - (tail?.length ?? 0), tail ?? new Uint8Array());
    this.#record = { size, tail };
    return content;
  }

  /** Stores the changed ranges. The file's own record must be stored after it. */
  save(content: Content, changed: readonly ByteRange[]): void {
    if (changed.length === 0) return;
    const { size: oldSize = 0, tail: oldTail } = this.#record;
    const ranges = oldTail ? [...changed, [oldSize - oldTail.length, oldSize] as const] : changed;
    const { size } = content;
    let tail: Uint8Array | undefined;
    for (const [from, to] of merged(ranges.map((range) => this.#widened(range)))) {
      const first = this.#firstEndingAfter(from);
      const later = this.#pieces.splice(this.#firstEndingAfter(to));
      for (const [offset] of this.#pieces.splice(first)) this.#records.delete(`${this.#key}/${offset}`);
      for (const [offset, bytes] of piecesOf(content.slice(from, to), from)) {
        const end = offset + bytes.length;
        if (end === size && bytes.length < TAIL_BYTES) tail = bytes;
        else {
          this.#records.put(`${this.#key}/${offset}`, { bytes } satisfies PieceRecord);
          this.#pieces.push([offset, end]);
        }
      }
      for (const piece of later) this.#pieces.push(piece);
    }
    this.#record = size === 0 ? {} : { size, tail };
  }

  remove(): void {
    for (const [offset] of this.#pieces) this.#records.delete(`${this.#key}/${offset}`);
  }

  /** With the whole of each piece that it touches. */
  #widened([from, to]: ByteRange): ByteRange {
    const first = this.#pieces[this.#firstEndingAfter(from)];
    const last = this.#pieces[this.#firstEndingAfter(to)];
    return [Math.min(from, first?.[0] ?? from), last && last[0] < to ? last[1] : to];
  }

  /** It searches from the end, where most writes are. */
  #firstEndingAfter(offset: number): number {
    return this.#pieces.findLastIndex(([, end]) => end <= offset) + 1;
  }
}

function merged(ranges: ByteRange[]): ByteRange[] {
  const result: [number, number][] = [];
  for (const [from, to] of ranges.sort(([one], [other]) => one - other)) {
    const last = result.at(-1);
    if (last && from <= last[1]) last[1] = Math.max(last[1], to);
    else result.push([from, to]);
  }
  return result;
}

/** Leaves out the shared zeros. A piece within one chunk shares the file's memory. */
function* piecesOf(chunks: readonly Uint8Array[], start: number): Generator<readonly [number, Uint8Array]> {
  let offset = start;
  let parts: Uint8Array[] = [];
  let length = 0;
  const takePiece = (): readonly [number, Uint8Array] => {
    const { buffer, byteOffset } = parts.length === 1 ? parts[0]! : Buffer.concat(parts);
    // Not a Buffer, which JSON would first turn into a list of numbers.
    const piece = [offset, new Uint8Array(buffer, byteOffset, length)] as const;
    offset += length;
    parts = [];
    length = 0;
    return piece;
  };
  for (const chunk of chunks) {
    if (isZeros(chunk)) {
      if (length > 0) yield takePiece();
      offset += chunk.length;
      continue;
    }
    for (let rest = chunk; rest.length > 0;) {
      const part = rest.subarray(0, PIECE_BYTES - length);
      rest = rest.subarray(part.length);
      parts.push(part);
      length += part.length;
      if (length === PIECE_BYTES) yield takePiece();
    }
  }
  if (length > 0) yield takePiece();
}
