import type { Clock } from '../../base/clock/index.ts';
import type { Image } from '../durability/image.ts';
import type { Shape } from './shape.ts';
import { SimCluster } from './sim-cluster.ts';

/** metrics-server is the last to get ready: its readiness probe begins after 20 seconds and repeats every 10. */
const SETTLE_MS = 40_000;
/** A template's life is over before any cluster made from it begins. */
const AGE_MS = 120_000;
const MAX_KEPT = 3;

export function fullShape({
  workers,
  etcdMembers = 1,
  controlPlanes = 1,
  zones,
  addons = ['all'],
  cloud = true,
  storage = true,
}: Shape): Shape {
  return {
    workers,
    etcdMembers,
    addons,
    cloud,
    storage,
    ...(zones && { zones }),
    ...(controlPlanes > 1 && { controlPlanes }),
  };
}

/** The state of a settled, empty cluster of each shape. Starting from one takes a fraction of the time of an install. */
export class ClusterTemplates {
  readonly #clock: Clock;
  readonly #seed: number;
  /** Least recently used first. */
  readonly #images = new Map<string, Promise<Image>>();

  constructor(clock: Clock, seed: number) {
    this.#clock = clock;
    this.#seed = seed;
  }

  get(wanted: Shape): Promise<Image> {
    const shape = fullShape(wanted);
    const key = JSON.stringify(shape);
    const image = this.#images.get(key) ?? this.#build(shape);
    image.catch(() => this.#images.delete(key));
    this.#images.delete(key);
    this.#images.set(key, image);
    for (const old of [...this.#images.keys()].slice(0, -MAX_KEPT)) this.#images.delete(old);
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
