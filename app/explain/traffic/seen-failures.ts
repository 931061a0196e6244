import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { Arrival, OwnRequest } from '../../cluster/visitors.ts';
import type { Pod, Stored } from '../../contracts/k8s/index.ts';
import { logDefect } from '../../shared/defect.ts';
import type { Explanations } from '../explanations.ts';
import { workloadOf } from '../objects/workloads.ts';
import { podAt } from '../request/hops.ts';
import { failedCallsOf } from '../why/causes/activity-of.ts';
import type { Investigation } from '../why/investigation.ts';
import { wouldSucceed } from '../why/lifetime/calls.ts';
import type { FailedAnswer, FailedRequest, FailureRecord, SeenFailure } from '../why/lifetime/seen-failure.ts';
import { LOG_LINES } from '../why/log-tail.ts';
import { clusterTime } from '../why/why.ts';
import { entryOfRequest, withAskedService } from './entry.ts';
import {
  failedServer,
  failureOf,
  isAtWorkload,
  type FailedServer,
  type LaterRequest,
  type RoutedFailure,
} from './failed-request.ts';
import { isEndedBy } from './later-success.ts';
import { reachedApp } from './gone-cause.ts';
import { FIRST_ERROR_CODE, outcomeOf, type Outcome } from './outcome.ts';
import { isStillOpen } from './own-request.ts';
import { gistOfResponse } from './response-gist.ts';

/** Of failed requests, and of the Pods whose failed answers are kept. */
const KEPT = 200;

type Sources = Pick<Explanations, 'cluster' | 'why' | 'visitors' | 'existingObjects'>;

interface Moment {
  /** On the cluster's clock. */
  readonly at: number;
  /** The diagnostics' `latestChange`. */
  readonly change: number;
}

type KeptRequest = FailedRequest & RoutedFailure & Moment;
type KeptAnswer = FailedAnswer & Moment & { readonly server: FailedServer };

/** Makes this the newest entry, and drops the oldest of too many. */
function keep<T>(entries: Map<string, T>, key: string, value: T): void {
  entries.delete(key);
  entries.set(key, value);
  if (entries.size > KEPT) entries.delete(entries.keys().next().value!);
}

function lazily<T>(compute: () => T): () => T {
  let known: { value: T } | undefined;
  return () => (known ??= { value: compute() }).value;
}

/**
 * Records the failed requests of the learner and the visitors, and watches everybody's requests for a later success.
 * It only records: `standingOf` decides what still counts. A reset or a rewind clears it.
 */
export class SeenFailures implements FailureRecord, Disposable {
  readonly #sources: Sources;
  readonly #life = new DisposableStore();
  readonly #requests = new Map<string, KeptRequest>();
  /** By the Pod's uid. */
  readonly #answers = new Map<string, readonly KeptAnswer[]>();
  /** `address:port` of the servers that have read an HTTP request. */
  readonly #httpServers = new Set<string>();
  /** Of the failure that the learner's latest request left. */
  #latestKey: string | undefined;
  /** What has happened while the objects are being read, in order. */
  #waiting: (() => void)[] | undefined;

  constructor(sources: Sources) {
    this.#sources = sources;
    const { cluster, visitors } = sources;
    const network = cluster.capability('visitors');
    if (!network) return;
    this.#life.add(network.onOwnRequest((request) => this.#onOwnRequest(request)));
    this.#life.add(network.onArrival((arrival) => this.#takeArrival(arrival)));
    this.#life.add(visitors.onDidFail((outcome) => this.#onFailedVisit(outcome)));
    this.#life.add(cluster.onDidChangeStatus(({ state }) => state === 'starting' && this.#clear()));
  }

