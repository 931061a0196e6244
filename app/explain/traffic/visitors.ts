import { OrreryError } from '../../base/errors/index.ts';
import { DisposableStore, Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import {
  VISITOR_RATE,
  type TrafficStatus,
  type TrafficTarget,
  type TrafficView,
} from '../../contracts/explain/traffic.ts';
import { describeBehavior } from '../../shared/stand-in-behavior.ts';
import type { Explanations } from '../explanations.ts';
import { ANALYZERS } from '../why/analyzers/index.ts';
import { Investigation } from '../why/investigation.ts';
import { clusterTime } from '../why/why.ts';
import { choiceOf, findEntry, objectOfTarget, type Entry } from './entry.ts';
import { outcomeOf, type Outcome } from './outcome.ts';
import { RequestHistory } from './request-history.ts';
import { versionKey } from './versions.ts';

/** A faster clock brings more visitors in a real second, up to this factor. */
const MAX_SPEED_UP = 4;
/** While time is skipped, each wait is this much longer than the last: an hour costs about 140 requests. */
const SKIP_BACKOFF = 1.05;
const KEPT_VISITS = 60;
/** A request hangs once it has waited this much longer than the slowest of the latest answers took. */
const HANGS_AFTER_MS = 250;

type VisitorSources = Pick<Explanations, 'cluster' | 'objects'>;

export type NumberedOutcome = Outcome & { readonly seq: number; readonly turn: number; readonly tookMs: number };

/**
 * Sends HTTP requests to one target through the cluster's network, and keeps the results.
 *
 * Invariants
 * 1. Requests are timed by the cluster's clock, so none is sent while it is paused.
 * 2. Only requests that have ended are counted.
 * 3. Results belong to one target and one timeline: a start, a reset or a rewind clears them.
 */
export class Visitors implements Disposable {
  readonly #cluster: Cluster;
  readonly #sources: VisitorSources;
  readonly #life = new DisposableStore();
  readonly #onDidSwitch = new Emitter<void>();
  /** They were started or stopped, or got another target. */
  readonly onDidSwitch = this.#onDidSwitch.event;
  readonly #onDidStartByCommand = new Emitter<void>();
  readonly onDidStartByCommand = this.#onDidStartByCommand.event;
  readonly #onDidFail = new Emitter<Outcome>();
  readonly onDidFail = this.#onDidFail.event;
  #target: TrafficTarget | undefined;
  #isOn = false;
  #timer: { readonly dueAt: number; readonly handle: Disposable } | undefined;
  #skippedTicks = 0;
  #turn = 0;
  #seq = 0;
  /** The machines without power, and the cuts. */
  #faults: readonly string[] = [];
  #repairTurn = 0;
  #results = newResults();

  constructor(sources: VisitorSources) {
    const { cluster } = sources;
    this.#cluster = cluster;
    this.#sources = sources;
    this.#life.add(
      cluster.onDidChangeStatus(({ state }) => {
        if (state === 'starting') {
          this.#cancelTimer();
          this.#results = newResults();
        } else if (this.#isOn && !this.#timer) this.#schedule();
      }),
    );
    const time = cluster.capability('time');
    if (time) this.#life.add(time.onDidChange(({ now }) => this.#clockChanged(now)));
    const events = cluster.capability('trace')?.onDidAppend((event) => {
      if (this.#isOn) this.history.note(event);
    });
    if (events) this.#life.add(events);
    const machines = cluster.capability('machines')?.onDidChange(() => this.#noteRepairs());
    if (machines) this.#life.add(machines);
  }

  /** The turn of the first request since a machine got its power or its network back. */
  get repairTurn(): number {
    return this.#repairTurn;
  }

  get target(): TrafficTarget | undefined {
    return this.#target;
  }

  get state(): TrafficView['state'] {
    if (!this.#cluster.capability('visitors')) return 'unavailable';
    if (!this.#isOn) return 'off';
    return this.#isClusterUp && this.#cluster.capability('time')?.state.paused ? 'paused' : 'on';
  }

  /** The latest, oldest first. */
  get recent(): readonly NumberedOutcome[] {
    return this.#results.recent;
  }

  get history(): RequestHistory {
    return this.#results.history;
  }

  get status(): TrafficStatus {
    const { sent, failed, byPod, caveat } = this.#results;
    return { sent, failed, byPod: Object.fromEntries(byPod), ...(caveat && { caveat }) };
  }

  /** The median of the latest requests that succeeded. */
  get responseMs(): number | undefined {
    const times = this.recent.flatMap(({ failure, tookMs }) => (failure ? [] : tookMs));
    return times.sort((a, b) => a - b)[Math.floor(times.length / 2)];
  }

  /** How many requests are under way and overdue. */
  get hanging(): number {
    if (!this.#isOn || !this.#isClusterUp) return 0;
    const slowestMs = Math.max(0, ...this.recent.flatMap(({ failure, tookMs }) => (failure ? [] : tookMs)));
    const sentBefore = clusterTime(this.#cluster) - slowestMs - HANGS_AFTER_MS;
    return [...this.#results.underWay].filter(({ at }) => at < sentBefore).length;
  }

  /** When the oldest request that is still under way was sent. */
  get completeUntil(): number {
    return this.#isOn ? Math.min(...[...this.#results.underWay].map(({ at }) => at)) : Infinity;
  }

  /** Chooses a target without sending requests to it. */
  select(target: TrafficTarget): void {
    this.stop();
    const { to } = choiceOf(target.to);
    if (to !== this.#target?.to || target.from !== this.#target.from) this.#results = newResults();
    this.#target = { ...target, to };
    this.#onDidSwitch.fire();
  }

  /** @throws `no-visitors`, `bad-url`, `bad-target` */
  start(target: TrafficTarget): void {
    if (this.state === 'unavailable')
      throw new OrreryError('no-visitors', 'Visitors need the simulated cluster.', {
        remedy: 'To send one request, run: lab http URL',
      });
    // A target that can never work is refused now. One that does not exist yet is waited for.
    if (this.#isClusterUp) findEntry(target, this.#investigation());
    this.select(target);
    this.#results = newResults();
    this.#isOn = true;
    this.#noteRepairs();
    this.#schedule();
    this.#onDidSwitch.fire();
  }

  /** Like `start`, and the window shows them. */
  startByCommand(target: TrafficTarget): void {
    this.start(target);
    this.#onDidStartByCommand.fire();
  }

  /** Keeps the results. Requests that are under way are not counted. */
  stop(): void {
    this.#isOn = false;
    this.#cancelTimer();
    this.#onDidSwitch.fire();
  }

  dispose(): void {
    this.stop();
    this.#life.dispose();
  }

  get #isClusterUp(): boolean {
    return ['running', 'degraded'].includes(this.#cluster.status.state);
  }

  #noteRepairs(): void {
    const machines = this.#cluster.capability('machines');
    if (!machines || !this.#target || !this.#isClusterUp) return;
    const off = machines.list().flatMap(({ name, hasPower }) => (hasPower ? [] : name));
    const faults = [...off, ...machines.cuts().map((cut) => JSON.stringify(cut))];
    if (this.#faults.some((fault) => !faults.includes(fault))) this.#repairTurn = this.#turn;
    this.#faults = faults;
  }

  #intervalMs(): number {
    const speed = this.#cluster.capability('time')?.state.speed ?? 1;
    const rate = this.#target?.rate ?? VISITOR_RATE.usual;
    return (1_000 / rate) * Math.max(1, speed / MAX_SPEED_UP) * SKIP_BACKOFF ** this.#skippedTicks;
  }

  #schedule(): void {
    this.#cancelTimer();
    if (!this.#isClusterUp) return;
    const delayMs = Math.ceil(this.#intervalMs());
    const handle = this.#cluster.capability('visitors')!.schedule(delayMs, () => this.#tick());
    this.#timer = { dueAt: clusterTime(this.#cluster) + delayMs, handle };
  }

  #cancelTimer(): void {
    this.#timer?.handle.dispose();
    this.#timer = undefined;
  }

  /** A wait that suited a hurried clock would be a long silence at normal speed. */
  #clockChanged(now: number): void {
    this.#skippedTicks = 0;
    if (this.#timer && this.#timer.dueAt > now + Math.ceil(this.#intervalMs())) this.#schedule();
  }

  #tick(): void {
    // Timers of a paused clock fire only while it is stepped or advanced.
    if (this.#cluster.capability('time')?.state.paused) this.#skippedTicks++;
    this.#schedule();
    void this.#visit();
  }

  async #visit(): Promise<void> {
    const results = this.#results;
    const context = this.#investigation();
    const entry = this.#entry(context);
    if (!entry) return;
    const turn = this.#turn++;
    const client = entry.clients[turn % entry.clients.length]!;
    const request = { url: entry.url.href, address: entry.address, origin: client.origin };
    const sent = { at: clusterTime(this.#cluster), coversMs: Math.ceil(this.#intervalMs()) };
    results.underWay.add(sent);
    // The client's Pod or node can be gone before the API says so. Then there is nobody to send.
    const result = await this.#cluster.capability('visitors')!.send(request).catch(ignoreMissingClient);
    results.underWay.delete(sent);
    if (!result || !this.#isOn) return;
    const outcome = outcomeOf(entry, client, result, context);
    const name = outcome.pod?.metadata.name;
    const tookMs = this.#isClusterUp ? clusterTime(this.#cluster) - sent.at : 0;
    results.caveat = this.#caveatOf(outcome) ?? results.caveat;
    results.sent++;
    results.history.add({ ...sent, version: outcome.pod && versionKey(outcome.pod), failed: Boolean(outcome.failure) });
    if (outcome.failure) results.failed++;
    else if (name) results.byPod.set(name, (results.byPod.get(name) ?? 0) + 1);
    results.recent = [...results.recent, { ...outcome, seq: ++this.#seq, turn, tookMs }].slice(-KEPT_VISITS);
    if (outcome.failure) this.#onDidFail.fire(outcome);
  }

  /** Visitors do not learn that their target was deleted or has lost its address. They keep using the old one. */
  #entry(context: Investigation): Entry | undefined {
    const target = this.#target!;
    const results = this.#results;
    const entry = findEntry(target, context);
    if (typeof entry !== 'string' && !entry.obstacle) results.entry = entry;
    else if (!objectOfTarget(target.to)) return undefined;
    return results.entry;
  }

  #caveatOf({ connections }: Outcome): string | undefined {
    const standIns = this.#cluster.capability('standIns');
    const pods = connections.flatMap(({ pod }) => (pod ? `${pod.metadata.namespace}/${pod.metadata.name}` : []));
    const [standIn] = pods.flatMap((pod) => standIns?.serversIn(pod) ?? []);
    if (!standIn) return undefined;
    return `These counts rest on a stand-in for ${standIn.image}, which ${describeBehavior(standIn.behavior)}. The real app may differ.`;
  }

  /** Without waiting for the API server: traffic does not depend on it. */
  #investigation(): Investigation {
    const cluster = this.#cluster;
    const { objects } = this.#sources;
    return new Investigation({ cluster, objects, analyzers: ANALYZERS, now: clusterTime(cluster) });
  }
}

function newResults(): {
  sent: number;
  failed: number;
  byPod: Map<string, number>;
  recent: NumberedOutcome[];
  underWay: Set<{ readonly at: number }>;
  history: RequestHistory;
  caveat?: string | undefined;
  /** The latest through which requests could be sent. */
  entry?: Entry;
} {
  return { sent: 0, failed: 0, byPod: new Map(), recent: [], underWay: new Set(), history: new RequestHistory() };
}

function ignoreMissingClient(error: unknown): undefined {
  if (error instanceof OrreryError) return undefined;
  throw error;
}
