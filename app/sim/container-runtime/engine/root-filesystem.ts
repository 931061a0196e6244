import type { Clock } from '../../../base/clock/index.ts';
import type { NetworkNamespace } from '../../network/network.ts';
import type { ContainerConfig, PodSandboxConfig } from '../cri.ts';
import type { SavedDisk } from '../records/saved-disk.ts';
import type { Disk } from '../../linux/filesystem/disk.ts';
import { FileError, FileSystem, ROOT, baseOf, join, parentOf } from '../../linux/filesystem/filesystem.ts';
import { FileTree } from '../../linux/filesystem/file-tree.ts';
import { imageLayer } from '../../linux/filesystem/image-layer.ts';
import { DirectoryNode, FileNode, LinkNode, type Inode } from '../../linux/filesystem/inode.ts';
import { Late } from '../../linux/filesystem/late.ts';
import { movedTo, type MountPoint } from '../../linux/filesystem/mounts.ts';
import { deviceMounts, procMount, sysMounts, type Machine } from '../../linux/filesystem/special.ts';
import type { MemoryVolume } from '../../linux/filesystem/volume.ts';
import type { Image } from '../../images/image.ts';
import type { ContainerWorld } from '../../linux/processes/process.ts';
import { toolsOf } from '../../userland/tools/index.ts';
import { anonymousVolumePaths, wouldHideData } from './anonymous-volumes.ts';

/** runc cannot put a mount in its place; the message is runc's. */
export class MountFailed extends Error {}

export interface RootOptions {
  readonly image: Image;
  readonly config: ContainerConfig;
  readonly sandbox: PodSandboxConfig;
  readonly network: NetworkNamespace;
  readonly clock: Pick<Clock, 'now'>;
  readonly machine: Machine;
  readonly disk: Disk;
  readonly shared: SandboxFiles;
  /** Saves and restores its /dev/shm. */
  readonly savedSharedMemory?: SavedDisk;
}

/** When the images of the catalogue were built: dates that `ls -l` shows. */
const BUILT_AT = 1_755_043_200_000;

/** The files of an image, to look at. */
export function imageFiles(image: Image): FileSystem {
  return FileSystem.over(imageLayer(image, toolsOf, BUILT_AT).tree, true);
}

/** The writable layer over the image. Mounts come when the container starts. */
export function writableLayer({
  image,
  clock,
  disk,
}: Pick<RootOptions, 'image' | 'clock'> & { readonly disk?: Disk }): FileTree {
  return new FileTree({
    kind: 'overlay',
    clock,
    lower: imageLayer(image, toolsOf, BUILT_AT),
    ...(disk ? { disk } : {}),
  });
}

/**
 * Puts all mounts in place, as runc does before it starts the first process. Throws {@link MountFailed}.
 * @returns the image's volumes that were left out because they would hide data
 */
export function mountAll(
  files: FileSystem,
  options: RootOptions,
  world: () => ContainerWorld,
  clock = options.clock,
): string[] {
  const { config, machine } = options;
  const kernel = { machine, clock, config };
  const all = files.as(ROOT);
  const table = files.mountTable;
  const root = table.root.root as DirectoryNode;
  const anonymous = machine.isBuilder ? [] : anonymousVolumes(root, all, options);
  const leftOut: string[] = [];
  const readOnlyBinds = new Map<string, BindMount>();
  for (const mount of kernelMounts(world, kernel, options.savedSharedMemory)) table.add(mount);
  for (const { containerPath, source } of config.mounts.filter(({ isDevice }) => isDevice))
    makeDirectory(root, all, parentOf(containerPath)).set(baseOf(containerPath), (source as MemoryVolume).root);
  for (const bind of bindMounts(options, anonymous)) {
    const { path, node, source, readOnly, isImage } = bind;
    const mayBeLeftOut = machine.earlierRelease !== undefined && anonymous.includes(bind);
    if (mayBeLeftOut && all.isDirectory(path) && wouldHideData(node, all.find(path))) {
      leftOut.push(path);
      continue;
    }
    checkWritable(all, bind, readOnlyBinds);
    prepare(root, all, path, node instanceof DirectoryNode, (cause) => failure(source, path, readOnly, cause));
    // A mount at /var/run lands on /run.
    const place = all.exists(path) ? all.realPath(path) : clean(path);
    if (readOnly) readOnlyBinds.set(place, bind);
    table.add({
      path: place,
      root: node,
      readOnly,
      ...(isImage ? { options: 'relatime,noexec' } : {}),
    });
    // The machine's own /proc, /dev and /sys come along with its root: the mount is recursive.
    if (source === '/')
      for (const mount of kernelMounts(world, kernel)) table.add(movedTo(`${clean(path)}${mount.path}`, mount));
  }
  if (!config.workingDir) return leftOut;
  try {
    makeDirectory(root, all, config.workingDir);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new MountFailed(`mkdir ${config.workingDir}: ${error.message.toLowerCase()}`);
  }
  return leftOut;
}

