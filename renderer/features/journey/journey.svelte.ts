import { elapsed } from '../../../app/contracts/explain/elapsed.ts';
import type { Hop, JourneySummary, JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { storyFrames, type Story, type StoryFrame } from '../../diagram/story.ts';
import { stopsOf, type Taught } from './stops.ts';

export const JOURNEY_PANEL = 'journey';

const newestWrite = (commands: readonly JourneySummary[]): number | undefined =>
  commands.find(({ effect }) => effect === 'changed' || effect === 'none')?.id;

/** The journey that the window shows, and the place of its replay. */
export class JourneyState {
  commands = $state.raw<readonly JourneySummary[]>([]);
  journey = $state.raw<JourneyView>();
  readonly frames: readonly StoryFrame[] = $derived(this.journey ? storyFrames(this.journey) : []);
  /** The positions of the frames at which the replay stops. */
  readonly stops: readonly number[] = $derived.by(() => stopsOf(this.frames, this.#taught()));
  /** The position of the frame being replayed. Undefined shows the cluster as it is. */
  index = $state<number>();
  isPlaying = $state(false);
  isStepping = $state(false);
  /** Why the last Step found no hop, or why the journey could not be read. */
  message = $state('');
  isLoaded = false;
  readonly #bridge: Bridge;
  readonly #stage: StageState;
  readonly #taught: () => Taught;
  /** An earlier command that the learner picked. The next write ends the choice. */
  #chosen: number | undefined;
  #version: string | undefined;
  /** Requests are made one after the other, so that the last answer is the newest. */
  #refreshing: Promise<void> = Promise.resolve();
  #nextRefresh: Promise<void> | undefined;

  constructor(bridge: Bridge, stage: StageState, taught: () => Taught) {
    this.#bridge = bridge;
    this.#stage = stage;
    this.#taught = taught;
  }

  get hops(): readonly Hop[] {
    return this.journey?.hops ?? [];
  }

  get story(): Story | undefined {
    const { frames, index } = this;
    return index === undefined || !frames[index] ? undefined : { frames, index };
  }

  /** The number of the hop being replayed. */
  get cursor(): number | undefined {
    return this.index === undefined ? undefined : this.frames[this.index]?.hop;
  }

  get isLatest(): boolean {
    return this.#chosen === undefined;
  }

  get isOpen(): boolean {
    return this.#stage.tab === 'architecture' && this.#stage.panel === JOURNEY_PANEL;
  }

  /** Whether Step is about this journey, rather than about whatever the cluster does next. */
  get takesStep(): boolean {
    if (!this.journey || this.frames.length === 0) return false;
    return this.isOpen || this.index !== undefined || this.journey.ghosts.some(({ state }) => state === 'waiting');
  }

  /** Follows the host until the returned function is called. */
  connect(): () => void {
    void this.refresh();
    return this.#bridge.on('journey:changed', () => void this.refresh());
  }

  /** Resolves when the journey is at least as new as it was at the call. */
  refresh(): Promise<void> {
    this.#nextRefresh ??= this.#refreshing.then(() => {
      this.#nextRefresh = undefined;
      return (this.#refreshing = this.#reporting(() => this.#read()));
    });
    return this.#nextRefresh;
  }

  choose(id: number): Promise<void> {
    this.#chosen = id;
    return this.refresh();
  }

  goTo(index: number | undefined): void {
    this.isPlaying = false;
    this.message = '';
    this.index = index;
    if (index !== undefined) this.#stage.layer = 'components';
  }

  /** Shows the first frame of a hop. */
  goToHop(number: number | undefined): void {
    const index = this.frames.findIndex(({ hop }) => hop === number);
    this.goTo(index < 0 ? undefined : index);
  }

  /** One hop forwards or back. Past the last one lies the present. */
  move(by: 1 | -1): void {
    const { index, stops } = this;
    if (by === 1) this.goTo(stops.find((stop) => stop > (index ?? -1)));
    else this.goTo(stops.findLast((stop) => stop < (index ?? Infinity)) ?? index);
  }

  /** Shows the next hop of a replay that runs by itself. */
  play(): void {
    this.move(1);
    this.isPlaying = this.index !== undefined;
  }

  /** Shows the next hop, and runs the paused clock to it if it has not happened yet. */
  async step(): Promise<void> {
    const before = this.journey;
    if (!before || this.isStepping) return;
    const known = this.stops.find((stop) => stop > (this.index ?? Infinity) && stop < before.frames.length);
    if (known !== undefined) return this.goTo(known);
    this.isStepping = true;
    await this.#reporting(async () => {
      const { journey, hop, advancedMs } = await this.#bridge.request('journey:step', { id: before.id });
      if (this.journey?.id !== before.id) return;
      this.journey = journey;
      const count = before.frames.length;
      const index = journey.frames.length > count ? count : journey.frames.findLastIndex((frame) => frame.hop === hop);
      if (index >= 0) return this.goTo(index);
      const ghost = journey.ghosts.find(({ state }) => state !== 'optional');
      this.goTo(undefined);
      this.message = `No new hop in ${elapsed(advancedMs)}. ${ghost?.summary ?? 'This command waits for nothing more.'}`;
    });
    this.isStepping = false;
  }

  async #read(): Promise<void> {
    const view = await this.#bridge.request('journey:view', { id: this.#chosen, known: this.#version });
    if (!view) return;
    const { commands, journey, version } = view;
    const hasNewWrite = newestWrite(commands) !== newestWrite(this.commands);
    this.commands = commands;
    this.#version = version;
    const isIntruder = journey?.effect === 'unprompted' && journey.id !== this.journey?.id && this.isLatest;
    if (isIntruder && this.story) {
      // What the cluster does by itself does not end a replay.
      this.#chosen = this.journey?.id;
      return this.#read();
    }
    if (hasNewWrite && this.#chosen !== undefined) {
      this.#chosen = undefined;
      return this.#read();
    }
    const isSame = journey !== undefined && journey.id === this.journey?.id && journey.at === this.journey.at;
    if (!isSame || journey.hops.length < this.hops.length) this.goTo(undefined);
    else if (journey.hops.length > this.hops.length) this.message = '';
    this.isLoaded = true;
    this.journey = journey;
    if (this.index !== undefined && !this.story) this.goTo(undefined);
  }

  async #reporting(action: () => Promise<void>): Promise<void> {
    try {
      await action();
    } catch (error) {
      // Before its first answer the host may have no cluster yet. It pushes once it has one.
      if (this.isLoaded) this.message = (error as Error).message;
    }
  }
}
