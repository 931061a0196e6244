import type {
  CoreV1Event,
  EndpointSlice,
  KubeObject,
  LabelSelector,
  Pod,
  Service,
  Stored,
} from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import type { ObjectSource } from './object-source.ts';
import { isActive } from './pods.ts';
import { matchesSelector } from './selectors.ts';

export function eventTime({ series, lastTimestamp, eventTime, metadata }: Stored<CoreV1Event>): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp);
}

/** Lookups across objects, for one query: each index is built on first use and does not follow later changes. */
export class ObjectIndex {
  readonly objects: ObjectSource;
  #children: Map<string, { uid: string; child: Stored<KubeObject> }[]> | undefined;
  #events: Map<string | undefined, Stored<CoreV1Event>[]> | undefined;
  readonly #sortedEvents = new Map<string | undefined, Stored<CoreV1Event>[]>();
  readonly #podsBehind = new Map<Stored<Service>, Stored<Pod>[]>();
  #evictions: Stored<CoreV1Event>[] | undefined;
  #pods: Map<string, Stored<Pod>[]> | undefined;

  constructor(objects: ObjectSource) {
    this.objects = objects;
  }

  children<T = KubeObject>(owner: KubeObject, kind?: string): Stored<T>[] {
    const ownedBy = (child: Stored<KubeObject>) =>
      (child.metadata.ownerReferences ?? []).map(({ uid }) => ({ uid, child }));
    this.#children ??= groupBy(this.objects.all().flatMap(ownedBy), ({ uid }) => uid);
    const children = (this.#children.get(owner.metadata.uid) ?? []).map(({ child }) => child);
    return children.filter((child) => !kind || child.kind === kind) as Stored<T>[];
  }

  /** The object's owner, that one's owner, and so on. */
  owners(object: KubeObject): Stored<KubeObject>[] {
    const owners: Stored<KubeObject>[] = [];
    for (;;) {
      const { ownerReferences = [], namespace } = (owners.at(-1) ?? object).metadata;
      const reference = ownerReferences.find(({ controller }) => controller) ?? ownerReferences[0];
      const owner = reference && this.objects.get({ ...reference, namespace });
      if (!owner || owners.includes(owner)) return owners;
      owners.push(owner);
    }
  }

  /** Newest first. */
  events({ kind, metadata }: KubeObject): Stored<CoreV1Event>[] {
    // The kubelet refers to its node by name, and to a static Pod by the hash of its manifest.
    this.#events ??= groupBy(this.objects.list<CoreV1Event>('Event'), ({ involvedObject: about }) =>
      about.kind === 'Node' ? about.name : about.uid,
    );
    const key =
      kind === 'Node' ? metadata.name : (metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid);
    const sorted =
      this.#sortedEvents.get(key) ??
      (this.#events.get(key) ?? []).toReversed().sort((a, b) => eventTime(b) - eventTime(a));
    this.#sortedEvents.set(key, sorted);
    return [...sorted];
  }

  /** The kubelets' events about the Pods that they evicted, which may be gone by now. */
  get evictions(): Stored<CoreV1Event>[] {
    const isEviction = ({ type, reason }: CoreV1Event): boolean => type === 'Warning' && reason === 'Evicted';
    return (this.#evictions ??= this.objects.list<CoreV1Event>('Event').filter(isEviction));
  }

  /** The Pods that match and are neither finished nor being deleted. */
  activePods(namespace: string | undefined, selector: LabelSelector = {}): Stored<Pod>[] {
    this.#pods ??= groupBy(this.objects.list<Pod>('Pod').filter(isActive), ({ metadata }) => metadata.namespace ?? '');
    return (this.#pods.get(namespace ?? '') ?? []).filter(({ metadata }) => matchesSelector(metadata.labels, selector));
  }

  podsBehind(service: Stored<Service>): Stored<Pod>[] {
    const { metadata, spec } = service;
    if (!spec?.selector) return [];
    const pods = this.#podsBehind.get(service) ?? this.activePods(metadata.namespace, { matchLabels: spec.selector });
    this.#podsBehind.set(service, pods);
    return [...pods];
  }

  slices({ metadata: { namespace, name } }: Stored<Service>): Stored<EndpointSlice>[] {
    const slices = this.objects.list<EndpointSlice>('EndpointSlice', namespace);
    return slices.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
  }

  /** The ready endpoints of one port of a Service, as `address:port`. */
  endpoints(service: Stored<Service>, portName = ''): string[] {
    return this.slices(service).flatMap(({ ports, endpoints }) => {
      const port = ports?.find(({ name = '' }) => name === portName)?.port;
      const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
      return port === undefined ? [] : ready.map(({ addresses }) => `${addresses[0]}:${port}`);
    });
  }
}
