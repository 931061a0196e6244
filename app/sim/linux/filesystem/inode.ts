import type { Program } from '../processes/process.ts';
import { Content, type Bytes } from './content.ts';
import { FileError } from './errors.ts';
import type { FileTree } from './file-tree.ts';

export type NodeType = 'file' | 'directory' | 'link' | 'device' | 'socket' | 'pipe';

/** What every entry of a file system has. */
export interface Attributes {
  mode: number;
  uid: number;
  gid: number;
  mtime: number;
}

let nextInode = 100;

export abstract class Inode implements Attributes {
  abstract readonly type: NodeType;
  readonly tree: FileTree;
  readonly number = nextInode++;
  mode: number;
  uid: number;
  gid: number;
  mtime: number;
  links = 1;
  /** It takes an inode of its tree. */
  #isCounted = false;

  constructor(tree: FileTree, { mode, uid, gid, mtime }: Attributes) {
    this.tree = tree;
    this.mode = mode;
    this.uid = uid;
    this.gid = gid;
    this.mtime = mtime;
  }

  /** False for what the kernel or the runtime makes up. */
  get isSaved(): boolean {
    return true;
  }

  /** It is in its tree from now on, or no more. */
  count(isThere: boolean): void {
    if (this.#isCounted === isThere) return;
    this.tree.accountInodes(isThere ? 1 : -1);
    this.#isCounted = isThere;
  }
}

export class FileNode extends Inode {
  readonly type = 'file' as const;
  #content: Content;
  #storedBytes = 0;
  /** What runs when the file is executed; undefined for scripts and data. */
  readonly program: Program | undefined;
  /** All of its content was written from a login that the learner opened. Never stored. */
  isLearners = false;

  constructor(tree: FileTree, attributes: Attributes, content?: Bytes | Content, program?: Program) {
    super(tree, attributes);
    this.#content = content instanceof Content ? content : new Content(content);
    this.program = program;
    if (content instanceof Content) this.accountStored();
  }

