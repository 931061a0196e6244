import type { Disposable } from '../../../base/lifecycle/index.ts';
import type { ContainerEvent, NodeHistory } from '../../../cluster/node-history.ts';
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Container, Pod, Service, Stored } from '../../../contracts/k8s/index.ts';
import type { ObjectChange } from '../../objects/kind-store.ts';
import type { ObjectCache } from '../../objects/object-cache.ts';
import { ObjectIndex } from '../../objects/object-index.ts';
import { refOf } from '../../objects/object-source.ts';
import { containersOf, podTemplateOf } from '../../objects/pods.ts';
import { hasLabels } from '../../objects/selectors.ts';
import { isSame, isServing, workloadOf } from '../../objects/workloads.ts';
import type { Investigation } from '../investigation.ts';

/** The life of a Pod, which may be gone. */
export interface PodRecord {
  /** As it was last seen. */
  pod: Stored<Pod>;
  workload: ObjectRef;
  address?: string | undefined;
  /** When it was ready and not being deleted. `until` is Infinity while that lasts. */
  readonly serving: { readonly from: number; until: number }[];
  deletedAt?: number;
}

/** A question about a request that has just failed. */
export interface Inquiry {
  readonly context: Investigation;
  readonly history: History;
  readonly sentAt: number;
}

/** What happened to a cluster's Pods since this was created: in the API, and on their nodes. */
export class History implements Disposable {
  readonly nodes: NodeHistory;
  /** Grows with every change of a Pod. */
  version = 0;
  readonly #index: ObjectIndex;
  readonly #now: () => number;
  readonly #records = new Map<string, PodRecord>();
  readonly #released: ObjectRef[] = [];
  readonly #listener: Disposable;

  constructor(objects: ObjectCache, nodes: NodeHistory, now: () => number) {
    this.nodes = nodes;
    this.#index = new ObjectIndex(objects);
    this.#now = now;
    this.#listener = objects.onDidChange((changes) => changes.forEach((change) => this.#note(change)));
  }

  /** Call it once the objects are listed: a Pod may have been listed before its owners. */
  findOwners(): void {
    for (const record of this.#records.values()) record.workload = workloadOf(record.pod, this.#index);
  }

  /** The last Pod that had this address. */
  podAt(address: string): PodRecord | undefined {
    return [...this.#records.values()].findLast((record) => record.address === address);
  }

  podsOf(workload: ObjectRef): PodRecord[] {
    return [...this.#records.values()].filter((record) => isSame(record.workload, workload));
  }

  podsBehind(service: Stored<Service>): PodRecord[] {
    return [...this.#records.values()].filter(({ pod }) => selects(service, pod));
  }

  /** Whether the workload got a new Pod template. */
  wasReleased(workload: ObjectRef): boolean {
    return this.#released.some((one) => isSame(one, workload));
  }

  eventsOf({ pod }: PodRecord, container: string): ContainerEvent[] {
    return this.nodes.containerEvents(pod.metadata.uid).filter((event) => event.container === container);
  }

  /** The container that has opened this port, in this Pod or in another of its workload. */
  serverOf(record: PodRecord, port: number): Container | undefined {
    const opening = [record, ...this.podsOf(record.workload)]
      .flatMap(({ pod }) => this.nodes.containerEvents(pod.metadata.uid))
      .find((event) => event.type === 'port-opened' && event.port === port);
    return containersOf(record.pod.spec).find(({ name }) => name === opening?.container);
  }

  dispose(): void {
    this.#listener.dispose();
  }

  #note({ before, after }: ObjectChange): void {
    const object = after ?? before;
    if (object?.kind === 'Pod') this.#notePod(object, after === undefined);
    else if (before && after && JSON.stringify(podTemplateOf(before)) !== JSON.stringify(podTemplateOf(after)))
      this.#released.push(refOf(after));
  }

  #notePod(pod: Stored<Pod>, isGone: boolean): void {
    const now = this.#now();
    const record = this.#records.get(pod.metadata.uid) ?? { pod, workload: refOf(pod), serving: [] };
    this.#records.set(pod.metadata.uid, record);
    this.version++;
    record.pod = pod;
    if (!pod.spec?.hostNetwork) record.address = pod.status?.podIP ?? record.address;
    // The owners of a deleted Pod may be gone too.
    if (isGone || pod.metadata.deletionTimestamp) record.deletedAt ??= now;
    else record.workload = workloadOf(pod, this.#index);
    const current = record.serving.find(({ until }) => until === Infinity);
    const serves = !isGone && isServing(pod);
    if (current && !serves) current.until = now;
    if (!current && serves) record.serving.push({ from: now, until: Infinity });
  }
}

export const servedAt = ({ serving }: PodRecord, at: number): boolean =>
  serving.some(({ from, until }) => from <= at && at < until);

export const selects = ({ metadata, spec }: Stored<Service>, pod: Stored<Pod>): boolean =>
  metadata.namespace === pod.metadata.namespace &&
  spec?.selector !== undefined &&
  hasLabels(pod.metadata.labels, spec.selector);
