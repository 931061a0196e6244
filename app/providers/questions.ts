import type { Prompter } from '../cluster/ownership/capability.ts';
import type { Handlers, Push } from '../contracts/ipc/host.ts';
import type { ClusterQuestion, Notice } from '../contracts/ipc/index.ts';

interface Pending {
  readonly question: ClusterQuestion;
  readonly answer: (agreed: boolean) => void;
}

/** Puts a real cluster's questions to the window, one at a time. */
export class Questions implements Prompter {
  readonly #push: Push;
  #pending: readonly Pending[] = [];
  #lastId = 0;

  constructor(push: Push) {
    this.#push = push;
  }

  readonly handlers: Handlers = {
    'workspace:question': () => this.#shown,
    'workspace:answer': ({ question, agreed }) =>
      this.#pending.find((pending) => pending.question.id === question)?.answer(agreed),
  };

  ask(question: Omit<ClusterQuestion, 'id'>, signal?: AbortSignal): Promise<boolean> {
    if (signal?.aborted) return Promise.resolve(false);
    return new Promise((resolve) => {
      const withdraw = (): void => pending.answer(false);
      const pending: Pending = {
        question: { ...question, id: ++this.#lastId },
        answer: (agreed) => {
          signal?.removeEventListener('abort', withdraw);
          this.#show(this.#pending.filter((other) => other !== pending));
          resolve(agreed);
        },
      };
      signal?.addEventListener('abort', withdraw);
      this.#show([...this.#pending, pending]);
    });
  }

  /** A prompter whose questions, and whose notices that can become outdated, are withdrawn when `end` aborts. */
  until(end: AbortSignal): Prompter {
    return {
      ask: (question, signal) => this.ask(question, signal ? AbortSignal.any([signal, end]) : end),
      notify: (notice, outdated) => this.notify(notice, outdated && AbortSignal.any([outdated, end])),
    };
  }

  notify(notice: Notice, outdated?: AbortSignal): void {
    if (outdated?.aborted) return;
    this.#push('notice', notice);
    outdated?.addEventListener('abort', () => this.#push('notice:withdrawn', notice.id));
  }

  /** Offers wait behind the questions that hold work up. */
  get #shown(): ClusterQuestion | undefined {
    return (this.#pending.find(({ question }) => question.refusal) ?? this.#pending[0])?.question;
  }

  #show(pending: readonly Pending[]): void {
    this.#pending = pending;
    this.#push('workspace:question-changed', this.#shown);
  }
}
