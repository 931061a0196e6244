import type { Clock } from '../base/clock/index.ts';
import { OrreryError, toErrorData } from '../base/errors/index.ts';
import { DisposableStore, Emitter, Turns } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ErrorData, OpenWorkspace, Recovery } from '../contracts/ipc/index.ts';
import { hasCrashedTwice, SavedCluster, type Simulator } from './saved-cluster.ts';
import type { WorkspaceStore } from './store.ts';
import { UndoCopy } from './undo-copy.ts';
import type { Activity, ProgressSlot, ShownCluster, WorkspaceDefinition, WorkspaceKind } from './workspace-kind.ts';

export interface WorkspacesOptions {
  readonly store: WorkspaceStore;
  readonly kinds: readonly WorkspaceKind[];
  readonly simulator: Simulator;
  /** Connects a cluster to the window and to `lab`. */
  readonly connect: (shown: ShownCluster, workspace: WorkspaceDefinition) => Promise<void>;
  readonly disconnect: () => Promise<void>;
  /** Reports a failure that must not keep the learner from going on. */
  readonly warn: (title: string, error: unknown) => void;
  readonly clock: Clock;
}

interface StartOptions {
  readonly freshFiles?: boolean;
  readonly holdContainers?: boolean;
}

/**
 * Opens, closes and resets workspaces.
 *
 * ```
 *   closed ──open──▶ opening ──▶ open ──reset, undo, another cluster──▶ opening
 *                       └──▶ crashed or failed ──recover, reset──▶ opening
 * ```
 *
 * Invariants
 * 1. At most one workspace runs, and operations take turns. Of several waiting opens, only the last happens.
 * 2. A reset changes nothing before its undo copy is on disk.
 * 3. Recovery and reset never start the cluster that failed as it was.
 */
export class Workspaces {
  readonly #options: WorkspacesOptions;
  readonly #turns = new Turns();
  readonly #onDidChange = new Emitter<OpenWorkspace | undefined>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #subscriptions = new DisposableStore();
  #definition: WorkspaceDefinition | undefined;
  #simulated: SavedCluster | undefined;
  /** A kind cluster or a context that is used instead of the workspace's own. */
  #chosenExternal: ShownCluster | undefined;
  #activity: Activity | undefined;
  #phase: OpenWorkspace['phase'] = 'opening';
  #error: ErrorData | undefined;
  #wantedId: string | undefined;

  constructor(options: WorkspacesOptions) {
    this.#options = options;
  }

  get current(): OpenWorkspace | undefined {
    if (!this.#definition) return undefined;
    return {
      ...this.#options.store.summary(this.#definition.id),
      phase: this.#phase,
      clusterId: this.#clusterId,
      filesFolder: this.#definition.filesFolder,
      canUndoReset: this.#undoCopy().read()?.clusterId === this.#clusterId,
      containersHeld: !this.#external && (this.#simulated?.containersHeld ?? false),
      isSimulatorOnly: this.#definition.isSimulatorOnly,
      error: this.#error,
    };
  }

  /** The cluster that the window shows. */
  get cluster(): Cluster | undefined {
    return (this.#external ?? this.#simulated)?.cluster;
  }

  /** Resolves when the operations that were asked for so far have ended. */
  get idle(): Promise<void> {
    return this.#turns.over;
  }

  find(id: string): WorkspaceDefinition {
    for (const kind of this.#options.kinds) {
      const definition = kind.find(id);
      if (definition) return definition;
    }
    throw new OrreryError('no-workspace', `There is no chapter, task or playground "${id}".`, {
      remedy: 'Run `lab open` in a terminal of Orrery to list the ids.',
    });
  }

  async open(id: string): Promise<void> {
    const { store, clock } = this.#options;
    const definition = this.find(id);
    this.#wantedId = id;
    await this.#turns.take(async () => {
      const isOpen = this.#definition?.id === id && this.#phase === 'open';
      if (isOpen || this.#wantedId !== id) return;
      const { openedAt } = store.read(id);
      // On a full disk this fails first, and the open workspace stays open.
      store.update(id, { kind: definition.kind, title: definition.title, openedAt: clock.now() });
      await this.#stop();
      await definition
        .prepare?.(openedAt)
        .catch((error: unknown) => this.#options.warn('Earlier work could not be put away', error));
      this.#definition = definition;
      await this.#start();
    });
  }

  close(): Promise<void> {
    return this.#turns.take(() => this.#close());
  }

  /** Runs work on the stored data of a workspace, which is closed first if it is open. */
  whileClosed(id: string, work: () => Promise<void>): Promise<void> {
    return this.#turns.take(async () => {
      if (this.#definition?.id === id) await this.#close();
      await work();
    });
  }

  /** Makes a change that the open workspace depends on, and reads its definition again. The cluster keeps running. */
  reload(change?: () => unknown): Promise<void> {
    return this.#turns.take(() => this.#reload(change));
  }

  /** Moves to a kind cluster or a context, or with undefined back to the workspace's own cluster. */
  use(external: ShownCluster | undefined): Promise<void> {
    const choose = (): void => void (this.#chosenExternal = external);
    return this.#turns.take(async () => {
      if (!this.#definition?.isSimulatorOnly) return this.#reload(choose);
      choose();
      this.announce();
    });
  }

  reset(): Promise<void> {
    return this.#turns.take(async () => {
      const { id, shippedFiles, resetRefusal } = this.#required();
      if (resetRefusal && this.#phase === 'open') throw new OrreryError('no-reset', resetRefusal);
      if (this.#external && !this.#activity?.cleanUp) {
        throw new OrreryError('no-reset', 'Here, only the simulated cluster can be reset.');
      }
      const undo = this.#undoCopy();
      undo.save({ clusterId: this.#clusterId, progress: this.#progress()?.read() }, shippedFiles);
      // A clean-up stops the activity, so even a failed one is followed by a restart.
      const cleanUp = this.#external && this.#activity?.cleanUp?.();
      await cleanUp?.catch(() => {});
      await this.#restart({ freshFiles: true }, async () => {
        await cleanUp;
        if (!this.#external) {
          undo.takeCluster();
          this.#options.store.update(id, { uncleanRuns: 0, clock: undefined });
        }
        this.#progress()?.clear();
      });
    });
  }

