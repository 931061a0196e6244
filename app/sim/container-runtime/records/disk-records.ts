// How file trees stand in the timeline, below /sim/OWNER/:
//
//   disks/DISK                 DiskRecord
//   disks/DISK/INODE           SavedInodeRecord
//   disks/DISK/INODE/OFFSET    PieceRecord
//
// An inode names its directories, and a directory does not list its entries. So a new or moved file changes two short records,
// however large the file or the directory is.
import type { NodeType } from '../../linux/filesystem/inode.ts';
import type { InodeRecord } from '../../linux/filesystem/tree-record.ts';
import { ONLY_FILE } from '../../linux/filesystem/volume.ts';
import type { NodeRecords } from './node-records.ts';
import type { ContentRecord, PieceRecord } from './saved-content.ts';

export const ROOT_INODE = 0;
/** The name of the disk with a machine's own files. */
export const HOST_DISK = 'host';

export interface DiskRecord {
  /** `host`, `volumes/ID`, `layers/CONTAINER` or `sandbox-files/SANDBOX` */
  readonly name: string;
  readonly kind?: 'disk' | 'memory';
  readonly limitBytes?: number;
}

export interface InodeDetails extends ContentRecord {
  /** Programs are code, so they are stored by name. */
  readonly program?: string;
  readonly target?: string;
  /** The image's directory at the same path shows through this one, except for these names. */
  readonly gone?: readonly string[];
}

/** A list, because every Pod has a dozen of them. */
export type SavedInodeRecord = readonly [
  type: NodeType,
  mode: number,
  uid: number,
  gid: number,
  mtime: number,
  places: readonly (readonly [directory: number, name: string])[],
  details: InodeDetails,
];

export interface StoredDisk {
  record?: DiskRecord;
  readonly inodes: Map<number, SavedInodeRecord>;
  /** By inode, and then by offset. */
  readonly pieces: Map<number, Map<number, PieceRecord>>;
  /** Formats 1 to 4 have the whole tree in one record, whose key is the disk's name. */
  readonly whole?: InodeRecord;
}

export const emptyDisk = (): StoredDisk => ({ inodes: new Map(), pieces: new Map() });

/** @param records by their keys below `disks/` */
export function groupByDisk(records: Iterable<readonly [string, unknown]>): Map<number, StoredDisk> {
  const disks = new Map<number, StoredDisk>();
  for (const [key, record] of records) {
    const [number = 0, inode, offset] = key.split('/').map(Number);
    const disk = disks.get(number) ?? emptyDisk();
    disks.set(number, disk);
    if (inode === undefined) disk.record = record as DiskRecord;
    else if (offset === undefined) disk.inodes.set(inode, record as SavedInodeRecord);
    else
      disk.pieces.set(
        inode,
        (disk.pieces.get(inode) ?? new Map<number, PieceRecord>()).set(offset, record as PieceRecord),
      );
  }
  return disks;
}

/** The disks that were saved in formats 1 to 4. */
export function wholeDisks(records: NodeRecords): StoredDisk[] {
  const disk = (record: DiskRecord, whole: InodeRecord): StoredDisk => ({ ...emptyDisk(), record, whole });
  const host = records.get<InodeRecord>(HOST_DISK);
  const layers = records.list<InodeRecord>('layers');
  const volumes = records.list<Omit<DiskRecord, 'name'> & { root: InodeRecord }>('volumes');
  return [
    ...(host ? [disk({ name: HOST_DISK }, host)] : []),
    ...layers.map(([id, root]) => disk({ name: `layers/${id}` }, root)),
    ...volumes.map(([id, { kind, limitBytes, root }]) =>
      disk({ name: `volumes/${id}`, kind, limitBytes }, asDirectory(root)),
    ),
  ];
}

function asDirectory(root: InodeRecord): InodeRecord {
  if (root.type === 'directory') return root;
  return { type: 'directory', mode: 0o755, uid: 0, gid: 0, mtime: root.mtime, entries: [[ONLY_FILE, root]] };
}

/** For each directory's inode, the inodes of its entries by name. */
export function entriesByDirectory({ inodes }: StoredDisk): Map<number, Map<string, number>> {
  const directories = new Map<number, Map<string, number>>();
  for (const [inode, [, , , , , places]] of inodes) {
    for (const [directory, name] of places)
      directories.set(directory, (directories.get(directory) ?? new Map<string, number>()).set(name, inode));
  }
  return directories;
}
