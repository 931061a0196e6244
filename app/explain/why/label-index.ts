import type { KubeObject, LabelSelector } from '../../contracts/k8s/index.ts';
import { groupBy } from '../../shared/diagram/group-by.ts';
import { matchesSelector, type Labels } from '../objects/selectors.ts';

/** A namespace, and each label within it. */
const keysOf = (namespace = '', labels: Labels = {}): string[] => [
  namespace,
  ...Object.entries(labels).map(([key, value]) => `${namespace} ${key}=${value}`),
];

/** Finds objects by their labels, so that many Services do not each scan their whole namespace. */
export class LabelIndex<T extends KubeObject> {
  readonly #labelsOf: (object: T) => Labels | undefined;
  readonly #entries: Map<string, { readonly object: T }[]>;

  constructor(objects: readonly T[], labelsOf: (object: T) => Labels | undefined = ({ metadata }) => metadata.labels) {
    const entries = objects.flatMap((object) =>
      keysOf(object.metadata.namespace, labelsOf(object)).map((key) => ({ key, object })),
    );
    this.#labelsOf = labelsOf;
    this.#entries = groupBy(entries, ({ key }) => key);
  }

  /** In the order in which the objects were given. */
  matching(namespace: string | undefined, selector: LabelSelector): T[] {
    const groups = keysOf(namespace, selector.matchLabels).map((key) => this.#entries.get(key) ?? []);
    const smallest = groups.reduce((one, other) => (other.length < one.length ? other : one));
    return smallest.map(({ object }) => object).filter((object) => matchesSelector(this.#labelsOf(object), selector));
  }
}
