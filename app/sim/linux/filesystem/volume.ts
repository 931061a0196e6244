import { rfc3339, type Clock } from '../../../base/clock/index.ts';
import { mapKey } from '../../../base/collections/index.ts';
import type { HostPathType, VolumeDirectory, VolumeOptions, VolumeStore } from '../../container-runtime/cri.ts';
import type { Image } from '../../images/image.ts';
import { bytesOf, type Bytes } from './content.ts';
import { Disk } from './disk.ts';
import { FileError } from './errors.ts';
import { FileTree } from './file-tree.ts';
import { Late } from './late.ts';
import { DeviceNode, DirectoryNode, FileNode, LinkNode, SocketNode, type Inode } from './inode.ts';
import { blockDeviceOf } from './block-device.ts';
import { normalize } from './path.ts';
import { podsDirectory } from './pods-directory.ts';
import type { SavedDisks } from '../../container-runtime/records/saved-disks.ts';
import { decodeText } from '../../../base/yaml/decode-text.ts';

/** As in Linux: more than these in one path are taken for a loop. */
const MAX_LINKS = 40;
/** Before a volume's id, in the name of its saved disk. */
const VOLUMES = 'volumes/';
/** The name of the one file in the tree of a volume that is a file. */
export const ONLY_FILE = 'file';

export interface FileEntry {
  readonly content: Bytes;
  readonly mode: number;
}

/** A directory (or one file) that containers mount. */
export class MemoryVolume implements VolumeDirectory {
  readonly id: string;
  readonly kind: 'disk' | 'memory';
  readonly imageRef?: string;
  readonly #root: () => Inode;
  /** Puts files in place that nobody has looked at yet. */
  #late: (() => void) | undefined;

  constructor(id: string, kind: 'disk' | 'memory', root: () => Inode, imageRef?: string) {
    this.id = id;
    this.kind = kind;
    if (imageRef !== undefined) this.imageRef = imageRef;
    this.#root = root;
  }

  get root(): Inode {
    this.complete();
    return this.#root();
  }

  /** Puts in place the files that wait for somebody to look. */
  complete(): void {
    const late = this.#late;
    this.#late = undefined;
    late?.();
  }

  /** A place of the node's own file system: what is there can be another thing at any time. */
  get isOfHost(): boolean {
    return this.id.startsWith('host:');
  }

  usedBytes(): number {
    return this.root.tree.used;
  }

  usedInodes(): number {
    return this.root.tree.inodes;
  }

  limitBytes(): number | undefined {
    return this.root.tree.limit;
  }

  /**
   * Puts files in place all at once: they live in a folder named after the time, `..data` points at it, and each name at the
   * top points through `..data`. models pkg/volume/util: AtomicWriter
   */
  replaceAll(files: Readonly<Record<string, FileEntry>>, owner: { uid?: number; gid?: number } = {}): void {
    const root = this.#directory();
    const { tree } = root;
    // The first files of a volume in memory can wait: on a disk they would take inodes.
    if (tree.version === 0 && this.kind === 'memory') {
      const since = tree.changed();
      this.#late = () => tree.asOf(since, () => this.#replace(root, files, owner));
    } else if (!this.#same(files)) this.#replace(root, files, owner);
  }

  #replace(
    root: DirectoryNode,
    files: Readonly<Record<string, FileEntry>>,
    owner: { uid?: number; gid?: number },
  ): void {
    const { tree } = root;
    const now = tree.now();
    const stamp = `..${rfc3339(now).slice(0, 19).replace(/[-:]/g, '_').replace('T', '_')}.${String((now * 7_919) % 4_294_967_296).padStart(10, '0')}`;
    const attributes = { uid: owner.uid ?? 0, gid: owner.gid ?? root.gid, mtime: now };
    const folder = new DirectoryNode(tree, { ...attributes, mode: 0o755 });
    for (const [path, { content, mode }] of Object.entries(files)) {
      const parts = path.split('/').filter(Boolean);
      const name = parts.pop()!;
      let directory = folder;
      for (const part of parts) {
        const known = directory.get(part);
        const next = known instanceof DirectoryNode ? known : new DirectoryNode(tree, { ...attributes, mode: 0o755 });
        if (next !== known) directory.set(part, next);
        directory = next;
      }
      directory.set(name, new FileNode(tree, { ...attributes, mode }, content));
    }
    const before = root.get('..data');
    const tops = new Set(Object.keys(files).map((path) => path.split('/').filter(Boolean)[0]!));
    const link = (target: string): LinkNode => new LinkNode(tree, { ...attributes, mode: 0o777 }, target);
    root.set(stamp, folder);
    root.set('..data', link(stamp));
    for (const top of tops) if (!root.get(top)) root.set(top, link(`..data/${top}`));
    for (const name of root.names()) if (!name.startsWith('..') && !tops.has(name)) root.delete(name);
    if (before instanceof LinkNode && before.target !== stamp && root.get(before.target)) root.delete(before.target);
  }

