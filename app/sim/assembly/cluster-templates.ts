import type { Clock } from '../../base/clock/index.ts';
import { Turns } from '../../base/lifecycle/index.ts';
import type { Image } from '../durability/image.ts';
import { withDefaults, type Shape } from './shape.ts';
import { SimCluster } from './sim-cluster.ts';

/** metrics-server is the last to get ready: its readiness probe begins after 20 seconds and repeats every 10. */
const SETTLE_MS = 40_000;
/** A template's life is over before any cluster made from it begins. */
const AGE_MS = 120_000;
/**
 * A cluster that resumes takes its seed from the `seq` of its last entry. With the real count, each change to what is saved would
 * change the names and timings in recordings. Any number would do, and the recordings were made with this one.
 */
const TEMPLATE_SEQ = 1_027;
/** Beside those that `keep` names. */
const MAX_RECENT = 3;

export function fullShape({ addons = ['all'], cloud = true, storage = true, ...machines }: Shape): Shape {
  return withDefaults({ ...machines, addons, cloud, storage });
}

const keyOf = (shape: Shape): string => JSON.stringify(fullShape(shape));

/** All that a template is built from. It is plain data, so that another process can build it. */
export interface TemplateSpec {
  readonly shape: Shape;
  readonly seed: number;
  readonly startAt: number;
}

/** Yields the templates in the order of their specs. It may end early. */
export type TemplateBuilder = (specs: readonly TemplateSpec[]) => AsyncIterable<Image>;

export async function buildTemplate({ shape, seed, startAt }: TemplateSpec): Promise<Image> {
  const cluster = await SimCluster.create({ ...shape, seed, speed: 1, paused: true, startAt });
  try {
    await cluster.clock.advance(SETTLE_MS);
  } finally {
    await cluster.close();
  }
  return { ...cluster.timeline.imageAt(), seq: TEMPLATE_SEQ };
}

/** The state of a settled, empty cluster of each shape. Starting from one takes a fraction of the time of an install. */
export class ClusterTemplates {
  readonly #clock: Clock;
  readonly #seed: number;
  /** Least recently used first. */
  readonly #templates = new Map<string, Promise<Image>>();
  readonly #turns = new Turns();
  #kept = new Set<string>();

  constructor(clock: Clock, seed: number) {
    this.#clock = clock;
    this.#seed = seed;
  }

  /** Has the missing ones of these templates built, and keeps them all until the next call. */
  keep(shapes: readonly Shape[], builder: TemplateBuilder): Promise<void> {
    return this.#turns.take(async () => {
      const byKey = new Map(shapes.map((shape) => [keyOf(shape), shape]));
      this.#kept = new Set(byKey.keys());
      const missing = [...byKey].filter(([key]) => !this.#templates.has(key));
      if (missing.length === 0) return;
      for await (const image of builder(missing.map(([, shape]) => this.#specOf(shape)))) {
        const [key] = missing.shift()!;
        if (!this.#templates.has(key)) this.#templates.set(key, Promise.resolve(image));
      }
    });
  }

  /** Builds a missing template on this thread, because the builder of `keep` may be far from reaching it. */
  get(shape: Shape): Promise<Image> {
    const key = keyOf(shape);
    const template = this.#templates.get(key) ?? buildTemplate(this.#specOf(shape));
    template.catch(() => this.#templates.delete(key));
    this.#templates.delete(key);
    this.#templates.set(key, template);
    const others = [...this.#templates.keys()].filter((known) => !this.#kept.has(known));
    for (const old of others.slice(0, -MAX_RECENT)) this.#templates.delete(old);
    return template;
  }

  #specOf(shape: Shape): TemplateSpec {
    return { shape: fullShape(shape), seed: this.#seed, startAt: this.#clock.now() - AGE_MS };
  }
}
