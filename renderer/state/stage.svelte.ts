import { SvelteSet } from 'svelte/reactivity';
import type { RequestPath } from '../../app/contracts/explain/request-path.ts';
import type { ControlGroup } from '../../app/contracts/lab/controls.ts';
import type { DetailName, LayerName } from '../../app/contracts/lab/view.ts';
import { withOverlaysFor } from '../../app/shared/map/details.ts';
import { Seats } from '../../app/shared/map/layout/seats.ts';
import { InspectorState, type Selection } from './inspector.svelte.ts';
import { PlaybackState } from './playback.svelte.ts';
import { RoomState } from './room/room.svelte.ts';
import { StepPictureState } from './step-picture.svelte.ts';
import { VoiceState } from './voice.svelte.ts';

/** Saved layouts hold these ids. */
export type StageTab = 'architecture' | 'objects' | 'preview';

/** What the views of one workspace share. Its own fields say what they draw. */
export class StageState {
  readonly room = new RoomState();
  readonly step = new StepPictureState();
  readonly playback = new PlaybackState();
  readonly inspector = new InspectorState();
  readonly voice = new VoiceState();

  /** The view in the map's pane. */
  tab = $state<StageTab>('architecture');
  /** The overlays that the step or the learner has switched on. Components also comes with a step that is about them. */
  overlays = $state.raw<readonly LayerName[]>([]);
  #withCommandsTraffic: readonly LayerName[] | undefined;
  /** The details that the step or the learner has switched on. */
  details = $state.raw<readonly DetailName[]>([]);
  /** What a situation's outcome says under a Pod, by the Pod's name. */
  podNotes = $state.raw<Readonly<Record<string, string>>>();
  /** The first hour's round of What if uses only the words of the two chapters before it. */
  isPlain = $state(false);
  /** The learner's choice: every component, or none. Without one, the step decides. */
  wantsComponents = $state<boolean>();
  /** The learner's choice: a replay in hops, or in beats. Without one, the step decides. */
  wantsHops = $state<boolean>();
  /** What is opened on the map. A text is a step's `inside`, whose Pod may be yet to come. */
  opened = $state.raw<Selection | string>();
  /** The open menu of actions. */
  menu = $state.raw<{ readonly target: Selection; readonly anchor: HTMLElement }>();
  /** False in exams and reps, where finding the command is the task. */
  offersActions = $state(false);
  /** A stopped component shows its switch without being pointed at. */
  keepsSwitchesInView = $state(false);
  readonly seats = new Seats();
  /** What the chapter points at: components (`kubelet`), kinds (`Service`) or objects (`Service/web`). */
  focus = $state.raw<readonly string[]>([]);
  /** The word of the terminal's output under the pointer. The map lights the objects of that name. */
  pointedName = $state<string>();

  /** The one namespace to show. Undefined shows all except the system namespaces. */
  namespace = $state<string>();
  /** Also show system namespaces and background traffic. */
  showSystem = $state(false);
  /** The open panel under the chapter, such as `journey`. */
  panel = $state<string>();
  /** Whether the Objects view shows labels. The learner and a chapter's step both set it. */
  showsLabels = $state(false);
  /** The Request tool's latest answer. While there is one, the Traffic overlay draws it in place of the visitors. */
  request = $state.raw<RequestPath>();

  /** What a command or the palette has brought into use keeps its controls, taught or not. */
  readonly usedControls = new SvelteSet<ControlGroup>();

  /** Does nothing if the current step has been quicker. Older layouts may name a pane, which opening ignores. */
  restoreTab(saved: string): void {
    if (this.tab === 'architecture' && (saved === 'objects' || saved === 'preview')) this.tab = saved;
  }

  /** Unfolds the map, also where that counts as a hint. */
  showMap(): void {
    if (this.room.search === 'scored') this.step.countHint?.();
    this.room.report({ type: 'hint-taken' });
  }

  /** Brings a view to the front and highlights things in it. */
  show(tab: StageTab, focus: readonly string[] = []): void {
    this.tab = tab;
    this.focus = focus;
    this.room.report({ type: 'map-asked' });
  }

  showOverlay(overlay: LayerName): void {
    this.show('architecture');
    if (!this.overlays.includes(overlay)) this.overlays = [...this.overlays, overlay];
  }

  toggleDetail(detail: DetailName): void {
    const wasOn = this.details.includes(detail);
    this.details = wasOn ? this.details.filter((other) => other !== detail) : [...this.details, detail];
    if (!wasOn) this.overlays = withOverlaysFor([detail], this.overlays);
  }

  /** For visitors or a request that a command has sent. */
  drawTraffic(): void {
    this.request = undefined;
    if (this.overlays.includes('traffic')) return;
    this.overlays = [...this.overlays, 'traffic'];
    this.#withCommandsTraffic = this.overlays;
  }

  /** Switches Traffic off again if only a command had switched it on. */
  forgetTraffic(): void {
    if (this.overlays === this.#withCommandsTraffic) this.overlays = this.overlays.filter((one) => one !== 'traffic');
  }

  clearFocus(): void {
    this.focus = [];
  }
}
