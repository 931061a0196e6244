import type { ObjectRef } from '../explain/object-ref.ts';
import type { TrafficTarget } from '../explain/traffic.ts';

/** What the window shows of chapters and progress. The chapter file's schema is in `chapter.ts`. */
import type { ControlGroup } from './controls.ts';
import type { FigureView } from './figure.ts';
import type { Machine } from './machine.ts';
import type { DocsLink } from './reference.ts';

export const TRACKS = [
  { id: 'start', title: 'Start here' },
  { id: 'architecture', title: 'Architecture' },
  { id: 'applications', title: 'Applications' },
  { id: 'administration', title: 'Administration' },
  { id: 'security', title: 'Security' },
  { id: 'custom', title: 'From your folder' },
] as const;
export type TrackId = (typeof TRACKS)[number]['id'];

/** `labels` is the Objects view with its labels shown. */
export const STEP_VIEWS = ['architecture', 'objects', 'labels', 'journey', 'editor', 'preview'] as const;
export type StepViewName = (typeof STEP_VIEWS)[number];

/** The panes, of which one gets most of the room. */
export const LEAD_PANES = ['map', 'terminal', 'editor'] as const;
export type LeadPane = (typeof LEAD_PANES)[number];

/**
 * `chain`: the step is about a chain of causes, which plays by itself at reading pace.
 * `request`: it is about the request of a command that only reads, which otherwise gets no replay.
 */
export const STEP_REPLAYS = ['chain', 'request'] as const;
export type StepReplay = (typeof STEP_REPLAYS)[number];

/** What the Architecture view can be about. */
export const LAYER_NAMES = ['components', 'traffic', 'resources', 'storage'] as const;
export type LayerName = (typeof LAYER_NAMES)[number];

/** What the map draws only on request. */
export const DETAIL_NAMES = ['addresses', 'versions', 'readiness', 'heartbeats', 'routes', 'rules', 'classes'] as const;
export type DetailName = (typeof DETAIL_NAMES)[number];

/**
 * What an open step or prediction keeps from the learner. `map` folds the map into its band, and `band` empties that
 * too. `explanations` and `unreported` leave facts out of every view. With `clues`, Orrery shows nothing of the cluster
 * but its visitors.
 */
export type HeldBack = readonly HeldTopic[];

/** What `holdsBack` may name. */
export const HELD_TOPICS = ['map', 'band', 'explanations', 'unreported', 'clues'] as const;
export type HeldTopic = (typeof HELD_TOPICS)[number];

/** The components that Look inside opens. */
export const INSIDE_COMPONENTS = [
  'kube-apiserver',
  'kube-scheduler',
  'etcd',
  'kube-controller-manager',
  'cloud-controller-manager',
] as const;

/** The components that a chapter can introduce one by one. */
export const COMPONENT_NAMES = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kubelet',
  'container-runtime',
  'kube-proxy',
] as const;
export type ComponentName = (typeof COMPONENT_NAMES)[number];

/** What the learner can point at in the diagram, to answer or to predict. */
export const POINT_KINDS = ['component', 'node', 'pod'] as const;
export type PointKind = (typeof POINT_KINDS)[number];

