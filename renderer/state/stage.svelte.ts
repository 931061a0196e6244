import { SvelteSet } from 'svelte/reactivity';
import type { Beat } from '../../app/contracts/explain/beat.ts';
import type { ObjectRef } from '../../app/contracts/explain/object-ref.ts';
import type { RecordedScene } from '../../app/contracts/explain/rehearsal.ts';
import type { RequestPath } from '../../app/contracts/explain/request-path.ts';
import type { ReplayMoment } from '../../app/contracts/ipc/challenges.ts';
import type { ClusterSnapshot } from '../../app/contracts/ipc/index.ts';
import type { ControlGroup } from '../../app/contracts/lab/controls.ts';
import type { DetailName, HeldBack, LayerName, LeadPane, PointKind, StepReplay } from '../../app/contracts/lab/view.ts';
import { withOverlaysFor } from '../../app/shared/map/details.ts';
import { Seats } from '../../app/shared/map/layout/seats.ts';
import { objectKey } from '../../app/shared/diagram/object-key.ts';

/** Saved layouts hold these ids. */
export type StageTab = 'architecture' | 'objects' | 'preview';

export type InspectorTab = 'summary' | 'yaml' | 'events' | 'logs' | 'related' | 'history' | 'request';

export { objectKey };

export type Selection =
  { readonly type: 'component'; readonly id: string } | { readonly type: 'object'; readonly ref: ObjectRef };

/** What the views of one workspace share: the current tab, the selection, the chapter's highlight and the namespace filter. */
export class StageState {
  /** The view in the map's pane. */
  tab = $state<StageTab>('architecture');
  /** Undefined until a step, the learner or the saved layout has named one. */
  #leader = $state<LeadPane>();
  #isLeaderChosen = false;
  /** The pane that leads as soon as the learner is not typing. */
  suggested = $state<LeadPane>();
  /** The map leads as soon as a command changes the cluster. Until then, the output of reads keeps its room. */
  awaitsChange = $state(false);
  /** Only the map's band is drawn: there is no room for more, or the step holds the map back. */
  isFolded = $state(false);
  /** The learner is choosing a moment to go back to. */
  looksBack = $state(false);
  /** The overlays that the step or the learner has switched on. Components also comes with a step that is about them. */
  overlays = $state.raw<readonly LayerName[]>([]);
  /** The details that the step or the learner has switched on. */
  details = $state.raw<readonly DetailName[]>([]);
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
  readonly seats = new Seats();
  /** A replay runs by itself. */
  isReplaying = $state(false);
  /** Set to open the replay there, or to close it; cleared when that is done. */
  wantedMoment = $state.raw<ReplayMoment | 'live'>();
  selection = $state.raw<Selection>();
  /** What the chapter points at: components (`kubelet`), kinds (`Service`) or objects (`Service/web`). */
  focus = $state.raw<readonly string[]>([]);
  /** What the step that the reader is at is about, written like `focus`. The views frame it. */
  subject = $state.raw<readonly string[]>([]);
  /** What the views keep to themselves while a step or prediction is open. */
  heldBack = $state.raw<HeldBack>([]);
  /** The learner has asked for the map that the step holds back. */
  #isMapAsked = $state(false);
  /** Set where that counts as a hint. Only `showMap` then opens it. */
  countHint = $state.raw<() => void>();
  /** The map stays a band also in a window that has room for it. */
  keepsFolded = $state(false);
  /** The reader is still at a question that they have just answered, and which held the map back. */
  confirmsAnswer = $state(false);
  /** The word of the terminal's output under the pointer. The map lights the objects of that name. */
  pointedName = $state<string>();
  /** How the step that the reader is at wants its commands told. */
  replay = $state<StepReplay>();
  /** Counts the set-ups of steps. After one, an earlier command's result may no longer hold. */
  setUps = $state(0);
  /** Counts the steps that the reader has arrived at. */
  arrivals = $state(0);
  /** The question or prediction that the next selection in the diagram answers. */
  pointing = $state.raw<{ readonly id: string; readonly kind: PointKind }>();

  /** The beat that the picture shows, in a replay or while a command is acted out. */
  beat = $state.raw<Beat>();
  /** The cluster at that beat, at a hop or at a moment to go back to. Undefined: the picture is of the present. */
  pastCluster = $state.raw<ClusterSnapshot>();
  /** A frame of a rehearsal, which the map draws in place of the cluster. Undefined: the present. */
  scene = $state.raw<RecordedScene>();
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
  /** Stays when another object is selected, so that objects can be compared. */
  inspectorTab = $state<InspectorTab>('summary');
  /** The key of the object whose causes are unfolded. They stay folded until asked for: finding them is the lesson. */
  explained = $state<string>();

