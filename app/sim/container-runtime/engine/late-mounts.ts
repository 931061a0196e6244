import { mapKey } from '../../../base/collections/index.ts';
import type { FileTree } from '../../linux/filesystem/file-tree.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { isFile, type MemoryVolume } from '../../linux/filesystem/volume.ts';
import type { Image } from '../../images/image.ts';
import type { ContainerWorld } from '../../linux/processes/process.ts';
import { anonymousVolumePaths } from './anonymous-volumes.ts';
import { mountAll, type RootOptions } from './root-filesystem.ts';

/** What mounting came to for the first container of a kind. */
interface Outcome {
  /** The directories at the top below which it changed anything. */
  readonly tops: ReadonlySet<string>;
  /** Taken by the places of mounts in the writable layer. */
  readonly inodes: number;
}

/** Of an image; more would be too many to remember. */
const MOST_KINDS = 1_000;
const outcomes = new WeakMap<Image, Map<string, Outcome>>();

/**
 * Mounts everything as {@link mountAll} does, but for a container like one before only when somebody looks: it is known that
 * all mounts find their places, and nobody looks into most containers. Throws MountFailed.
 */
export function mountWhenLookedAt(
  files: FileSystem,
  layer: FileTree,
  options: RootOptions,
  world: () => ContainerWorld,
  since: number,
): string[] {
  const mount = (clock = options.clock): string[] => layer.unobserved(() => mountAll(files, options, world, clock));
  const kind = layer.version === 0 ? kindOf(options) : undefined;
  if (kind === undefined) return mount();
  let known = outcomes.get(options.image);
  if (!known) outcomes.set(options.image, (known = new Map()));
  const outcome = known.get(kind);
  if (!outcome || options.disk.inodesFree < outcome.inodes) {
    const before = layer.inodes;
    const leftOut = mount();
    if (hasMountInReadOnlyVolume(files)) return leftOut;
    const tops = files.mounts().map(({ path }) => path.split('/')[1]!);
    if (known.size >= MOST_KINDS) known.clear();
    known.set(kind, {
      tops: new Set([...tops, ...layer.root.ownEntries.map(([name]) => name)]),
      inodes: layer.inodes - before,
    });
    return leftOut;
  }
  const { tops, inodes } = outcome;
  layer.accountInodes(inodes);
  files.mountTable.putLater({
    tops,
    put: () => {
      layer.accountInodes(-inodes);
      layer.asOf(since, () => mount(layer));
    },
  });
  return [];
}

/** Whether it finds its place there depends on what the volume holds. */
function hasMountInReadOnlyVolume(files: FileSystem): boolean {
  const mounts = files.mounts().filter(({ path }) => !/^\/(proc|sys|dev)?(\/|$)/.test(path));
  return mounts.some((outer) => outer.readOnly && mounts.some(({ path }) => path.startsWith(`${outer.path}/`)));
}

/** What decides whether all mounts find their places; undefined: more than their paths. */
function kindOf({ image, config: { mounts, workingDir = '' } }: RootOptions): string | undefined {
  if (anonymousVolumePaths(image, mounts).length > 0) return undefined;
  let kind = workingDir;
  for (const { containerPath, source, subPath, isDevice, readOnly } of mounts) {
    const volume = source as MemoryVolume;
    if (isDevice || subPath !== undefined || volume.isOfHost) return undefined;
    kind += `\0${isFile(volume.id) ? 'file' : ''}${readOnly ? 'ro' : ''}${containerPath}`;
  }
  return mapKey(kind);
}
