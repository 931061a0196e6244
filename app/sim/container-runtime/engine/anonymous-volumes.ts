import { posix } from 'node:path';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import type { Image } from '../../images/image.ts';
import { DirectoryNode, type Inode } from '../../linux/filesystem/inode.ts';
import type { Mount } from '../cri.ts';

/** Each VOLUME of the image, unless a mount has exactly that destination. models containerd/internal/cri: volumeMounts */
export function anonymousVolumePaths({ volumes = [] }: Image, mounts: readonly Mount[]): string[] {
  const isMounted = (path: string): boolean =>
    mounts.some(({ containerPath }) => posix.resolve('/', containerPath) === path);
  return volumes.filter((path) => !isMounted(path));
}

/**
 * Releases before 0.11.0 ignored VOLUME, so a saved cluster may have its database in a claim on the parent folder.
 * @param covered what the container would see at the volume's path without it
 */
export function wouldHideData(volume: Inode, covered: Inode | undefined): boolean {
  const isInUse = volume instanceof DirectoryNode && volume.ownEntries.length > 0;
  return !isInUse && covered instanceof DirectoryNode && covered.tree !== volume.tree && !covered.isEmpty;
}

export function uncoveredDataNotice(path: string): NotSimulated {
  return {
    kind: 'directive',
    what: `hiding existing files behind the image's VOLUME ${path}`,
    remedy: `A real cluster would hide them, and lose what is written there with the container. To keep data, mount a volume at exactly ${path}.`,
  };
}
