import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../base/clock/index.ts';
import type { Disposable } from '../../base/lifecycle/index.ts';
import { fullShape, type ClusterTemplates } from './cluster-templates.ts';
import type { Shape } from './shape.ts';
import { Timeline } from '../durability/timeline.ts';
import { OwnImages } from '../images/own/own-images.ts';
import { ProgramControls } from '../linux/processes/controls.ts';
import { SimCluster } from './sim-cluster.ts';
import type { StartedCluster } from './started-cluster.ts';

export interface SpareOptions {
  readonly shape: Shape;
  readonly templates: ClusterTemplates;
  readonly seed: number;
  readonly headStartMs: number;
  readonly clock: Clock;
}

/** Further behind than this, the computer has slept. */
const MAX_DRIFT_MS = 15_000;
/** Waking the process for each timer costs far more than the timers' work, so a waiting spare does it in batches. */
const BATCH_MS = 5_000;

/**
 * A new cluster that already runs, in memory and without a port. Starting the components is half the time that a
 * workspace takes to open, so the next one takes this cluster over.
 */
export class SpareCluster implements StartedCluster {
  readonly timeline: Timeline;
  readonly ownImages = new OwnImages(() => this.timeline);
  readonly controls = new ProgramControls(false, this.ownImages);
  readonly ready: Promise<SimCluster>;
  readonly #options: SpareOptions;
  #sim: SimCluster | undefined;
  #nextBatch: Disposable | undefined;
  #batch: Promise<void> | undefined;

  constructor(options: SpareOptions) {
    this.#options = options;
    this.timeline = new Timeline({ startAt: this.#dueTime() });
    this.ready = this.#build();
  }

  hasShape(shape: Shape): boolean {
    return isDeepStrictEqual(fullShape(shape), fullShape(this.#options.shape));
  }

  get isOnTime(): boolean {
    return !this.#sim || Math.abs(this.#dueTime() - this.#sim.clock.now()) < MAX_DRIFT_MS;
  }

  /** The time that it waited is no part of the workspace's history. */
  forgetPast(): void {
    this.timeline.startFrom(this.timeline.imageAt());
    this.#sim?.trace.forget();
  }

  async take(): Promise<SimCluster> {
    const sim = await this.#stopBatches();
    if (sim.clock.state.paused) await this.#catchUp(sim);
    sim.clock.resume();
    return sim;
  }

  async close(): Promise<void> {
    await this.#stopBatches().catch(() => {});
    await this.#sim?.close();
  }

  #scheduleBatch(sim: SimCluster): void {
    this.#nextBatch = this.#options.clock.schedule(BATCH_MS, () => {
      sim.clock.pause();
      if (this.isOnTime) this.#batch = this.#catchUp(sim).then(() => this.#scheduleBatch(sim));
    });
  }

  async #stopBatches(): Promise<SimCluster> {
    const sim = await this.ready;
    await this.#batch;
    this.#nextBatch?.dispose();
    return sim;
  }

  #catchUp({ clock }: SimCluster): Promise<void> {
    return clock.advance(Math.max(0, this.#dueTime() - clock.now()));
  }

  #dueTime(): number {
    return this.#options.clock.now() - this.#options.headStartMs;
  }

  async #build(): Promise<SimCluster> {
    const { shape, templates, seed, clock } = this.#options;
    const { timeline, controls } = this;
    timeline.startFrom(await templates.get(shape));
    this.#sim = await SimCluster.create({
      ...fullShape(shape),
      seed,
      speed: 1,
      startAt: Math.max(this.#dueTime(), timeline.last.at),
      timeline,
      controls,
      diskClock: clock,
      outsideClock: clock,
    });
    this.#scheduleBatch(this.#sim);
    return this.#sim;
  }
}
