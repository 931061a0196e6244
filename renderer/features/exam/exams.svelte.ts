import type { AttemptView, ExamTaskDetail, ExamTaskRef, ExamTaskView } from '../../../app/contracts/ipc/exams.ts';
import { examWorkspaceId, parseExamWorkspaceId } from '../../../app/shared/exam-workspace-id.ts';
import type { Answer, ExamId } from '../../../app/contracts/practice/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { screenChoice } from '../../state/cancellation.ts';
import { notices, RECEIPT_MS } from '../../state/notices.svelte.ts';
import { confirm } from '../../ui/confirm.svelte.ts';
import type { WorkspacesState } from '../workspace/workspaces.svelte.ts';
import { examTitle } from './words.ts';

/** Shown in place of Home: the rules of an exam, or the result of an attempt with one task unfolded. */
export type ExamPage = { readonly exam: ExamId } | { readonly attempt: string; readonly number?: number | undefined };

export interface OpenExamTask {
  readonly ref: ExamTaskRef;
  readonly attempt: AttemptView;
  readonly task: ExamTaskView;
}

export const TIME_NOTICE = 'exam-time';

/** The mock exam attempts, and what can be done with them. */
export class ExamsState {
  readonly bridge: Bridge;
  readonly #workspaces: WorkspacesState;
  /** Newest first. */
  attempts = $state.raw<readonly AttemptView[]>([]);
  page = $state.raw<ExamPage>();
  isStarting = $state(false);
  readonly running = $derived(this.attempts.find(({ state }) => state === 'running'));

