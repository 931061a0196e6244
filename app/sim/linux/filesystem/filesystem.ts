import { FileError } from './errors.ts';
import type { FileTree } from './file-tree.ts';
import { BlockNode } from './block-device.ts';
import {
  DeviceNode,
  DirectoryNode,
  FileNode,
  LinkNode,
  SocketNode,
  type Attributes,
  type DeviceNumber,
  type Inode,
} from './inode.ts';
import { MountTable, movedTo, type MountPoint } from './mounts.ts';
import { baseOf, join, normalize } from './path.ts';
import { StepBudget } from '../processes/step-budget.ts';
import type { FileCall, Guard } from '../security/system-call.ts';
import { isZeros } from './content.ts';
import { isProcessRoot } from './through-directory.ts';

export { FileError } from './errors.ts';
export { baseOf, join, normalize, parentOf } from './path.ts';

/** Who looks at files. `override`: CAP_DAC_OVERRIDE and CAP_FOWNER; `chown`: CAP_CHOWN. */
export interface Credentials {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
  readonly override: boolean;
  readonly chown: boolean;
}

export const ROOT: Credentials = { uid: 0, gid: 0, groups: [], override: true, chown: true };

/** Where a path leads. `node` is absent when the last part does not exist. */
interface Located {
  readonly node: Inode | undefined;
  readonly parent: DirectoryNode;
  readonly name: string;
  /** Without symbolic links. */
  readonly path: string;
  readonly mount: MountPoint;
}

export interface Stat extends Attributes {
  readonly type: Inode['type'];
  readonly size: number;
  readonly inode: number;
  readonly links: number;
  readonly target?: string;
  readonly device?: DeviceNumber;
  readonly node: Inode;
}

/** @param path without symbolic links */
type ReadListener = (path: string, node: Inode) => void;

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const PATH_MAX = 4_096;
/** Trees are walked and saved recursively. */
const MAX_DEPTH = 64;
const READ = 4;
const WRITE = 2;
const EXECUTE = 1;

/**
 * What a container sees as its files, with the rights of its user.
 *
 * ```
 *   mounts            ── volumes, shared with other containers; /proc, /dev, /sys
 *   writable layer    ── what this container changed; removed files are whiteouts
 *   image layer       ── shared by all containers of the image, never changed
 * ```
 */
export class FileSystem {
  readonly credentials: Credentials;
  #umask = 0o022;
  /** Set on the view of one process: asked before each change and each open. */
  #guard: Guard | undefined;
  /** Set on the view of a container's app: told of each file and directory that is opened to be read. */
  #onRead: ReadListener | undefined;
  /** What such a view shares its umask with. */
  #origin: FileSystem | undefined;
  #walkBudget: StepBudget | undefined;
  readonly #tree: FileTree;
  readonly #mounts: MountTable;

  constructor(tree: FileTree, mounts: MountTable, credentials: Credentials = ROOT) {
    this.#tree = tree;
    this.#mounts = mounts;
    this.credentials = credentials;
  }

  static over(tree: FileTree, readOnlyRoot: boolean, credentials: Credentials = ROOT): FileSystem {
    return new FileSystem(tree, new MountTable({ path: '/', root: tree.root, readOnly: readOnlyRoot }), credentials);
  }

