/**
 * What the simulated machines keep when their power goes: sandboxes, containers, images, files. Keys begin with `/sim/`; they
 * have no etcd revision, because nobody in the cluster can see them.
 */
export interface HardwareRecords {
  /** @param record plain data; it is read later, so it must not change any more. Bytes may stand in it as Uint8Array. */
  put(key: string, record: object): unknown;
  delete(key: string): unknown;
  get<T>(key: string): T | undefined;
  /** What was there when the machines were switched on, by key. Goes through all there is: for a single record ask {@link get}. */
  list<T>(prefix: string): Iterable<readonly [key: string, record: T]>;
}

/** Has changes that are too frequent for an entry each, as a file has. */
export interface Unsaved {
  /** A position makes no entry where it can go along with another one. */
  readonly kind: 'files' | 'log' | 'position';
  /** Puts and deletes the records of all changes since the last call. */
  save(): void;
}

export interface DiskTimeline extends HardwareRecords {
  /** So every moment of the history has the files as they were then. */
  saveBeforeNextEntry(unsaved: Unsaved): unknown;
}

/** Followed by a machine's name, the key of the record of its power. */
export const INSTANCES = '/sim/cloud/instances/';
