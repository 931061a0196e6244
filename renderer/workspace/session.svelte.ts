import { createContext } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { FinishedCommand } from '../../app/contracts/explain/command-help.ts';
import type { ChallengeView } from '../../app/contracts/ipc/challenges.ts';
import type { ClusterSnapshot, OpenWorkspace, TimeView } from '../../app/contracts/ipc/index.ts';
import type { ChapterView } from '../../app/contracts/lab/index.ts';
import type { TaskView } from '../../app/contracts/practice/index.ts';
import { logDefect } from '../../app/shared/defect.ts';
import { filterCluster } from '../../app/shared/map/held-back/filter.ts';
import type { Bridge } from '../bridge/bridge.ts';
import { onSnapshot } from '../bridge/snapshots.ts';
import { unlessCancelled } from '../state/cancellation.ts';
import { RehearsalState } from '../state/rehearsal.svelte.ts';
import { StageState } from '../state/stage.svelte.ts';
import { TraceState } from '../state/trace.svelte.ts';
import { reportCommands } from './learner-acts.ts';

const STARTING: ClusterSnapshot = {
  provider: 'sim',
  state: 'starting',
  message: 'Starting the cluster',
  version: '',
  revision: 0,
  nodes: [],
  pods: [],
  services: [],
  parts: [],
};
const STOPPED: ClusterSnapshot = { ...STARTING, state: 'stopped' };
const REMEMBERED_COMMANDS = 15;
const UNKNOWN_TIME: TimeView = { now: 0, paused: false, speed: 1 };

/**
 * What the window knows of one open workspace. Another workspace gets another session, so nothing is cleared by hand,
 * and an answer that arrives late changes only the session that asked.
 */
export class WorkspaceSession {
  /** Undefined while no workspace is open. */
  readonly id: string | undefined;
  readonly trace = new TraceState();
  readonly stage = new StageState();
  readonly rehearsal = new RehearsalState(this.stage);
  /** Answers to ordering questions that are not checked yet. They outlive the pane, which Home replaces. */
  readonly draftOrders = new SvelteMap<string, readonly string[]>();
  cluster = $state.raw(STOPPED);
  /** What every view is given: the cluster without what an open step holds back. */
  readonly shownCluster: ClusterSnapshot = $derived.by(() => filterCluster(this.cluster, this.stage.step.heldBack));
  /** `namespace/name` of the Pods that run a stand-in. */
  standIns = $state.raw<readonly string[]>([]);
  /** Counts the changes of objects' tones. Whatever shows tones asks again at each, so the views change together. */
  toneChanges = $state(0);
  time = $state.raw(UNKNOWN_TIME);
  chapter = $state.raw<ChapterView>();
  task = $state.raw<TaskView>();
  challenge = $state.raw<ChallengeView>();
  /** For a report of a problem. */
  lastCommands: readonly Pick<FinishedCommand, 'commandLine' | 'exitCode' | 'node'>[] = [];
  readonly #bridge: Bridge;
  readonly #unsubscribe: readonly (() => void)[];
  readonly #left = new AbortController();

  constructor(bridge: Bridge, id?: string) {
    this.#bridge = bridge;
    this.id = id;
    this.#unsubscribe = id === undefined ? [] : this.#subscribe();
  }