  resetStep(step: string): Promise<void> {
    return this.#turns.take(async () => {
      const { shippedFiles } = this.#required();
      if (!this.#activity?.resetStep) throw new OrreryError('no-step', 'This workspace has no steps to reset.');
      const snapshots = this.cluster?.capability('snapshots');
      await snapshots?.flush();
      const note = { clusterId: this.#clusterId, progress: this.#progress()?.read() };
      this.#undoCopy().save(note, shippedFiles, { withLog: snapshots !== undefined });
      await this.#activity.resetStep(step);
      this.announce();
    });
  }

  undoReset(): Promise<void> {
    return this.#turns.take(async () => {
      const undo = this.#undoCopy();
      const note = undo.read();
      if (note?.clusterId !== this.#clusterId) throw new OrreryError('no-undo', 'There is no reset to undo.');
      await this.#restart({}, () => {
        this.#progress()?.restore(note.progress);
        undo.restore();
      });
    });
  }

  recover(how: Recovery): Promise<void> {
    return this.#turns.take(async () => {
      const { store, simulator } = this.#options;
      const { id } = this.#required();
      await this.#restart({ holdContainers: how === 'hold-containers' }, async () => {
        if (how === 'go-back') await simulator.undoLastChange(store.folders(id).cluster);
        // One more failure brings the choice back.
        store.update(id, { uncleanRuns: 1 });
      });
    });
  }

  announce(): void {
    this.#onDidChange.fire(this.current);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#onDidChange.dispose();
    this.#wantedId = undefined;
    await this.close();
    this.#subscriptions.dispose();
  }

  async #reload(change?: () => unknown): Promise<void> {
    await this.#leaveActivity();
    try {
      await change?.();
      this.#definition &&= this.find(this.#definition.id);
    } finally {
      if (this.#definition) await this.#start();
    }
  }

  async #start({ freshFiles = false, holdContainers = false }: StartOptions = {}): Promise<void> {
    const { store, simulator, clock, connect, warn } = this.#options;
    const definition = this.#required();
    const needsCluster = !this.cluster;
    if (needsCluster && hasCrashedTwice(store, definition.id)) return this.#setPhase('crashed');
    this.#setPhase('opening');
    try {
      if (needsCluster) this.#simulated = new SavedCluster({ definition, store, simulator, clock, holdContainers });
      const shown = { id: this.#clusterId, cluster: this.cluster! };
      const activity = (this.#activity = definition.begin(shown, { freshFiles }));
      const startInBackground = (): void =>
        void activity.start().catch((error: unknown) => warn('The cluster could not be set up', error));
      if (needsCluster) await this.#simulated?.start();
      // A real cluster takes real time to set up, so it is shown meanwhile.
      if (this.#external) startInBackground();
      else await activity.start();
      if (needsCluster) this.#simulated?.restoreClock();
      await connect(shown, definition);
      const snapshots = shown.cluster.capability('snapshots');
      if (snapshots) this.#subscriptions.add(snapshots.onDidGo(startInBackground));
      this.#setPhase('open');
    } catch (error) {
      await this.#stop();
      this.#setPhase('failed', toErrorData(error));
    }
  }

  /** Stops the workspace, changes its stored data and starts it again. If the change fails, it starts as it was. */
  async #restart(options: StartOptions, change: () => unknown): Promise<void> {
    await (this.#external ? this.#leaveActivity() : this.#stop());
    try {
      await change();
    } catch (error) {
      await this.#start();
      throw error;
    }
    await this.#start(options);
  }

  async #leaveActivity(): Promise<void> {
    const { disconnect, warn } = this.#options;
    this.#subscriptions.clear();
    await disconnect().catch((error: unknown) => warn('The workspace did not close cleanly', error));
    await this.#activity
      ?.leave()
      .catch((error: unknown) => warn('The chapter’s faults are still in the cluster', error));
    this.#activity = undefined;
  }

  async #stop(): Promise<void> {
    await this.#leaveActivity();
    await this.#simulated?.stop().catch((error: unknown) => this.#options.warn('The cluster cannot be saved', error));
    this.#simulated = undefined;
  }

  async #close(): Promise<void> {
    await this.#stop();
    this.#definition = undefined;
    this.announce();
  }

  #setPhase(phase: OpenWorkspace['phase'], error?: ErrorData): void {
    this.#phase = phase;
    this.#error = error;
    this.announce();
  }

  get #external(): ShownCluster | undefined {
    return this.#definition?.isSimulatorOnly ? undefined : this.#chosenExternal;
  }

  get #clusterId(): string {
    return this.#external?.id ?? 'sim';
  }

  #progress(): ProgressSlot | undefined {
    return this.#required().progress?.(this.#external?.cluster.provider ?? 'sim');
  }

  #undoCopy(): UndoCopy {
    return new UndoCopy(this.#options.store.folders(this.#required().id));
  }

  #required(): WorkspaceDefinition {
    if (this.#definition) return this.#definition;
    throw nothingOpen();
  }
}

export const nothingOpen = (): OrreryError => new OrreryError('nothing-open', 'No chapter or playground is open.');
