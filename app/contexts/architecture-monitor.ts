import type { Clock } from '../base/clock/index.ts';
import { Emitter, type Disposable } from '../base/lifecycle/index.ts';
import type { ArchitectureCapability } from '../cluster/architecture/capability.ts';
import { FactReader } from '../cluster/architecture/fact-reader.ts';
import { readArchitecture } from '../cluster/architecture/read-architecture.ts';
import type { KubeClient, TableRow } from '../cluster/cluster.ts';
import { POLL_MS } from '../cluster/polling.ts';
import type { Architecture } from '../contracts/explain/architecture.ts';

interface MonitorOptions {
  /** Its requests are sent during an outage too, whose end they find. */
  readonly client: Pick<KubeClient, 'raw'>;
  /** Shares its watches with the map. */
  readonly watcher: Pick<KubeClient, 'watchRows'>;
  readonly clock: Clock;
  readonly describe: (error: unknown) => string;
}

interface Watch extends Disposable {
  readonly answered: Promise<void>;
  /** Undefined while the watch fails. */
  rows(): ReadonlyMap<string, TableRow<unknown>> | undefined;
}

/** Keeps the reading of a context current, and so notices when the connection is lost. */
export class ArchitectureMonitor implements ArchitectureCapability, Disposable {
  readonly #options: MonitorOptions;
  readonly #reader: FactReader;
  readonly #watches = new Map<string, Watch>();
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  #reading: Promise<Architecture> | undefined;
  #timer: Disposable | undefined;
  #isDisposed = false;
  current: Architecture | undefined;

  constructor(options: MonitorOptions) {
    this.#options = options;
    this.#reader = new FactReader({ client: options.client, watched: (resource) => this.#watched(resource) });
  }

  get clockOffsetMs(): number {
    return this.#reader.clockOffsetMs;
  }

  /** The first call starts the polling. */
  refresh(): Promise<Architecture> {
    this.#timer?.dispose();
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
      if (!this.#isDisposed) this.#timer = this.#options.clock.schedule(POLL_MS, () => void this.refresh());
    });
    return this.#reading;
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#timer?.dispose();
    for (const watch of this.#watches.values()) watch.dispose();
    this.#onDidChange.dispose();
  }

  async #read(): Promise<Architecture> {
    const next = readArchitecture(await this.#reader.read(this.#options.describe));
    if (this.#isDisposed || JSON.stringify(next) === JSON.stringify(this.current)) return next;
    this.current = next;
    this.#onDidChange.fire();
    return next;
  }

  async #watched<T>(resource: string): Promise<T[] | undefined> {
    if (this.#isDisposed) return [];
    const watch = this.#watches.get(resource) ?? this.#watch(resource);
    this.#watches.set(resource, watch);
    await watch.answered;
    const rows = watch.rows();
    return rows && [...rows.values()].map(({ object }) => object as T);
  }

  #watch(resource: string): Watch {
    let latest: ReturnType<Watch['rows']>;
    let markAnswered = (): void => {};
    const answered = new Promise<void>((resolve) => (markAnswered = resolve));
    const take = (rows: typeof latest): void => {
      latest = rows;
      markAnswered();
    };
    const watch = this.#options.watcher.watchRows({ group: '', version: 'v1', resource }, take, () => take(undefined));
    return {
      answered,
      rows: () => latest,
      dispose() {
        watch.dispose();
        markAnswered();
      },
    };
  }
}