  constructor(bridge: Bridge, workspaces: WorkspacesState) {
    this.bridge = bridge;
    this.#workspaces = workspaces;
    bridge.on('exam:changed', (attempts) => this.#changed(attempts));
  }

  /** The task whose workspace is open. */
  get open(): OpenExamTask | undefined {
    const ref = parseExamWorkspaceId(this.#workspaces.current?.id ?? '');
    const attempt = this.find(ref?.attempt);
    const task = ref && attempt?.tasks[ref.number - 1];
    return ref && attempt && task && { ref, attempt, task };
  }

  /** The workspace to return to while the countdown runs. */
  get runningWorkspace(): string | undefined {
    return this.running && examWorkspaceId({ attempt: this.running.id, number: this.running.current });
  }

  find(id: string | undefined): AttemptView | undefined {
    return this.attempts.find((attempt) => attempt.id === id);
  }

  /** An exam that ended while Orrery was closed shows its result. */
  async load(): Promise<void> {
    this.attempts = await this.bridge.request('exam:list');
    const [latest] = this.attempts;
    if (latest && latest.state !== 'running' && !latest.isResultSeen) this.page = { attempt: latest.id };
  }

  show(page: ExamPage | undefined): void {
    if (page) notices.dismiss(TIME_NOTICE);
    this.page = page;
    this.#workspaces.goHome();
  }

  async start(exam: ExamId, examConditions: boolean): Promise<void> {
    const choice = screenChoice.begin();
    this.isStarting = true;
    await notices.attempt(async () => {
      const { id } = await this.bridge.request('exam:start', { exam, examConditions });
      // The learner has gone elsewhere before seeing a task, so its clock must not run.
      if (choice.aborted) return this.bridge.request('exam:delete', { attempt: id });
      await this.#workspaces.open(examWorkspaceId({ attempt: id, number: 1 }), choice);
      await this.#workspaces.idle;
      const isShown = this.open?.attempt.id === id && !this.#workspaces.atHome;
      if (!isShown && this.running?.id === id) this.#tellOfStart(this.running);
    }, 'The exam could not be started');
    this.isStarting = false;
  }

  openTask(ref: ExamTaskRef): Promise<void> {
    return this.#workspaces.open(examWorkspaceId(ref));
  }

  async resume(): Promise<void> {
    if (this.runningWorkspace) await this.#workspaces.open(this.runningWorkspace);
  }

  /** Opens the next or the previous task, if there is one. */
  async step(offset: 1 | -1): Promise<void> {
    const { open } = this;
    const next = open?.attempt.tasks.find(({ number }) => number === open.task.number + offset);
    if (open && next) await this.openTask({ ...open.ref, number: next.number });
  }

  async detail(ref: ExamTaskRef): Promise<ExamTaskDetail> {
    let detail: ExamTaskDetail = {};
    await notices.attempt(async () => (detail = await this.bridge.request('exam:task', ref)));
    return detail;
  }

  async toggleFlag(): Promise<void> {
    const { open } = this;
    if (open)
      await notices.attempt(() => this.bridge.request('exam:flag', { ...open.ref, isFlagged: !open.task.isFlagged }));
  }

  answer(ref: ExamTaskRef, answer: Answer): Promise<void> {
    return notices.attempt(() => this.bridge.request('exam:answer', { ...ref, answer }), 'Your answer was not saved');
  }

  finish(attempt: string): Promise<void> {
    return notices.attempt(() => this.bridge.request('exam:finish', { attempt }));
  }

  regrade(attempt: string): Promise<void> {
    return notices.attempt(async () => {
      await this.#closeTaskOf(attempt);
      await this.bridge.request('exam:regrade', { attempt });
    });
  }

  markSeen(attempt: string): Promise<void> {
    return notices.attempt(() => this.bridge.request('exam:mark-seen', { attempt }));
  }

  /** Asks, then abandons a running attempt or deletes a finished one. */
  async delete({ id, state }: AttemptView): Promise<void> {
    if (!(await confirm({ ...(state === 'running' ? ABANDON : DELETE), danger: true }))) return;
    await notices.attempt(async () => {
      await this.#closeTaskOf(id);
      await this.bridge.request('exam:delete', { attempt: id });
      this.page = undefined;
    });
  }

  #tellOfStart(attempt: AttemptView): void {
    notices.show({
      id: TIME_NOTICE,
      severity: 'info',
      title: 'Your exam has started',
      message: `The clock of your ${examTitle(attempt.exam)} is running.`,
      actions: [
        { label: 'Go to the exam', run: () => this.resume() },
        { label: ABANDON.action, run: () => this.delete(attempt) },
      ],
      timeoutMs: RECEIPT_MS,
    });
  }

  #changed(attempts: readonly AttemptView[]): void {
    const wasRunning = this.running?.id;
    this.attempts = attempts;
    const attempt = this.find(wasRunning);
    if (attempt && attempt.state !== 'running') this.#ended(attempt);
  }

  #ended({ id, exam }: AttemptView): void {
    const showResult = (): void => this.show({ attempt: id });
    notices.dismiss(TIME_NOTICE);
    if (this.#workspaces.atHome || this.open?.attempt.id === id) {
      showResult();
      void notices.attempt(() => this.#closeTaskOf(id));
      return;
    }
    notices.show({
      id: TIME_NOTICE,
      severity: 'info',
      title: 'Time is up',
      message: `Your ${examTitle(exam)} has ended. It is graded as you left it.`,
      actions: [{ label: 'Show the result', run: showResult }],
    });
  }

  /** The host would close the cluster, but only the window can end the terminals. */
  async #closeTaskOf(attempt: string): Promise<void> {
    if (this.open?.attempt.id === attempt)
      await this.#workspaces.transition(() => this.bridge.request('workspace:close'));
  }
}

const ABANDON = {
  title: 'Abandon this exam?',
  message: 'Nothing is graded, and its clusters and files are deleted. This cannot be undone.',
  action: 'Abandon exam',
};
const DELETE = {
  title: 'Delete this attempt?',
  message: 'Its result, clusters and files are deleted. Your mastery stays as it is. This cannot be undone.',
  action: 'Delete attempt',
};
