import type { Clock } from '../../base/clock/index.ts';
import type { Image } from '../durability/image.ts';
import { withDefaults, type Shape } from './shape.ts';
import { SimCluster } from './sim-cluster.ts';

/** metrics-server is the last to get ready: its readiness probe begins after 20 seconds and repeats every 10. */
const SETTLE_MS = 40_000;
/** A build in the background can be interrupted this often. */
const STRIDE_MS = 250;
/** A template's life is over before any cluster made from it begins. */
const AGE_MS = 120_000;
/** Beside those that `keep` names. */
const MAX_RECENT = 3;

export function fullShape({ addons = ['all'], cloud = true, storage = true, ...machines }: Shape): Shape {
  return withDefaults({ ...machines, addons, cloud, storage });
}

const keyOf = (shape: Shape): string => JSON.stringify(fullShape(shape));

interface Template {
  readonly image: Promise<Image>;
  /** Somebody waits for it, so its build no longer gives way. */
  hurry(): void;
}

/** The state of a settled, empty cluster of each shape. Starting from one takes a fraction of the time of an install. */
export class ClusterTemplates {
  readonly #clock: Clock;
  readonly #seed: number;
  /** Least recently used first. */
  readonly #templates = new Map<string, Template>();
  #kept = new Set<string>();

  constructor(clock: Clock, seed: number) {
    this.#clock = clock;
    this.#seed = seed;
  }

  /**
   * Builds these templates one after another, and keeps them until the next call.
   * @param giveWay resolves when nothing more urgent needs the thread
   */
  async keep(shapes: readonly Shape[], giveWay = (): Promise<void> => Promise.resolve()): Promise<void> {
    this.#kept = new Set(shapes.map(keyOf));
    for (const shape of shapes) {
      await giveWay();
      await this.#templateOf(shape, giveWay).image;
    }
  }

  get(shape: Shape): Promise<Image> {
    const template = this.#templateOf(shape);
    template.hurry();
    return template.image;
  }

  #templateOf(shape: Shape, giveWay?: () => Promise<void>): Template {
    const key = keyOf(shape);
    const template = this.#templates.get(key) ?? this.#start(fullShape(shape), giveWay);
    template.image.catch(() => this.#templates.delete(key));
    this.#templates.delete(key);
    this.#templates.set(key, template);
    const others = [...this.#templates.keys()].filter((known) => !this.#kept.has(known));
    for (const old of others.slice(0, -MAX_RECENT)) this.#templates.delete(old);
    return template;
  }

  #start(shape: Shape, giveWay?: () => Promise<void>): Template {
    let hurry!: () => void;
    const hurried = new Promise<void>((resolve) => (hurry = resolve));
    return { image: this.#build(shape, () => Promise.race([hurried, giveWay?.()])), hurry };
  }

  async #build(shape: Shape, giveWay: () => Promise<void>): Promise<Image> {
    const startAt = this.#clock.now() - AGE_MS;
    const cluster = await SimCluster.create({ ...shape, seed: this.#seed, speed: 1, paused: true, startAt });
    try {
      for (let passed = 0; passed < SETTLE_MS; passed += STRIDE_MS) {
        await giveWay();
        await cluster.clock.advance(STRIDE_MS);
      }
    } finally {
      await cluster.close();
    }
    return cluster.timeline.imageAt();
  }
}
