import type { Disposable } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ObjectVersion } from '../cluster/diagnostics.ts';
import type { KubeObject } from '../contracts/k8s/index.ts';
import { ObservedVersions } from './inspect/observed-versions.ts';
import { ObjectCache } from './objects/object-cache.ts';
import { Rehearsals } from './rehearsal/rehearsals.ts';
import { RecentRequests } from './request/recent-requests.ts';
import { JourneyStore } from './store/journey-store.ts';
import { LatestRequest } from './traffic/latest-request.ts';
import { SeenFailures } from './traffic/seen-failures.ts';
import { SentRequests } from './traffic/sent-requests.ts';
import { Visitors } from './traffic/visitors.ts';
import { clusterTime, Why } from './why/why.ts';

/** The object cache, journeys, Why and visitors of one cluster. Journeys are recorded from now until it is disposed. */
export class Explanations implements Disposable {
  readonly cluster: Cluster;
  readonly journeys: JourneyStore;
  readonly why: Why;
  readonly visitors: Visitors;
  readonly latestRequest: LatestRequest;
  readonly seenFailures: SeenFailures;
  readonly recentRequests: RecentRequests;
  readonly sentRequests: SentRequests;
  readonly rehearsals: Rehearsals;
  #objects: ObjectCache | undefined;
  #observed: ObservedVersions | undefined;
  #isDisposed = false;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.journeys = new JourneyStore(cluster);
    this.why = new Why(this);
    this.visitors = new Visitors(this);
    this.latestRequest = new LatestRequest(this);
    this.seenFailures = new SeenFailures(this);
    this.recentRequests = new RecentRequests(cluster);
    this.sentRequests = new SentRequests(cluster);
    this.rehearsals = new Rehearsals(this);
  }

  /** Created on first use, because it lists and watches every kind. */
  get objects(): ObjectCache {
    this.#objects ??= new ObjectCache(this.cluster);
    if (this.cluster.provider !== 'sim' && !this.#isDisposed)
      this.#observed ??= new ObservedVersions(this.#objects, () => clusterTime(this.cluster));
    // A request that was under way when the workspace closed must not leave watches behind.
    if (this.#isDisposed) this.#objects.dispose();
    return this.#objects;
  }

  /** Oldest first. A real cluster stores none, so they begin when the cache does. */
  readonly versions = (object: KubeObject): readonly ObjectVersion[] =>
    (this.cluster.capability('diagnostics') ?? this.#observed)?.versions(object) ?? [];

  readonly requestedAt = ({ metadata: { uid } }: KubeObject): number | undefined => {
    const visit = this.visitors.recent.at(-1);
    return visit?.failure && visit.entry.service?.metadata.uid === uid ? Infinity : this.latestRequest.sentAt.get(uid);
  };

  /** The cache, if something has used it. */
  get existingObjects(): ObjectCache | undefined {
    return this.#objects;
  }

  dispose(): void {
    this.#isDisposed = true;
    this.visitors.dispose();
    this.rehearsals.dispose();
    this.latestRequest.dispose();
    this.seenFailures.dispose();
    this.recentRequests.dispose();
    this.#observed?.dispose();
    this.sentRequests.dispose();
    this.#objects?.dispose();
    this.journeys.dispose();
  }
}
