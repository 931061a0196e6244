import type { StoppedComponent } from '../../../app/contracts/explain/frame.ts';
import type { ClusterSnapshot } from '../../../app/contracts/ipc/index.ts';
import type { CommandMoment } from '../../../app/contracts/ipc/past.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import type { Story } from '../../diagram/story.ts';
import type { JourneyState } from '../journey/journey.svelte.ts';
import { LiveQueue } from './live-queue.ts';

/** What the views draw. Its parts change together, so the sentence always belongs to the picture. */
export interface Picture {
  /** `live` may lag by two seconds. `past`: a moment that the learner considers going back to. */
  readonly mode: 'live' | 'replay' | 'past';
  readonly cluster: ClusterSnapshot;
  readonly story?: Story;
  /** Set unless the picture is of the present. */
  readonly revision?: number;
  /** Why the cluster could not be drawn as it was. */
  readonly problem?: string;
}

type Moment = Pick<CommandMoment, 'revision'> & { readonly stopped?: readonly StoppedComponent[] };

/** The cluster at an earlier moment. What cannot change, such as its provider, comes from the present. */
export async function clusterAt(bridge: Bridge, present: ClusterSnapshot, moment: Moment): Promise<ClusterSnapshot> {
  const { revision, stopped } = moment;
  const { stoppedIds, ...objects } = await bridge.request('replay:cluster', { revision });
  const parts = present.parts.map(({ id, running, isNodeOff }) => {
    const wasStopped = stoppedIds?.includes(id) ?? !running;
    const then = stopped ? stopped.find((part) => part.id === id) : wasStopped ? { isNodeOff } : undefined;
    return { id, running: !then, isNodeOff: then?.isNodeOff, now: then ? 'stopped' : '' };
  });
  return { ...present, ...objects, revision, parts };
}

/** Decides which state of the cluster the views draw: the present, a frame of a journey, or a moment to go back to. */
export class PictureState {
  /** The moment that the learner is considering. */
  moment = $state.raw<Moment>();
  #live = $state.raw<Picture>() as Picture;
  #held = $state.raw<Picture>();
  readonly #bridge: Bridge;
  readonly #journeys: JourneyState;
  readonly #queue = new LiveQueue();
  #present: ClusterSnapshot;
  /** The journey and the number of its frames that have been queued. Undefined until the first is known. */
  #told: { key: string; count: number } | undefined;
  #isNarrating = false;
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
    this.#present = present;
    this.narrate();
  }

  /** Queues the frames that are new. Call it whenever the journey has changed. */
  narrate(): void {
    const { journey, stops, isLoaded, isLatest } = this.#journeys;
    if (isLoaded && isLatest) {
      const key = `${journey?.id}/${journey?.at}`;
      const frames = journey?.effect === 'read' ? [] : (journey?.frames ?? []);
      const isFirst = this.#told === undefined || this.#present.state === 'starting';
      const isOther = this.#told?.key !== key;
      const told = isFirst ? frames.length : isOther ? 0 : this.#told!.count;
      if (isOther) this.#queue.clear();
      this.#told = { key, count: frames.length };
      for (const index of stops)
        if (index >= told && index < frames.length) this.#queue.add(index, frames[index]!, performance.now());
    } else this.#queue.clear();
    if (!this.#isNarrating) void this.#playQueue();
  }

  /** Loads what the replay or the chosen moment shows. Call it whenever one of them has changed. */
  async hold(story: Story | undefined, moment: Moment | undefined): Promise<void> {
    const request = ++this.#requests;
    let held: Picture | undefined;
    if (moment) held = await this.#load('past', moment);
    else if (story) held = await this.#pictureOf('replay', story);
    if (request === this.#requests) this.#held = held;
  }

  async #playQueue(): Promise<void> {
    this.#isNarrating = true;
    for (let next = this.#queue.next(performance.now()); next; next = this.#queue.next(performance.now())) {
      const until = performance.now() + next.dwellMs;
      const { frames } = this.#journeys;
      const story = { frames, index: next.index };
      if (!frames[next.index]) continue;
      // An audit log arrives after the change has been drawn, and the picture must not go back.
      const isLate = this.#present.provider !== 'sim';
      const picture = isLate ? undefined : await this.#pictureOf('live', story);
      this.#live = picture?.story ? picture : { mode: 'live', cluster: this.#present, story };
      await new Promise((resolve) => setTimeout(resolve, until - performance.now()));
    }
    this.#isNarrating = false;
    if (this.#live.story || this.#live.cluster !== this.#present) this.#live = { mode: 'live', cluster: this.#present };
  }

  async #pictureOf(mode: Picture['mode'], story: Story): Promise<Picture> {
    const frame = story.frames[story.index]!;
    if (frame.ghost) return { mode, cluster: this.#present, story };
    const picture = await this.#load(mode, frame);
    return picture.problem ? picture : { ...picture, story };
  }

  async #load(mode: Picture['mode'], moment: Moment): Promise<Picture> {
    try {
      return { mode, cluster: await clusterAt(this.#bridge, this.#present, moment), revision: moment.revision };
    } catch (error) {
      return { mode, cluster: this.#present, problem: `${(error as Error).message} The diagram shows the present.` };
    }
  }
}
