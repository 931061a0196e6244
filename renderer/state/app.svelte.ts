import type {
  AppInfo,
  ClusterSnapshot,
  HostState,
  OpenWorkspace,
  Settings,
  TimeView,
} from '../../app/contracts/ipc/index.ts';
import type { ControlGroup } from '../../app/contracts/lab/controls.ts';
import type { ChapterSummary, ChapterView } from '../../app/contracts/lab/index.ts';
import { SWITCH_ON_CHAPTER } from '../../app/shared/goals/goals.ts';
import { FIRST_HOUR_ROUND } from '../../app/shared/goals/what-if-rounds.ts';
import type { Bridge } from '../bridge/bridge.ts';
import type { Editor } from '../features/editor/editor.ts';
import type { ExamsState } from '../features/exam/exams.svelte.ts';
import { WorkspaceSession } from '../workspace/session.svelte.ts';
import type { PlaygroundActions } from '../features/playground/playground-actions.ts';
import type { TerminalsState } from '../features/terminal/terminals.svelte.ts';
import type { TodayState } from '../features/today/today.svelte.ts';
import type { WorkspacesState } from '../features/workspace/workspaces.svelte.ts';
import { firstControlsSetting, hiddenControls } from './calm-start.ts';
import { screenChoice } from './cancellation.ts';
import { screenCollector } from './collect-garbage.ts';
import { commands } from './commands.svelte.ts';
import { goal } from './goal.svelte.ts';
import { notices } from './notices.svelte.ts';
import type { PlanState } from './plan.svelte.ts';
import type { TraceState } from './trace.svelte.ts';

/** The features' state that the whole window uses. */
interface AppParts {
  readonly workspaces: WorkspacesState;
  readonly playgrounds: PlaygroundActions;
  readonly exams: ExamsState;
  readonly terminals: TerminalsState;
  readonly editor: Editor;
  readonly today: TodayState;
  readonly plan: PlanState;
}

/** What the window shows, kept current by the application's pushes. Components read it and call its verbs. */
export class AppState {
  readonly bridge: Bridge;
  readonly workspaces: WorkspacesState;
  readonly playgrounds: PlaygroundActions;
  readonly exams: ExamsState;
  readonly terminals: TerminalsState;
  readonly editor: Editor;
  readonly today: TodayState;
  readonly plan: PlanState;
  session: WorkspaceSession;
  info = $state<AppInfo>();
  settings = $state<Settings>({ theme: 'system', chapter: undefined, terminalFontSize: 12, layout: {} });
  hosts = $state.raw<readonly HostState[]>([]);
  chapters = $state.raw<readonly ChapterSummary[]>([]);
  screenReader = $state(false);
  /** Which theme is shown, the system's choice resolved. */
  dark = $state(false);
  ready = $state(false);

