import { createContext } from 'svelte';
import type { Requests } from '../../../app/contracts/ipc/index.ts';
import { withOverlaysFor } from '../../../app/shared/map/details.ts';
import { overlaysOf } from '../../../app/shared/map/step-picture.ts';
import { termFinder } from '../../../app/shared/term-finder.ts';
import type { ChapterView, Machine, StepView, StepViewName } from '../../../app/contracts/lab/index.ts';
import type { Bridge } from '../../bridge/bridge.ts';
import { notices } from '../../state/notices.svelte.ts';
import type { StageState } from '../../state/stage.svelte.ts';

/** What the pane needs from the window around it. */
export interface LabHost {
  readonly bridge: Bridge;
  readonly chapter: ChapterView;
  readonly onchange: (view: ChapterView) => void;
  /** Asks first. Without a step, resets the chapter. */
  readonly onreset: (step?: string) => void;
  /** Asks first, then draws the drill's incidents again on a fresh cluster. */
  readonly onplayagain: (drill: string) => void;
  /** Puts a command on the prompt of its machine, without Enter. */
  readonly ontype: (command: string, machine?: Machine) => void;
}

type Verb =
  `lab:${'check' | 'hint' | 'count-help' | 'solution' | 'skip' | 'reach' | 'resume' | 'repair' | 'answer' | 'quiz' | 'predict' | 'catch-up'}`;

/** The open chapter, shared by the parts of the pane. */
export class LabState {
  readonly host: LabHost;
  /** The current step, from when it opens until the reader has arrived at it. */
  approachedStep = $state<string>();
  /** The step whose set-up the reader has started, until it ends. */
  startedStep = $state<string>();
  findTerms = $state.raw(termFinder([]));

  constructor(host: LabHost) {
    this.host = host;
  }

  get chapter(): ChapterView {
    return this.host.chapter;
  }

  /** The id of the one step that it is the learner's turn to do. */
  get currentStep(): string | undefined {
    return this.chapter.steps.find(({ isActive }) => isActive)?.id;
  }

  /** The step that the reader is at: until they arrive at the next one, the step that they have just closed. */
  get readStep(): StepView | undefined {
    const { steps } = this.chapter;
    const current = steps.findIndex(({ isActive }) => isActive);
    const passed = current < 0 ? steps : steps.slice(0, this.approachedStep ? current : current + 1);
    return passed.at(-1);
  }

  get subject(): readonly string[] {
    const step = this.readStep;
    return step?.afterwards?.subject ?? step?.subject ?? [];
  }

  get isReady(): boolean {
    return this.chapter.setup.state === 'ready';
  }

  loadGlossary(): Promise<void> {
    return notices.attempt(async () => (this.findTerms = termFinder(await this.host.bridge.request('lab:glossary'))));
  }

  send<C extends Verb>(verb: C, payload: Omit<Requests[C][0], 'chapter'>): Promise<void> {
    const { bridge, onchange } = this.host;
    const request = { ...payload, chapter: this.chapter.id } as Requests[Verb][0];
    return notices.attempt(async () => onchange(await bridge.request<Verb>(verb, request)));
  }
}

export const [useLab, provideLab] = createContext<LabState>();

/** Sets the map up as a step asks, also for when another pane leads. */
export function showOnMap(stage: StageState, step: StepView): void {
  stage.step.arrivals++;
  stage.forgetTraffic();
  stage.details = step.details ?? [];
  stage.overlays = withOverlaysFor(stage.details, overlaysOf(step) ?? stage.overlays);
  if (step.inside || typeof stage.opened === 'string') stage.opened = step.inside;
}

/** Shows a view that the learner has asked for. */
export function showView(stage: StageState, view: StepViewName): void {
  if (view !== 'editor') prepareView(stage, view);
  stage.room.report({ type: view === 'editor' ? 'file-opened' : 'map-asked' });
}

/** Puts a view into the map's pane, whichever pane leads. */
export function prepareView(stage: StageState, view: Exclude<StepViewName, 'editor'>): void {
  stage.tab = view === 'labels' ? 'objects' : view === 'journey' ? 'architecture' : view;
  stage.clearFocus();
  if (view === 'labels' || view === 'objects') stage.showsLabels = view === 'labels';
  if (view === 'journey') stage.panel = 'journey';
}

export function isViewShown(stage: StageState, view: StepViewName): boolean {
  if (view === 'editor') return stage.room.leader === 'editor';
  if (stage.room.isFolded) return false;
  return view === 'journey' ? stage.tab === 'architecture' && stage.panel === 'journey' : stage.tab === view;
}
