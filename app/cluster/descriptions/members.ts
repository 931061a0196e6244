import { matchesSelector } from '../../base/k8s/label-selector.ts';
import type { WantedView } from '../../contracts/explain/wanted.ts';
import type { KubeObject, LabelSelector, Pod, Stored } from '../../contracts/k8s/index.ts';

/** The stored objects of one kind. */
export type ListObjects = <T>(kind: string) => readonly Stored<T>[];

/** The objects that a description may look at. */
interface Surroundings {
  readonly list: ListObjects;
  /** False for a kind that could not be listed. */
  readonly knows?: (kind: string) => boolean;
  readonly cells?: (object: KubeObject) => Readonly<Record<string, string>>;
}

/** What a kind says of one of its objects. */
export type Comparison = Pick<
  WantedView,
  'wanted' | 'actual' | 'briefActual' | 'state' | 'rows' | 'replicas' | 'note' | 'details' | 'resources' | 'staleStatus'
>;

/** Finds the objects that belong to another, without a pass over all of them for each. */
export class Members {
  readonly #source: Surroundings;
  readonly #indexes = new Map<string, Map<string, Stored<KubeObject>[]>>();

  constructor(source: Surroundings) {
    this.#source = source;
  }

  knows(kind: string): boolean {
    return this.#source.knows?.(kind) ?? true;
  }

  /** Only if its kind could be listed. */
  isMissing(kind: string, namespace: string | undefined, name: string): boolean {
    const nameOf = ({ metadata }: KubeObject): string[] => [`${metadata.namespace} ${metadata.name}`];
    return this.knows(kind) && this.#find(kind, 'name', `${namespace} ${name}`, nameOf).length === 0;
  }

  /** A column of `kubectl get`. */
  printed(object: KubeObject, column: string): string | undefined {
    return this.#source.cells?.(object)[column];
  }

  ownedBy<T>(kind: string, owner: Pick<Stored<KubeObject>, 'metadata'>): readonly Stored<T>[] {
    const controllerUid = ({ metadata }: KubeObject): string[] =>
      (metadata.ownerReferences ?? []).filter(({ controller }) => controller).map(({ uid }) => uid);
    return this.#find(kind, 'owner', owner.metadata.uid, controllerUid);
  }

  /** Those in a namespace that have one label. */
  labelled<T>(kind: string, namespace: string | undefined, [key, value]: [string, string]): readonly Stored<T>[] {
    const labelsOf = ({ metadata }: KubeObject): string[] =>
      Object.entries(metadata.labels ?? {}).map((label) => `${metadata.namespace} ${label.join('=')}`);
    return this.#find(kind, 'label', `${namespace} ${key}=${value}`, labelsOf);
  }

  selectedPods(namespace: string | undefined, selector: LabelSelector | undefined): Stored<Pod>[] {
    return this.matchingPods(namespace, selector).filter(isActive);
  }

  /** Also those that are ending or have ended. */
  matchingPods(namespace: string | undefined, selector: LabelSelector | undefined): Stored<Pod>[] {
    const [label] = Object.entries(selector?.matchLabels ?? {});
    const candidates = label
      ? this.labelled<Pod>('Pod', namespace, label)
      : this.#source.list<Pod>('Pod').filter(({ metadata }) => metadata.namespace === namespace);
    return candidates.filter((pod) => matchesSelector(pod.metadata.labels, selector));
  }

  /** The Pods that a controller counts: its own, still selected, and neither ending nor ended. */
  activePods(owner: Pick<Stored<KubeObject>, 'metadata'>, selector: LabelSelector | undefined): Stored<Pod>[] {
    const owned = this.ownedBy<Pod>('Pod', owner);
    return owned.filter((pod) => isActive(pod) && matchesSelector(pod.metadata.labels, selector));
  }

  #find<T>(kind: string, index: string, key: string, keysOf: (object: KubeObject) => string[]): readonly Stored<T>[] {
    let byKey = this.#indexes.get(`${kind} ${index}`);
    if (!byKey) {
      this.#indexes.set(`${kind} ${index}`, (byKey = new Map<string, Stored<KubeObject>[]>()));
      for (const object of this.#source.list<KubeObject>(kind))
        for (const one of keysOf(object)) {
          if (!byKey.has(one)) byKey.set(one, []);
          byKey.get(one)!.push(object);
        }
    }
    return (byKey.get(key) ?? []) as unknown as readonly Stored<T>[];
  }
}

export function isActive({ metadata, status }: Stored<Pod>): boolean {
  return !metadata.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';
}

export function isReady({ status }: Stored<Pod>): boolean {
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;
}

/** The oldest first, so that a slot keeps its place. */
export function uidsOf(pods: readonly Stored<Pod>[]): string[] {
  const placeOf = ({ metadata }: Stored<Pod>): string => `${metadata.creationTimestamp} ${metadata.name}`;
  return pods.toSorted((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1)).map(({ metadata }) => metadata.uid);
}