  /** What a command or the palette has brought into use keeps its controls, taught or not. */
  readonly usedControls = new SvelteSet<ControlGroup>();

  /** The selection as the map names it: a component id, `pod/NAMESPACE/NAME` or `node/NAME`. */
  get selectedId(): string | undefined {
    if (this.selection?.type !== 'object') return this.selection?.id;
    const { kind, namespace, name } = this.selection.ref;
    if (kind === 'Pod') return `pod/${namespace}/${name}`;
    return kind === 'Node' ? `node/${name}` : undefined;
  }

  get selectedObject(): ObjectRef | undefined {
    return this.selection?.type === 'object' ? this.selection.ref : undefined;
  }

  /** Selects an object, a component or nothing. The ids of Pods and nodes select those objects. */
  select(target: ObjectRef | string | undefined): void {
    this.selection = typeof target === 'string' ? selectionForId(target) : target && { type: 'object', ref: target };
  }

  /** The pane that has the room. */
  get leader(): LeadPane {
    return this.#leader ?? 'map';
  }

  /** What a saved layout calls `view`: the leading pane, or its tab if that is the map's. */
  get savedView(): string {
    return this.leader === 'map' ? this.tab : this.leader;
  }

  /** Does nothing if the learner or the current step has been quicker. */
  restoreView(saved: string): void {
    if (this.#leader || this.suggested || this.tab !== 'architecture') return;
    if (saved === 'editor' || saved === 'terminal') this.lead(saved);
    else if (saved === 'objects' || saved === 'preview') this.tab = saved;
  }

  /** The map's pane shows only the band, whatever its size. */
  get isMapHeld(): boolean {
    return this.heldBack.includes('map') && !this.#isMapAsked;
  }

  holdBack(heldBack: HeldBack): void {
    this.heldBack = heldBack;
    this.#isMapAsked = false;
  }

  /** Unfolds the map, also where that counts as a hint. */
  showMap(): void {
    if (this.isMapHeld) this.countHint?.();
    this.#isMapAsked = true;
    this.lead('map');
  }

  /** For something that the learner has asked to see. */
  lead(pane: LeadPane): void {
    if (pane === 'map' && !this.countHint) this.#isMapAsked = true;
    if (pane === 'map') this.keepsFolded = false;
    this.#leader = pane;
    this.suggested = undefined;
    this.awaitsChange = false;
    if (pane === 'editor') this.usedControls.add('editor');
    if (pane !== 'map') this.looksBack = false;
  }

  /** The learner's own choice, which no suggestion overrules until `forgetChoice`. */
  choose(pane: LeadPane): void {
    this.lead(pane);
    this.#isLeaderChosen = true;
  }

  forgetChoice(): void {
    this.#isLeaderChosen = false;
  }

  /** A step's wish. */
  suggest(pane: LeadPane): void {
    if (!this.#isLeaderChosen && !(pane === 'map' && this.isMapHeld)) this.suggested = pane;
  }

  /** A command has changed the cluster. */
  noteChange(): void {
    if (this.awaitsChange) this.suggest('map');
  }

  /** Brings a view to the front and highlights things in it. */
  show(tab: StageTab, focus: readonly string[] = []): void {
    this.tab = tab;
    this.focus = focus;
    this.lead('map');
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

  /** The learner may already be typing the next command. */
  showVisitors(): void {
    this.tab = 'architecture';
    this.request = undefined;
    if (!this.overlays.includes('traffic')) this.overlays = [...this.overlays, 'traffic'];
    this.suggest('map');
  }

  clearFocus(): void {
    this.focus = [];
  }

  /** Selects an object and unfolds its causes. */
  explain(object: ObjectRef): void {
    this.inspectorTab = 'summary';
    this.explained = objectKey(object);
    this.select(object);
  }
}

function selectionForId(id: string): Selection {
  const [kind, first = '', second = ''] = id.split('/');
  if (kind === 'pod') return { type: 'object', ref: { apiVersion: 'v1', kind: 'Pod', namespace: first, name: second } };
  if (kind === 'node') return { type: 'object', ref: { apiVersion: 'v1', kind: 'Node', name: first } };
  return { type: 'component', id };
}
