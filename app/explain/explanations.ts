import type { Disposable } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { ObjectCache } from './objects/object-cache.ts';
import { Rehearsals } from './rehearsal/rehearsals.ts';
import { RecentRequests } from './request/recent-requests.ts';
import { JourneyStore } from './store/journey-store.ts';
import { LatestRequest } from './traffic/latest-request.ts';
import { Visitors } from './traffic/visitors.ts';
import { Why } from './why/why.ts';

/** The object cache, journeys, Why and visitors of one cluster. Journeys are recorded from now until it is disposed. */
export class Explanations implements Disposable {
  readonly cluster: Cluster;
  readonly journeys: JourneyStore;
  readonly why: Why;
  readonly visitors: Visitors;
  readonly latestRequest: LatestRequest;
  readonly recentRequests: RecentRequests;
  readonly rehearsals: Rehearsals;
  #objects: ObjectCache | undefined;
  #isDisposed = false;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.journeys = new JourneyStore(cluster);
    this.why = new Why(this);
    this.visitors = new Visitors(this);
    this.latestRequest = new LatestRequest(this);
    this.recentRequests = new RecentRequests(cluster);
    this.rehearsals = new Rehearsals(this);
  }

  /** Created on first use, because it lists and watches every kind. */
  get objects(): ObjectCache {
    this.#objects ??= new ObjectCache(this.cluster);
    // A request that was under way when the workspace closed must not leave watches behind.
    if (this.#isDisposed) this.#objects.dispose();
    return this.#objects;
  }

  /** The cache, if something has used it. */
  get existingObjects(): ObjectCache | undefined {
    return this.#objects;
  }

  dispose(): void {
    this.#isDisposed = true;
    this.visitors.dispose();
    this.rehearsals.dispose();
    this.latestRequest.dispose();
    this.recentRequests.dispose();
    this.#objects?.dispose();
    this.journeys.dispose();
  }
}