/** A mistake in a chapter's files. */
export interface ChapterProblem {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

/** A teacher's folder of chapters. */
export interface ChapterFolderView {
  readonly folder?: string;
  readonly chapters: number;
  readonly problems: readonly ChapterProblem[];
  /** About chapters that did load. */
  readonly warnings?: readonly ChapterProblem[];
}

export interface ChapterSummary {
  readonly id: string;
  /** 1, 2, 3 …: the folder's number. */
  readonly number: number;
  readonly title: string;
  readonly minutes: number;
  readonly difficulty: 'beginner' | 'intermediate' | 'advanced';
  readonly track: TrackId;
  readonly summary: string;
  /** Why the chapter cannot be opened: `file:line: message`. */
  readonly problem?: string;
  /** Skipped steps do not count. */
  readonly stepsDone: number;
  readonly stepsSkipped: number;
  /** Steps that were added behind the learner and are not done. The other counts leave them out. */
  readonly stepsNew?: number | undefined;
  readonly stepsTotal: number;
  /** It was finished once, though steps may be open again. */
  readonly isFinished?: boolean | undefined;
  /** The incidents of a finished chapter that are open again, as after Play again. */
  readonly incidentsLeft?: number | undefined;
  /** Controls that have not been taught when it begins. */
  readonly hides?: readonly ControlGroup[];
  readonly enlarges?: MapSide;
  /** The learner switches its components on and off. */
  readonly switches?: boolean;
  /** The learner's folder is a working copy, whose files are released with a push. */
  readonly usesGit?: boolean;
  /** It can be done on the cluster that is shown. */
  readonly runsHere: boolean;
  /** Its map has all the components from the first step on. Only in the list of chapters. */
  readonly opensWithComponents?: boolean | undefined;
  /** Pages of kubernetes.io on its topic. Only in the list of chapters. */
  readonly links?: readonly DocsLink[] | undefined;
}

export type StepState = 'open' | 'done' | 'skipped';
export type CheckState = 'unknown' | 'checking' | 'failing' | 'passing';

/** How a failed check is told in chapters, tasks and reps. The texts are HTML. */
export interface Feedback {
  /** What is. It rests on what was read, and begins with one short sentence. Several parts are paragraphs. */
  readonly finding?: string | undefined;
  /** The finding's paths and values, which are folded. */
  readonly details?: string | undefined;
  /** What is required, or where to look. It is the same for every failure, so it is shown with a label. */
  readonly tip?: string | undefined;
}

export interface CheckView extends Feedback {
  readonly id: string;
  /** HTML. */
  readonly name: string;
  readonly role: 'goal' | 'answer' | 'constraint';
  /** It was broken earlier in the step, and only a reset of the step clears that. */
  readonly needsReset?: boolean;
  /** It may pass before the learner has done anything. Set only while the step is open. */
  readonly isGiven?: boolean;
  readonly state: CheckState;
  /** While it is true and has to stay so: from when and until when, on the cluster's clock. */
  readonly lasting?: { readonly since: number; readonly dueAt: number };
  /** What a slow check is doing, as plain text. The other fields are then about its last run. */
  readonly progress?: string;
  /** The finding is about something that the learner did, so it is shown without a request. */
  readonly isFindingNew?: boolean;
  /** HTML: what the check itself read, as far as that gives nothing away. It never says what to do. */
  readonly seen?: string;
  /** Only in a chapter: the objects of the finding. Why is offered on the first that is unhealthy. */
  readonly objects?: readonly ObjectRef[];
  /** Only in a task or a rep, like `observed`. */
  readonly expected?: string;
  readonly observed?: string;
}

export interface SolutionPart {
  /** What to do with the text, unless it is a command. */
  readonly caption?: string;
  readonly text: string;
  /** Set for the text of a file. */
  readonly file?: string;
  /** Set for a command. */
  readonly machine?: Machine;
}

export interface OtherWay {
  readonly title: string;
  readonly parts: readonly SolutionPart[];
}

export interface StepView {
  readonly id: string;
  readonly title?: string;
  readonly view?: StepViewName;
  /** Waiting alone completes it. */
  readonly isPassive?: boolean;
  /** Its task ends with a request that its checks do not wait for. */
  readonly endsWithRequest?: boolean;
  readonly replay?: StepReplay;
  readonly overlays?: readonly LayerName[];
  /** What Look inside opens: one of `INSIDE_COMPONENTS`, a `NODE_PLACE`, or `Pod/NAME` with a name or its start. */
  readonly inside?: string;
  /** The nodes whose set-up is drawn with what has changed during the step. */
  readonly comparedNodes?: readonly string[];
  /** What the picture frames: components (`kubelet`), kinds (`Service`) or objects (`Deployment/web`). */
  readonly subject?: readonly string[];
  readonly details?: readonly DetailName[];
  /** Only while its question is open. */
  readonly heldBack?: HeldBack | undefined;
  /** Only once it is done. */
  readonly afterwards?: {
    readonly inside?: string | undefined;
    readonly subject?: readonly string[] | undefined;
    readonly details?: readonly DetailName[] | undefined;
  };
  /** Where visitors go from this step on. `false` stops them. */
  readonly visitors?: TrafficTarget | false;
  /** The components that the diagram shows from this step on. Absent from every step: all of them. */
  readonly components?: readonly ComponentName[];
  /** Hidden controls that are shown from this step on. */
  readonly reveals?: readonly ControlGroup[];
  readonly state: StepState;
  /** It was added behind the learner and is not done. The chapter is complete without it. */
  readonly isNew?: boolean;
  /** It is open and all steps that it needs are closed, so its checks run. */
  readonly isActive: boolean;
  /** It is active, but its set-up and checks begin with `lab:reach`. */
  readonly waitsForReader?: boolean;
  readonly checks: readonly CheckView[];
  /** Its solution has a command that must fail. */
  readonly expectsFailure?: boolean;
  readonly hintsTotal: number;
  /** Those opened so far, as HTML. */
  readonly hints: readonly string[];
  /** Present once the learner asked to see it. */
  readonly solution?: readonly SolutionPart[];
  /** Once it is done: its solution and the proven alternatives, if it has any. */
  readonly otherWays?: readonly OtherWay[];
  /** For steps answered in the chapter itself (check type `answer`). */
  readonly question?: QuestionView;
  /** Those that were answered before `question`. */
  readonly earlierQuestions?: readonly QuestionView[];
  /** HTML: what `lab:repair` would do. Only while it is offered. */
  readonly repair?: string;
}

export interface QuestionView {
  readonly kind: 'text' | 'choice' | 'order';
  /** HTML, like `feedback`. */
  readonly prompt: string;
  readonly type?: 'number' | 'duration' | 'name' | 'path' | 'text';
  readonly point?: PointKind;
  readonly feedback?: string;
  /** Shuffled, for `choice` and `order`. */
  readonly options?: readonly string[];
  /** HTML: a caption for each position of an `order`. */
  readonly labels?: readonly string[];
  readonly given?: string | readonly string[];
  /** The positions of `given` that do not match their label. */
  readonly wrongMatches?: readonly number[];
  /**
   * `pending`: the answer depends on a cluster state that is not there yet.
   * `unclear`: it was not understood, as `feedback` says, and counts for nothing.
   */
  readonly verdict?: 'right' | 'wrong' | 'pending' | 'unclear';
}

export interface QuizView {
  readonly question: string;
  readonly options: readonly string[];
  /** HTML by option: for the chosen one, and for all once the answer is right. */
  readonly explanations: Readonly<Record<string, string>>;
  readonly given?: string;
  readonly verdict?: 'right' | 'wrong';
  readonly hints: readonly string[];
}

/** What one does on a real cluster, and tips that only an exam's plan shows. */
export type AsideKind = 'work' | 'exam';

/** The chapter's text as blocks, in order; HTML is made from Markdown by the lab engine and holds no scripts. */
export type Block = BlockContent & { readonly isSimulatorOnly?: boolean };

type BlockContent =
  | {
      readonly type: 'html';
      readonly html: string;
      /** The id of a step whose question this text answers. It is folded while that step is open. */
      readonly spoils?: string;
    }
  | { readonly type: 'aside'; readonly kind: AsideKind; readonly html: string }
  | {
      readonly type: 'figure';
      /** The folder of the neighbouring chapter that has it. */
      readonly from?: string;
      readonly id: string;
      /** It stands in a spoiler for this step. */
      readonly spoils?: string;
      readonly isInDebrief?: boolean;
      /** One of these two, once the passage is shown. */
      readonly figure?: FigureView;
      readonly problem?: string;
    }
  | { readonly type: 'command'; readonly command: string; readonly language: string; readonly machine: Machine }
  | { readonly type: 'task'; readonly step: string; readonly html: string }
  | {
      readonly type: 'predict';
      readonly id: string;
      readonly step: string;
      readonly html: string;
      readonly answer: string;
      /** The guess is made on the diagram, and this is the right one: `kubelet`, `Node/worker-1` or `Pod/web`. */
      readonly point?: string;
      /** The guess is one of these, which are in alphabetical order. */
      readonly choice?: { readonly options: readonly string[]; readonly right: string };
      /** Until the learner has guessed, or the step is closed. */
      readonly holdsBack?: readonly HeldTopic[];
    }
  | { readonly type: 'diagram'; readonly focus: readonly string[]; readonly show?: string; readonly html: string }
  | { readonly type: 'drill'; readonly drill: string }
  | { readonly type: 'debrief'; readonly html: string }
  | { readonly type: 'quiz' };

/** Faults that were drawn for this attempt, and how the learner did. */
export interface DrillView {
  readonly id: string;
  /** Its incidents ask the learner to name the fault, before they repair it. */
  readonly asksForName?: boolean;
  /** Those that came so far; the last one may be open. Texts are HTML. */
  readonly calls: readonly {
    readonly step: string;
    readonly report: string;
    /** The learner used Why or the solution, or named something else first, so it does not score. */
    readonly wasHelped?: boolean;
    /** Once it is named or closed. */ readonly cause?: string;
  }[];
  /** Once all are closed: how each went. Texts are HTML. */
  readonly results?: readonly {
    readonly title: string;
    readonly outcome: 'scored' | 'helped' | 'skipped';
    readonly reread?: string;
  }[];
  /** Once all are closed: mended without looking at the solution, by domain. */
  readonly score?: readonly { readonly domain: string; readonly mended: number; readonly total: number }[];
}

export interface ChapterView extends ChapterSummary {
  /** HTML. */
  readonly objectives: readonly string[];
  readonly blocks: readonly Block[];
  readonly steps: readonly StepView[];
  readonly quiz: readonly QuizView[];
  readonly drills: readonly DrillView[];
  /** The learner's predictions by id. */
  readonly predictions: Readonly<Record<string, string>>;
  /** The workspace folder with the chapter's files. */
  readonly workspace: string;
  /** The index of the block at the top of the pane, plus the fraction of it that is scrolled away. */
  readonly position: number;
  /** Its solutions may be replayed here. */
  readonly canCatchUp: boolean;
  /** The cluster was set up for an earlier edition of the chapter. Catching up then begins with a new one. */
  readonly outdated?: OutdatedReason | undefined;
  /**
   * `elsewhere`: the chapter is not made for this cluster and has not touched it.
   * `behind`: steps are ticked that were not done on this cluster.
   */
  readonly setup: {
    readonly state: 'pending' | 'ready' | 'failed' | 'elsewhere' | 'behind';
    readonly message?: string;
    /** Why it failed, where that may give a hidden fault away. */
    readonly spoiler?: string;
  };
}

/** What has changed: a set-up or fault, the steps in which the learner had stopped, or their open incident. */
export type OutdatedReason = 'setup' | 'steps' | 'incident';

export const MAP_SIDES = ['workers', 'control-plane'] as const;
export type MapSide = (typeof MAP_SIDES)[number];