  /** All files as they are now, by path. */
  files(): Record<string, Uint8Array> {
    const found: Record<string, Uint8Array> = {};
    const walk = (directory: DirectoryNode, prefix: string): void => {
      for (const name of directory.names()) {
        const node = directory.get(name)!;
        if (node instanceof DirectoryNode) walk(node, `${prefix}${name}/`);
        else if (node instanceof FileNode) found[`${prefix}${name}`] = node.bytes();
      }
    };
    const { root } = this;
    if (root instanceof DirectoryNode) walk(root, '');
    return found;
  }

  readFile(path: string): Uint8Array | undefined {
    return this.files()[normalize(path).replace(/^\//, '')];
  }

  /** models pkg/volume: SetVolumeOwnership */
  setGroup(gid: number, readOnly = false): void {
    const give = (node: Inode): void => {
      const { mode: oldMode, gid: oldGid } = node;
      node.gid = gid;
      if (node instanceof DirectoryNode) {
        node.mode |= readOnly ? 0o2550 : 0o2770;
        for (const name of node.names()) give(node.get(name)!);
      } else if (node instanceof FileNode) node.mode |= readOnly ? 0o440 : 0o660;
      if (node.mode !== oldMode || gid !== oldGid) node.tree.changed(node);
    };
    give(this.root);
  }

  /** The inode below the root that a subPath names; missing directories are made, with the mode of the root. Throws what mkdir would. models pkg/volume/util/subpath: SafeMakeDir */
  below(subPath: string): Inode {
    let node = this.root;
    for (const part of normalize(subPath).split('/').filter(Boolean)) {
      if (!(node instanceof DirectoryNode)) throw new FileError('ENOTDIR');
      let next = node.get(part);
      while (next instanceof LinkNode) next = this.#follow(node, next.target);
      if (!next) {
        next = new DirectoryNode(node.tree, {
          mode: this.root.mode & 0o7777,
          uid: 0,
          gid: node.mode & 0o2000 ? node.gid : 0,
          mtime: node.tree.now(),
        });
        node.set(part, next);
      }
      node = next;
    }
    return node;
  }

  readText(): string {
    const { root } = this;
    return root instanceof FileNode ? decodeText(root.bytes()) : '';
  }

  /** Where a link of this volume leads, links on the way included. */
  #follow(from: DirectoryNode, target: string): Inode | undefined {
    let node: Inode | undefined = from;
    for (const part of target.split('/').filter(Boolean)) {
      if (!(node instanceof DirectoryNode)) return undefined;
      const next: Inode | undefined = node.get(part);
      node = next instanceof LinkNode ? this.#follow(node, next.target) : next;
    }
    return node;
  }

  #same(files: Readonly<Record<string, FileEntry>>): boolean {
    const data = this.#directory().get('..data');
    if (!(data instanceof LinkNode)) return false;
    const current = this.#directory().get(data.target);
    if (!(current instanceof DirectoryNode)) return false;
    const known: Record<string, string> = {};
    const walk = (directory: DirectoryNode, prefix: string): void => {
      for (const name of directory.names()) {
        const node = directory.get(name)!;
        if (node instanceof DirectoryNode) walk(node, `${prefix}${name}/`);
        else if (node instanceof FileNode) known[`${prefix}${name}`] = Buffer.from(node.bytes()).toString('latin1');
      }
    };
    walk(current, '');
    const wanted = Object.entries(files);
    return (
      wanted.length === Object.keys(known).length &&
      wanted.every(
        ([path, { content }]) => known[path.replace(/^\/+/, '')] === Buffer.from(bytesOf(content)).toString('latin1'),
      )
    );
  }

