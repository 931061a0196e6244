import type { ClusterCopy } from '../../cluster/copies.ts';
import { pathOf } from '../../cluster/kube-client/kube-client.ts';
import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import type { TrafficTarget } from '../../contracts/explain/traffic.ts';
import { ObjectCache } from '../objects/object-cache.ts';
import { isServing, podsOf } from '../objects/workloads.ts';
import { findEntry, type Entry } from '../traffic/entry.ts';
import { ANALYZERS } from '../why/analyzers/index.ts';
import { DNS_SERVICE } from '../why/causes/dns.ts';
import type { Moment } from '../why/finding.ts';
import { Investigation } from '../why/investigation.ts';
import { History } from '../why/recorded/history.ts';
import { logLinesOf } from '../why/log-tail.ts';
import { clusterTime } from '../why/why.ts';
import { findApp, isSettled, type App } from './app.ts';
import { longestSettingMs, slowestStartMs } from './own-delays.ts';
import { pagesOf } from './pages.ts';
import { Recording } from './recording.ts';
import { Requests } from './requests.ts';

const STEP_MS = 250;
/** The programs of a copy start again, and its load balancers have to check their targets. */
const WARM_UP_MS = 10_000;
const BASELINE_MS = 3_000;
const BASELINE_TRIES = 20;
const LEAST_PATIENCE_MS = 60_000;
const LONGEST_WAIT_MS = 20 * 60_000;

/** What a trial derives from the objects. */
interface State {
  readonly version: number;
  readonly context: Investigation;
  /** Of the first page. */
  readonly entry: Entry | string;
  /** Of each page. Visitors keep using one that the objects no longer show. */
  readonly entries: readonly Entry[];
  readonly hasDns: boolean;
  /** This many requests in a row reach every endpoint of the app's Services. */
  readonly sweepSize: number;
  /** Changes when a Pod of the app comes, goes or changes its readiness. */
  readonly podStates: string;
}

/** The API server of the copy did not accept a scenario's request. */
export class Refused extends Error {}

/** One scenario's run on one copy. Time passes only in its waits. */
export class Trial implements AsyncDisposable {
  readonly copy: ClusterCopy;
  readonly target: TrafficTarget;
  readonly requests: Requests;
  readonly recording: Recording;
  readonly history: History;
  /** The targets that visitors request. */
  pages: readonly string[];
  /** Those left out, with how they failed before the scenario. */
  brokenPages: ReadonlyMap<string, string> = new Map();
  /** The nodes that the scenario has drained or switched off. */
  readonly victims = new Set<string>();
  firstAction: Moment | undefined;
  /** As it was before the scenario. */
  app: App = { services: [], front: [], workloads: [], pods: [], addOns: [], nodes: [] };
  slowestStartMs = 0;
  readonly #objects: ObjectCache;
  readonly #onStep: (stepMs: number) => void;
  readonly #lastEntries = new Map<string, Entry>();
  #state: State | undefined;

  /** @param onStep throws to end the trial */
  constructor(copy: ClusterCopy, target: TrafficTarget, onStep: (stepMs: number) => void) {
    this.copy = copy;
    this.target = target;
    this.#onStep = onStep;
    this.#objects = new ObjectCache(copy.cluster);
    this.pages = [target.to];
    this.history = new History(this.#objects, copy.history, () => this.now);
    this.requests = new Requests(this);
    this.recording = new Recording(this);
  }

  get now(): number {
    return clusterTime(this.copy.cluster);
  }

  get state(): State {
    if (this.#state?.version !== this.#objects.version) this.#state = this.#derive();
    return this.#state;
  }

  get isSettled(): boolean {
    return this.app.workloads.every((workload) => isSettled(workload, this.state.context));
  }

  /** What Why sees of the copy at this moment. */
  investigate(): Investigation {
    const objects = this.#objects;
    const { copy, now } = this;
    const log: Investigation['log'] = ({ pod, container, previous }) =>
      logLinesOf(copy.logOf(objects.get(pod)?.metadata.uid ?? '', container, previous));
    return new Investigation({ cluster: copy.cluster, objects, analyzers: ANALYZERS, now, log });
  }

  /** Waits until the app answers, and starts the visitors. @returns why nothing can be judged */
  async begin(): Promise<string | undefined> {
    const warmAt = this.now + WARM_UP_MS;
    const { recording } = this;
    await this.#withTime(Promise.all([this.#objects.sync(), recording.prepare()]));
    await this.wait(warmAt - this.now);
    if (this.#objects.isStale) return 'The API server is not responding.';
    const { entry } = this.state;
    if (typeof entry === 'string') return entry;
    if (entry.obstacle) return entry.obstacle;
    this.history.findOwners();
    this.#findApp(pagesOf(this.target, entry, this.state.context));
    await this.until(() => this.isSettled);
    const failures = await this.#baselineFailures();
    const working = this.pages.filter((page) => !failures.has(page));
    this.#findApp(working.length > 0 ? working : this.pages);
    if (working.length === 0) return `Requests fail before anything has happened. ${[...failures.values()][0]}`;
    this.brokenPages = failures;
    if (this.app.front.length === 0) return 'No Service with Pods is behind this address.';
    this.requests.start();
    recording.start();
    await this.wait(BASELINE_MS);
    return undefined;
  }

  /** Stops the visitors, and lets their open requests end. */
  async endRequests(): Promise<void> {
    this.requests.dispose();
    while (this.requests.open > 0) await this.wait(STEP_MS);
  }

  async wait(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= STEP_MS) {
      const stepMs = Math.min(left, STEP_MS);
      this.#onStep(stepMs);
      await this.copy.cluster.capability('time')!.advance(stepMs);
      if (this.requests.error) throw this.requests.error;
      this.recording.noteStep();
    }
  }

  /**
   * @param extraMs a wait of the cluster's own, in which no Pod changes
   * @returns false if the app's Pods stopped making progress first
   */
  async until(isDone: () => boolean | Promise<boolean>, extraMs = 0): Promise<boolean> {
    const limit = this.now + LONGEST_WAIT_MS;
    const patienceMs = LEAST_PATIENCE_MS + this.slowestStartMs + longestSettingMs(this) + extraMs;
    const seen = new Set<string>();
    let progressAt = this.now;
    while (!(await isDone())) {
      if (!seen.has(this.state.podStates)) progressAt = this.now;
      seen.add(this.state.podStates);
      if (this.now > Math.min(limit, progressAt + patienceMs)) return false;
      await this.wait(STEP_MS);
    }
    return true;
  }

  /** Marks what the scenario has just done. @param label two or three words for the chart */
  announce(label: string, caption: string): void {
    this.#state = undefined;
    this.firstAction ??= { at: this.now, text: caption };
    this.recording.noteAction(label, caption);
  }

  /** @throws Refused */
  patch(ref: ObjectRef, patch: object): Promise<void> {
    return this.#write('PATCH', this.#pathOf(ref), patch, 'application/merge-patch+json');
  }

  /** @throws Refused */
  evict(pod: ObjectRef): Promise<void> {
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod.name } };
    return this.#write('POST', `${this.#pathOf(pod)}/eviction`, eviction, 'application/json');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.requests.dispose();
    this.recording.dispose();
    this.history.dispose();
    this.#objects.dispose();
    await this.copy[Symbol.asyncDispose]();
  }

