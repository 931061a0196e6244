import type { Etcd } from '../etcd/etcd.ts';
import type { Revision } from '../etcd/store.ts';
import type { CommandSaving, SavedCommand } from '../machinery/saved-session.ts';
import type { CommandMark } from './image.ts';
import type { Timeline } from './timeline.ts';

const LONGEST_TEXT = 100;

/**
 * Ties changes of files to the commands during which they happen. A server writes on behalf of its client, so the time of a
 * change says more than the process that made it.
 *
 * A revision lasts until the next one. So a command that changes files gets a revision of its own, in which no key changes. The
 * revision that the learner saw before it then has the old files, and the one before their next change has the new files, even
 * while the clock is paused.
 */
export class CommandRevisions implements CommandSaving {
  readonly #timeline: Timeline;
  readonly #etcd: Pick<Etcd, 'revision' | 'running' | 'disk'>;
  /** At which the latest command began. */
  #revision: Revision | undefined;
  /** The learner's, oldest first. */
  readonly #running: CommandMark[] = [];
  /** A line that was typed into a program. Its end is unknown, so it counts only while this revision lasts. */
  #typed: { readonly mark: CommandMark; revision: Revision } | undefined;
  /** Goes on from the ids in the history. */
  #lastId: number | undefined;

  constructor(timeline: Timeline, etcd: Pick<Etcd, 'revision' | 'running' | 'disk'>) {
    this.#timeline = timeline;
    this.#etcd = etcd;
  }

  begin(text?: string): SavedCommand {
    this.#separate();
    this.#typed = undefined;
    const mark = text === undefined ? undefined : this.#markOf(text);
    if (mark) this.#running.push(mark);
    const end = (): void => {
      if (mark && this.#running.includes(mark)) this.#running.splice(this.#running.indexOf(mark), 1);
    };
    return {
      end,
      keysTyped: (endsLine) => {
        end();
        this.#separate();
        if (endsLine && text !== undefined) this.#typed = { mark: this.#markOf(text), revision: this.#etcd.revision };
      },
      whenSafe: () => this.#timeline.whenSafe(),
    };
  }

  filesChanged(): void {
    const { revision, running, disk } = this.#etcd;
    const typed = this.#typed?.revision === revision ? this.#typed : undefined;
    const mark = this.#running.at(-1) ?? typed?.mark;
    const wasSeen = revision === this.#revision || (mark !== undefined && revision === this.#timeline.markedRevision);
    // A stopped etcd makes no revision. The command's line in the history still leads to its own moment.
    if (wasSeen && running) disk.commitEmptyRevision();
    if (typed) typed.revision = this.#etcd.revision;
    if (mark) this.#timeline.markUnsaved(mark);
  }

  /** What has changed so far is not the next command's. */
  #separate(): void {
    this.#timeline.saveFiles();
    this.#revision = this.#etcd.revision;
  }

  #markOf(text: string): CommandMark {
    this.#lastId ??= this.#timeline.entries.reduce((highest, { command }) => Math.max(highest, command?.id ?? 0), 0);
    const line = text.trim().replace(/[\s\p{Cc}]+/gu, ' ');
    return { id: ++this.#lastId, text: line.length > LONGEST_TEXT ? `${line.slice(0, LONGEST_TEXT - 1)}…` : line };
  }
}
