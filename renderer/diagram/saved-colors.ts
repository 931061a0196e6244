import { isSystemNamespace } from '../../app/shared/namespaces.ts';
import { byPlaceOnNode, type DrawnPod, type OwnerColors } from '../../app/shared/diagram/workloads.ts';

const KEY = 'workload-colors';
const MAX_SAVED = 400;
/** Navy, violet and slate are closest to other colours, so they come last. */
const COLORS = [0, 2, 1, 4, 3, 5];
/** Blue and cyan are too alike for the two sides of a rollout, so one side is magenta. */
const CONTRAST = 1;
/** A new version avoids the colours of this many before it: a replay or the Traffic strip may still show them. */
const RECENT_VERSIONS = 2;

/**
 * The colours of versions. One keeps its colour in every view, after its Pods have gone and over restarts: when two
 * want one colour, only history says which has it.
 */
export class SavedColors {
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'>;
  /** The most recently drawn first. */
  #saved: OwnerColors;
  #shown: OwnerColors = new Map();
  /** The versions of this cluster. Another workspace's app of the same name is no earlier version. */
  readonly #met = new Set<string>();

  constructor(storage: Pick<Storage, 'getItem' | 'setItem'>) {
    this.#storage = storage;
    this.#saved = parse(storage.getItem(KEY));
  }

  of(pods: readonly DrawnPod[]): OwnerColors {
    const own = pods.filter(({ namespace }) => !isSystemNamespace(namespace));
    const versions = new Set(own.map(({ version }) => version));
    if (versions.size === this.#shown.size && [...versions].every((key) => this.#shown.has(key))) return this.#saved;

    for (const version of versions) this.#met.add(version);
    const workloads = new Map(own.toSorted(byPlaceOnNode).map(({ version, workload }) => [version, workload]));
    const shown = new Map([...this.#shown].filter(([version]) => versions.has(version)));
    for (const version of workloads.keys()) {
      const color = this.#saved.get(version);
      if (!shown.has(version) && color !== undefined && ![...shown.values()].includes(color)) shown.set(version, color);
    }
    for (const [version, workload] of workloads)
      if (!shown.has(version)) shown.set(version, this.#freeColor(version, workload, [...shown.values()]));
    this.#shown = shown;

    const current = new Map(shown);
    for (const [version, workload] of workloads) current.set(workload, shown.get(version)!);
    const others = [...this.#saved].filter(([key]) => !current.has(key));
    this.#saved = new Map([...current, ...others.slice(0, Math.max(0, MAX_SAVED - current.size))]);
    this.#storage.setItem(KEY, JSON.stringify([...this.#saved].slice(0, MAX_SAVED)));
    return this.#saved;
  }

  /** The colour that was saved for the workload, else the next that is free, else the least used. */
  #freeColor(version: string, workload: string, taken: readonly number[]): number {
    const siblings = [...this.#saved].filter(
      ([key]) => key !== version && this.#met.has(key) && key.startsWith(`${workload}#`),
    );
    const recent = siblings.slice(0, RECENT_VERSIONS).map(([, color]) => color);
    const candidates = [this.#saved.get(workload) ?? [], recent.length > 0 ? CONTRAST : [], COLORS].flat();
    const uses = (color: number): number => taken.filter((other) => other === color).length;
    return candidates.toSorted((a, b) => uses(a) - uses(b)).find((color) => !recent.includes(color))!;
  }
}

function parse(text: string | null): OwnerColors {
  try {
    return new Map(JSON.parse(text ?? '[]') as [string, number][]);
  } catch {
    return new Map();
  }
}