  #findApp(pages: readonly string[]): void {
    this.pages = pages;
    const { entries, context } = this.#derive();
    const answering = this.requests.samples.filter(({ page }) => pages.includes(page)).flatMap(({ pod }) => pod ?? []);
    this.app = findApp(entries, answering, this.copy, context);
    this.slowestStartMs = slowestStartMs(this);
    this.#state = undefined;
  }

  /** A program that the copy has started again may need a while, although its Pod counts as ready. */
  async #baselineFailures(): Promise<Map<string, string>> {
    for (let tries = 1; ; tries++) {
      this.requests.start();
      await this.wait(BASELINE_MS);
      await this.endRequests();
      const failed = this.requests.samples.filter(({ failure }) => failure);
      if (failed.length === 0 || tries === BASELINE_TRIES)
        return new Map(failed.map(({ page, failure }) => [page, failure!.summary]));
    }
  }

  #derive(): State {
    const objects = this.#objects;
    const context = this.investigate();
    const { workloads, front } = this.app;
    const pods = workloads.map((workload) => podsOf(workload, context));
    const found = this.pages.map((page) => this.#entryOf(page, context));
    const entry = found[0]!;
    const mostPods = Math.max(pods.slice(0, front.length).flat().length, ...pods.map(({ length }) => length));
    // Each Pod of a proxy takes the endpoints in its own turn.
    const proxies =
      typeof entry !== 'string' && entry.hasProxy && entry.service ? context.podsBehind(entry.service) : [];
    return {
      version: objects.version,
      context,
      entry,
      entries: found.filter((one) => typeof one !== 'string'),
      hasDns: objects.get(DNS_SERVICE) !== undefined,
      sweepSize: mostPods * Math.max(1, proxies.length),
      podStates: pods
        .flat()
        .map((pod) => `${pod.metadata.uid} ${pod.status?.phase} ${isServing(pod)}`)
        .join(),
    };
  }

  #entryOf(page: string, context: Investigation): Entry | string {
    const entry = findEntry({ ...this.target, to: page }, context);
    if (typeof entry !== 'string') this.#lastEntries.set(page, entry);
    return this.#lastEntries.get(page) ?? entry;
  }

  #pathOf(ref: ObjectRef): string {
    return pathOf({ ...this.#objects.kindOf(ref)!, namespace: ref.namespace }, ref.name);
  }

  async #write(method: string, path: string, body: object, type: string): Promise<void> {
    const sent = this.copy.cluster.client.raw(method, path, { body, headers: { 'content-type': type } });
    const answer = await this.#withTime(sent);
    if (answer.code >= 300) throw new Refused((JSON.parse(answer.body) as { message: string }).message);
  }

  /** A request may need the copy's clock, as when a webhook in a Pod answers it. */
  async #withTime<T>(work: Promise<T>): Promise<T> {
    const progress = { isDone: false };
    void Promise.allSettled([work]).then(() => (progress.isDone = true));
    while (!progress.isDone) await this.wait(1);
    return work;
  }
}
