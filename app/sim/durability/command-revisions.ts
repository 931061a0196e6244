import type { Etcd } from '../etcd/etcd.ts';
import type { Revision } from '../etcd/store.ts';
import type { CommandSaving } from '../machinery/saved-session.ts';
import type { Timeline } from './timeline.ts';

/**
 * A revision lasts until the next one, and going back to it finds the files of its last moment. So a command that changes files
 * gets a revision of its own, in which no key changes. The revision that the learner saw before it then has the old files, and
 * the one before their next change has the new files, even while the clock is paused.
 */
export class CommandRevisions implements CommandSaving {
  readonly #timeline: Timeline;
  readonly #etcd: Etcd;
  /** At which the latest command began. */
  #revision: Revision | undefined;

  constructor(timeline: Timeline, etcd: Etcd) {
    this.#timeline = timeline;
    this.#etcd = etcd;
  }

  begin(): void {
    this.#timeline.saveFiles();
    this.#revision = this.#etcd.revision;
  }

  filesChanged(): void {
    if (this.#revision === this.#etcd.revision && this.#etcd.running) this.#etcd.disk.commitEmptyRevision();
  }

  whenSafe(): Promise<void> {
    return this.#timeline.whenSafe();
  }
}