  get umask(): number {
    return (this.#origin ?? this).#umask;
  }

  set umask(mask: number) {
    (this.#origin ?? this).#umask = mask;
  }

  /** The same files with other rights. {@link ROOT} is the simulator's own look, which no guard sees. */
  as(credentials: Credentials): FileSystem {
    const view = new FileSystem(this.#tree, this.#mounts, credentials);
    if (credentials === ROOT) return view;
    view.#guard = this.#guard;
    view.#onRead = this.#onRead;
    return view;
  }

  /** The same files for a process that is confined or watched. An earlier guard is replaced. */
  guardedBy(guard: Guard): FileSystem {
    const view = new FileSystem(this.#tree, this.#mounts, this.credentials);
    view.#guard = guard;
    view.#onRead = this.#onRead;
    view.#origin = this.#origin ?? this;
    return view;
  }

  /** The same files, with a listener for what is read through this view. */
  watchedBy(onRead: ReadListener): FileSystem {
    const view = this.as(this.credentials);
    view.#onRead = onRead;
    view.#origin = this.#origin ?? this;
    return view;
  }

  /** The same files as seen from a directory of theirs that becomes the root, with what is mounted below it. */
  under(path: string): FileSystem {
    const { node, path: real } = this.#locate(path, true);
    if (!node) throw new FileError('ENOENT');
    if (!(node instanceof DirectoryNode)) throw new FileError('ENOTDIR');
    const mounts = new MountTable({ path: '/', root: node, readOnly: this.mountTable.holding(real).readOnly });
    for (const mount of this.mountTable.list())
      if (mount.path.startsWith(`${real}/`)) mounts.add(movedTo(mount.path.slice(real.length), mount));
    return new FileSystem(node.tree, mounts, this.credentials);
  }

  get mountTable(): MountTable {
    this.#mounts.complete();
    return this.#mounts;
  }

  /** Bytes that this container wrote outside of volumes. */
  get usedBytes(): number {
    return this.#tree.used;
  }

  mounts(): readonly MountPoint[] {
    return this.mountTable.list();
  }

  // ── looking ──

  readText(path: string): string {
    return decoder.decode(this.read(path));
  }

  read(path: string): Uint8Array {
    const node = this.#open(path, READ);
    if (node instanceof DirectoryNode) throw new FileError('EISDIR');
    if (node instanceof DeviceNode) return node.read();
    return node instanceof FileNode ? node.bytes() : new Uint8Array();
  }

  /** The inode behind a path, for those who read in pieces. */
  open(path: string): Inode {
    return this.#open(path, READ);
  }

  /** What a path leads to; undefined where there is nothing, or nothing that this user sees. */
  find(path: string): Inode | undefined {
    return this.#quiet(path);
  }

  exists(path: string): boolean {
    return this.#quiet(path) !== undefined;
  }

  isFile(path: string): boolean {
    const node = this.#quiet(path);
    return node !== undefined && node.type === 'file';
  }

  isDirectory(path: string): boolean {
    return this.#quiet(path) instanceof DirectoryNode;
  }

  /** Names in a directory, sorted. */
  list(path: string): string[] {
    const node = this.#open(path, READ);
    if (!(node instanceof DirectoryNode)) throw new FileError('ENOTDIR');
    const names = node.names();
    this.#walkBudget ??= new StepBudget('walking this many files at once');
    this.#walkBudget.spend((names.length + 1) * (300 + path.length * 12));
    return names;
  }

  stat(path: string): Stat {
    const { node } = this.#locate(path, true);
    if (!node) throw new FileError('ENOENT');
    return statOf(node);
  }

  lstat(path: string): Stat {
    const { node } = this.#locate(path, false);
    if (!node) throw new FileError('ENOENT');
    if (isProcessRoot(node) && path.endsWith('/root'))
      return statOf(new LinkNode(node.tree, { uid: node.uid, gid: node.gid, mtime: node.mtime, mode: 0o777 }, '/'));
    return statOf(node);
  }

  /** The path without symbolic links. */
  realPath(path: string): string {
    const located = this.#locate(path, true);
    if (!located.node) throw new FileError('ENOENT');
    return located.path;
  }

  readLink(path: string): string {
    const { node } = this.#locate(path, false);
    if (!node) throw new FileError('ENOENT');
    if (isProcessRoot(node)) return '/';
    if (!(node instanceof LinkNode)) throw new FileError('EINVAL');
    return node.target;
  }

  /** access(2): may this user read (4), write (2), execute (1)? */
  may(path: string, wanted: number): boolean {
    try {
      const { node, mount } = this.#locate(path, true);
      if (!node || ((wanted & WRITE) !== 0 && mount.readOnly && node.type !== 'device')) return false;
      return this.#allowed(node, wanted);
    } catch {
      return false;
    }
  }

  mountOf(path: string): MountPoint {
    return this.#mounts.holding(this.realPath(path));
  }

  // ── changing ──

  write(path: string, content: string | Uint8Array, append = false): void {
    const file = this.openForWrite(path, append ? 'append' : 'truncate');
    file.write(typeof content === 'string' ? encoder.encode(content) : content);
  }

  /** Opens a file to write; makes it when it is not there. `keep`: neither truncates nor appends. */
  openForWrite(path: string, how: 'truncate' | 'append' | 'keep', mode = 0o666): OpenFile {
    const located = this.#locate(path, true);
    if (located.node instanceof DirectoryNode || (path.endsWith('/') && !located.node)) throw new FileError('EISDIR');
    if (located.node instanceof DeviceNode) {
      if (!this.#allowed(located.node, WRITE)) throw new FileError('EACCES');
      this.#ask('open', located);
      return new OpenFile(located.node, located.parent, how);
    }
    if (located.mount.readOnly) throw new FileError('EROFS');
    if (this.#guard && this.#allowed(located.node ?? located.parent, WRITE))
      this.#ask('open', located, how === 'append' ? 'a' : 'w');
    const known = located.node && this.#own(located);
    if (known && !this.#allowed(known, WRITE)) throw new FileError('EACCES');
    if (known && !(known instanceof FileNode)) throw new FileError('EINVAL');
    const node = known ?? this.#create(located, (attributes, tree) => new FileNode(tree, attributes), mode);
    if (how === 'truncate' && node.size > 0) node.truncate(0);
    return new OpenFile(node, located.parent, how);
  }

  makeDirectory(path: string, mode = 0o777): void {
    const located = this.#locate(path.replace(/(.)\/+$/, '$1'), false);
    if (located.node) throw new FileError('EEXIST');
    this.#ask('mkdir', located);
    this.#create(located, (attributes, tree) => new DirectoryNode(tree, attributes), mode);
  }

  /** With all missing parents. */
  makeDirectories(path: string, mode = 0o777): void {
    const steps = normalize(path).split('/').filter(Boolean);
    for (let i = 1; i <= steps.length; i++) {
      const step = `/${steps.slice(0, i).join('/')}`;
      if (!this.isDirectory(step)) this.makeDirectory(step, mode);
    }
  }

  symlink(target: string, path: string): void {
    const located = this.#locate(path, false);
    if (located.node) throw new FileError('EEXIST');
    this.#ask('symlink', located);
    this.#create(located, (attributes, tree) => new LinkNode(tree, { ...attributes, mode: 0o777 }, target), 0o777);
  }

  makeSocket(path: string, type: 'socket' | 'pipe' = 'socket'): void {
    const located = this.#locate(path, false);
    if (located.node) throw new FileError('EEXIST');
    this.#create(located, (attributes, tree) => new SocketNode(tree, attributes, type), 0o777);
  }

  /** A second name for a file. */
  link(existing: string, path: string): void {
    const from = this.#locate(existing, false);
    if (!from.node) throw new FileError('ENOENT');
    if (from.node instanceof DirectoryNode) throw new FileError('EPERM');
    const to = this.#locate(path, false);
    if (to.node) throw new FileError('EEXIST');
    if (to.mount.root.tree !== from.mount.root.tree || to.parent.tree !== from.parent.tree)
      throw new FileError('EXDEV');
    this.#mayChange(to);
    this.#ask('link', to);
    const node = this.#own(from)!;
    node.links++;
    to.parent.set(to.name, node);
  }

  removeFile(path: string): void {
    const located = this.#locate(path, false);
    if (!located.node) throw new FileError('ENOENT');
    if (located.node instanceof DirectoryNode) throw new FileError('EISDIR');
    this.#remove(located);
  }

  removeDirectory(path: string): void {
    const located = this.#locate(path, false);
    if (!located.node) throw new FileError('ENOENT');
    if (!(located.node instanceof DirectoryNode)) throw new FileError('ENOTDIR');
    if (this.#mounts.at(located.path)) throw new FileError('EBUSY');
    if (!located.node.isEmpty) throw new FileError('ENOTEMPTY');
    this.#remove(located);
  }

  removeTree(path: string): void {
    const { node } = this.#locate(path, false);
    if (!(node instanceof DirectoryNode)) return this.removeFile(path);
    for (const name of this.list(path)) this.removeTree(join(path, name));
    this.removeDirectory(path);
  }

  rename(from: string, to: string): void {
    const source = this.#locate(from, false);
    if (!source.node) throw new FileError('ENOENT');
    const target = this.#locate(to, false);
    if (this.#mounts.at(source.path) || this.#mounts.at(target.path)) throw new FileError('EBUSY');
    if (source.mount !== target.mount || source.parent.tree !== target.parent.tree) throw new FileError('EXDEV');
    if (target.path.startsWith(`${source.path}/`)) throw new FileError('EINVAL');
    if (target.node instanceof DirectoryNode && !(source.node instanceof DirectoryNode)) throw new FileError('EISDIR');
    if (target.node instanceof DirectoryNode && !target.node.isEmpty) throw new FileError('ENOTEMPTY');
    if (source.node === target.node) return;
    this.#mayChange(source);
    this.#mayChange(target);
    this.#ask('rename', source);
    this.#ask('rename', target);
    checkDepth(target.path, heightOf(source.node));
    const own = this.#own(source)!;
    const node = own instanceof DirectoryNode ? own.withoutLower() : own;
    source.parent.take(source.name);
    if (target.node) target.parent.delete(target.name);
    target.parent.set(target.name, node);
  }

  changeMode(path: string, mode: number): void {
    const node = this.#ownNode('chmod', path, true);
    if (!this.credentials.override && node.uid !== this.credentials.uid) throw new FileError('EPERM');
    node.mode = mode;
    node.tree.changed(node);
  }

  changeOwner(path: string, uid: number | undefined, gid: number | undefined, follow = true): void {
    const { node } = this.#locate(path, follow);
    if (!node) throw new FileError('ENOENT');
    const { credentials } = this;
    const toOwnGroup =
      (uid === undefined || uid === node.uid) &&
      node.uid === credentials.uid &&
      (gid === undefined || [credentials.gid, ...credentials.groups].includes(gid));
    if (!credentials.chown && !toOwnGroup) throw new FileError('EPERM');
    const own = this.#ownNode('chown', path, follow);
    own.uid = uid ?? own.uid;
    own.gid = gid ?? own.gid;
    own.tree.changed(own);
  }

  /** Sets the time of the last change. */
  touch(path: string, mtime: number): void {
    const node = this.#ownNode('utime', path, true);
    node.mtime = mtime;
    node.tree.changed(node);
  }

  // ── inside ──

  #quiet(path: string): Inode | undefined {
    try {
      return this.#locate(path, true).node;
    } catch {
      return undefined;
    }
  }

  #ask(operation: FileCall['operation'], { node, path }: Located, access: FileCall['access'] = 'w'): void {
    if (!this.#guard) return;
    const isDirectory = operation === 'mkdir' || node instanceof DirectoryNode;
    const isOwner = !node || node.uid === this.credentials.uid;
    this.#guard({ operation, access, isOwner, path: isDirectory && path !== '/' ? `${path}/` : path });
  }

  #open(path: string, wanted: number): Inode {
    const located = this.#locate(path, true);
    const { node } = located;
    if (!node) throw new FileError('ENOENT');
    if (!this.#allowed(node, wanted)) throw new FileError('EACCES');
    this.#ask('open', located, 'r');
    this.#onRead?.(located.path, node);
    return node;
  }

  #ownNode(operation: FileCall['operation'], path: string, follow: boolean): Inode {
    const located = this.#locate(path, follow);
    if (!located.node) throw new FileError('ENOENT');
    if (located.mount.readOnly) throw new FileError('EROFS');
    this.#ask(operation, located);
    return this.#own(located)!;
  }

  /** The node in the writable layer: copied up when it is the image's. */
  #own({ node, parent, name, path }: Located): Inode | undefined {
    if (this.#mounts.at(path) || path === '/') return node;
    return parent.getOwn(name);
  }

  #allowed(node: Inode, wanted: number): boolean {
    const { uid, gid, groups, override } = this.credentials;
    if (override) return wanted !== EXECUTE || node instanceof DirectoryNode || (node.mode & 0o111) !== 0;
    const shift = node.uid === uid ? 6 : node.gid === gid || groups.includes(node.gid) ? 3 : 0;
    return ((node.mode >> shift) & wanted) === wanted;
  }

  #mayChange({ parent, mount, path }: Located): void {
    if (mount.readOnly) throw new FileError('EROFS');
    if (!this.#allowed(parent, WRITE | EXECUTE)) throw new FileError('EACCES');
    if (this.#mounts.at(path)) throw new FileError('EBUSY');
  }

  #create<T extends Inode>(located: Located, make: (attributes: Attributes, tree: FileTree) => T, mode: number): T {
    if (located.mount.readOnly) throw new FileError('EROFS');
    if (!this.#allowed(located.parent, WRITE | EXECUTE)) throw new FileError('EACCES');
    const { parent } = located;
    checkDepth(located.path);
    parent.tree.checkRoom();
    const setGid = (parent.mode & 0o2000) !== 0;
    const node = make(
      {
        mode: mode & ~this.umask,
        uid: this.credentials.uid,
        gid: setGid ? parent.gid : this.credentials.gid,
        mtime: parent.tree.now(),
      },
      parent.tree,
    );
    if (setGid && node instanceof DirectoryNode) node.mode |= 0o2000;
    parent.set(located.name, node);
    return node;
  }

  #remove(located: Located): void {
    if (this.#mounts.at(located.path)) throw new FileError('EBUSY');
    this.#mayChange(located);
    const { parent, node } = located;
    const sticky = (parent.mode & 0o1000) !== 0;
    if (sticky && !this.credentials.override && ![parent.uid, node!.uid].includes(this.credentials.uid))
      throw new FileError('EPERM');
    this.#ask(node instanceof DirectoryNode ? 'rmdir' : 'unlink', located);
    parent.delete(located.name);
  }

  /** Walks a path part by part, through mounts and symbolic links. */
  #locate(path: string, follow: boolean, depth = 0): Located {
    if (path.length > PATH_MAX) throw new FileError('ENAMETOOLONG');
    if (depth > 40) throw new FileError('ELOOP');
    const parts = path.split('/').filter((part) => part !== '' && part !== '.');
    this.#mounts.expect(parts);
    const { root } = this.#mounts;
    const trail: { node: DirectoryNode; path: string; mount: MountPoint }[] = [
      { node: root.root as DirectoryNode, path: '', mount: root },
    ];
    for (const [index, part] of parts.entries()) {
      const here = trail[trail.length - 1]!;
      if (part === '..') {
        if (trail.length > 1) trail.pop();
        continue;
      }
      if (!this.#allowed(here.node, EXECUTE)) throw new FileError('EACCES');
      const next = `${here.path}/${part}`;
      const mount = this.#mounts.at(next);
      const node = mount ? mount.root : here.node.get(part);
      const isLast = index === parts.length - 1;
      if (node instanceof LinkNode && (!isLast || follow || path.endsWith('/'))) {
        const target = node.target.startsWith('/') ? node.target : `${here.path}/${node.target}`;
        return this.#locate(
          `${[target, ...parts.slice(index + 1)].join('/')}${path.endsWith('/') ? '/' : ''}`,
          follow,
          depth + 1,
        );
      }
      if (isLast) return { node, parent: here.node, name: part, path: next, mount: mount ?? here.mount };
      if (!node) throw new FileError('ENOENT');
      if (!(node instanceof DirectoryNode)) throw new FileError('ENOTDIR');
      trail.push({ node, path: next, mount: mount ?? here.mount });
    }
    const end = trail[trail.length - 1]!;
    const parent = trail[trail.length - 2] ?? end;
    return { node: end.node, parent: parent.node, name: baseOf(end.path), path: end.path || '/', mount: end.mount };
  }
}

/** A file open for writing, at a position. */
export class OpenFile {
  readonly node: FileNode | DeviceNode;
  readonly #parent: DirectoryNode;
  readonly how: 'truncate' | 'append' | 'keep';
  position = 0;
  /** Opened from a login that the learner opened. */
  isLearners = false;

  constructor(node: FileNode | DeviceNode, parent: DirectoryNode, how: OpenFile['how']) {
    this.node = node;
    this.#parent = parent;
    this.how = how;
  }

  /** Throws ENOSPC when the bytes do not fit; what fits is written. */
  write(bytes: Uint8Array): void {
    const { node } = this;
    if (node instanceof BlockNode) return this.#writeBlocks(node.file, bytes);
    if (node instanceof DeviceNode) return node.write?.(bytes);
    // models open(2): O_APPEND. Others may have written meanwhile.
    if (this.how === 'append') this.position = node.size;
    node.isLearners = this.isLearners && (node.isLearners || node.size === 0);
    const room = node.tree.left + Math.max(0, node.size - this.position);
    const fits = bytes.length <= room ? bytes : bytes.subarray(0, room);
    node.tree.checkRoom(isZeros(fits) ? 0 : fits.length);
    if (this.position === node.size) node.append(fits);
    else node.writeAt(this.position, fits);
    this.position += fits.length;
    this.#parent.touched();
    if (fits.length < bytes.length) throw new FileError('ENOSPC');
  }

  /** A disk has the size that it has. */
  #writeBlocks(file: FileNode, bytes: Uint8Array): void {
    const fits = bytes.subarray(0, Math.max(0, file.size - this.position));
    file.tree.checkRoom(isZeros(fits) ? 0 : fits.length);
    if (fits.length > 0) file.writeAt(this.position, fits);
    this.position += fits.length;
    if (fits.length < bytes.length) throw new FileError('ENOSPC');
  }
}

/** A block on a disk; in memory twenty bytes for each name, `.` and `..` included. models Linux mm/shmem: BOGO_DIRENT_SIZE */
function directorySize(node: DirectoryNode): number {
  return node.tree.kind === 'tmpfs' ? 20 * (2 + node.names().length) : 4096;
}

function statOf(node: Inode): Stat {
  const size =
    node instanceof FileNode
      ? node.size
      : node instanceof LinkNode
        ? node.target.length
        : node instanceof DirectoryNode
          ? directorySize(node)
          : 0;
  const links =
    node instanceof DirectoryNode
      ? 2 + node.names().filter((name) => node.get(name) instanceof DirectoryNode).length
      : node.links;
  return {
    type: node.type,
    mode: node.mode,
    uid: node.uid,
    gid: node.gid,
    mtime: node.mtime,
    size,
    inode: node.number,
    links,
    node,
    ...(node instanceof LinkNode ? { target: node.target } : {}),
    ...(node instanceof DeviceNode && node.device ? { device: node.device } : {}),
  };
}

function checkDepth(path: string, below = 0): void {
  if (path.split('/').length - 1 + below <= MAX_DEPTH) return;
  throw new FileError('ENAMETOOLONG', `more than ${MAX_DEPTH} levels of directories are not simulated`);
}

function heightOf(node: Inode): number {
  if (!(node instanceof DirectoryNode)) return 0;
  return node.ownEntries.reduce((height, [, entry]) => Math.max(height, heightOf(entry) + 1), 0);
}
