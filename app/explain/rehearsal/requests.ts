import { OrreryError } from '../../base/errors/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import type { VisitorsCapability } from '../../cluster/visitors.ts';
import { VISITOR_RATE } from '../../contracts/explain/traffic.ts';
import type { Entry } from '../traffic/entry.ts';
import { outcomeOf, type Outcome } from '../traffic/outcome.ts';
import { whyFailed } from '../traffic/why-failed.ts';
import type { Finding } from '../why/finding.ts';
import type { Trial } from './trial.ts';

/** Visitors use an address for this long before they ask cluster DNS again. */
const DNS_CACHE_MS = 1_000;
/** While no Pod changes, requests that fail alike share one diagnosis for this long. */
const DIAGNOSIS_MS = 2_000;

/** One request of a trial that has ended. */
export interface Sample extends Outcome {
  /** When it was sent. */
  readonly at: number;
  /** One of the trial's pages. */
  readonly page: string;
  /** What Why found at the moment when it failed. */
  readonly finding: Finding | undefined;
}

/** The visitors of a trial. Unlike the learner's, they keep their rate however fast the clock runs. */
export class Requests implements Disposable {
  /** In a second. */
  rate: number;
  /** In the order in which they ended. */
  samples: Sample[] = [];
  /** How many have not ended. */
  open = 0;
  /** Something other than a request has failed. */
  error: Error | undefined;
  readonly #trial: Trial;
  readonly #visitors: VisitorsCapability;
  #next: Disposable | undefined;
  #sweep: Disposable | undefined;
  #changes: Disposable | undefined;
  #turn = 0;
  #resolvedAt = -Infinity;
  readonly #diagnoses = new Map<string, Finding | undefined>();

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#visitors = trial.copy.cluster.capability('visitors')!;
    this.rate = trial.target.rate ?? VISITOR_RATE.usual;
  }

  /** Forgets earlier requests. */
  start(): void {
    this.samples = [];
    this.#changes = this.#trial.copy.onDidChangePaths(() => this.#sweepSoon());
    this.#sweepSoon();
    this.#tick();
  }

  /** Stops sending. Open requests still end. */
  dispose(): void {
    for (const pending of [this.#next, this.#sweep, this.#changes]) pending?.dispose();
    this.#sweep = undefined;
  }

  #tick(): void {
    this.#next = this.#visitors.schedule(1_000 / this.rate, () => this.#tick());
    this.#send(1);
  }

  /** A race can be over before the next regular request, so every endpoint gets one when a race can begin. */
  #sweepSoon(): void {
    this.#sweep ??= this.#visitors.schedule(1, () => {
      this.#sweep = undefined;
      this.#send(this.#trial.state.sweepSize);
    });
  }

  /** @param count for each page */
  #send(count: number): void {
    const { state, pages } = this.#trial;
    for (const entry of state.entries) {
      // The address of a single target can change, as that of a node port does.
      const page = pages.length > 1 ? entry.url.href : pages[0]!;
      for (let left = count; left > 0; left--) this.#track(this.#visit(entry, page));
    }
  }

  #track(visit: Promise<void>): void {
    this.open++;
    visit
      .catch((error: Error) => {
        // The client's node has just lost power, so there is nobody to send.
        if (!(error instanceof OrreryError)) this.error = error;
      })
      .finally(() => this.open--);
  }

  async #visit(entry: Entry, page: string): Promise<void> {
    const { now: at, state } = this.#trial;
    const client = entry.clients[this.#turn++ % entry.clients.length]!;
    const isCached = entry.via === 'cluster-ip' && (!state.hasDns || at - this.#resolvedAt < DNS_CACHE_MS);
    const address = isCached ? entry.service?.spec?.clusterIP : entry.address;
    const result = await this.#visitors.send({ url: entry.url.href, address, origin: client.origin });
    if (!address && result.connections.length > 0) this.#resolvedAt = Math.max(this.#resolvedAt, at);
    const outcome = outcomeOf(entry, client, result, state.context);
    const sample = { ...outcome, at, page, finding: outcome.failure && this.#diagnose(outcome, at) };
    this.samples.push(sample);
    this.#trial.recording.noteRequest(sample);
  }

  #diagnose(outcome: Outcome, sentAt: number): Finding | undefined {
    const { history, now } = this.#trial;
    const { entry, ruleNode, failure } = outcome;
    const key = [history.version, Math.floor(now / DIAGNOSIS_MS), entry.url.href, ruleNode, failure?.summary].join();
    if (!this.#diagnoses.has(key))
      this.#diagnoses.set(key, whyFailed(outcome, this.#trial.investigate(), { history, sentAt }));
    return this.#diagnoses.get(key);
  }
}
