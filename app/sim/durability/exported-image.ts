import {
  entriesByDirectory,
  groupByDisk,
  HOST_DISK,
  ROOT_INODE,
  type DiskRecord,
  type SavedInodeRecord,
} from '../container-runtime/records/disk-records.ts';
import { without, type InodeRecord } from '../linux/filesystem/tree-record.ts';
import { KEYS } from './cluster-keys.ts';
import { HardwareRecord, hardwareItem, type Image, type Item } from './image.ts';

const DISK = /^\/sim\/[^/]+\/disks\/\d+$/;
/** A machine's disk in a snapshot of formats 1 to 4. */
const WHOLE_HOST_DISK = /^\/sim\/[^/]+\/host$/;

/** Files that give access to the cluster. Whoever imports it puts new keys there. */
const isSecret = (path: string): boolean =>
  path === '/root/.kube' ||
  path === '/etc/kubernetes/pki' ||
  path === '/var/lib/kubelet/pki' ||
  /^\/etc\/kubernetes\/[^/]+\.conf$/.test(path);

/** The image without the cluster's private keys, also on its machines' disks. */
export function withoutKeys(image: Image): Image {
  const items = new Map(image.items);
  items.delete(KEYS);
  for (const [key, { value }] of image.items) {
    if (WHOLE_HOST_DISK.test(key))
      items.set(key, hardwareItem(without(HardwareRecord.of(value) as InodeRecord, isSecret)));
    else if (DISK.test(key) && (HardwareRecord.of(value) as DiskRecord).name === HOST_DISK) removeSecrets(items, key);
  }
  return { ...image, items };
}

function removeSecrets(items: Map<string, Item>, diskKey: string): void {
  const records = [...items]
    .filter(([key]) => key.startsWith(`${diskKey}/`))
    .map(([key, { value }]) => [`0${key.slice(diskKey.length)}`, HardwareRecord.of(value)] as const);
  const [disk] = groupByDisk(records).values();
  if (!disk) return;
  const entriesOf = entriesByDirectory(disk);
  // A file stays under those of its names that are no secret.
  const keptPlaces = new Map<number, SavedInodeRecord[5]>([[ROOT_INODE, []]]);
  const keepEntries = (directory: number, path: string): void => {
    for (const [name, inode] of entriesOf.get(directory) ?? []) {
      if (isSecret(`${path}/${name}`)) continue;
      const known = keptPlaces.get(inode);
      keptPlaces.set(inode, [...(known ?? []), [directory, name]]);
      if (!known) keepEntries(inode, `${path}/${name}`);
    }
  };
  keepEntries(ROOT_INODE, '');
  for (const [inode, record] of disk.inodes) {
    const places = keptPlaces.get(inode);
    if (places) items.set(`${diskKey}/${inode}`, hardwareItem(record.with(5, places)));
    else items.delete(`${diskKey}/${inode}`);
  }
  for (const [inode, pieces] of disk.pieces)
    if (!keptPlaces.has(inode)) for (const offset of pieces.keys()) items.delete(`${diskKey}/${inode}/${offset}`);
}
