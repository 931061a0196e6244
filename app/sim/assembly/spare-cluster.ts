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

/** It runs this long, so that the components finish their start. The last is metrics-server, which needs two samples. */
const START_MS = 20_000;
/** Nobody sees a spare's heartbeats. It then waits paused, and leaps ahead this often, firing each timer only once. */
const LEAP_MS = 60_000;
/** Further behind than this, the computer has slept. */
const MAX_DRIFT_MS = LEAP_MS + 15_000;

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
  #nextLeap: Disposable | undefined;
  #leap: Promise<void> | undefined;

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
    this.timeline.saveFiles();
    this.timeline.startFrom(this.timeline.imageAt());
    this.#sim?.trace.forget();
  }

  async take(): Promise<SimCluster> {
    const sim = await this.#stopLeaps();
    if (sim.clock.state.paused) await this.#catchUp(sim);
    sim.clock.resume();
    return sim;
  }

  async close(): Promise<void> {
    await this.#stopLeaps().catch(() => {});
    await this.#sim?.close();
  }

  #scheduleLeap(sim: SimCluster, delayMs: number): void {
    this.#nextLeap = this.#options.clock.schedule(delayMs, () => {
      sim.clock.pause();
      if (this.isOnTime) this.#leap = this.#catchUp(sim).then(() => this.#scheduleLeap(sim, LEAP_MS));
    });
  }

  async #stopLeaps(): Promise<SimCluster> {
    const sim = await this.ready;
    await this.#leap;
    this.#nextLeap?.dispose();
    return sim;
  }

  #catchUp({ clock }: SimCluster): Promise<void> {
    return clock.jump(Math.max(0, this.#dueTime() - clock.now()));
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
      outsideClock: clock,
    });
    this.#scheduleLeap(this.#sim, START_MS);
    return this.#sim;
  }
}
