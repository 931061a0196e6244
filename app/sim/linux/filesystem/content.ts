import { limit, limitMessage } from '../../../base/limits/index.ts';
import { FileError } from './errors.ts';
import { billSteps } from '../processes/step-budget.ts';

const ZERO = new Uint8Array(1 << 20);
const SMALL_CHUNK = 8_192;

/** Bytes that are all zero cost nothing however many they are: they are views of one block. */
export function* zeros(length: number): Generator<Uint8Array> {
  for (let left = length; left > 0; left -= ZERO.length) yield left >= ZERO.length ? ZERO : ZERO.subarray(0, left);
}

export function isZeros(bytes: Uint8Array): boolean {
  return bytes.buffer === ZERO.buffer;
}

/** Bytes, or how to make them once somebody looks: a Pod's token, and most of what a kubelet puts into files, is never read. */
export type Bytes = Uint8Array | (() => Uint8Array);

export function bytesOf(bytes: Bytes): Uint8Array {
  return typeof bytes === 'function' ? bytes() : bytes;
}

/**
 * A file's bytes as a rope of chunks, so that appending is cheap and a large file of zeros (dd from /dev/zero, a leaking
 * cache) takes no memory of ours. Chunks are never changed, only replaced.
 */
export class Content {
  #chunks: Uint8Array[] = [];
  #size = 0;
  /** Bytes that take memory: all but the shared zeros. */
  storedBytes = 0;
  #late: (() => Uint8Array) | undefined;

  constructor(bytes?: Bytes) {
    if (typeof bytes === 'function') this.#late = bytes;
    else if (bytes && bytes.length > 0) this.append(bytes);
  }

  get size(): number {
    this.#make();
    return this.#size;
  }

  #make(): void {
    const late = this.#late;
    this.#late = undefined;
    if (late) this.append(late());
  }

  append(bytes: Uint8Array): void {
    this.#make();
    if (bytes.length === 0) return;
    // Most files are one chunk, and a list that is pushed to is made for seventeen.
    if (this.#chunks.length === 0) this.#chunks = [bytes];
    else this.#appendMerging(bytes);
    if (!isZeros(bytes)) this.storedBytes += bytes.length;
    this.#size += bytes.length;
  }

  /** Small writes are merged: a chunk for each would take far more memory than its bytes. */
  #appendMerging(bytes: Uint8Array): void {
    const last = this.#chunks.pop()!;
    const length = last.length + bytes.length;
    if (isZeros(last) && isZeros(bytes)) this.#chunks.push(...zeros(length));
    else if (length > SMALL_CHUNK) this.#chunks.push(last, bytes);
    else {
      const merged = new Uint8Array(length);
      merged.set(last);
      merged.set(bytes, last.length);
      this.#chunks.push(merged);
      for (const part of [last, bytes]) if (isZeros(part)) this.storedBytes += part.length;
    }
  }

  chunks(): readonly Uint8Array[] {
    this.#make();
    return this.#chunks;
  }

  /** Views of the bytes in a range. It searches from the end, where most writes are. */
  slice(from: number, to: number): Uint8Array[] {
    const parts: Uint8Array[] = [];
    let end = this.size;
    for (let index = this.#chunks.length - 1; end > from; index--) {
      const chunk = this.#chunks[index]!;
      const start = end - chunk.length;
      if (start < to) parts.push(chunk.subarray(Math.max(0, from - start), to - start));
      end = start;
    }
    return parts.reverse();
  }

  bytes(): Uint8Array {
    this.#make();
    if (this.#size > limit('container-files')) throw new FileError('EFBIG', limitMessage('container-files'));
    billSteps(this.#size / 16);
    if (this.#chunks.length > 1 && this.#size < 1 << 22 && this.storedBytes === this.#size)
      this.#chunks = [this.#joined()];
    return this.#chunks.length === 1 ? this.#chunks[0]! : this.#joined();
  }

  truncate(size: number): void {
    if (size >= this.size) {
      for (const chunk of zeros(size - this.#size)) this.append(chunk);
      return;
    }
    const kept: Uint8Array[] = [];
    let left = size;
    for (const chunk of this.#chunks) {
      if (left <= 0) break;
      kept.push(chunk.subarray(0, left));
      left -= chunk.length;
    }
    this.#chunks = kept;
    this.storedBytes = kept.reduce((sum, chunk) => sum + (isZeros(chunk) ? 0 : chunk.length), 0);
    billSteps(kept.length * 10);
    this.#size = size;
  }

  /** Puts bytes at a position; what lies between the end and it becomes zero. */
  writeAt(position: number, bytes: Uint8Array): void {
    if (position > this.size) this.truncate(position);
    if (position === this.#size) return this.append(bytes);
    const tail = [...this.#from(position + bytes.length)];
    this.truncate(position);
    this.append(bytes);
    for (const chunk of tail) this.append(chunk);
  }

  *#from(position: number): Generator<Uint8Array> {
    let at = 0;
    for (const chunk of this.#chunks) {
      if (at + chunk.length > position) yield chunk.subarray(Math.max(0, position - at));
      at += chunk.length;
    }
  }

  #joined(): Uint8Array {
    const joined = new Uint8Array(this.#size);
    let at = 0;
    for (const chunk of this.#chunks) {
      joined.set(chunk, at);
      at += chunk.length;
    }
    return joined;
  }
}