  /** Tells the tree how much memory the file takes now. */
  accountStored(bytes = this.#content.storedBytes): void {
    this.tree.accountStored(bytes - this.#storedBytes);
    this.#storedBytes = bytes;
  }

  get size(): number {
    return this.#content.size;
  }

  get content(): Content {
    return this.#content;
  }

  bytes(): Uint8Array {
    return this.#content.bytes();
  }

  append(bytes: Uint8Array): void {
    this.tree.account(bytes.length);
    this.#content.append(bytes);
    this.accountStored();
    this.mtime = this.tree.changed(this, [this.size - bytes.length, this.size]);
  }

  writeAt(position: number, bytes: Uint8Array): void {
    this.tree.account(Math.max(0, position + bytes.length - this.size));
    const from = Math.min(position, this.size);
    this.#content.writeAt(position, bytes);
    this.accountStored();
    this.mtime = this.tree.changed(this, [from, position + bytes.length]);
  }

  truncate(size: number): void {
    this.tree.account(size - this.size);
    const from = Math.min(size, this.size);
    this.#content.truncate(size);
    this.accountStored();
    this.mtime = this.tree.changed(this, [from, Infinity]);
  }

  /** A copy for an upper layer. */
  copyTo(tree: FileTree): FileNode {
    const content = new Content();
    for (const chunk of this.#content.chunks()) content.append(chunk);
    tree.account(this.size);
    return new FileNode(tree, this, content, this.program);
  }
}

export class LinkNode extends Inode {
  readonly type = 'link' as const;
  readonly target: string;

  constructor(tree: FileTree, attributes: Attributes, target: string) {
    super(tree, attributes);
    this.target = target;
  }
}

/** What the kernel knows a device by. */
export interface DeviceNumber {
  readonly major: number;
  readonly minor: number;
  readonly isBlock?: true;
}

/** A file whose bytes are made when it is read, or that swallows what is written: /proc, /sys, /dev. */
export class DeviceNode extends Inode {
  readonly type: 'device' | 'file';
  readonly device: DeviceNumber | undefined;
  readonly read: () => Uint8Array;
  /** Chunks without end, as of /dev/zero. */
  readonly endless: ((length: number) => Uint8Array) | undefined;
  readonly write: ((bytes: Uint8Array) => void) | undefined;

  constructor(
    tree: FileTree,
    attributes: Attributes,
    options: {
      read?: () => string | Uint8Array;
      endless?: (length: number) => Uint8Array;
      write?: (bytes: Uint8Array) => void;
      device?: DeviceNumber;
    },
  ) {
    super(tree, attributes);
    this.type = options.device ? 'device' : 'file';
    this.device = options.device;
    this.read = () => {
      const made = options.read?.() ?? '';
      return typeof made === 'string' ? new TextEncoder().encode(made) : made;
    };
    this.endless = options.endless;
    this.write = options.write;
  }

  override get isSaved(): boolean {
    return false;
  }
}

/** A named end of a socket: it is there, nothing more. */
export class SocketNode extends Inode {
  readonly type: 'socket' | 'pipe';

  constructor(tree: FileTree, attributes: Attributes, type: 'socket' | 'pipe' = 'socket') {
    super(tree, attributes);
    this.type = type;
  }
}

/**
 * A directory; over a `lower` one it is an overlay: what is not here is seen there, what was removed is whited out, and what
 * is about to change is copied up. The lower one is shared by all containers of the image and never changed.
 */
export class DirectoryNode extends Inode {
  readonly type = 'directory' as const;
  // Most directories of a container never get any of these, and there are hundreds of thousands of them.
  #entries: Map<string, Inode> | undefined;
  lower: DirectoryNode | undefined;
  /** Where it was last put. It may have been removed from there. */
  parent: DirectoryNode | undefined;
  name = '';
  #whiteouts: Set<string> | undefined;
  #watchers: Set<() => void> | undefined;

  constructor(tree: FileTree, attributes: Attributes, lower?: DirectoryNode) {
    super(tree, attributes);
    this.lower = lower;
  }

  override get isSaved(): boolean {
    return this.lower?.isSaved ?? true;
  }

  get(name: string): Inode | undefined {
    const own = this.#entries?.get(name);
    if (own || !this.lower || this.#whiteouts?.has(name)) return own;
    const below = this.lower.get(name);
    if (!(below instanceof DirectoryNode)) return below;
    const upper = new DirectoryNode(this.tree, below, below);
    this.#put(name, upper);
    return upper;
  }

  /** The entry, owned by this layer, so that it may be changed. */
  getOwn(name: string): Inode | undefined {
    const found = this.get(name);
    if (!found || found.tree === this.tree) return found;
    const copy = copyOf(found, this.tree);
    if (!copy) return found;
    copy.count(true);
    this.#put(name, copy);
    this.tree.observer?.entryChanged(this, name);
    return copy;
  }

  /** What this layer itself has under a name. */
  ownEntry(name: string): Inode | undefined {
    return this.#entries?.get(name);
  }

  /** Copies up all that it shows of the lower layer, so that it can move to another path. models overlayfs without redirect_dir */
  withoutLower(): DirectoryNode {
    if (!this.lower) return this;
    for (const name of this.names()) {
      const entry = this.getOwn(name)!;
      this.#put(name, entry instanceof DirectoryNode ? entry.withoutLower() : entry);
      this.tree.observer?.entryChanged(this, name);
    }
    this.lower = undefined;
    this.#whiteouts = undefined;
    this.tree.changed(this);
    return this;
  }

  set(name: string, node: Inode): void {
    if (node.tree === this.tree) node.count(true);
    this.#put(name, node);
    this.#whiteouts?.delete(name);
    this.#changed(name);
  }

  delete(name: string): void {
    const node = this.get(name);
    if (!node) throw new FileError('ENOENT');
    if (node instanceof FileNode && node.tree === this.tree && --node.links === 0) {
      this.tree.account(-node.size);
      node.accountStored(0);
    }
    if (node.tree === this.tree && !(node instanceof FileNode && node.links > 0)) node.count(false);
    this.#entries?.delete(name);
    if (this.lower?.get(name)) (this.#whiteouts ??= new Set()).add(name);
    this.#changed(name);
  }

  /** With all that is below it. */
  override count(isThere: boolean): void {
    super.count(isThere);
    if (!isThere) for (const entry of this.#entries?.values() ?? []) entry.count(false);
  }

  /** Takes an entry out without counting its bytes as freed: a rename. */
  take(name: string): void {
    this.#entries?.delete(name);
    if (this.lower?.get(name)) (this.#whiteouts ??= new Set()).add(name);
    this.#changed(name);
  }

  names(): string[] {
    const own = [...(this.#entries?.keys() ?? [])];
    if (!this.lower) return own.sort();
    const below = this.lower.names().filter((name) => !this.#whiteouts?.has(name));
    return [...new Set([...below, ...own])].sort();
  }

  /** What is in this layer. */
  get ownEntries(): readonly (readonly [string, Inode])[] {
    return [...(this.#entries ?? [])];
  }

  /** What the lower layer has and this one not any more. */
  get gone(): readonly string[] {
    return [...(this.#whiteouts ?? [])];
  }

  get isEmpty(): boolean {
    return this.names().length === 0;
  }

  /** Calls back when an entry comes, goes or changes. models inotify */
  watch(callback: () => void): { dispose(): void } {
    (this.#watchers ??= new Set()).add(callback);
    return { dispose: () => void this.#watchers?.delete(callback) };
  }

  /** An entry's content changed. */
  touched(): void {
    for (const watcher of this.#watchers ?? []) watcher();
  }

  #put(name: string, node: Inode): void {
    (this.#entries ??= new Map<string, Inode>()).set(name, node);
    if (!(node instanceof DirectoryNode)) return;
    node.parent = this;
    node.name = name;
  }

  #changed(name: string): void {
    this.tree.observer?.entryChanged(this, name);
    this.mtime = this.tree.changed(this);
    this.touched();
  }
}

/** For an upper layer. Undefined: it is neither a file nor a link. */
function copyOf(node: Inode, tree: FileTree): Inode | undefined {
  if (node instanceof LinkNode) return new LinkNode(tree, node, node.target);
  return node instanceof FileNode ? node.copyTo(tree) : undefined;
}

/** A directory whose entries are made when they are looked at: /proc. */
export class VirtualDirectory extends DirectoryNode {
  readonly #list: () => readonly string[];
  readonly #find: (name: string) => Inode | undefined;

  constructor(
    tree: FileTree,
    attributes: Attributes,
    options: { list: () => readonly string[]; find: (name: string) => Inode | undefined },
  ) {
    super(tree, attributes);
    this.#list = options.list;
    this.#find = options.find;
  }

  override get isSaved(): boolean {
    return false;
  }

  override get(name: string): Inode | undefined {
    return this.#find(name);
  }

  override getOwn(name: string): Inode | undefined {
    return this.#find(name);
  }

  /** In /proc a name that is not there cannot be looked up, even to make it. */
  override set(): never {
    throw new FileError(this.tree.kind === 'proc' ? 'ENOENT' : 'EPERM');
  }

  override delete(): never {
    throw new FileError('EPERM');
  }

  override names(): string[] {
    return [...this.#list()];
  }
}