  #directory(): DirectoryNode {
    const { root } = this;
    if (!(root instanceof DirectoryNode)) throw new FileError('ENOTDIR');
    return root;
  }
}

/** Where a container leaves its last words is one file; a Pod's other volumes are directories. */
export function isFile(id: string): boolean {
  return id.split('/')[1] === 'containers';
}

/** The volumes and the own files of one node. `hostPath` volumes are places of the node's own file system. */
export class MemoryVolumeStore implements VolumeStore {
  readonly #volumes = new Map<string, MemoryVolume>();
  readonly #clock: Pick<Clock, 'now'>;
  readonly disk: Disk;
  /** The node's own files: `/etc/kubernetes/manifests/…`. */
  readonly host: FileTree;

  /** Holds the volumes that are no node's own. */
  readonly #provider: MemoryVolumeStore | undefined;
  readonly #saved: SavedDisks | undefined;

  constructor(options: {
    clock: Pick<Clock, 'now'>;
    disk?: Disk;
    provider?: MemoryVolumeStore;
    saved?: SavedDisks;
    root?: { readonly image: Image; readonly lower: DirectoryNode };
  }) {
    this.#clock = options.clock;
    this.#provider = options.provider;
    this.#saved = options.saved;
    this.disk = options.disk ?? new Disk();
    this.host = new FileTree({ kind: 'ext4', clock: this.#clock, ...options.root, disk: this.disk });
    for (const path of [
      ...(options.root ? [] : ['bin', 'lib', 'sbin']),
      'boot',
      'dev',
      'etc/kubernetes',
      'home',
      'mnt',
      'opt',
      'proc',
      'root',
      'run',
      'srv',
      'sys',
      'usr/bin',
      'usr/lib',
      'usr/local',
      'usr/share',
      'var/lib/containerd',
      'var/log/pods',
      'var/log/containers',
      'var/run',
    ])
      this.host.directory(path);
    this.host.directory('tmp').mode = 0o1777;
    this.host.directory('var/lib/kubelet').set('pods', podsDirectory(this.host, this.#volumes));
  }

  create(
    id: string,
    kind: 'disk' | 'memory',
    { limitBytes, mode = kind === 'memory' ? 0o1777 : 0o777 }: VolumeOptions = {},
  ): MemoryVolume {
    const known = this.#volumes.get(mapKey(id));
    if (known) return known;
    const tree = new FileTree({
      kind: kind === 'memory' ? 'tmpfs' : 'ext4',
      clock: this.#clock,
      mode,
      ...(limitBytes === undefined ? {} : { limit: limitBytes }),
      ...(kind === 'disk' ? { disk: this.disk } : {}),
    });
    return this.#keepTree(id, kind, tree);
  }

  createFile(id: string): MemoryVolume {
    const known = this.#volumes.get(mapKey(id));
    if (known) return known;
    this.disk.addInodes(1);
    const saved = this.#saved?.open(VOLUMES + id);
    const file = new Late(this.#clock, (clock) => {
      this.disk.addInodes(-1);
      const tree = new FileTree({ kind: 'ext4', clock, disk: this.disk });
      const empty = tree.file(ONLY_FILE, '', { mode: 0o666 });
      saved?.attach(tree);
      return tree.root.get(ONLY_FILE) ?? empty;
    });
    return this.#keep(new MemoryVolume(id, 'disk', () => file.value));
  }

  createShared(name: string): MemoryVolume {
    if (this.#provider) return this.#provider.createShared(name);
    const id = `shared/${name}`;
    return (
      this.get(id) ?? this.#keepTree(id, 'disk', new FileTree({ kind: 'ext4', device: '/dev/sdb', clock: this.#clock }))
    );
  }

  blockDevice(name: string, bytes: number): MemoryVolume {
    const device = blockDeviceOf(this.createShared(name).root as DirectoryNode, bytes);
    return new MemoryVolume(`block/${name}`, 'disk', () => device);
  }

  get(id: string): MemoryVolume | undefined {
    return this.#volumes.get(mapKey(id));
  }

  /** What a container that was there before has mounted. A volume that was not saved is empty. */
  mounted(id: string): MemoryVolume {
    if (id.startsWith('host:')) return this.hostPath(id.slice('host:'.length)).directory;
    if (id.startsWith('block/')) return this.blockDevice(id.slice('block/'.length), 0);
    if (id.startsWith('shared/')) return this.createShared(id.slice('shared/'.length));
    return isFile(id) ? this.createFile(id) : this.create(id, 'disk');
  }

  /** Brings back the volumes that were saved. */
  restore(): void {
    for (const { name, kind } of this.#saved?.unopened ?? []) {
      if (!name.startsWith(VOLUMES)) continue;
      const id = name.slice(VOLUMES.length);
      if (kind === 'memory') this.create(id, kind);
      else this.mounted(id);
    }
  }

  remove(id: string): void {
    this.#volumes.get(id)?.root.tree.release();
    this.#volumes.delete(id);
    this.#saved?.remove(VOLUMES + id);
  }

  removeBelow(folder: string): void {
    for (const id of this.#volumes.keys()) if (id.startsWith(`${folder}/`)) this.remove(id);
  }

  hostPath(path: string): { directory: MemoryVolume; type: HostPathType } {
    const found = this.#find(path);
    const volume = new MemoryVolume(
      `host:${normalize(path)}`,
      'disk',
      () => this.#find(path) ?? this.host.directory(normalize(path)),
    );
    return { directory: volume, type: typeOf(found) };
  }

  makeHostPath(path: string, type: 'directory' | 'file'): MemoryVolume {
    if (!this.#find(path)) {
      if (type === 'directory') this.host.directory(normalize(path));
      else {
        if (!this.#find(`${normalize(path)}/..`)) throw new FileError('ENOENT');
        this.host.file(normalize(path), '');
      }
    }
    return this.hostPath(path).directory;
  }

  /** `mkdir -p -m`: only the last directory gets the mode. */
  makeDirectory(path: string, mode: number): void {
    this.host.directory(normalize(`${path}/..`));
    this.host.directory(normalize(path), { mode });
  }

  readHost(directory: string): Record<string, string> {
    const node = this.#find(directory);
    if (!(node instanceof DirectoryNode)) return {};
    return Object.fromEntries(
      node.names().flatMap((name) => {
        const file = node.get(name);
        return file instanceof FileNode ? [[name, decodeText(file.bytes())]] : [];
      }),
    );
  }

  readHostFile(path: string): string | undefined {
    const node = this.#find(path);
    return node instanceof FileNode ? decodeText(node.bytes()) : undefined;
  }

  watchHost(directory: string, callback: () => void): { dispose(): void } {
    return this.host.directory(directory).watch(callback);
  }

  #find(path: string, linksLeft = MAX_LINKS): Inode | undefined {
    let node: Inode | undefined = this.host.root;
    const parts = normalize(path).split('/').filter(Boolean);
    for (const [index, part] of parts.entries()) {
      node = node instanceof DirectoryNode ? node.get(part) : undefined;
      if (!(node instanceof LinkNode)) continue;
      // A relative target starts at the link's directory.
      const start = node.target.startsWith('/') ? [] : parts.slice(0, index);
      const resolved = ['', ...start, node.target, ...parts.slice(index + 1)].join('/');
      return linksLeft > 0 ? this.#find(resolved, linksLeft - 1) : undefined;
    }
    return node;
  }

  #keepTree(id: string, kind: MemoryVolume['kind'], tree: FileTree): MemoryVolume {
    const volume = new MemoryVolume(id, kind, () => tree.root);
    this.#saved?.open(VOLUMES + id, { kind, isSavedAtOnce: true, willSave: () => volume.complete() }).attach(tree);
    return this.#keep(volume);
  }

  #keep(volume: MemoryVolume): MemoryVolume {
    this.#volumes.set(volume.id, volume);
    return volume;
  }
}

function typeOf(node: Inode | undefined): HostPathType {
  if (!node) return 'absent';
  if (node instanceof DirectoryNode) return 'directory';
  if (node instanceof SocketNode) return 'socket';
  return node instanceof DeviceNode && node.device ? (node.device.isBlock ? 'block-device' : 'char-device') : 'file';
}
