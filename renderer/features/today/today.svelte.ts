import { CLEAR_INPUT_KEY } from '../../../app/contracts/ipc/terminals.ts';
import {
  TODAY,
  type Answer,
  type Prediction,
  type RepView,
  type RoundRequest,
  type RoundView,
  type SkillView,
  type TodayOverview,
} from '../../../app/contracts/practice/index.ts';
import { logDefect } from '../../../app/shared/defect.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { screenChoice, unlessCancelled } from '../../state/cancellation.ts';
import { goal } from '../../state/goal.svelte.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { wantedSection } from '../lab/wanted-section.svelte.ts';
import type { TerminalsState } from '../terminal/terminals.svelte.ts';
import type { WorkspacesState } from '../workspace/workspaces.svelte.ts';

const CLEAR_SCREEN_KEY = '\x0c';

export type TodayPage = 'skill-map' | 'situations';

/** The skills, and the round that is being played. */
export class TodayState {
  overview = $state.raw<TodayOverview>();
  round = $state.raw<RoundView>();
  /** It takes the place of Home. */
  page = $state<TodayPage>();
  /** The cluster is being replaced, or the rep is being ended. */
  isBusy = $state(false);
  readonly #bridge: Bridge;
  readonly #workspaces: WorkspacesState;
  readonly #terminals: TerminalsState;
  readonly #stage: () => StageState;
  /** The key of the last rep whose solution was offered to be played by itself. */
  #offered: string | undefined;
  /** The key of a placement's rep that is being skipped. Its outcome is not shown. */
  #skipped: string | undefined;
  #work: Promise<void> = Promise.resolve();

  constructor(bridge: Bridge, workspaces: WorkspacesState, terminals: TerminalsState, stage: () => StageState) {
    this.#bridge = bridge;
    this.#workspaces = workspaces;
    this.#terminals = terminals;
    this.#stage = stage;
    bridge.on('today:round-changed', (round) => this.#show(round));
    bridge.on('workspace:changed', (workspace) => {
      if (workspace?.id !== TODAY) this.round = undefined;
    });
  }

  get rep(): RepView | undefined {
    return this.round?.rep;
  }

  /** Of the open rep or situation. */
  get #key(): string | undefined {
    return (this.rep ?? this.round?.situation)?.key;
  }

  /** The diagram would show what is to be read off the cluster, or the fault to find. */
  get hidesDiagram(): boolean {
    const { rep } = this;
    return (rep?.sort === 'read' || rep?.sort === 'repair') && !rep.outcome;
  }

  refresh(): Promise<void> {
    return notices.attempt(async () => {
      try {
        this.overview = await this.#bridge.request('today:overview');
      } catch (error) {
        // A process that is restarting has its own notice.
        if (!(error as { code?: string }).code?.startsWith('host-')) throw error;
      }
    }, 'Your skills could not be listed');
  }

  /** For a window that was reloaded in the middle of a round. */
  async rejoin(): Promise<void> {
    this.#show(await this.#bridge.request('today:round'));
  }

