import { existsSync } from 'node:fs';
import path from 'node:path';
import type { Clock } from '../base/clock/index.ts';
import { OrreryError, plainReason } from '../base/errors/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Notice } from '../contracts/ipc/index.ts';
import { HEAD_START_MS } from '../grading/settle.ts';
import { ClusterTemplates, type TemplateBuilder } from '../sim/assembly/cluster-templates.ts';
import type { Shape } from '../sim/assembly/shape.ts';
import { MAX_WAIT_MS, PreparedCluster } from '../sim/assembly/prepared-cluster.ts';
import { openDataFolder, type DataFolder } from '../sim/durability/data-folder.ts';
import { SnapshotShelf } from '../sim/durability/snapshot-shelf.ts';
import type { Timeline } from '../sim/durability/timeline.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import { SpareCluster } from '../sim/assembly/spare-cluster.ts';
import { migrateSingleCluster } from '../workspaces/migrate.ts';
import type { WorkspaceStore } from '../workspaces/store.ts';
import { WAKE_UP_MS, type Simulator } from '../workspaces/saved-cluster.ts';
import type { SimulatedShape } from '../workspaces/workspace-kind.ts';
import type { ShellHistories } from '../base/real-programs/protocol.ts';

interface SimulatorOptions {
  readonly kubeconfigPath: string;
  readonly workers: number;
  readonly tools?: string;
  readonly clock: Clock;
  readonly notify: (notice: Notice) => void;
  readonly templates?: ClusterTemplates | undefined;
}

/** A cluster in memory, which no terminal reaches until it is connected. */
export interface UnsavedCluster {
  readonly cluster: Cluster;
  connectTerminals(): void;
}

/** Writes this close together are taken for one command, such as `kubectl apply` of several objects. */
const ONE_COMMAND_MS = 1_000;

/** The simulator as workspaces use it. */
export class WorkspaceSimulator implements Simulator {
  readonly #options: SimulatorOptions;
  readonly #templates: ClusterTemplates;
  #spare: SpareCluster | undefined;
  #prepared: PreparedCluster | undefined;
  #preparedExpiry: Disposable | undefined;
  readonly #awake = new WeakSet<Cluster>();
  /** By scope. Workspaces without one share what was typed on nodes of the same name. */
  readonly #shellHistories = new Map<string, ShellHistories>();

  constructor(options: SimulatorOptions) {
    this.#options = options;
    this.#templates = options.templates ?? new ClusterTemplates(options.clock, options.clock.now() % 2 ** 31);
  }

