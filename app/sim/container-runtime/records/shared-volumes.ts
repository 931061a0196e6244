import type { Clock } from '../../../base/clock/index.ts';
import type { DirectoryNode } from '../../linux/filesystem/inode.ts';
import { recordInode, restoreDirectory } from '../../linux/filesystem/tree-record.ts';
import { MemoryVolumeStore } from '../../linux/filesystem/volume.ts';
import type { NodeRecords } from './node-records.ts';
import { SavedDisks } from './saved-disks.ts';

/** Volumes that are no node's own: a provider's disks. They outlive all machines. */
export class SharedVolumes {
  readonly store: MemoryVolumeStore;

  /** @param clock for the times of files */
  constructor(records: NodeRecords, clock: Pick<Clock, 'now'>) {
    this.store = new MemoryVolumeStore({ clock, saved: new SavedDisks(records) });
    this.store.restore();
  }

  /** The disk has a file system of this size at least: a new one is made, a smaller one grows. models mkfs.ext4, resize2fs */
  format(name: string, bytes: number): void {
    const { tree } = this.store.createShared(name).root;
    if (tree.limit !== undefined && tree.limit >= bytes) return;
    if (tree.limit === undefined) tree.directory('lost+found', { mode: 0o700 });
    tree.limit = bytes;
    tree.changed();
  }

  /** Block by block: the copy has the size of its origin's file system. */
  copy(from: string, to: string): void {
    const origin = this.store.get(`shared/${from}`);
    if (!origin) return;
    const copy = this.store.createShared(to);
    restoreDirectory(copy.root as DirectoryNode, recordInode(origin.root)!);
    copy.root.tree.limit = origin.root.tree.limit;
  }

  remove(name: string): void {
    this.store.remove(`shared/${name}`);
  }
}