  /** Reads what pushes keep current from here on. Call it whenever the workspace has become open. */
  async load({ id, kind }: OpenWorkspace): Promise<void> {
    const bridge = this.#bridge;
    // Each answer is taken when it comes: by the time of the last one, the first is out of date.
    await Promise.all([
      bridge.request('cluster:snapshot').then((snapshot) => (this.cluster = snapshot)),
      bridge.request('time:state').then((time) => this.setTime(time)),
      bridge.request('trace:since', { seq: this.trace.last + 1 }).then((events) => this.trace.append(events, true)),
      // A window that was reloaded has missed these pushes.
      bridge.request('stand-ins:list').then((pods) => (this.standIns = pods)),
      kind === 'chapter' &&
        !this.chapter &&
        bridge.request('lab:open', { chapter: id }).then((view) => this.setChapter(view)),
      kind === 'challenge' && bridge.request('challenge:view').then((view) => this.#setChallenge(view)),
      kind === 'task' && !this.task && bridge.request('practice:task').then((view) => this.#setTask(view)),
    ]);
  }

  /** The cluster is being replaced, or did not start. The chapter or task stays readable. */
  clearCluster(phase: OpenWorkspace['phase']): void {
    this.cluster = phase === 'opening' ? STARTING : STOPPED;
    this.setTime(UNKNOWN_TIME);
    this.trace.clear();
    this.rehearsal.clear();
    this.stage.inspector.select(undefined);
  }

  setChapter(view: ChapterView): void {
    if (view.id !== this.id) return;
    // Every update brings a new copy of the text, for which each figure would be laid out again.
    const known = this.chapter?.blocks;
    this.chapter = known && JSON.stringify(known) === JSON.stringify(view.blocks) ? { ...view, blocks: known } : view;
  }

  setTime(time: TimeView): void {
    this.time = time;
  }

  dispose(): void {
    this.#left.abort();
    for (const unsubscribe of this.#unsubscribe) unsubscribe();
  }

  #setChallenge(view: ChallengeView): void {
    if (view.id === this.id) this.challenge = view;
  }

  #setTask(view: TaskView | undefined): void {
    if (view?.id === this.id) this.task = view;
  }

  /** Puts what `lab step` prints on the clipboard. */
  async copyStep(step?: string): Promise<void> {
    // Whichever workspace is open answers, so no wait may come between the two requests.
    const answers = Promise.all([this.#tellCommands(), this.#bridge.request('step:text', { step })]);
    const [, text] = await unlessCancelled(this.#left.signal, answers);
    await this.#bridge.request('clipboard:write', { text });
  }

  #rememberCommand({ commandLine, exitCode, node, isRunning }: FinishedCommand): void {
    if (isRunning) return;
    this.lastCommands = [...this.lastCommands, { commandLine, exitCode, node }].slice(-REMEMBERED_COMMANDS);
    // A workspace that is closing takes none, and the next command brings the whole list again.
    this.#tellCommands().catch(logDefect);
  }

  #tellCommands(): Promise<void> {
    return this.#bridge.request('step:commands', { commands: this.lastCommands });
  }

  #subscribe(): (() => void)[] {
    const bridge = this.#bridge;
    return [
      onSnapshot(bridge, (snapshot) => (this.cluster = snapshot)),
      // The start of a cluster is listed but not animated: it is thousands of events while the machine is busiest.
      bridge.on('trace:events', (events) => this.trace.append(events, this.cluster.state === 'starting')),
      bridge.on('why:tones-changed', () => this.toneChanges++),
      bridge.on('stand-ins:changed', (pods) => (this.standIns = pods)),
      bridge.on('rehearsal:changed', (view) => this.rehearsal.receive(view)),
      bridge.on('trace:events', (events) => this.rehearsal.noteEvents(events)),
      ...reportCommands(bridge, this.stage.room),
      bridge.on('traffic:started', () => {
        this.stage.tab = 'architecture';
        this.stage.drawTraffic();
        this.stage.room.report({ type: 'request' });
      }),
      bridge.on('terminal:result', ({ result }) => this.#rememberCommand(result)),
      bridge.on('time:changed', (time) => this.setTime(time)),
      bridge.on('challenge:changed', (view) => this.#setChallenge(view)),
      bridge.on('lab:changed', (view) => this.setChapter(view)),
      bridge.on('practice:task-changed', (view) => this.#setTask(view)),
    ];
  }
}

/** The session changes while some components stay, so they follow it: `const { stage } = $derived.by(useSession())`. */
export const [useSession, provideSession] = createContext<() => WorkspaceSession>();
