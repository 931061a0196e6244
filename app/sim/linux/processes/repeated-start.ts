// Releases up to 0.16.0 stored no processes, so the command of a container that they saved starts once more. What it prints and
// writes before its first wait, it has printed and written before, and the file may have changed since.
import type { Clock } from '../../../base/clock/index.ts';
import type { OpenFile } from '../filesystem/filesystem.ts';
import type { Inode } from '../filesystem/inode.ts';
import type { Output, Process } from './process.ts';

export class RepeatedStart {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #at: number;
  /** The files that it had to create. It goes on writing to those. */
  readonly #created = new WeakSet<Inode>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
    this.#at = clock.now();
  }

  get #isNow(): boolean {
    return this.#clock.now() === this.#at;
  }

  muted(log: Output): Output {
    return { write: (chunk) => this.#isNow || log.write(chunk), end: () => log.end(), drained: () => log.drained?.() };
  }

  open({ world: { files } }: Process, path: string, how: OpenFile['how']): OpenFile {
    if (!this.#isNow) return files.openForWrite(path, how);
    const known = files.find(path);
    if (known?.type !== 'file' || this.#created.has(known)) {
      const file = files.openForWrite(path, how);
      this.#created.add(file.node);
      return file;
    }
    // A server whose output goes to this file keeps writing to it afterwards.
    const file = files.openForWrite(path, how === 'keep' ? how : 'append');
    const write = file.write.bind(file);
    file.write = (bytes) => (this.#isNow ? undefined : write(bytes));
    return file;
  }
}

/** Opens a file for a shell or a tool. During a repeated start, a file that exists stays as it is. */
export function openUnlessRepeated(process: Process, path: string, how: OpenFile['how']): OpenFile {
  const { files, repeatedStart } = process.world;
  return repeatedStart ? repeatedStart.open(process, path, how) : files.openForWrite(path, how);
}
