import { createContext } from 'svelte';
import type { ShellName, ShellStatus, TerminalPlace } from '../../../app/contracts/ipc/terminals.ts';
import { logDefect } from '../../../app/shared/defect.ts';
import { terminalId } from '../../../app/shared/terminal-id.ts';
import { ANY_NODE, LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';
import { BASE_HOST, TASK_HOST } from '../../../app/contracts/practice/exam-conditions.ts';
import { bridge } from '../../bridge/bridge.ts';
import { screenChoice } from '../../state/cancellation.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { confirmEnding } from './confirm-ending.ts';
import { otherClusterWarning } from './other-cluster-warning.ts';
import { TypeAhead } from './type-ahead.svelte.ts';
import type { PendingInput } from './typing.ts';
import { unguardedWarning } from './unguarded-warning.ts';

const MAX_SPLITS = 3;
/** A command that runs for longer is taken for one that stays, such as `kubectl get -w`. */
const SHORT_COMMAND_MS = 5_000;
const NODE_NAME = /^[a-z\d]([a-z\d.-]{0,251}[a-z\d])?$/;

/** What the window knows about one terminal. */
export class TerminalModel {
  readonly where: TerminalPlace & { readonly number: number };
  readonly id: string;
  shell = $state<ShellName>();
  status = $state.raw<ShellStatus>({ phase: 'starting' });
  exitCode = $state<number>();
  /** Text to type as soon as there is a prompt. */
  pending = $state.raw<PendingInput>();
  /** What the learner typed before this terminal was shown. */
  typedAhead = $state<string>();
  /** The node for which text was waiting when the shell ended. */
  unreachedNode = $state<string>();
  isFinding = $state(false);
  /** What should take the keyboard focus next; cleared by whoever takes it. */
  focusRequest = $state<'terminal' | 'find'>();

  /** When the shell last left its prompt. */
  busySince = 0;

  constructor(where: TerminalModel['where']) {
    this.where = where;
    this.id = terminalId(where);
  }

  /** `Terminal 2`, `worker-1`, `nginx in web`. */
  get title(): string {
    const { place, number } = this.where;
    if (place === undefined) return number === 1 ? 'Terminal' : `Terminal ${number}`;
    const [kind, node = '', pod = '', container = ''] = place.split('/');
    if (kind === 'node') return node;
    return container === pod ? pod : `${container} in ${pod}`;
  }

  get isOwnShell(): boolean {
    return this.where.place === undefined && this.exitCode === undefined;
  }

  /** The node whose shell has the keyboard now. */
  get node(): string | undefined {
    return this.exitCode === undefined ? this.status.login?.node : undefined;
  }

  /** Whether what is typed here goes to a node or a container. */
  get isRemote(): boolean {
    return this.node !== undefined || this.where.place !== undefined;
  }

  setStatus(status: ShellStatus): void {
    // Text for a node must not turn up at some later login.
    if (this.status.login && !status.login && this.pending?.machine === this.node) this.pending = undefined;
    if (this.status.phase === 'prompt' && status.phase !== 'prompt') this.busySince = Date.now();
    this.status = status;
  }

  end(exitCode: number): void {
    this.unreachedNode = this.pending?.machine === LOCAL ? undefined : this.pending?.machine;
    this.pending = undefined;
    this.status = { phase: 'starting' };
    this.exitCode = exitCode;
  }
}

/** The terminals of the open workspace: tabs, each with one or more terminals side by side. */
export class TerminalsState {
  tabs = $state.raw<readonly (readonly TerminalModel[])[]>([]);
  active = $state.raw<TerminalModel>();
  /** The open workspace and its cluster. */
  where = $state.raw<TerminalPlace>();
  readonly typeAhead = new TypeAhead(() => screenChoice.signal);
  readonly all = $derived(this.tabs.flat());
  readonly activeTab = $derived(this.tabs.find((tab) => tab.some((terminal) => terminal === this.active)));
  /** Why kubectl in a terminal that is shown may not reach the window's cluster. */
  readonly clusterDoubt = $derived.by(() => {
    const unguarded = this.activeTab?.find(({ status }) => status.unguarded)?.status.unguarded;
    if (unguarded) return unguardedWarning(unguarded);
    return this.activeTab?.map(({ status }) => otherClusterWarning(status)).find(Boolean);
  });
  readonly canSplit = $derived((this.activeTab?.length ?? MAX_SPLITS) < MAX_SPLITS);
  #setUp = $state.raw<Promise<void>>();
  readonly holdsCommands = $derived(this.#setUp !== undefined);
  readonly #stage: () => StageState;

  /** @param stage its current tab is saved with the layout */
  constructor(stage: () => StageState) {
    this.#stage = stage;
  }

  /** Shows a workspace's terminals as they were left. */
  async enter(where: TerminalPlace): Promise<void> {
    if (JSON.stringify(where) === JSON.stringify(this.where) && this.tabs.length > 0) return;
    const remote = this.all.filter((terminal) => terminal.where.place !== undefined);
    this.where = where;
    this.tabs = [];
    await Promise.all(remote.map(({ id }) => bridge.request('terminal:close', { id })));
    const layout = await bridge.request('terminal:layout', { workspace: where.workspace });
    if (this.where !== where) return;
    const numbers = layout?.tabs.length ? layout.tabs : [[1]];
    this.tabs = numbers.map((tab) => tab.map((number) => new TerminalModel({ ...where, number })));
    this.active = this.all.find((terminal) => terminal.where.number === layout?.active) ?? this.all[0];
    const stage = this.#stage();
    if (layout?.view) stage.restoreTab(layout.view);
    if (layout?.overlays && stage.overlays.length === 0) stage.overlays = layout.overlays;
  }

  /** A command that is entered before `setUp` ends waits for it. Set-ups end in the order in which they began. */
  async holdCommands(setUp: Promise<void>): Promise<void> {
    this.#setUp = setUp;
    try {
      await setUp;
    } finally {
      if (this.#setUp === setUp) this.#setUp = undefined;
    }
  }

  confirmLeaving(): Promise<boolean> {
    return confirmEnding(this.all);
  }

  /** Ends the shells, whose scrollback stays in memory. Call it before the workspace's cluster is replaced. */
  async leave(): Promise<void> {
    this.where = undefined;
    this.#setUp = undefined;
    this.tabs = [];
    this.active = undefined;
    // Refused only while the terminals' process is down, and then no shell runs.
    await bridge.request('terminal:leave').catch(logDefect);
  }

  select(terminal: TerminalModel | undefined): void {
    if (terminal === this.active) return;
    this.active = terminal;
    this.saveLayout();
  }

  focus(terminal = this.active): void {
    this.select(terminal);
    if (terminal) terminal.focusRequest = 'terminal';
  }

  focusNext(step: 1 | -1): void {
    if (this.active) this.focus(this.all.at((this.all.indexOf(this.active) + step) % this.all.length));
  }

  add(place?: string): TerminalModel | undefined {
    const terminal = this.#create(place);
    if (terminal) this.tabs = [...this.tabs, [terminal]];
    this.focus(terminal);
    return terminal;
  }

  split(): void {
    const terminal = this.canSplit && this.#create();
    if (!terminal) return;
    this.tabs = this.tabs.map((tab) => (tab === this.activeTab ? [...tab, terminal] : tab));
    this.focus(terminal);
  }

  /** A shell on a node or in a container: `node/NAME`, `pod/NAMESPACE/NAME/CONTAINER`. */
  openPlace(place: string): void {
    this.focus(this.all.find((terminal) => terminal.where.place === place) ?? this.add(place));
  }

  /** Closing the last terminal opens a fresh one. */
  async closeActive(): Promise<void> {
    const closed = this.active;
    if (!closed || !(await confirmEnding([closed])) || !this.all.includes(closed)) return;
    void notices.attempt(() => bridge.request('terminal:close', { id: closed.id }));
    const previous = Math.max(0, this.all.indexOf(closed) - 1);
    const sibling = this.activeTab?.findLast((terminal) => terminal !== closed);
    this.tabs = this.tabs.map((tab) => tab.filter((terminal) => terminal !== closed)).filter((tab) => tab.length > 0);
    this.focus(sibling ?? this.all[previous] ?? this.add());
  }

  find(): void {
    if (!this.active) return;
    this.active.isFinding = true;
    this.active.focusRequest = 'find';
  }

  /** What a command's machine means in this workspace. Under exam conditions there is no local shell. */
  machineFor(machine: Machine = LOCAL): Machine {
    if (machine === LOCAL) return this.where?.examConditions ? TASK_HOST : LOCAL;
    return NODE_NAME.test(machine) ? machine : ANY_NODE;
  }

  /** Replaces what is typed at the prompt of a machine, without pressing Enter. It logs in to a node if it has to. */
  type(text: string, written?: Machine): void {
    const machine = this.machineFor(written);
    const terminal = this.#terminalOn(machine);
    if (!terminal) return;
    terminal.pending = { text, machine: machine === ANY_NODE ? terminal.node : machine, run: false };
    this.focus(terminal);
  }

  /**
   * Types a command without Enter, in an idle terminal that reaches the window's cluster. It waits for a command that has just
   * begun, and otherwise opens a new terminal.
   * @param command gets the line that it replaces, which may be an earlier proposal that is not typed yet
   */
  propose(command: (terminal: TerminalModel, replaced: string) => string): void {
    const isSuitable = ({ isOwnShell, node, status }: TerminalModel): boolean =>
      isOwnShell && !node && !status.isFullScreen && status.kubeconfig === undefined;
    const waitMs = ({ busySince }: TerminalModel): number => busySince + SHORT_COMMAND_MS - Date.now();
    const idle = this.#firstMatching((one) => isSuitable(one) && one.status.phase === 'prompt');
    const busy = idle ? undefined : this.#firstMatching((one) => isSuitable(one) && waitMs(one) > 0);
    const terminal = idle ?? busy ?? this.add();
    if (!terminal) return;
    const earlier = terminal.pending?.run === false ? terminal.pending.text : undefined;
    const whole: typeof command = (one, line) => command(one, typeof earlier === 'function' ? earlier(line) : line);
    const pending = { text: (line: string) => whole(terminal, line), machine: LOCAL, run: false };
    terminal.pending = pending;
    this.focus(terminal);
    if (!busy) return;
    setTimeout(() => {
      if (busy.pending !== pending || !this.all.includes(busy)) return;
      busy.pending = undefined;
      this.propose(whole);
    }, waitMs(busy));
  }

  /** Runs a command in an idle terminal that uses the window's cluster, or else in a new one. */
  run(command: string | ((terminal: TerminalModel) => string)): void {
    const isIdle = ({ isOwnShell, status, pending }: TerminalModel): boolean =>
      isOwnShell && status.phase === 'prompt' && status.kubeconfig === undefined && !pending;
    const machine = this.machineFor(LOCAL);
    const terminal = machine === LOCAL ? (this.#firstMatching(isIdle) ?? this.add()) : this.#terminalOn(machine);
    if (!terminal) return;
    terminal.pending = { text: typeof command === 'string' ? command : () => command(terminal), machine, run: true };
    this.select(terminal);
  }

  #terminalOn(machine: Machine): TerminalModel | undefined {
    if (machine === LOCAL) return this.#firstMatching(({ isOwnShell, node }) => isOwnShell && !node) ?? this.add();
    if (machine === ANY_NODE) return this.#terminalOnAnyNode();
    // A node's own terminal has no local shell beneath it, so a failed login leaves nothing to type into.
    const place = `node/${machine}`;
    return (
      this.#firstMatching(({ node }) => node === machine) ??
      this.#firstMatching(({ where }) => where.place === place) ??
      this.add(place)
    );
  }

  #terminalOnAnyNode(): TerminalModel | undefined {
    const terminal = this.#firstMatching(({ node }) => node !== undefined && node !== BASE_HOST);
    if (terminal) return terminal;
    notices.show({
      id: 'not-on-a-node',
      severity: 'info',
      title: 'This command is for a node',
      message: 'Nothing was typed, because no terminal is logged in to one.',
      remedy: 'Run ssh and the name of the node, then click the command again.',
    });
    return undefined;
  }

  #firstMatching(matches: (terminal: TerminalModel) => boolean): TerminalModel | undefined {
    return [this.active, ...(this.activeTab ?? []), ...this.all].find((terminal) => terminal && matches(terminal));
  }

  #create(place?: string): TerminalModel | undefined {
    let number = 1;
    while (this.all.some((terminal) => terminal.where.number === number)) number++;
    return this.where && new TerminalModel({ ...this.where, place, number });
  }

  /** Shells on nodes and in containers are left out: their Pod may be gone next time. */
  saveLayout(): void {
    if (!this.where || this.tabs.length === 0) return;
    const { workspace } = this.where;
    const tabs = this.tabs
      .map((tab) => tab.filter(({ where }) => where.place === undefined).map(({ where }) => where.number))
      .filter((tab) => tab.length > 0);
    const layout = {
      tabs,
      active: this.active?.where.number ?? 1,
      view: this.#stage().tab,
      overlays: this.#stage().overlays,
    };
    void notices.attempt(
      () => bridge.request('terminal:saveLayout', { workspace, layout }),
      'The terminal layout was not saved',
    );
  }
}

export const [useTerminals, provideTerminals] = createContext<TerminalsState>();