interface BindMount {
  readonly path: string;
  readonly node: Inode;
  /** Where it is on the machine. */
  readonly source: string;
  readonly readOnly: boolean;
  readonly isImage: boolean;
}

/** An anonymous volume is the writable layer's own directory: it starts with the image's files, and is saved and removed with the container. */
function anonymousVolumes(root: DirectoryNode, files: FileSystem, { image, config }: RootOptions): BindMount[] {
  return anonymousVolumePaths(image, config.mounts).map((path): BindMount => {
    const source = '/var/lib/containerd/io.containerd.grpc.v1.cri/containers';
    prepare(root, files, path, true, (cause) => failure(source, path, false, cause));
    return { path, node: makeDirectory(root, files, path), source, readOnly: false, isImage: false };
  });
}

/** Volumes and the sandbox's own files, high places first so that they do not hide others. models containerd/internal/cri: sortMounts */
function bindMounts({ config, shared }: RootOptions, anonymous: readonly BindMount[]): BindMount[] {
  const volumes = config.mounts
    .filter(({ isDevice }) => !isDevice)
    .map(({ containerPath, source, subPath, readOnly }, index): BindMount => {
      const volume = source as MemoryVolume;
      const node = subPath === undefined ? volume.root : volume.below(subPath);
      return {
        path: containerPath,
        node,
        source: placeOf(volume.id, subPath === undefined ? undefined : `${config.name}/${index}`),
        readOnly,
        isImage: volume.imageRef !== undefined,
      };
    });
  const taken = new Set(volumes.map(({ path }) => clean(path)));
  const own = ['hosts', 'hostname', 'resolv.conf'].filter((name) => !taken.has(`/etc/${name}`));
  return [
    ...own.map((name): BindMount => ({
      path: `/etc/${name}`,
      node: shared.value.root.get(name)!,
      source: name,
      readOnly: false,
      isImage: false,
    })),
    ...volumes,
    ...anonymous,
  ].sort((a, b) => depth(a.path) - depth(b.path));
}

function kernelMounts(
  world: () => ContainerWorld,
  { machine, clock, config }: Pick<RootOptions, 'machine' | 'clock' | 'config'>,
  savedSharedMemory?: SavedDisk,
): MountPoint[] {
  return [
    procMount(world, machine, clock),
    ...deviceMounts(world, clock, savedSharedMemory),
    ...sysMounts(world, clock, config.securityContext.privileged),
  ];
}

const depth = (path: string): number => path.split('/').length;
const clean = (path: string): string => path.replace(/\/+$/, '') || '/';

/** A volume's directory on the machine; a part of one is mounted at a place of its own first. models pkg/volume/util/subpath: getSubpathBindTarget */
function placeOf(id: string, part?: string): string {
  if (id.startsWith('host:')) return id.slice('host:'.length);
  const [uid, , , name] = id.split('/');
  return `/var/lib/kubelet/pods/${part === undefined || name === undefined ? id : `${uid}/volume-subpaths/${name}/${part}`}`;
}

/** Volumes that the kubelet fills from the API. */
const FILLED_VOLUME = /\/kubernetes\.io~(configmap|secret|projected|downward-api)\//;

/**
 * The place of a mount cannot be made inside a read-only volume. In one that it fills, the kubelet has made it beforehand, but
 * it compares paths as they are written, and does not know that /var/run is a link to /run.
 * models pkg/volume/util: MakeNestedMountpoints
 */
function checkWritable(files: FileSystem, { path, source }: BindMount, readOnly: ReadonlyMap<string, BindMount>): void {
  if (readOnly.size === 0 || files.exists(path)) return;
  let missing = clean(path);
  while (!files.exists(parentOf(missing))) missing = parentOf(missing);
  const holder = readOnly.get(files.mountOf(parentOf(missing)).path);
  if (!holder || !files.isDirectory(parentOf(missing))) return;
  const isVolume = source.startsWith('/');
  if (isVolume && FILLED_VOLUME.test(holder.source) && path.startsWith(`${clean(holder.path)}/`)) return;
  const place = join(files.realPath(parentOf(missing)), baseOf(missing));
  throw new MountFailed(
    `error mounting ${JSON.stringify(source)} to rootfs at ${JSON.stringify(path)}: create mountpoint for ${path} mount: make mountpoint ${JSON.stringify(path)}: mkdirat rootfs${place}: read-only file system`,
  );
}

