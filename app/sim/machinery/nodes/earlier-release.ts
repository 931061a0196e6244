import type { Notice } from '../../../contracts/ipc/index.ts';
import type { HardwareRecords } from './hardware-records.ts';

/** Only the reader of a file in a format before 4 creates this record. A cluster without it is never treated as old. */
export const EARLIER_RELEASE = '/sim/earlier-release';

export interface EarlierReleaseRecord {
  /** The format of the file from which the cluster was read. */
  readonly format: number;
  /** The changes that are made only at the first opening have been made. */
  readonly isMigrated?: boolean;
  /** The ids of the notices that the learner has been given. */
  readonly announced?: readonly string[];
}

/** A cluster that an earlier release saved keeps the rules on which its manifests and data may rely, until it is reset. */
export class EarlierRelease {
  readonly #records: HardwareRecords;
  readonly #notify: (notice: Notice) => void;

  static of(records: HardwareRecords, notify: (notice: Notice) => void): EarlierRelease | undefined {
    return records.get(EARLIER_RELEASE) ? new EarlierRelease(records, notify) : undefined;
  }

  private constructor(records: HardwareRecords, notify: (notice: Notice) => void) {
    this.#records = records;
    this.#notify = notify;
  }

  get record(): EarlierReleaseRecord {
    return this.#records.get<EarlierReleaseRecord>(EARLIER_RELEASE)!;
  }

  markMigrated(): void {
    this.#update({ isMigrated: true });
  }

  /** Tells the learner, once for each cluster, that an old rule has made a difference. */
  announce(notice: Pick<Notice, 'id' | 'title' | 'message' | 'remedy'>): void {
    const { announced = [] } = this.record;
    if (announced.includes(notice.id)) return;
    this.#update({ announced: [...announced, notice.id] });
    this.#notify({ ...notice, severity: 'info', isAboutObjects: true });
  }

  #update(change: Partial<EarlierReleaseRecord>): void {
    this.#records.put(EARLIER_RELEASE, { ...this.record, ...change });
  }
}