  /** Only a chapter hides any. Reps hide what all chapters so far did, and the first hour's round what its last one did. */
  readonly #untaught = $derived.by(() => {
    const isRep = this.workspaces.current?.kind === 'rep' && !this.today.round?.situation;
    const endsFirstHour = this.workspaces.current?.kind === 'rep' && this.today.round?.planned === FIRST_HOUR_ROUND;
    const chapterId = endsFirstHour ? SWITCH_ON_CHAPTER : this.session.id;
    const open = this.chapters.find(({ id, stepsDone }) => (isRep ? stepsDone > 0 : id === chapterId));
    if (!open || this.settings.controls !== 'gradual' || this.workspaces.atHome) return [];
    return hiddenControls(open, this.chapter?.steps ?? [], this.chapters);
  });
  /** How often the cluster's process had been restarted when this window last read all it shows. */
  #loaded = 0;

  constructor(bridge: Bridge, { workspaces, exams, playgrounds, terminals, editor, today, plan }: AppParts) {
    this.bridge = bridge;
    this.workspaces = workspaces;
    this.exams = exams;
    this.playgrounds = playgrounds;
    this.terminals = terminals;
    this.editor = editor;
    this.today = today;
    this.plan = plan;
    this.session = $state.raw(new WorkspaceSession(bridge));
  }

  get cluster(): ClusterSnapshot {
    return this.session.shownCluster;
  }

  /** `sim`, `kind/NAME`, `context/NAME` */
  get clusterId(): string {
    return this.workspaces.current?.clusterId ?? 'sim';
  }

  get time(): TimeView {
    return this.session.time;
  }

  get trace(): TraceState {
    return this.session.trace;
  }

  get chapter(): ChapterView | undefined {
    return this.session.chapter;
  }

  /** The learner switches the components on, so one that is off is no failure. */
  get hasSwitches(): boolean {
    return this.chapter?.switches === true || this.workspaces.current?.switches === true;
  }

  shows(group: ControlGroup): boolean {
    return !this.#untaught.includes(group) || this.session.stage.usedControls.has(group);
  }

  async start(): Promise<void> {
    const { bridge } = this;
    bridge.on('lab:changed', (view) => this.#updateSummary(view));
    bridge.on('hosts:changed', (hosts) => this.#hostsChanged(hosts));
    bridge.on('notice', (notice) => notices.show(notice));
    bridge.on('notice:withdrawn', (id) => notices.dismiss(id));
    bridge.on('app:screen-reader', (is) => (this.screenReader = is));
    bridge.on('settings:changed', (settings) => this.#apply(settings));
    bridge.on('workspace:changed', (workspace) => this.#workspaceChanged(workspace));
    bridge.on('workspace:requested', ({ id }) => void this.workspaces.open(id));
    bridge.on('app:command', (id) => commands.run(id));
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.#apply(this.settings));
    // Asked at once and the answers taken in turn: each way there and back would be a pause of the start.
    const [settings, info, hosts, earlierNotices] = await Promise.all([
      bridge.request('settings:get'),
      bridge.request('app:info'),
      bridge.request('hosts:state'),
      bridge.request('app:notices'),
    ]);
    this.#apply(settings);
    this.info = info;
    this.screenReader = info.screenReader;
    this.hosts = hosts;
    const cluster = this.hosts.find(({ name }) => name === 'cluster');
    // While it is away, what is asked now is refused: the next process is to be asked again.
    this.#loaded = (cluster?.restarts ?? 0) - (cluster?.state === 'restarting' ? 1 : 0);
    for (const notice of earlierNotices) notices.show(notice);
    await this.attempt(() => this.#showFirstScreen());
    this.ready = true;
  }

  async refreshChapters(): Promise<void> {
    this.chapters = await this.bridge.request('lab:chapters');
  }

  /** Shows the chapter as a request returned it. */
  showChapter(view: ChapterView): void {
    this.session.setChapter(view);
    this.#updateSummary(view);
  }

  /** Goes to another cluster with diagram, terminal and chapter. @throws why it cannot be reached */
  async view(id: string, mayChange = false): Promise<void> {
    await this.bridge.request('clusters:view', { id, ...(mayChange ? { mayChange } : {}) });
  }

  async setTime(change: { paused?: boolean; speed?: number }): Promise<void> {
    const { session } = this;
    await this.attempt(async () => session.setTime(await this.bridge.request('time:set', change)));
  }

  async step(): Promise<void> {
    const { session } = this;
    await this.attempt(async () => session.setTime(await this.bridge.request('time:step')));
  }

  /** The whole cluster becomes what it was; what was traced since is of a future that is gone. */
  async goBack(to: { readonly revision: number } | { readonly snapshot: string }): Promise<void> {
    const { session } = this;
    await this.attempt(async () => {
      await this.bridge.request('past:go', to);
      session.stage.inspector.select(undefined);
      session.trace.clear();
      session.setTime(await this.bridge.request('time:state'));
    });
  }

  async change(part: Partial<Settings>): Promise<void> {
    await this.attempt(async () =>
      this.#apply(await this.bridge.request('settings:set', $state.snapshot(part) as Partial<Settings>)),
    );
  }

  /** Puts a command on the prompt of its machine, without Enter. */
  type(text: string, machine?: string): void {
    this.terminals.type(text, machine);
  }

  /** A refusal becomes a notice, never silence. */
  attempt(action: () => Promise<void>): Promise<void> {
    return notices.attempt(action);
  }

  async #showFirstScreen(): Promise<void> {
    const { bridge, workspaces, settings } = this;
    const choice = screenChoice.signal;
    const [requested] = await Promise.all([
      bridge.request('app:take-open-request'),
      this.refreshChapters(),
      workspaces.refresh(),
      this.exams.load(),
    ]);
    if (!settings.controls) await this.change({ controls: firstControlsSetting(settings, this.chapters) });
    // After a reload of the window, the workspace is still open.
    const current = await bridge.request('workspace:current');
    this.#workspaceChanged(current);
    workspaces.atHome = !current;
    if (current?.kind === 'rep') await this.today.rejoin();
    const lastSaved = workspaces.saved.find(({ kind }) => kind !== 'rep');
    // Home's next action depends on these. At the first start it cannot, and reading the skills would only delay Home.
    const hasBegun = workspaces.saved.length > 0 || this.chapters.some(({ stepsDone }) => stepsDone > 0);
    const needsPlan = settings.goal !== undefined || lastSaved?.kind === 'task' || lastSaved?.kind === 'challenge';
    if (requested === undefined) await Promise.all([hasBegun && this.today.refresh(), needsPlan && this.plan.load()]);
    const last = !current && !this.exams.page && settings.startOn === 'last' ? lastSaved?.id : undefined;
    const wanted = requested ?? (current ? undefined : this.exams.runningWorkspace) ?? last;
    if (wanted !== undefined) void workspaces.open(wanted, choice);
  }

  #workspaceChanged(workspace: OpenWorkspace | undefined): void {
    const before = this.workspaces.current;
    this.workspaces.current = workspace;
    const isRenewed = workspace?.id === before?.id && workspace?.renewals !== before?.renewals;
    if (workspace?.id !== before?.id || isRenewed) this.#replaceSession(workspace?.id);
    if (!workspace) return this.workspaces.fallBackToHome();
    if (workspace.phase !== 'open') {
      this.session.clearCluster(workspace.phase);
      if (workspace.phase === 'crashed') notices.dismiss('host-cluster');
    } else if (before?.phase !== 'open' || before.id !== workspace.id) {
      void this.attempt(async () => {
        await Promise.all([
          this.session.load(workspace),
          this.refreshChapters(),
          this.change({ chapter: workspace.id }),
        ]);
        screenCollector.opened();
      });
    } else if (isRenewed) void this.attempt(() => this.session.load(workspace));
  }

  #replaceSession(id: string | undefined): void {
    const left = this.session;
    left.dispose();
    this.session = new WorkspaceSession(this.bridge, id);
    notices.dismissRequests();
    // Between two reps it would hold up the next one.
    if (left.id !== undefined && left.id !== id) screenCollector.closed();
  }

  #hostsChanged(hosts: readonly HostState[]): void {
    this.hosts = hosts;
    const { state, restarts = 0 } = hosts.find(({ name }) => name === 'cluster') ?? {};
    const { current } = this.workspaces;
    if (current && (state === 'restarting' || state === 'failed'))
      this.#workspaceChanged({ ...current, phase: 'opening' });
    if (state !== 'running' || restarts <= this.#loaded) return;
    // A new process has no workspace open. The terminals are left running.
    this.#loaded = restarts;
    void this.attempt(() =>
      current ? this.bridge.request('workspace:open', { id: current.id }) : this.#showFirstScreen(),
    );
  }

  #updateSummary(view: ChapterView): void {
    if (view.id !== this.session.id) return;
    this.chapters = this.chapters.map((summary) =>
      summary.id === view.id
        ? {
            ...summary,
            stepsDone: view.stepsDone,
            stepsSkipped: view.stepsSkipped,
            stepsTotal: view.stepsTotal,
            stepsNew: view.stepsNew,
            isFinished: view.isFinished,
          }
        : summary,
    );
  }

  #apply(settings: Settings): void {
    this.settings = settings;
    goal.id = settings.goal;
    this.dark =
      settings.theme === 'dark' || (settings.theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches);
    document.documentElement.dataset['theme'] = this.dark ? 'dark' : 'light';
  }
}