/** The place of a mount must be there and of the same kind. Written below the rights of anybody: it is the runtime's work. */
function prepare(
  root: DirectoryNode,
  files: FileSystem,
  path: string,
  isDirectory: boolean,
  message: (cause: 'kind' | 'parent') => string,
): void {
  try {
    if (isDirectory) return void makeDirectory(root, files, path);
    const parent = makeDirectory(root, files, parentOf(path));
    const known = files.find(path);
    if (known instanceof DirectoryNode) throw new MountFailed(message('kind'));
    if (!known)
      parent.set(baseOf(path), new FileNode(parent.tree, { mode: 0o755, uid: 0, gid: 0, mtime: parent.tree.now() }));
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const isParent = !(files.find(parentOf(path)) instanceof DirectoryNode);
    throw new MountFailed(message(isParent ? 'parent' : 'kind'));
  }
}

/** The directory at a path, made with its parents where missing. Every container does this five times, so it goes part by part; only behind a link or `..` is the whole path looked up. */
function makeDirectory(root: DirectoryNode, files: FileSystem, path: string): DirectoryNode {
  let at = '';
  let directory = root;
  let isIndirect = false;
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    at = `${at}/${part}`;
    isIndirect ||= part === '..';
    let next: Inode | undefined = isIndirect ? files.find(at) : (files.mountTable.at(at)?.root ?? directory.get(part));
    if (next instanceof LinkNode) [isIndirect, next] = [true, files.find(at)];
    if (!next) {
      next = new DirectoryNode(directory.tree, { mode: 0o755, uid: 0, gid: 0, mtime: directory.tree.now() });
      directory.set(part, next);
    }
    if (!(next instanceof DirectoryNode)) throw new FileError('ENOTDIR');
    directory = next;
  }
  return directory;
}

/** models runc's libcontainer: mountToRootfs, createOpenMountpoint */
function failure(source: string, path: string, readOnly: boolean, cause: 'kind' | 'parent'): string {
  const why =
    cause === 'kind'
      ? `mount src=${source}, dst=${path}, dstFd=/proc/thread-self/fd/11, flags=${readOnly ? 'MS_RDONLY|' : ''}MS_BIND|MS_REC`
      : `create mountpoint for ${path} mount: lookup mountpoint target: securejoin.OpenInRoot ${path}: openat2 ${path}`;
  return `error mounting ${JSON.stringify(source)} to rootfs at ${JSON.stringify(path)}: ${why}: not a directory`;
}

/** /etc/hosts, /etc/hostname and /etc/resolv.conf, which the kubelet and the runtime make for a sandbox: all containers of the Pod share them. */
export class SandboxFiles extends Late<FileTree> {
  constructor(sandbox: PodSandboxConfig, addresses: readonly string[], clock: Clock, saved?: SavedDisk) {
    super(clock, (since) => {
      const tree = new FileTree({ kind: 'ext4', clock: since });
      tree.file('hostname', `${sandbox.hostname}\n`);
      tree.file('hosts', hostsText(sandbox, addresses[0] ?? '127.0.0.1'));
      const { servers, searches, options } = sandbox.dns;
      tree.file(
        'resolv.conf',
        `${searches.length > 0 ? `search ${searches.join(' ')}\n` : ''}${servers.map((server) => `nameserver ${server}\n`).join('')}${options.length > 0 ? `options ${options.join(' ')}\n` : ''}`,
      );
      saved?.attach(tree);
      return tree;
    });
  }
}

/** models pkg/kubelet: ensureHostsFile */
function hostsText(sandbox: PodSandboxConfig, address: string): string {
  const aliases = sandbox.hostAliases ?? [];
  const entries =
    aliases.length === 0
      ? ''
      : `\n# Entries added by HostAliases.\n${aliases.map(({ ip, hostnames }) => `${ip}\t${hostnames.join('\t')}\n`).join('')}`;
  if (sandbox.hostNetwork)
    return `# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n127.0.1.1\t${sandbox.hostname}\n${entries}`;
  // The whole name may be the host's: setHostnameAsFQDN.
  const hostname = sandbox.hostname.replace(`.${sandbox.domain}`, '');
  const names = sandbox.domain === undefined ? sandbox.hostname : `${hostname}.${sandbox.domain}\t${hostname}`;
  return `# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n${address}\t${names}\n${entries}`;
}