  async start(request: RoundRequest): Promise<void> {
    const workspaces = this.#workspaces;
    const choice = screenChoice.begin();
    const start = (): Promise<void> => unlessCancelled(choice, this.#bridge.request('today:start', request));
    while (this.isBusy) await this.#work;
    if (choice.aborted) return;
    await this.#alone(async () => {
      await unlessCancelled(choice, workspaces.idle);
      if (workspaces.current?.id !== TODAY) await start();
      else if (!(await unlessCancelled(choice, this.#isUnderway(request)))) await workspaces.transition(start);
      await workspaces.open(TODAY, choice);
      if (!workspaces.atHome) this.page = undefined;
    });
  }

  startPlacement(): Promise<void> {
    return this.start({ mode: 'placement', exam: goal.chosen?.exam });
  }

  /** The key may be pressed while a replay is being set up. */
  async next(): Promise<void> {
    const key = this.#key;
    const { signal } = screenChoice;
    await this.#work;
    if (this.#key === key && !signal.aborted) await this.#alone(() => this.#next());
  }

  /** Placement goes straight on: it is not there to teach. */
  giveUp(): Promise<void> {
    return this.#alone(async () => {
      if (this.round?.mode !== 'placement') return this.#send('give-up');
      const key = (this.#skipped = this.#offered = this.rep?.key);
      try {
        await this.#send('give-up');
        await this.#next();
      } finally {
        this.#skipped = undefined;
        if (this.rep && this.rep.key === key) await this.rejoin();
      }
    });
  }

  answer(answer: Answer): Promise<void> {
    const key = this.rep?.key ?? '';
    return notices.attempt(() => this.#bridge.request('today:answer', { key, answer }));
  }

  /** Plays the situation, on a fresh cluster if this one has changed. */
  async predict(prediction: Prediction): Promise<void> {
    if (this.round?.situation?.isChanged) await this.retry().then(() => this.rejoin());
    const situation = this.round?.situation;
    // The learner may have chosen to keep a command running.
    if (!situation || situation.isChanged) return;
    const request = { key: situation.key, prediction };
    await notices.attempt(() => this.#bridge.request('today:predict', request), 'The situation could not be played');
  }

  ask(what: 'help' | 'repair'): Promise<void> {
    return notices.attempt(() => this.#send(what));
  }

  countSecond(key: string): void {
    // The rep may have been left meanwhile.
    void this.#bridge.request('today:second', { key }).catch(logDefect);
  }

  /** Plays the solution once by itself, unless that would end what the learner is doing in the terminal or editor. */
  offerReplay(): void {
    const { rep } = this;
    if (!rep?.outcome || rep.key === this.#offered) return;
    this.#offered = rep.key;
    const isWanted = ['miss', 'met'].includes(rep.outcome.result) || rep.sort === 'predict';
    if (isWanted && !rep.replay && (rep.question || this.#isShellIdle)) void this.replay();
  }

  /** A question's solution is played where it was asked. Any other needs the cluster as it was at the start. */
  async replay(): Promise<void> {
    const { rep } = this;
    if (!rep) return;
    if (!rep.question) await this.#alone(() => this.#changeCluster('retry', ''));
    if (this.rep?.key !== rep.key || this.isBusy) return;
    await notices.attempt(() => this.#send('replay'), 'The solution could not be played');
  }

  retry(): Promise<void> {
    return this.#alone(() => this.#changeCluster('retry'));
  }

  /** Ends the workspace, and shows Home or a page. */
  leave(page?: TodayPage): Promise<void> {
    this.page = page;
    return notices.attempt(() => this.#workspaces.close());
  }

  openPage(page: TodayPage): void {
    this.page = page;
    this.#workspaces.goHome();
  }

  readSection({ chapter, section }: SkillView): Promise<void> {
    wantedSection.current = { chapter, heading: section };
    return this.#workspaces.open(chapter);
  }

  async #isUnderway(request: RoundRequest): Promise<boolean> {
    const { mode } = request;
    await this.rejoin();
    if (mode === 'placement' && request.exam !== this.round?.exam) return false;
    if (mode === 'what-if' && request.situation !== this.round?.chosen) return false;
    if (mode === 'what-if' && request.planned && request.planned !== this.round?.planned) return false;
    return this.#key !== undefined && this.round?.mode === mode && mode !== 'skill' && !this.round.isOutdated;
  }

  async #next(): Promise<void> {
    if (this.round?.hasNext) return this.#changeCluster('next');
    if (this.round?.mode === 'skill') return this.leave('skill-map');
    if (this.round?.chosen) return this.leave('situations');
    await unlessCancelled(screenChoice.signal, this.refresh());
    await this.#workspaces.transition(() => this.#send('next'));
  }

  /** A shell that only waits is kept, which is what makes the next rep instant. Any other is replaced. */
  async #changeCluster(verb: 'next' | 'retry', keys = CLEAR_INPUT_KEY + CLEAR_SCREEN_KEY): Promise<void> {
    const terminal = this.#terminals.active;
    if (!terminal || !this.#isShellIdle) return this.#workspaces.transition(() => this.#send(verb));
    if (keys) await this.#bridge.request('terminal:write', { id: terminal.id, data: keys });
    await this.#send(verb);
    // A situation begins at its first question.
    if (!this.round?.situation) this.#terminals.focus();
  }

  get #isShellIdle(): boolean {
    const [terminal, ...others] = this.#terminals.all;
    const { usedControls } = this.#stage();
    if (!terminal?.isOwnShell || others.length > 0 || usedControls.has('editor')) return false;
    const { phase, login, kubeconfig, cwd } = terminal.status;
    return phase === 'prompt' && !login && kubeconfig === undefined && cwd?.split(/[\\/]/).at(-1) === TODAY;
  }

  async #send(verb: 'help' | 'give-up' | 'next' | 'retry' | 'replay' | 'repair'): Promise<void> {
    const round = await this.#bridge.request(`today:${verb}`, { key: this.#key ?? '' });
    if (round && this.round) this.#show(round);
  }

  #show(round: RoundView | undefined): void {
    if (!round || round.version <= (this.round?.version ?? 0)) return;
    const { rep } = round;
    this.round = rep && rep.key === this.#skipped ? { ...round, rep: { ...rep, outcome: undefined } } : round;
  }

  async #alone(work: () => Promise<void>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.#work = notices.attempt(work).then(() => void (this.isBusy = false));
    await this.#work;
  }
}
