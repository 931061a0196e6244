import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../base/clock/index.ts';
import { OUTBOUND_KEY } from '../apiserver/outbound/outbound-gate.ts';
import { outboundTargets } from '../durability/imported-image.ts';
import { LogPreview } from '../durability/log-preview.ts';
import type { Timeline } from '../durability/timeline.ts';
import { OwnImages } from '../images/own/own-images.ts';
import { ProgramControls } from '../linux/processes/controls.ts';
import { fullShape } from './cluster-templates.ts';
import type { Shape } from './shape.ts';
import { SimCluster } from './sim-cluster.ts';
import type { StartedCluster } from './started-cluster.ts';

interface PreparedOptions {
  readonly shape: Shape;
  readonly seed: number;
  /** The virtual time that every opening gives the components. */
  readonly wakeUpMs: number;
  readonly clock: Clock;
}

/** The wait acts as a pause, so the cluster's clock stays behind the learner's by at most this. */
export const MAX_WAIT_MS = 10 * 60_000;

/** A saved cluster, started in memory and then paused. Its folder changes only when a workspace takes it over. */
export class PreparedCluster implements StartedCluster {
  readonly log: LogPreview;
  readonly timeline: Timeline;
  readonly ownImages = new OwnImages(() => this.timeline);
  readonly controls = new ProgramControls(false, this.ownImages);
  readonly ready: Promise<SimCluster>;
  readonly #options: PreparedOptions;
  readonly #startedAt: number;

  /** Undefined if the log is large or not intact, or if the cluster could make a connection that nobody has asked for yet. */
  static start(logFolder: string, options: PreparedOptions): PreparedCluster | undefined {
    const log = LogPreview.read(logFolder);
    if (!log || log.timeline.get(OUTBOUND_KEY) || outboundTargets(log.timeline.imageAt()).length > 0) return undefined;
    return new PreparedCluster(log, options);
  }

  private constructor(log: LogPreview, options: PreparedOptions) {
    this.log = log;
    this.timeline = log.timeline;
    this.#options = options;
    this.#startedAt = options.clock.now();
    this.ready = this.#build();
  }

  fits(logFolder: string, shape: Shape): boolean {
    const isRecent = this.#options.clock.now() - this.#startedAt < MAX_WAIT_MS;
    return (
      isRecent && logFolder === this.log.folder && isDeepStrictEqual(fullShape(shape), fullShape(this.#options.shape))
    );
  }

  async take(): Promise<SimCluster> {
    const sim = await this.ready;
    sim.clock.resume();
    return sim;
  }

  async close(): Promise<void> {
    await (await this.ready.catch(() => undefined))?.close();
  }

  async #build(): Promise<SimCluster> {
    const { shape, seed, wakeUpMs, clock } = this.#options;
    const { timeline, controls } = this;
    const sim = await SimCluster.create({
      ...fullShape(shape),
      seed,
      speed: 1,
      paused: true,
      startAt: Math.max(this.#startedAt, timeline.last.at),
      timeline,
      controls,
      outsideClock: clock,
    });
    await sim.clock.advance(wakeUpMs);
    return sim;
  }
}
