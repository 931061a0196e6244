import { untrack } from 'svelte';
import type { Beat } from '../../../app/contracts/explain/beat.ts';
import type { ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { earlierCluster, type EarlierMoment } from '../../../app/shared/map/earlier-cluster.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import type { Story } from '../../../app/shared/diagram/story.ts';
import type { JourneyState } from '../journey/journey.svelte.ts';
import { LiveQueue } from './live-queue.ts';
import { Reading, readingTime } from './reading-pace.ts';

/** What the views draw. Its parts change together, so the sentence always belongs to the picture. */
export interface Picture {
  /** `live` may lag by two seconds, or more while it is slowed. `past`: a moment that the learner considers going back to. */
  readonly mode: 'live' | 'replay' | 'past';
  /** It is told at reading pace, while the cluster goes on. */
  readonly isSlowed?: boolean;
  /** A command has done more than it shows, and that is about to be told. */
  readonly isBehind?: boolean;
  readonly cluster: ClusterSnapshot;
  /** The hop or the beat that it shows. It never has both. */
  readonly story?: Story;
  readonly beat?: Beat;
  /** Set unless the picture is of the present. */
  readonly revision?: number;
  /** The revision is one of the listed history, which after a rewind may not lead to the present. */
  readonly isListed?: boolean | undefined;
  /** Why the cluster could not be drawn as it was. */
  readonly problem?: string;
}

/** With more, reading an earlier state for each beat would slow the cluster that is being watched. */
const MAX_ACTED_PODS = 80;
/** A command's first beats arrive out of order. */
const SETTLE_MS = 400;

type Subject = Pick<Picture, 'story' | 'beat'>;

/** Decides which state of the cluster the views draw: the present, a beat or hop of a journey, or a moment to go back to. */
export class PictureState {
  /** The moment that the learner is considering. */
  moment = $state.raw<EarlierMoment>();
  /** The step is about a chain of causes, so a new command is told at reading pace. */
  wantsReadingPace = false;
  /** Whether the view that is in sight acts commands out. */
  isActedOut = $state(false);
  #live = $state.raw<Picture>() as Picture;
  #held = $state.raw<Picture>();
  readonly #bridge: Bridge;
  readonly #journeys: JourneyState;
  readonly #queue = new LiveQueue();
  #present: ClusterSnapshot;
  /** What has been queued: the journey, the number of its frames and its beats. Undefined until the first is known. */
  #told: { key: string; count: number; beats: readonly Beat[] } | undefined;
  #reading: Reading | undefined;
  /** A command is slowed only the first time. */
  readonly #slowedCommands: string[] = [];
  #wake: (() => void) | undefined;
  #queuesHops = false;
  #isNarrating = false;
  #mayHaveMore = false;
  #requests = 0;

  constructor(bridge: Bridge, journeys: JourneyState, present: ClusterSnapshot) {
    this.#bridge = bridge;
    this.#journeys = journeys;
    this.#present = present;
    this.#live = { mode: 'live', cluster: present };
  }

  get shown(): Picture {
    return this.#held ?? this.#live;
  }

  /** A new state of the cluster is drawn once the frames that led to it have been. */
  async follow(present: ClusterSnapshot): Promise<void> {
    await this.#journeys.refresh();
    if (this.#journeys.isLeft) return;
    this.#present = present;
    this.narrate();
  }

  /** Queues the beats or frames that are new. Call it whenever the journey or the unit of its replay has changed. */
  narrate(): void {
    const { journey, stops, showsHops, isLoaded, isLatest } = this.#journeys;
    // The next step may go in another unit, but a chain that has begun is told to its end.
    if (showsHops !== this.#queuesHops && !this.#live.isSlowed) {
      this.catchUp();
      this.#queuesHops = showsHops;
    }
    if (isLoaded && isLatest) {
      const key = `${journey?.id}/${journey?.at}`;
      const { frames, beats } = journey && journey.effect !== 'read' ? journey : { frames: [], beats: [] };
      const all = { key, count: frames.length, beats };
      const isFirst = this.#told === undefined || this.#present.state === 'starting';
      const isOther = this.#told?.key !== key;
      const told = isFirst ? all : isOther ? { count: 0, beats: [] } : this.#told!;
      if (isOther) {
        this.catchUp();
        this.#queuesHops = showsHops;
      }
      if (told.count === 0 && frames.length > 0) this.#beginReading();
      this.#told = all;
      const newStops = stops.filter((index) => index >= told.count && index < frames.length);
      const isNew = (beat: Beat): boolean =>
        !told.beats.some(({ id, summary }) => id === beat.id && summary === beat.summary);
      const hasNews = showsHops ? newStops.length > 0 : beats.some(isNew);
      if (hasNews) this.#live = { ...untrack(() => this.#live), isBehind: true };
      if (showsHops) for (const index of newStops) this.#queue.add(index, frames[index]!, performance.now());
      else for (const beat of beats.filter(isNew)) this.#queue.addBeat(beat, performance.now());
    } else this.catchUp();
    this.#mayHaveMore = true;
    if (!this.#isNarrating) void this.#playQueue();
  }

  /** Leaves out what has not been told yet, and shows the present. */
  catchUp(): void {
    this.#queue.clear();
    if (!this.#reading) return;
    this.#reading = undefined;
    this.#wake?.();
  }

  #beginReading(): void {
    const { command = '', effect } = this.#journeys.journey ?? {};
    if (!this.wantsReadingPace || effect === 'none' || this.#slowedCommands.includes(command)) return;
    this.#slowedCommands.push(command);
    this.#reading = new Reading();
  }

  /** Loads what the replay or the chosen moment shows. Call it whenever one of them has changed. */
  async hold(subject: Subject | undefined, moment: EarlierMoment | undefined): Promise<void> {
    const request = ++this.#requests;
    if (subject ?? moment) this.catchUp();
    let held: Picture | undefined;
    if (moment) held = await this.#load('past', moment);
    else if (subject) held = await this.#pictureOf('replay', subject);
    if (request === this.#requests) this.#held = held;
  }

  async #playQueue(): Promise<void> {
    this.#isNarrating = true;
    while (this.#mayHaveMore && !this.#journeys.isLeft) {
      this.#mayHaveMore = false;
      if (await (this.#reading ? this.#tellSlowly(this.#reading) : this.#tellQuickly())) this.#mayHaveMore = true;
    }
    this.#isNarrating = false;
    const { story, beat, cluster, isBehind } = this.#live;
    if (story || beat || isBehind || cluster !== this.#present) this.#live = { mode: 'live', cluster: this.#present };
  }

  /** Shows the next beat or hop. False: there is none. */
  async #tellQuickly(): Promise<boolean> {
    const next = this.#queue.next(performance.now());
    if (!next) return false;
    const until = performance.now() + next.dwellMs;
    const subject = this.#queued(next.index);
    if (!subject) return true;
    // An audit log arrives after the change has been drawn, and the picture must not go back.
    const isLate = this.#present.provider !== 'sim';
    const isLarge = this.#present.pods.length > MAX_ACTED_PODS;
    const picture = isLate || isLarge ? undefined : await this.#pictureOf('live', subject);
    this.#live = picture && !picture.problem ? picture : { mode: 'live', cluster: this.#present, ...subject };
    await this.#dwell(until - performance.now());
    return true;
  }

  /** As `#tellQuickly`, with time to read. */
  async #tellSlowly(reading: Reading): Promise<boolean> {
    if (!reading.hasBegun) await this.#dwell(SETTLE_MS);
    if (reading !== this.#reading || this.#journeys.isLeft) return true;
    const { frames, stops, beats } = this.#journeys;
    const index = this.#queuesHops ? reading.nextFrame(stops.filter((stop) => !frames[stop]?.ghost)) : undefined;
    const beat = this.#queuesHops ? undefined : reading.nextBeat(beats);
    const told = index === undefined ? beat : frames[index];
    if (!told) return false;
    const picture = await this.#pictureOf('live', index === undefined ? { beat } : { story: { frames, index } });
    if (reading !== this.#reading || picture.problem) return true;
    this.#live = { ...picture, isSlowed: true };
    await this.#dwell(readingTime(told.summary));
    return true;
  }

  #dwell(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      setTimeout(resolve, ms);
    });
  }

  #queued(index: number): Subject | undefined {
    const { frames, beats } = this.#journeys;
    if (this.#queuesHops) return frames[index] && { story: { frames, index } };
    const beat = beats.find(({ id }) => id === index);
    // A beat that grew while it waited has overtaken those behind it.
    const isOvertaken = (beat?.revision ?? Infinity) < (this.#live.revision ?? 0);
    return beat && !isOvertaken ? { beat } : undefined;
  }

  async #pictureOf(mode: Picture['mode'], subject: Subject): Promise<Picture> {
    const frame = subject.story?.frames[subject.story.index];
    const { revision, stopped } = subject.beat ?? frame!;
    if (revision === undefined || frame?.ghost) return { mode, cluster: this.#present, ...subject };
    const picture = await this.#load(mode, { revision, stopped });
    return picture.problem ? picture : { ...picture, ...subject };
  }

  async #load(mode: Picture['mode'], moment: EarlierMoment): Promise<Picture> {
    try {
      const { revision } = moment;
      const isListed = mode === 'past' || undefined;
      const past = await this.#bridge.request('replay:cluster', { revision, isListed });
      return { mode, cluster: earlierCluster(this.#present, past, moment), revision, isListed };
    } catch (error) {
      return { mode, cluster: this.#present, problem: `${reasonOf(error)} The map shows the present.` };
    }
  }
}
