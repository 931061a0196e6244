import { BlockNode } from '../../linux/filesystem/block-device.ts';
import { isFifo, readFifo } from '../../linux/filesystem/fifo.ts';
import { DeviceNode, DirectoryNode, FileNode } from '../../linux/filesystem/inode.ts';
import { FileError, type OpenFile } from '../../linux/filesystem/filesystem.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import type { Input, Output } from '../../linux/processes/process.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { ShellPipe } from './pipes.ts';

export const EMPTY: Input = { read: async () => undefined, unread: () => {} };
export const NOWHERE: Output = { write: () => true, end: () => {} };

/** The paths by which the ends of named pipes were opened. */
export const fifoPaths = new WeakMap<Input | Output, string>();

/** One open descriptor of a process. */
export interface Descriptor {
  readonly input?: Input;
  readonly output?: Output;
  readonly tty?: boolean;
  /** For who must know that nobody writes any more. */
  close?(): void;
  /** Of `> >(script)`: resolves when the script has ended. */
  readonly finished?: Promise<unknown>;
}

/** Back to the descriptors of before; what was opened since is closed. */
export function restored(
  now: ReadonlyMap<number, Descriptor>,
  before: Map<number, Descriptor>,
): Map<number, Descriptor> {
  for (const descriptor of now.values())
    if (descriptor.close && ![...before.values()].includes(descriptor)) descriptor.close();
  return before;
}

/** Writes to a file; what happens to the file's place does not matter. */
export class FileOutput implements Output {
  readonly file: OpenFile;
  readonly path: string;

  constructor(file: OpenFile, path: string) {
    this.file = file;
    this.path = path;
  }

  write(chunk: Uint8Array): boolean {
    this.file.write(chunk);
    return true;
  }

  end(): void {}
}

/** Reads a file chunk by chunk, or a device without end. */
export class FileInput implements Input {
  readonly opened: FileNode | DeviceNode;
  readonly #node: FileNode | DeviceNode;
  readonly path: string;
  #position: number;
  #returned: Uint8Array[] = [];
  #kept: { readonly from: number; readonly isNeeded: () => boolean } | undefined;

  constructor(node: FileNode | DeviceNode, path: string, position = 0) {
    this.opened = node;
    this.#node = node instanceof BlockNode ? node.file : node;
    this.path = path;
    this.#position = position;
  }

  /** Where reading goes on after reopening. */
  get offset(): number {
    if (this.#node instanceof DeviceNode) return 0;
    if (this.#kept?.isNeeded()) return this.#kept.from;
    return this.#returned.reduce((position, chunk) => position - chunk.length, this.#position);
  }

  keepReadWhile(isNeeded: (() => boolean) | undefined): void {
    this.#kept = undefined;
    this.#kept = isNeeded && { from: this.offset, isNeeded };
  }

  unread(chunk: Uint8Array): void {
    this.#returned.unshift(chunk);
  }

  async read(): Promise<Uint8Array | undefined> {
    const returned = this.#returned.shift();
    if (returned) return returned;
    const node = this.#node;
    if (node instanceof DeviceNode) {
      if (node.endless) return node.endless(65_536);
      const bytes = this.#position === 0 ? node.read() : undefined;
      this.#position = 1;
      return bytes && bytes.length > 0 ? bytes : undefined;
    }
    if (this.#position >= node.size) return undefined;
    let at = 0;
    billSteps(node.content.chunks().length);
    for (const chunk of node.content.chunks()) {
      if (at + chunk.length > this.#position) {
        const part = chunk.subarray(this.#position - at, this.#position - at + 65_536);
        this.#position += part.length;
        return part;
      }
      at += chunk.length;
    }
    return undefined;
  }
}

export function openInput(files: FileSystem, path: string): Input {
  const node = files.open(path);
  if (node instanceof DirectoryNode) throw new FileError('EISDIR');
  if (node instanceof FileNode || node instanceof DeviceNode) return new FileInput(node, path);
  if (!isFifo(node)) return ShellPipe.filled(new Uint8Array());
  const input = readFifo(node);
  fifoPaths.set(input, path);
  return input;
}
