import type { Clock } from '../../base/clock/index.ts';
import { DisposableStore, Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import type { EndpointSlice, KubeObject, Node, Pod, Service, Stored } from '../../contracts/k8s/index.ts';
import type { Cluster, ResourceRef, TableRow } from '../cluster.ts';
import { lastStoredObjects } from '../last-stored.ts';
import { Leaders } from './leaders.ts';
import { drawnCells } from './printed-status.ts';
import { snapshotOf, type DrawnObjects } from './snapshot.ts';
import { nodeViews, podViews, serviceViews } from './views.ts';
import { WANTED_KINDS, wantedViews } from '../descriptions/wanted.ts';

const core = (resource: string): ResourceRef => ({ group: '', version: 'v1', resource });
const PUSH_PERIOD_MS = 200;
/** The simulator shares this thread. Without a rest, the snapshots of a large cluster would stop its clock. */
const PUSH_PERIOD_PER_COST = 8;
const LONGEST_PUSH_PERIOD_MS = 2_000;
/** What comes together, as the first lists do, is told together. */
const GATHER_MS = 10;
const FIRST_LIST_TIMEOUT_MS = 300;
const CAPTION_PERIOD_MS = 400;
/** Reading a caption inspects its component, so large clusters are read less often. */
const CAPTION_PERIOD_PER_COMPONENT_MS = 5;
/** Leases alone change etcd's caption, and each change is drawn. That would cost a reader's battery. */
const CALM_CAPTION_PERIOD_MS = 15_000;
/** By then, a heartbeat that the last change has stopped is late, and the window has seen that. */
const CALM_AFTER_MS = 16_000;

type Rows<T> = ReadonlyMap<string, TableRow<T>>;

/**
 * What the diagram draws besides messages, kept from watches through the API, as any client sees it: when the API server is
 * down, the last known picture stays.
 */
export class ClusterMap implements Disposable {
  readonly #life = new DisposableStore();
  readonly #onDidChange = new Emitter<ClusterSnapshot>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #cluster: Cluster;
  readonly #clock: Clock;
  readonly #name: string | undefined;
  readonly #leaders: Leaders;
  #nodes: Rows<Node> = new Map();
  #pods: Rows<Pod> = new Map();
  #services: Rows<Service> = new Map();
  #slices: Rows<EndpointSlice> = new Map();
  #namespaces: Rows<KubeObject> = new Map();
  /** By kind: the other objects that have a card. */
  readonly #wanted = new Map<string, Rows<unknown>>();
  #sentCaptions = '';
  #captionTimer: Disposable | undefined;
  #isDisposed = false;
  #version = '';
  /** The API server was down when asked. */
  #isVersionMissed = false;
  #revision = 0;
  #timer: Disposable | undefined;
  #nextPushAt = 0;
  #calmAt = 0;
  #isResting = false;

  /** @param name of a kind cluster or a context */
  constructor(cluster: Cluster, clock: Clock, name?: string) {
    this.#name = name;
    this.#cluster = cluster;
    this.#clock = clock;
    this.#leaders = this.#life.add(new Leaders(cluster, () => this.#changed()));
    let wasStarting = false;
    const statusListener = cluster.onDidChangeStatus(({ state }) => {
      // A reset or a rewind can also lead to a cluster without an API server.
      if (wasStarting && state !== 'starting') this.#startFromStored();
      wasStarting = state === 'starting';
      this.#changed();
    });
    this.#life.add(statusListener);
    const components = cluster.capability('components');
    if (components) this.#life.add(components.onDidChange(() => this.#changed()));
    const architecture = cluster.capability('architecture');
    if (architecture) this.#life.add(architecture.onDidChange(() => this.#changed()));
    const machines = cluster.capability('machines');
    if (machines) this.#life.add(machines.onDidChange(() => this.#changed()));
    const programs = cluster.capability('programs');
    if (programs) this.#life.add(programs.onDidChange(() => this.#changed()));
    const time = cluster.capability('time');
    if (time) this.#life.add(time.onDidChange(() => this.#endCalm()));
    const writes = cluster.capability('trace')?.onDidAppend(({ kind, object, label }) => {
      if (kind === 'store' && object?.resource !== 'leases' && !label.includes('leases/')) this.#endCalm();
    });
    if (writes) this.#life.add(writes);
  }

  /** Starts watching. Resolves when the first snapshot is complete, or when the API server fails or is slow. */
  async start(): Promise<void> {
    if (this.#isDisposed) return;
    this.#endCalm();
    this.#watchCaptions();
    this.#startFromStored();
    const { client } = this.#cluster;
    const firstAnswers: Promise<void>[] = [];
    const keep = <T>(ref: ResourceRef, take: (rows: Rows<T>) => void): void => {
      let markAnswered = (): void => {};
      firstAnswers.push(new Promise((resolve) => (markAnswered = resolve)));
      const onChange = (rows: Rows<T>): void => {
        take(rows);
        for (const { object } of rows.values())
          this.#revision = Math.max(
            this.#revision,
            Number((object as { metadata?: { resourceVersion?: string } }).metadata?.resourceVersion ?? 0),
          );
        this.#changed();
        markAnswered();
      };
      const watch = client.watchRows<T>(ref, onChange, markAnswered);
      this.#life.add({ dispose: () => watch.dispose() });
    };
    keep<Node>(core('nodes'), (rows) => {
      this.#nodes = rows;
      if (this.#isVersionMissed) this.#readVersion();
    });
    keep<KubeObject>(core('namespaces'), (rows) => (this.#namespaces = rows));
    keep<Pod>(core('pods'), (rows) => (this.#pods = rows));
    keep<Service>(core('services'), (rows) => (this.#services = rows));
    keep<EndpointSlice>(
      { group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' },
      (rows) => (this.#slices = rows),
    );
    this.#watchWanted();
    this.#readVersion();
    await new Promise<void>((resolve) => {
      const timeout = this.#clock.schedule(FIRST_LIST_TIMEOUT_MS, resolve);
      const finish = (): void => {
        timeout.dispose();
        resolve();
      };
      this.#life.add({ dispose: finish });
      void Promise.all(firstAnswers).then(finish);
    });
  }

  /** Without an API server, no list will come. */
  #startFromStored(): void {
    const stored = lastStoredObjects(this.#cluster) as readonly Stored<KubeObject>[] | undefined;
    if (!stored) return;
    const rowsOf = <T>(kind: string): Rows<T> =>
      new Map(
        stored
          .filter((object) => object.kind === kind)
          .map((object) => [object.metadata.uid, { object: object as T, cells: drawnCells(object) }]),
      );
    this.#nodes = rowsOf('Node');
    this.#pods = rowsOf('Pod');
    this.#services = rowsOf('Service');
    this.#slices = rowsOf('EndpointSlice');
    this.#namespaces = rowsOf('Namespace');
    for (const { kind } of WANTED_KINDS) this.#wanted.set(kind, rowsOf(kind));
  }

  /** The first snapshot does not wait for these. */
  #watchWanted(): void {
    for (const ref of WANTED_KINDS.filter(({ kind }) => kind !== 'Service')) {
      const onChange = (rows: Rows<unknown>): void => {
        this.#wanted.set(ref.kind, rows);
        this.#changed();
      };
      // Asking again for a kind that this user may not list would fill a real cluster's audit log.
      const onError = ({ message }: Error): void =>
        /: 40[34] /.test(message) && !this.#wanted.has(ref.kind) ? watch.dispose() : undefined;
      const watch = this.#cluster.client.watchRows(ref, onChange, onError);
      this.#life.add({ dispose: () => watch.dispose() });
    }
  }

  #list<T>(kind: string): Stored<T>[] {
    const own: Partial<Record<string, Rows<unknown>>> = {
      Pod: this.#pods,
      Service: this.#services,
      EndpointSlice: this.#slices,
    };
    return [...((own[kind] ?? this.#wanted.get(kind))?.values() ?? [])].map(({ object }) => object as Stored<T>);
  }

  #readVersion(): void {
    this.#isVersionMissed = false;
    this.#cluster.client.raw('GET', '/version').then(
      ({ body }) => {
        this.#version = (JSON.parse(body) as { gitVersion: string }).gitVersion;
        this.#changed();
      },
      () => (this.#isVersionMissed = true),
    );
  }

  snapshot(): ClusterSnapshot {
    const snapshot = snapshotOf(this.#cluster, this.#objects());
    return {
      ...snapshot,
      ...(this.#name ? { name: this.#name } : {}),
      version: this.#version,
      revision: this.#revision,
      // The reading of a context names its leaders.
      ...(snapshot.provider !== 'context' &&
        this.#leaders.read(snapshot.nodes, snapshot.parts, this.#revision, snapshot.cuts)),
    };
  }

  #objects(): DrawnObjects {
    return {
      pods: podViews(this.#pods),
      namespaces: [...this.#namespaces.values()].map(({ object }) => object.metadata.name),
      nodes: nodeViews(this.#nodes, this.#pods),
      services: serviceViews(this.#services, this.#slices),
      wanted: wantedViews((kind) => this.#list(kind)),
    };
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#captionTimer?.dispose();
    this.#timer?.dispose();
    this.#life.dispose();
    this.#onDidChange.dispose();
  }

  /** Captions change without any watch event, for example when kube-proxy syncs its rules. */
  #watchCaptions(): void {
    const parts = this.#cluster.capability('components')?.list();
    if (!parts) return;
    const isCalm = this.#isCalm;
    if (isCalm !== this.#isResting || JSON.stringify(parts) !== this.#sentCaptions) this.#pushSoon();
    this.#isResting = isCalm;
    const least = isCalm ? CALM_CAPTION_PERIOD_MS : CAPTION_PERIOD_MS;
    this.#watchCaptionsAfter(Math.max(least, parts.length * CAPTION_PERIOD_PER_COMPONENT_MS));
  }

  #watchCaptionsAfter(period: number): void {
    this.#captionTimer?.dispose();
    this.#captionTimer = this.#clock.schedule(period, () => this.#watchCaptions());
  }

  get #isCalm(): boolean {
    // A cluster that is being replaced has no clock to ask.
    const isUp = ['running', 'degraded'].includes(this.#cluster.status.state);
    if (!isUp || this.#clock.now() < this.#calmAt) return false;
    // At another speed, a heartbeat or a deadline is late at another time, and without a write.
    return (this.#cluster.capability('time')?.state.speed ?? 1) === 1;
  }

  #endCalm(): void {
    this.#calmAt = this.#clock.now() + CALM_AFTER_MS;
    if (!this.#isResting || this.#isDisposed) return;
    this.#isResting = false;
    this.#watchCaptionsAfter(CAPTION_PERIOD_MS);
    this.#pushSoon();
  }

  #changed(): void {
    this.#endCalm();
    this.#pushSoon();
  }

  /** The first news after a calm goes out at once, later ones at most five times a second. */
  #pushSoon(): void {
    if (this.#isDisposed) return;
    this.#timer ??= this.#clock.schedule(Math.max(GATHER_MS, this.#nextPushAt - this.#clock.now()), () => {
      this.#timer = undefined;
      const startedAt = this.#clock.now();
      const snapshot = this.snapshot();
      this.#sentCaptions = JSON.stringify(snapshot.parts);
      this.#onDidChange.fire(this.#isResting ? { ...snapshot, isCalm: true } : snapshot);
      const affordable = (this.#clock.now() - startedAt) * PUSH_PERIOD_PER_COST;
      this.#nextPushAt = startedAt + Math.min(LONGEST_PUSH_PERIOD_MS, Math.max(PUSH_PERIOD_MS, affordable));
    });
  }
}
