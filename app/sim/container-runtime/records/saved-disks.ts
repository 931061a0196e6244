import { groupByDisk, wholeDisks, type DiskRecord, type StoredDisk } from './disk-records.ts';
import type { NodeRecords } from './node-records.ts';
import { SavedDisk, type DiskOptions } from './saved-disk.ts';

/** The file trees of one machine, or of the cloud provider, in the timeline. */
export class SavedDisks {
  readonly #records: NodeRecords;
  /** What the timeline had at the start and nobody has opened, by name. */
  readonly #unopened = new Map<string, { readonly number: number; readonly stored: StoredDisk }>();
  readonly #opened = new Map<string, SavedDisk>();
  #nextNumber = 0;

  constructor(records: NodeRecords) {
    this.#records = records;
    for (const [number, stored] of groupByDisk(records.list('disks'))) {
      // In a damaged log, a disk may have lost its name.
      this.#unopened.set(stored.record?.name ?? `unnamed/${number}`, { number, stored });
      this.#nextNumber = Math.max(this.#nextNumber, number + 1);
    }
    for (const stored of wholeDisks(records))
      this.#unopened.set(stored.record!.name, { number: this.#nextNumber++, stored });
  }

  get unopened(): DiskRecord[] {
    return [...this.#unopened.values()].flatMap(({ stored }) => stored.record ?? []);
  }

  has(name: string): boolean {
    return this.#unopened.has(name);
  }

  open(name: string, options: DiskOptions = {}): SavedDisk {
    const { number = this.#nextNumber++, stored } = this.#unopened.get(name) ?? {};
    const disk = new SavedDisk(this.#records, number, name, options, stored);
    this.#unopened.delete(name);
    this.#opened.set(name, disk);
    return disk;
  }

  remove(name: string): void {
    this.#opened.get(name)?.remove();
    this.#opened.delete(name);
  }

  /** Their owners are gone. */
  removeUnopened(): void {
    for (const name of this.#unopened.keys()) {
      this.open(name);
      this.remove(name);
    }
  }
}