  requests(): readonly FailedRequest[] {
    return [...this.#requests.values()];
  }

  answersOf({ metadata }: Stored<Pod>): readonly FailedAnswer[] {
    return this.#answers.get(metadata.uid) ?? [];
  }

  /** Reads the failure of the learner's latest request, now and later. Undefined if that left none. */
  followLatest(): (() => SeenFailure) | undefined {
    const key = this.#latestKey ?? '';
    const failure = this.#requests.get(key);
    const goneBack = { hasSucceededSince: false, isCauseGone: () => true };
    // The Pod of `kubectl run --rm` is gone before anybody has read the advice.
    return failure && (() => ({ ...(this.#requests.get(key) ?? goneBack), pod: undefined }));
  }

  /** The body that `lab http` has just got, which the observed packets lack. */
  noteBody(code: number, body: string): void {
    if (code < FIRST_ERROR_CODE) return;
    this.#inOrder(() => this.#update(this.#latestKey ?? '', { quote: gistOfResponse(body) }));
  }

  dispose(): void {
    this.#life.dispose();
    this.#clear();
  }

  #clear(): void {
    this.#requests.clear();
    this.#answers.clear();
    this.#httpServers.clear();
    this.#waiting?.splice(0);
  }

  #inOrder(step: () => void): void {
    if (this.#waiting) this.#waiting.push(step);
    else step();
  }

  /** The object cache may not have started yet. */
  #afterReading(step: () => void): void {
    if (this.#waiting) return void this.#waiting.push(step);
    const waiting = (this.#waiting = [step]);
    void this.#sources.why
      .investigation()
      .finally(() => (this.#waiting = undefined))
      .then(() => waiting.forEach((next) => next()))
      .catch(logDefect);
  }

  #now(): Moment {
    const { cluster } = this.#sources;
    return { at: clusterTime(cluster), change: cluster.capability('diagnostics')?.latestChange?.() ?? 0 };
  }

  #onOwnRequest(request: OwnRequest): void {
    const moment = this.#now();
    this.#afterReading(() => this.#takeOwn(request, moment));
  }

  #onFailedVisit(outcome: Outcome): void {
    const moment = this.#now();
    this.#inOrder(() => this.#takeFailure(outcome, moment, 'visitor'));
  }

  #takeOwn(request: OwnRequest, moment: Moment): void {
    this.#latestKey = undefined;
    const { isEcho, isOver, code, connections } = request;
    // A server that could not reach the next one may still answer.
    const mayBeAnswered = !isOver && code === undefined && connections.length > 1;
    if (isEcho || mayBeAnswered || isStillOpen(request)) return;
    const context = this.#sources.why.lastKnown();
    const entry = entryOfRequest(request, context);
    const outcome = entry && outcomeOf(entry, entry.clients[0]!, request, context);
    if (outcome?.failure) this.#latestKey = this.#takeFailure(outcome, moment, 'learner');
  }

  /** @returns the key under which it is kept */
  #takeFailure(outcome: Outcome, moment: Moment, sender: 'learner' | 'visitor'): string | undefined {
    const { why, visitors } = this.#sources;
    const app = reachedApp(outcome);
    const last = outcome.connections.at(-1);
    const isUnanswered = app && outcome.code === undefined && last?.pod === app;
    // HTTP to a database is the client's mistake.
    if (isUnanswered && !this.#httpServers.has(`${last.address}:${last.port}`)) return undefined;
    const answer = app && this.answersOf(app).findLast(({ code }) => code === outcome.code);
    const context = why.lastKnown();
    const entry = withAskedService(outcome.entry, outcome.connections[0]?.dialled, context);
    const failure = failureOf({ ...outcome, entry }, answer, context);
    if (!failure) return undefined;
    // Visitors give up soon, and may themselves be the load that kept the app from answering.
    const isLoadGone = (): boolean => sender === 'visitor' && Boolean(isUnanswered) && visitors.state === 'off';
    keep(this.#requests, failure.key, {
      ...failure,
      ...moment,
      isCauseGone: (later) => isLoadGone() || failure.isCauseGone(later),
      hasSucceededSince: false,
      hasOtherPodSucceeded: false,
      wasTriedSince: false,
    });
    return failure.key;
  }

  #takeArrival(arrival: Arrival): void {
    const { http, address, port } = arrival;
    if (http && http.code === undefined) return void this.#httpServers.add(`${address}:${port}`);
    if (http && http.code! >= FIRST_ERROR_CODE) {
      const moment = this.#now();
      const take = (): void => this.#takeError(this.#later(arrival), moment);
      return this.#sources.existingObjects ? this.#inOrder(take) : this.#afterReading(take);
    }
    if (!this.#waiting && this.#requests.size === 0 && this.#answers.size === 0) return;
    const moment = this.#now();
    this.#inOrder(() => this.#takeSuccess(this.#later(arrival), moment));
  }

  #later(arrival: Arrival): LaterRequest {
    const context = lazily(() => this.#sources.why.lastKnown());
    const pod = lazily(() => podAt(arrival.address, context()));
    const workload = lazily(() => pod() && workloadOf(pod()!, context()));
    return { ...arrival, context, pod, workload };
  }

  /** An answer that comes after its client has given up belongs to the failed request, and to no later one. */
  #repeatedBy(later: LaterRequest): KeptRequest[] {
    const began = later.http?.since ?? Infinity;
    return [...this.#requests.values()].filter(
      ({ hasSucceededSince, at, isSameRoute }) => !hasSucceededSince && began >= at && isSameRoute(later),
    );
  }

  #takeSuccess(later: LaterRequest, { change }: Moment): void {
    for (const request of this.#repeatedBy(later))
      this.#update(request.key, { hasSucceededSince: isEndedBy(later, change, request), hasOtherPodSucceeded: true });
    const isEnded = (answer: KeptAnswer): boolean =>
      !answer.hasSucceededSince &&
      answer.path === later.http?.path &&
      isAtWorkload(later, answer.server) &&
      isEndedBy(later, change, answer);
    const ended = (answer: KeptAnswer): KeptAnswer =>
      isEnded(answer) ? { ...answer, hasSucceededSince: true } : answer;
    for (const [uid, answers] of this.#answers) if (answers.some(isEnded)) this.#answers.set(uid, answers.map(ended));
  }

  #takeError(later: LaterRequest, moment: Moment): void {
    for (const { key } of this.#repeatedBy(later)) this.#update(key, { wasTriedSince: true });
    const pod = later.pod();
    if (!pod) return;
    const { path, since, code = 0 } = later.http!;
    const failedCalls = failedCallsOf(pod, later.context()).filter((call) => call.at >= since);
    const isCauseGone = (context: Investigation): boolean =>
      failedCalls.length > 0 && failedCalls.every((call) => wouldSucceed(call, pod, context));
    const server = failedServer(pod, later.context());
    const answer = { ...moment, pod, server, path, code, since, failedCalls, isCauseGone, hasSucceededSince: false };
    const { uid } = pod.metadata;
    keep(this.#answers, uid, [...(this.#answers.get(uid) ?? []), answer].slice(-LOG_LINES));
  }

  #update(key: string, change: Partial<FailedRequest>): void {
    const request = this.#requests.get(key);
    if (request) this.#requests.set(key, { ...request, ...change });
  }
}
