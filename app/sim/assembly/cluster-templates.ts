import type { Clock } from '../../base/clock/index.ts';
import type { Image } from '../durability/image.ts';
import { withDefaults, type Shape } from './shape.ts';
import { SimCluster } from './sim-cluster.ts';

/** metrics-server is the last to get ready: its readiness probe begins after 20 seconds and repeats every 10. */
const SETTLE_MS = 40_000;
/** A template's life is over before any cluster made from it begins. */
const AGE_MS = 120_000;
/** Beside those that `keep` names. */
const MAX_RECENT = 3;

export function fullShape({ addons = ['all'], cloud = true, storage = true, ...machines }: Shape): Shape {
  return withDefaults({ ...machines, addons, cloud, storage });
}

const keyOf = (shape: Shape): string => JSON.stringify(fullShape(shape));

/** The state of a settled, empty cluster of each shape. Starting from one takes a fraction of the time of an install. */
export class ClusterTemplates {
  readonly #clock: Clock;
  readonly #seed: number;
  /** Least recently used first. */
  readonly #images = new Map<string, Promise<Image>>();
  #kept = new Set<string>();

  constructor(clock: Clock, seed: number) {
    this.#clock = clock;
    this.#seed = seed;
  }

  /** Builds these templates one after another, and keeps them until the next call. */
  async keep(shapes: readonly Shape[]): Promise<void> {
    this.#kept = new Set(shapes.map(keyOf));
    for (const shape of shapes) await this.get(shape);
  }

  get(shape: Shape): Promise<Image> {
    const key = keyOf(shape);
    const image = this.#images.get(key) ?? this.#build(fullShape(shape));
    image.catch(() => this.#images.delete(key));
    this.#images.delete(key);
    this.#images.set(key, image);
    const others = [...this.#images.keys()].filter((known) => !this.#kept.has(known));
    for (const old of others.slice(0, -MAX_RECENT)) this.#images.delete(old);
    return image;
  }

  async #build(shape: Shape): Promise<Image> {
    const startAt = this.#clock.now() - AGE_MS;
    const cluster = await SimCluster.create({ ...shape, seed: this.#seed, speed: 1, paused: true, startAt });
    try {
      await cluster.clock.advance(SETTLE_MS);
    } finally {
      await cluster.close();
    }
    return cluster.timeline.imageAt();
  }
}
