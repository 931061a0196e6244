import type { ErrorData, Notice, NoticeAction } from '../../app/contracts/ipc/index.ts';
import { reasonOf } from '../../app/shared/defect.ts';
import { isCancellation } from './cancellation.ts';

/** A button of a notice that the window made itself. */
export interface LocalAction {
  readonly label: string;
  readonly run: () => unknown;
}

export interface ShownNotice extends Omit<Notice, 'actions'> {
  readonly actions?: readonly (NoticeAction | LocalAction)[];
  /** Dismisses it after this long. Only for a receipt, or what can also be found elsewhere. */
  readonly timeoutMs?: number;
}

const MAX_SHOWN = 3;
/** For a notice that only confirms what the learner just asked for. */
export const RECEIPT_MS = 15_000;
/** A request failed because its process is restarting, which is soon out of date. */
export const INTERRUPTED_NOTICE = 'request-interrupted';
/** What the learner asked for has failed. */
export const FAILED_NOTICE = 'request';
/** The headings of refusals that are no failure, by their code. */
const ORDINARY_CONDITIONS: Readonly<Record<string, string>> = {
  'no-round': 'Nothing to practise',
  'no-service': 'Visitors have nowhere to go',
  'no-undo': 'Nothing to undo',
  'incident-open': 'One incident at a time',
  'exam-running': 'Your exam is still running',
  'exam-over': 'The exam has ended',
  'exam-conditions': 'Exam conditions apply',
};

class Notices {
  shown = $state.raw<readonly ShownNotice[]>([]);
  /** In an effect's teardown `shown` reads as it was before, which would bring dismissed notices back. */
  #latest: readonly ShownNotice[] = [];

  /** Replaces a notice with the same id. */
  show(notice: ShownNotice): void {
    const others = this.#latest.filter(({ id }) => id !== notice.id);
    // The oldest makes room, but an error only when there is nothing else.
    const expendable = others.findIndex(({ severity }) => severity !== 'error');
    if (others.length >= MAX_SHOWN) others.splice(Math.max(0, expendable), 1);
    this.#set([...others, notice]);
    if (notice.timeoutMs) setTimeout(() => this.shown.includes(notice) && this.dismiss(notice.id), notice.timeoutMs);
  }

  dismiss(id: string): void {
    this.#set(this.#latest.filter((notice) => notice.id !== id));
  }

  /** Dismisses the notices whose buttons send requests, which would reach another workspace's cluster. */
  dismissRequests(): void {
    this.#set(this.#latest.filter(({ actions }) => !actions?.some((action) => 'channel' in action)));
  }

  dismissAboutObjects(): void {
    this.#set(this.#latest.filter(({ isAboutObjects }) => !isAboutObjects));
  }

  /**
   * Runs an action and shows its failure as a notice, unless it was cancelled.
   * @param title what did not happen
   */
  async attempt(action: () => unknown, title?: string): Promise<void> {
    try {
      await action();
    } catch (error) {
      if (!isCancellation(error)) this.showFailure(error, title);
    }
  }

  showFailure(error: unknown, title = 'That did not work'): void {
    const { code, remedy } = error as ErrorData;
    const message = reasonOf(error);
    const id = String(code).startsWith('host-') ? INTERRUPTED_NOTICE : FAILED_NOTICE;
    const condition = ORDINARY_CONDITIONS[code];
    const severity = condition ? 'info' : 'warning';
    this.show({ id, severity, title: condition ?? title, message, ...(remedy ? { remedy } : {}) });
  }

  #set(list: readonly ShownNotice[]): void {
    this.#latest = list;
    this.shown = list;
  }
}

export const notices = new Notices();
