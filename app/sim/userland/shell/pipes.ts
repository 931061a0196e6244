// What carries bytes between the commands of a script. What is under way in it is stored with the script's position.
import type { Output } from '../../linux/processes/process.ts';
import { BytePipe } from '../../machinery/streams.ts';

/** A program that has read more than this without printing does not get it again. */
const MOST_KEPT_BYTES = 1 << 20;

/** Bytes as a text with one character for each, which JSON can hold. */
export const bytesAsText = (chunks: readonly Uint8Array[]): string => Buffer.concat(chunks).toString('latin1');
export const textAsBytes = (text: string): Uint8Array => Buffer.from(text, 'latin1');

export class ShellPipe extends BytePipe {
  #isKeeping: (() => boolean) | undefined;
  #kept: Uint8Array[] = [];
  #keptBytes = 0;
  /** Until the next write, what is left is an end of this text, so a slow reader does not make it be stored again. */
  #stored: string | undefined;
  #whenAbandoned: Promise<void> | undefined;
  #tellAbandoned: (() => void) | undefined;

  /** A pipe that holds these bytes and nothing more. */
  static filled(bytes: Uint8Array): ShellPipe {
    const pipe = new ShellPipe();
    pipe.write(bytes);
    pipe.end();
    return pipe;
  }

  /** What a reader must find after reopening: the end of `text`, from `offset`. */
  get content(): { readonly text: string; readonly offset: number } {
    if (!this.#isKeeping?.()) this.keepReadWhile(undefined);
    const length = this.#keptBytes + this.unreadBytes;
    if (this.#stored === undefined || this.#stored.length < length || length === 0)
      this.#stored = bytesAsText([...this.#kept, ...this.unreadChunks]);
    return { text: this.#stored, offset: this.#stored.length - length };
  }

  get whenAbandoned(): Promise<void> {
    if (this.isAbandoned) return Promise.resolve();
    return (this.#whenAbandoned ??= new Promise((resolve) => (this.#tellAbandoned = resolve)));
  }

  keepReadWhile(isNeeded: (() => boolean) | undefined): void {
    this.#isKeeping = isNeeded;
    this.#kept = [];
    this.#keptBytes = 0;
  }

  override write(chunk: Uint8Array): boolean {
    this.#stored = undefined;
    return super.write(chunk);
  }

  override unread(chunk: Uint8Array): void {
    const last = this.#kept.pop();
    if (last) {
      this.#kept.push(last.subarray(0, last.length - chunk.length));
      this.#keptBytes -= chunk.length;
    }
    super.unread(chunk);
  }

  override abandon(): void {
    this.keepReadWhile(undefined);
    super.abandon();
    this.#tellAbandoned?.();
  }

  protected override didRead(chunk: Uint8Array): void {
    if (!this.#isKeeping) return;
    this.#kept.push(chunk);
    this.#keptBytes += chunk.length;
    if (this.#keptBytes > MOST_KEPT_BYTES || !this.#isKeeping()) this.keepReadWhile(undefined);
  }
}

/** What the script of a `$(…)` has printed. */
export class Captured implements Output {
  readonly chunks: Uint8Array[] = [];
  isOpen = true;
  /** May throw, when the chunk does not fit in the shell's memory. */
  willKeep: ((chunk: Uint8Array) => void) | undefined;

  write(chunk: Uint8Array): boolean {
    if (!this.isOpen) return false;
    this.willKeep?.(chunk);
    this.chunks.push(chunk);
    return true;
  }

  end(): void {
    this.isOpen = false;
  }
}
