import { tick } from 'svelte';
import { logDefect } from '../../../app/shared/defect.ts';
import { parseExamWorkspaceId } from '../../../app/shared/exam-workspace-id.ts';
import type { OpenWorkspace, Recovery, WorkspaceSummary } from '../../../app/contracts/ipc/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { screenChoice, throwIfCancelled, unlessCancelled } from '../../state/cancellation.ts';
import { commands } from '../../state/commands.svelte.ts';
import { FAILED_NOTICE, INTERRUPTED_NOTICE, notices } from '../../state/notices.svelte.ts';
import { reader } from '../../state/reader.svelte.ts';
import { confirm } from '../../ui/confirm.svelte.ts';
import { playAgainConfirmation, resetConfirmation, type ResetPurpose } from './reset-confirmation.ts';
import { WarmUp } from './warm-up.ts';

const UNDO_NOTICE = 'workspace-reset';
/** After this, Undo is in the workspace menu. */
const UNDO_NOTICE_MS = 20_000;

interface Terminals {
  confirmLeaving(): Promise<boolean>;
  leave(): Promise<void>;
}

/** Which workspace is open, and what can be done with it. */
export class WorkspacesState {
  readonly #bridge: Bridge;
  readonly #terminals: Terminals;
  readonly #warmUp = new WarmUp((scope) => this.#bridge.request('workspace:warm-up', { scope }));
  current = $state.raw<OpenWorkspace>();
  /** Most recently opened first. */
  saved = $state.raw<readonly WorkspaceSummary[]>([]);
  #atHome = $state(true);
  /** Counts resets and their undoing, which replace a chapter's reading position. */
  resetCount = $state(0);
  #transitions = $state(0);
  /** Set while the latest transition is an `open` whose terminals have ended. */
  #opening = $state.raw<{ readonly leftId: string | undefined }>();
  #commandCount = 0;
  /** The terminals of all transitions so far have ended. Waiting for it keeps their requests in order. */
  #terminalsEnded: Promise<unknown> = Promise.resolve();
  #idle: Promise<void> = Promise.resolve();
  /** The workspace has its cluster, so its views and terminals can be shown. */
  readonly isLive = $derived(this.current?.phase === 'open' && this.#transitions === 0);
  /** A workspace is being opened, reset or closed. */
  readonly isChanging = $derived(this.#transitions > 0);

  constructor(bridge: Bridge, terminals: Terminals) {
    this.#bridge = bridge;
    this.#terminals = terminals;
    bridge.on('terminal:command', () => this.#commandCount++);
  }

  /** Home covers the open workspace without closing it. */
  get atHome(): boolean {
    return this.#atHome;
  }

  /** Going to either one leaves the reader. */
  set atHome(isAtHome: boolean) {
    this.#atHome = isAtHome;
    reader.close();
  }

  /** A workspace that is being opened gets its shell before it is live. One that is being reset does not. */
  get canRunShell(): boolean {
    const isArriving =
      this.#transitions > 0 && this.#opening !== undefined && this.current?.id !== this.#opening.leftId;
    return this.isLive || isArriving;
  }

  dispose(): void {
    this.#warmUp.cancel();
  }

  async refresh(): Promise<void> {
    this.saved = await this.#bridge.request('workspace:list');
    this.#warmUp.schedule({ isUrgent: !this.atHome });
  }

  /** Resolves when the transitions that were begun so far have ended, so that `current` is true. */
  get idle(): Promise<void> {
    return this.#idle;
  }

  goHome(): void {
    screenChoice.begin();
    reader.close();
    this.fallBackToHome();
  }

  /** For when no workspace is left to show. That is no choice of the learner's, so it cancels nothing. */
  fallBackToHome(): void {
    notices.dismiss(UNDO_NOTICE);
    this.#atHome = true;
    // From here the next workspace may be opened at any moment.
    this.#warmUp.schedule({ isUrgent: true });
  }

  /** The pointer or the focus rests on this workspace. After a start, the last one keeps its place. */
  prepare(id: string): void {
    // If it fails, the opening starts the cluster itself and reports why.
    if (this.isLive) this.#bridge.request('workspace:prepare', { id }).catch(logDefect);
  }

  /** @param choice from `screenChoice`, if the learner's act was followed by a wait */
  async open(id: string, choice = screenChoice.begin()): Promise<void> {
    if (choice.aborted) return;
    if (this.current?.id === id && this.isLive) return void (this.atHome = false);
    if (this.current && !(await this.#terminals.confirmLeaving())) return;
    await notices.attempt(() => unlessCancelled(choice, this.#open(id, choice)), 'That could not be opened');
  }

  async close(): Promise<void> {
    screenChoice.begin();
    if (await this.#terminals.confirmLeaving()) await this.transition(() => this.#bridge.request('workspace:close'));
  }

  /** Asks, then resets the open workspace or one step of its chapter. */
  async reset(step?: string, purpose?: ResetPurpose): Promise<void> {
    const workspace = this.current;
    if (!workspace || !(await this.#confirmReset(workspace, step, purpose))) return;
    if (step === undefined && !(await this.#terminals.confirmLeaving())) return;
    if (!(await this.#isStillOpen(workspace.id))) return;
    notices.dismissAboutObjects();
    const subject = step === undefined ? workspace.kind : 'step';
    await notices.attempt(async () => {
      if (step === undefined) await this.transition(() => this.#resetCluster(workspace.id, workspace.kind));
      else await this.#bridge.request('lab:reset', { chapter: workspace.id, step });
      if (step !== undefined) commands.run('terminal.focus');
      const commandsAtReset = this.#commandCount;
      // With new work to lose, Undo asks first.
      const undo = (): Promise<void> =>
        this.#commandCount > commandsAtReset ? this.undoReset() : this.#undoReset(workspace.id);
      notices.show({
        id: UNDO_NOTICE,
        severity: 'info',
        title: `The ${subject} was reset`,
        message: 'You can also undo this later, from the menu in the title bar.',
        actions: [{ label: 'Undo', run: undo }],
        timeoutMs: UNDO_NOTICE_MS,
      });
    }, `The ${subject} could not be reset`);
  }

  /** Asks, then gives the open chapter a fresh cluster and new incidents. */
  playAgain(drill: string): Promise<void> {
    return notices.attempt(async () => {
      const workspace = this.current;
      if (!workspace) return;
      const isReal = workspace.clusterId !== 'sim';
      const preview = isReal ? await this.#bridge.request('workspace:reset-preview', {}) : undefined;
      if (!(await confirm(playAgainConfirmation(workspace, preview)))) return;
      if (!(await this.#terminals.confirmLeaving()) || !(await this.#isStillOpen(workspace.id))) return;
      await this.transition(async () => {
        await this.#bridge.request('lab:play-again', { chapter: workspace.id, drill });
        this.resetCount++;
      });
    }, 'The incidents could not be started again');
  }

  async undoReset(): Promise<void> {
    const id = this.current?.id;
    const agreed = await confirm({
      title: 'Undo the last reset?',
      message: 'Everything that the reset replaced is restored. Changes that you made to it since then are lost.',
      action: 'Undo reset',
    });
    if (agreed) await notices.attempt(() => this.#undoReset(id), 'The reset could not be undone');
  }

  recover(how: Recovery): Promise<void> {
    return notices.attempt(() => this.transition(() => this.#bridge.request('workspace:recover', { how })));
  }

  /** Runs a request that changes a workspace's stored data. */
  async change(id: string, request: () => Promise<unknown>): Promise<void> {
    const openAttempt = parseExamWorkspaceId(this.current?.id ?? '')?.attempt;
    if (this.current?.id !== id && openAttempt !== id) {
      await request();
      await this.refresh();
    } else if (await this.#terminals.confirmLeaving()) await this.transition(request);
  }

  /** Takes the views and terminals down, so that nothing meant for this cluster reaches the next one. */
  async transition(request: () => Promise<unknown>): Promise<void> {
    const work = this.#transition(request);
    this.#idle = Promise.allSettled([this.#idle, work]).then(() => {});
    await work;
    await this.refresh();
  }

  async #transition(request: () => Promise<unknown>): Promise<void> {
    for (const id of [UNDO_NOTICE, INTERRUPTED_NOTICE, FAILED_NOTICE]) notices.dismiss(id);
    notices.dismissAboutObjects();
    this.#warmUp.cancel();
    this.#opening = undefined;
    this.#transitions++;
    try {
      await tick();
      const ending = notices.attempt(() => this.#terminals.leave(), 'The terminals could not be saved');
      await (this.#terminalsEnded = this.#terminalsEnded.then(() => ending));
      await request();
    } finally {
      this.#transitions--;
    }
  }

  async #open(id: string, choice: AbortSignal): Promise<void> {
    throwIfCancelled(choice);
    // Home stays until the other workspace is announced, so that the one being left does not flash up.
    if (!this.current) this.atHome = false;
    const stopListening = this.#bridge.on('workspace:changed', (workspace) => {
      // During an earlier transition, this may be about an earlier choice.
      const isChosen = workspace?.id === id || (workspace !== undefined && this.#transitions === 1);
      if (isChosen && !choice.aborted) this.atHome = false;
    });
    try {
      await this.transition(() => {
        throwIfCancelled(choice);
        this.#opening = { leftId: this.current?.id };
        return this.#bridge.request('workspace:open', { id });
      });
      if (this.current && !choice.aborted) this.atHome = false;
    } catch (error) {
      // When the process fails, the workspace stays in front: that is where recovery is offered.
      if (this.current && (error as { code?: string }).code === 'host-ended') return;
      if (!this.current && this.#transitions === 0) this.fallBackToHome();
      throw error;
    } finally {
      stopListening();
    }
  }

  /** An earlier choice can still replace the workspace while a question about it is on screen. */
  async #isStillOpen(id: string | undefined): Promise<boolean> {
    await this.idle;
    return this.current?.id === id;
  }

  /** On a real cluster, nothing is deleted that was not listed first. */
  async #confirmReset(workspace: OpenWorkspace, step: string | undefined, purpose?: ResetPurpose): Promise<boolean> {
    let agreed = false;
    await notices.attempt(async () => {
      const isReal = workspace.clusterId !== 'sim';
      const preview = isReal ? await this.#bridge.request('workspace:reset-preview', { step }) : undefined;
      agreed = await confirm(resetConfirmation(workspace, step !== undefined, preview, purpose));
    }, 'The cluster’s objects could not be listed');
    return agreed;
  }

  async #resetCluster(workspace: string, kind: string): Promise<void> {
    await this.#bridge.request('cluster:reset');
    this.resetCount++;
    // The output of the last attempt would give the solution away.
    if (kind === 'task') await this.#bridge.request('terminal:forget', { workspace });
  }

  async #undoReset(id: string | undefined): Promise<void> {
    if (!(await this.#terminals.confirmLeaving()) || !(await this.#isStillOpen(id))) return;
    await this.transition(() => this.#bridge.request('workspace:undo-reset'));
    this.resetCount++;
  }
}
