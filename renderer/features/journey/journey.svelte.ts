import type { Beat } from '../../../app/contracts/explain/beat.ts';
import { reasonOf } from '../../../app/shared/defect.ts';
import { elapsed } from '../../../app/shared/elapsed.ts';
import type { Hop, JourneySummary, JourneyView } from '../../../app/contracts/explain/journey.ts';
import type { ReplayMoment } from '../../../app/contracts/ipc/challenges.ts';
import type { ShownCall } from '../../../app/contracts/trace/calls.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import type { StageState } from '../../state/stage.svelte.ts';
import { storyFrames, type Story, type StoryFrame } from '../../../app/shared/diagram/story.ts';
import { workOnly } from '../../../app/shared/map/switched-off.ts';
import { stopsOf, type Taught } from './stops.ts';

export const JOURNEY_PANEL = 'journey';

const newestWrite = (commands: readonly JourneySummary[]): number | undefined =>
  commands.find(({ effect }) => effect === 'changed' || effect === 'none')?.id;

/** Where a replay is: at the position of a frame, or at the id of a beat. */
type Place = { readonly index: number; readonly beatId?: never } | { readonly index?: never; readonly beatId: number };

/** The journey that the window shows, and the place of its replay. */
export class JourneyState {
  commands = $state.raw<readonly JourneySummary[]>([]);
  journey = $state.raw<JourneyView>();
  /** The API server's call for the latest command, whichever journey is shown. */
  call = $state.raw<ShownCall>();
  readonly frames: readonly StoryFrame[] = $derived(this.journey ? storyFrames(this.journey) : []);
  /** The positions of the frames at which the replay stops. */
  readonly stops: readonly number[] = $derived.by(() => stopsOf(this.frames, this.#taught()));
  /** Undefined shows the cluster as it is. */
  #place = $state.raw<Place>();
  /** Hops run between the components that are named. With none, the replay goes in beats. */
  readonly showsHops: boolean = $derived.by(() => this.#taught()?.size !== 0 || this.#place?.index !== undefined);
  /** The position of the frame being replayed. */
  readonly index: number | undefined = $derived.by(() => {
    const opened = this.showsHops ? this.#beatAtPlace : undefined;
    if (!opened) return this.#place?.index;
    return this.stops.find((stop) => stop >= opened.firstFrame) ?? this.stops.at(-1);
  });
  /** The beat being replayed. */
  readonly beat: Beat | undefined = $derived(this.showsHops ? undefined : this.#beatAtPlace);
  /** The id of the latest journey whose result a step's set-up or a network cut may have undone. */
  outdated = $state<number>();
  /** The id of the last journey before the latest command on a node. */
  beforeNodeCommand = $state(0);
  /** How a journey stood through a whole step. Its conclusion is too old to tell, until it goes on. */
  #stale = $state<string>();
  #atLastArrival: string | undefined;
  isPlaying = $state(false);
  isStepping = $state(false);
  /** Why the last Step found no hop, or why the journey could not be read. */
  message = $state('');
  isLoaded = false;
  /** Its workspace was left. The host now answers for another, and the derived values no longer follow. */
  isLeft = false;
  readonly #bridge: Bridge;
  readonly #stage: StageState;
  readonly #taught: () => Taught;
  readonly #hasSwitches: () => boolean;
  /** An earlier command that the learner picked. The next write ends the choice. */
  #chosen: number | undefined;
  #version: string | undefined;
  /** Requests are made one after the other, so that the last answer is the newest. */
  #refreshing: Promise<void> = Promise.resolve();
  #nextRefresh: Promise<void> | undefined;

  constructor(bridge: Bridge, stage: StageState, taught: () => Taught, hasSwitches = (): boolean => false) {
    this.#hasSwitches = hasSwitches;
    this.#bridge = bridge;
    this.#stage = stage;
    this.#taught = taught;
  }

  get hops(): readonly Hop[] {
    return this.journey?.hops ?? [];
  }

  get beats(): readonly Beat[] {
    return this.journey?.beats ?? [];
  }

  get #beatAtPlace(): Beat | undefined {
    return this.beats.find(({ id }) => id === this.#place?.beatId);
  }

  /** What a replay moves in. A journey that was saved without beats has only hops. */
  get unit(): 'beat' | 'hop' {
    return this.showsHops || (this.beats.length === 0 && this.frames.length > 0) ? 'hop' : 'beat';
  }

  /** How many beats or hops the replay has. */
  get length(): number {
    return this.unit === 'beat' ? this.beats.length : this.stops.length;
  }

  /** Which of them is being replayed. */
  get position(): number | undefined {
    const { beat, index } = this;
    if (beat) return this.beats.indexOf(beat);
    return index === undefined ? undefined : this.stops.findLastIndex((stop) => stop <= index);
  }

  get isReplaying(): boolean {
    return this.beat !== undefined || this.story !== undefined;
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
    return this.isOpen || this.isReplaying || this.journey.ghosts.some(({ state }) => state === 'waiting');
  }

  get #standing(): string {
    return `${this.journey?.id}/${this.journey?.at}/${this.beats.at(-1)?.summary}`;
  }

  /** Whether the journey's conclusion may no longer be true of the cluster. */
  get isOutdated(): boolean {
    return (this.journey?.id ?? -1) <= (this.outdated ?? -1) || this.#standing === this.#stale;
  }

  /** The reader has gone on to a step. */
  noteArrival(): void {
    const isHeldUp = this.journey?.ghosts.some(({ state }) => state !== 'optional');
    if (this.#standing === this.#atLastArrival && !isHeldUp) this.#stale = this.#standing;
    this.#atLastArrival = this.#standing;
  }

  /** Follows the host until the returned function is called. */
  connect(): () => void {
    this.isLeft = false;
    void this.refresh();
    const stop = this.#bridge.on('journey:changed', () => void this.refresh());
    return () => {
      this.isLeft = true;
      stop();
    };
  }

  /** Resolves when the journey is at least as new as it was at the call. */
  refresh(): Promise<void> {
    this.#nextRefresh ??= this.#refreshing.then(() => {
      this.#nextRefresh = undefined;
      return (this.#refreshing = this.#reporting(() => this.#read()));
    });
    return this.#nextRefresh;
  }

  /** Without an id, follows the latest command again. */
  choose(id: number | undefined): Promise<void> {
    this.#chosen = id;
    return this.refresh();
  }

  /** Shows a frame of any journey. */
  async open({ journey, frame }: ReplayMoment): Promise<void> {
    // A write that is still unread would end the choice.
    await this.refresh();
    await this.choose(journey);
    if (this.journey?.id === journey) this.goTo(frame);
  }

  /** Shows a frame, or the present. */
  goTo(index: number | undefined): void {
    this.#show(index === undefined ? undefined : { index });
  }

  /** Shows the beat or hop at a position. Past the last one lies the present. */
  seek(position: number | undefined): void {
    if (position === undefined || position >= this.length) this.#show(undefined);
    else this.#show(this.unit === 'beat' ? { beatId: this.beats[position]!.id } : { index: this.stops[position]! });
  }

  /** Opens the current beat into its hops, or returns to the beat that the current hop belongs to. */
  toggleDetails(): void {
    const index = this.#place?.index;
    const wantsHops = !this.showsHops;
    if (!wantsHops && this.#stage.panel === JOURNEY_PANEL) this.#stage.panel = undefined;
    // A choice is kept only where it differs from the step's.
    this.#stage.wantsHops = undefined;
    if ((this.#taught()?.size !== 0) !== wantsHops) this.#stage.wantsHops = wantsHops;
    if (index === undefined) return;
    const beat = this.beats.findLast(({ firstFrame }) => firstFrame <= index);
    this.#show(beat && { beatId: beat.id });
  }

  #show(place: Place | undefined): void {
    this.isPlaying = false;
    this.message = '';
    this.#place = place;
  }

  /** Shows the first frame of a hop. */
  goToHop(number: number | undefined): void {
    const index = this.frames.findIndex(({ hop }) => hop === number);
    this.goTo(index < 0 ? undefined : index);
  }

  /** One beat or hop forwards or back. */
  move(by: 1 | -1): void {
    const from = this.position ?? (by === 1 ? -1 : this.length);
    this.seek(Math.max(0, from + by));
  }

  /** Moves a replay that runs by itself. */
  play(): void {
    this.move(1);
    this.isPlaying = this.isReplaying;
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
      if (this.isLeft || this.journey?.id !== before.id) return;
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
    if (!view || this.isLeft) return;
    const { commands, journey, version } = view;
    const hasNewWrite = newestWrite(commands) !== newestWrite(this.commands);
    this.call = view.call;
    this.beforeNodeCommand = view.beforeNodeCommand ?? 0;
    this.commands = commands;
    this.#version = version;
    const isIntruder = journey?.effect === 'unprompted' && journey.id !== this.journey?.id && this.isLatest;
    if (isIntruder && this.isReplaying) {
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
    this.journey = journey && this.#hasSwitches() ? workOnly(journey) : journey;
    if (this.#place && !this.isReplaying) this.goTo(undefined);
  }

  async #reporting(action: () => Promise<void>): Promise<void> {
    try {
      await action();
    } catch (error) {
      // Before its first answer the host may have no cluster yet. It pushes once it has one.
      if (this.isLoaded) this.message = reasonOf(error);
    }
  }
}