  /** Builds templates ahead of time, so that the first cluster of a shape opens as fast as later ones. */
  async warmUp(shapes: readonly SimulatedShape[], builder: TemplateBuilder): Promise<void> {
    const withWorkers = shapes.map((shape) => ({ workers: this.#options.workers, ...shape }));
    await this.#templates.keep(withWorkers, builder);
  }

  /** Starts the cluster that the next new workspace of the usual shape takes over. */
  async keepSpare(): Promise<void> {
    if (this.#spare?.isOnTime) return;
    void this.dropSpare();
    const { workers, clock } = this.#options;
    const seed = clock.now() % 2 ** 31;
    const options = { shape: { workers }, templates: this.#templates, seed, headStartMs: HEAD_START_MS, clock };
    const spare = (this.#spare = new SpareCluster(options));
    try {
      await spare.ready;
    } catch (error) {
      if (this.#spare === spare) this.#spare = undefined;
      throw error;
    }
  }

  async dropSpare(): Promise<void> {
    const spare = this.#spare;
    this.#spare = undefined;
    await spare?.close();
  }

  async prepare(dataFolder: string, shape: SimulatedShape): Promise<void> {
    const { workers, clock } = this.#options;
    const options = { shape: { workers, ...shape }, seed: clock.now() % 2 ** 31, wakeUpMs: WAKE_UP_MS, clock };
    const logFolder = path.join(dataFolder, 'log');
    if (this.#prepared?.fits(logFolder, options.shape)) return;
    void this.dropPrepared();
    const prepared = (this.#prepared = PreparedCluster.start(logFolder, options));
    if (prepared) this.#preparedExpiry = clock.schedule(MAX_WAIT_MS, () => void this.dropPrepared());
    try {
      await prepared?.ready;
    } catch (error) {
      if (this.#prepared === prepared) this.#prepared = undefined;
      throw error;
    }
  }

  async dropPrepared(): Promise<void> {
    const prepared = this.#prepared;
    this.#prepared = undefined;
    this.#preparedExpiry?.dispose();
    await prepared?.close();
  }

  isAwake(cluster: Cluster): boolean {
    return this.#awake.has(cluster);
  }

  create(dataFolder: string, shape: SimulatedShape, holdContainers: boolean, historyScope?: string): SimProvider {
    const { kubeconfigPath, clock, notify } = this.#options;
    const { workers = this.#options.workers, ...setup } = shape;
    const spare = holdContainers ? undefined : this.#spareFor(dataFolder, { workers, ...setup });
    const prepared = holdContainers ? undefined : this.#takePrepared(dataFolder, { workers, ...setup });
    void this.dropPrepared();
    spare?.forgetPast();
    const provider = new SimProvider({
      spare,
      ...prepared,
      shellHistories: this.#historiesOf(historyScope),
      kubeconfigPath,
      dataFolder,
      workers,
      tools: this.#options.tools,
      setup,
      templates: this.#templates,
      holdContainers,
      clock,
      headStartMs: HEAD_START_MS,
      seed: clock.now() % 2 ** 31,
      onNotice: notify,
      onTrouble: this.#reportTrouble,
    });
    if (spare) this.#spare = undefined;
    if (prepared) this.#awake.add(provider);
    return provider;
  }

  readonly #reportTrouble = (trouble: Error | undefined): void => this.#options.notify(troubleNotice(trouble));

  #takePrepared(dataFolder: string, shape: Shape): { spare: PreparedCluster; data: DataFolder } | undefined {
    const prepared = this.#prepared;
    if (!prepared?.fits(path.join(dataFolder, 'log'), shape)) return undefined;
    const data = prepared.log.open({ clock: this.#options.clock, onTrouble: this.#reportTrouble });
    if (!data) return undefined;
    this.#prepared = undefined;
    return { spare: prepared, data };
  }

  #historiesOf(scope = ''): ShellHistories {
    if (!this.#shellHistories.has(scope)) this.#shellHistories.set(scope, new Map());
    return this.#shellHistories.get(scope)!;
  }

  #spareFor(dataFolder: string, shape: Shape): SpareCluster | undefined {
    const spare = this.#spare;
    const isNew = !existsSync(path.join(dataFolder, 'log'));
    return isNew && spare?.hasShape(shape) && spare.isOnTime ? spare : undefined;
  }

  createUnsaved(shape: SimulatedShape, kubeconfigPath: string): UnsavedCluster {
    const { clock, notify } = this.#options;
    const { workers = this.#options.workers, ...setup } = shape;
    const seed = clock.now() % 2 ** 31;
    const start = { templates: this.#templates, headStartMs: HEAD_START_MS, seed, shellHistories: this.#historiesOf() };
    const cluster = new SimProvider({ ...start, kubeconfigPath, workers, setup, clock, onNotice: notify });
    return { cluster, connectTerminals: () => cluster.copyKubeconfigTo(this.#options.kubeconfigPath) };
  }

  undoLastChange(folder: string): Promise<void> {
    return this.#withTimeline(folder, async (timeline) => {
      const changes = timeline.entries.filter(({ mark }) => mark !== undefined);
      const first = changes.findLast(({ at }, index) => at - (changes[index - 1]?.at ?? -Infinity) > ONE_COMMAND_MS);
      if (!first) throw new OrreryError('no-change', 'The history of this cluster holds no change of yours to undo.');
      const label = { name: 'before going back', savedAt: this.#options.clock.now(), automatic: true };
      await shelfOf(folder).save(timeline.imageAt(), label);
      timeline.goBackTo(first.seq - 1);
    });
  }

  /** Moves the single cluster of version 0.1 into a workspace. */
  async migrate(store: WorkspaceStore, chapters: readonly { id: string; title: string }[]): Promise<void> {
    const readChapter = (timeline: Timeline) => timeline.get<{ chapter: string }>('/sim/notes/chapter')?.chapter;
    let oldFolder = '';
    let damage = '';
    const newFolder = await migrateSingleCluster(store, this.#options.clock.now(), async (folder) => {
      oldFolder = folder;
      const chapter = await this.#withTimeline(folder, readChapter, (message) => (damage = message));
      return chapters.find(({ id }) => id === chapter);
    });
    // The report names files, which have just moved.
    if (newFolder && damage) this.#reportDamage(damage.replaceAll(oldFolder, () => newFolder));
  }

  readonly #reportDamage = (message: string): void =>
    this.#options.notify({
      id: 'cluster-damaged',
      severity: 'warning',
      title: 'The saved cluster was damaged',
      message,
    });

  async #withTimeline<T>(
    folder: string,
    use: (timeline: Timeline) => T | Promise<T>,
    onDamage = this.#reportDamage,
  ): Promise<T> {
    const { clock } = this.#options;
    const data = openDataFolder(path.join(folder, 'log'), { clock, startAt: clock.now() });
    if (data.notes.length > 0) onDamage(data.notes.join(' '));
    try {
      return await use(data.timeline);
    } finally {
      await data.close();
    }
  }
}

const shelfOf = (folder: string): SnapshotShelf => new SnapshotShelf(path.join(folder, 'snapshots'));

function troubleNotice(trouble: Error | undefined): Notice {
  const id = 'cluster-disk';
  if (!trouble)
    return { id, severity: 'info', title: 'The cluster can be saved again', message: 'It accepts changes again.' };
  const isFull = ['ENOSPC', 'EDQUOT'].includes((trouble as NodeJS.ErrnoException).code ?? '');
  return {
    id,
    severity: 'error',
    title: 'The cluster cannot be saved',
    message: `${plainReason(trouble)}. Until that is fixed, the cluster refuses every change.`,
    ...(isFull ? { remedy: 'Free some space, for example in Settings under Storage.' } : {}),
  };
}
