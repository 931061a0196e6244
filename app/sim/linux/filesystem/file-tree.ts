import type { Clock } from '../../../base/clock/index.ts';
import { DirectoryNode, FileNode, LinkNode, type Attributes, type Inode } from './inode.ts';
import type { Image } from '../../images/image.ts';
import type { Disk } from './disk.ts';
import { FileError } from './errors.ts';
import { limit, limitMessage } from '../../../base/limits/index.ts';

/** Memory charged for a file or directory, however small. */
const INODE_BYTES = 8_192;
/** For a tree on no disk. Even zeros take a chunk for each mebibyte. */
const MAX_GROWTH = 2 ** 41;

export type TreeKind = 'overlay' | 'ext4' | 'tmpfs' | 'proc' | 'sysfs' | 'cgroup2' | 'devpts' | 'mqueue';

export interface TreeOptions {
  readonly kind: TreeKind;
  /** What mount(8) shows as the source. */
  readonly device?: string;
  readonly clock: Pick<Clock, 'now'>;
  /** Bytes that fit; absent: as many as the disk below. */
  readonly limit?: number;
  /** What it lies on, and takes room of. */
  readonly disk?: Disk;
  readonly lower?: DirectoryNode;
  /** Whose programs it holds, when it is the root of a machine. */
  readonly image?: Image;
  readonly mode?: number;
}

/** Is told of each change to a tree. */
export interface TreeObserver {
  /** Its attributes have changed, and perhaps a range of its bytes. */
  nodeChanged(node: Inode, bytes?: readonly [from: number, to: number]): void;
  /** The name leads to another inode, or to none. */
  entryChanged(directory: DirectoryNode, name: string): void;
}

/** One file system: a root, what it holds in bytes, and how much it may hold. */
export class FileTree {
  readonly kind: TreeKind;
  readonly device: string;
  readonly root: DirectoryNode;
  readonly image: Image | undefined;
  limit: number | undefined;
  observer: TreeObserver | undefined;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #disk: Disk | undefined;
  #used = 0;
  #storedBytes = 0;
  #inodes = 0;
  #version = 0;
  /** While something is made that should have been there since then. */
  #since: number | undefined;

  constructor(options: TreeOptions) {
    this.kind = options.kind;
    this.device = options.device ?? (options.kind === 'ext4' ? '/dev/sda1' : options.kind);
    this.#clock = options.clock;
    this.limit = options.limit;
    this.image = options.image;
    this.#disk = options.disk;
    const attributes = options.lower ?? { mode: options.mode ?? 0o755, uid: 0, gid: 0, mtime: options.clock.now() };
    this.root = new DirectoryNode(this, attributes, options.lower);
  }

  get used(): number {
    return this.#used;
  }

  now(): number {
    return this.#since ?? this.#clock.now();
  }

  /** Makes what should have been there since some time, which is no change. */
  asOf(since: number, make: () => void): void {
    const { mtime } = this.root;
    const version = this.#version;
    this.#since = since;
    try {
      make();
    } finally {
      this.#since = undefined;
      this.#version = version;
      this.root.mtime = Math.max(this.root.mtime, mtime);
    }
  }

  /** Makes what every start makes again, so that it need not be saved. */
  unobserved<T>(make: () => T): T {
    const { observer } = this;
    this.observer = undefined;
    try {
      return make();
    } finally {
      this.observer = observer;
    }
  }

  /** Counts changes. */
  get version(): number {
    return this.#version;
  }

  /** Something in it changed; says when. */
  changed(node: Inode = this.root, bytes?: readonly [from: number, to: number]): number {
    this.#version++;
    this.observer?.nodeChanged(node, bytes);
    return this.now();
  }

  /** Counts bytes that come or go. Throws ENOSPC when they do not fit. */
  account(bytes: number): void {
    if (bytes > 0 && this.limit !== undefined && this.#used + bytes > this.limit) throw new FileError('ENOSPC');
    this.#disk?.grow(bytes);
    if (bytes > MAX_GROWTH) throw new FileError('EFBIG', 'files over 2 TiB are not simulated');
    this.#used += bytes;
  }

  /** Files, directories and links that are in it. */
  get inodes(): number {
    return this.#inodes;
  }

  /** Counts inodes that come or go. Throws ENOSPC when the disk has none left. */
  accountInodes(count: number): void {
    this.#disk?.addInodes(count);
    this.#inodes += count;
    this.accountStored(count * INODE_BYTES);
  }

  /** Counts what takes the simulator's own memory. Never refuses, so that saved files always open. */
  accountStored(bytes: number): void {
    this.#storedBytes += bytes;
    if (this.#disk) this.#disk.storedBytes += bytes;
  }

  /** Throws ENOSPC when a program may not store this much more. */
  checkRoom(bytes = INODE_BYTES): void {
    if (this.#storedBytes + bytes > limit('container-files'))
      throw new FileError('ENOSPC', limitMessage('container-files'));
    if ((this.#disk?.storedBytes ?? 0) + bytes > limit('node-files'))
      throw new FileError('ENOSPC', limitMessage('node-files'));
  }

  /** All of it is thrown away: the disk has its room back. */
  release(): void {
    this.accountStored(-this.#storedBytes);
    this.#disk?.grow(-this.#used);
    this.#disk?.addInodes(-this.#inodes);
  }

  /** How many bytes still fit. */
  get left(): number {
    return this.limit === undefined ? Infinity : this.limit - this.#used;
  }

  /** The directory at a path of this tree, made with its parents where missing. */
  directory(path: string, attributes: Partial<Attributes> = {}): DirectoryNode {
    let current = this.root;
    let at = '';
    for (const part of path.split('/').filter(Boolean)) {
      let next = current.get(part);
      if (next instanceof LinkNode)
        next = this.directory(next.target.startsWith('/') ? next.target : `${at}/${next.target}`);
      at = `${at}/${part}`;
      if (!next) {
        next = new DirectoryNode(this, this.#attributes(0o755, attributes));
        current.set(part, next);
      }
      if (!(next instanceof DirectoryNode)) throw new FileError('ENOTDIR');
      current = next;
    }
    return current;
  }

  /** Puts a file at a path of this tree. */
  file(path: string, content: string | Uint8Array, attributes: Partial<Attributes> = {}): FileNode {
    const parts = path.split('/').filter(Boolean);
    const name = parts.pop()!;
    const isText = typeof content === 'string';
    const node = new FileNode(
      this,
      this.#attributes(0o644, attributes),
      isText ? () => new TextEncoder().encode(content) : content,
    );
    this.account(isText ? Buffer.byteLength(content) : content.length);
    this.directory(parts.join('/')).set(name, node);
    return node;
  }

  link(path: string, target: string): void {
    const parts = path.split('/').filter(Boolean);
    const name = parts.pop()!;
    this.directory(parts.join('/')).set(name, new LinkNode(this, this.#attributes(0o777, {}), target));
  }

  #attributes(mode: number, given: Partial<Attributes>): Attributes {
    return { mode, uid: 0, gid: 0, mtime: this.now(), ...given };
  }
}
