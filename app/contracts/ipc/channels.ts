import type { CommandEffect } from '../explain/journey.ts';
import type { SelfTestRun } from './self-test.ts';
import type { Timers } from '../explain/timers.ts';
import type { JourneyRequests } from './journey.ts';
import type { GraphRequests } from '../explain/graph.ts';
import type { RehearsalRequests, RehearsalView } from '../explain/rehearsal.ts';
import type { RunningStandIn } from '../explain/stand-in.ts';
import type { TrafficRequests } from '../explain/traffic.ts';
import type { ChallengePushes, ChallengeRequests } from './challenges.ts';
import type { ClusterId, ClusterProgress, ClustersView } from './clusters.ts';
import type { WorkspacePushes, WorkspaceRequests } from './workspaces.ts';
import type { ErrorData } from './errors.ts';
import type { ExamPushes, ExamRequests } from './exams.ts';
import type { InspectorRequests } from './inspector.ts';
import type { LabRequests } from './lab.ts';
import type { ClusterSnapshot } from './map.ts';
import type { PacketStep } from '../inspection/packet-step.ts';
import type { EditorPushes, EditorRequests } from './editor.ts';
import type { PracticePushes, PracticeRequests } from './practice.ts';
import type { TodayPushes, TodayRequests } from './today.ts';
import type { PreviewRequests } from './preview.ts';
import type { CommandHelpRequests } from '../explain/command-help.ts';
import type { SchemaRequests } from './schemas.ts';
import type { TerminalPushes, TerminalRequests, TerminalSettings } from './terminals.ts';
import type { LookView, MomentView, PastView } from './past.ts';
import type { ChapterFolderView, ChapterSummary, ChapterView } from '../lab/index.ts';
import type { GoalId } from '../lab/goals.ts';
import type { ExamId } from '../practice/exams.ts';
import type { TraceEvent } from '../trace/index.ts';
import type { NotSimulated } from '../explain/not-simulated.ts';
import type { ComponentLog } from '../explain/component-log.ts';

export type Theme = 'light' | 'dark' | 'system';

export interface Settings extends TerminalSettings {
  readonly theme: Theme;
  /** The workspace that was opened last. */
  readonly chapter: string | undefined;
  /** What the learner came for. Unset until they have chosen. */
  readonly goal?: GoalId;
  /** When the learner takes the real exams, as `2027-03-31`. */
  readonly examDates?: Readonly<Partial<Record<ExamId, string>>>;
  /** Whose skills and tasks are shown. */
  readonly exam?: ExamId | 'all';
  /** `gradual`: a chapter may hide controls that have not been taught. Unset before the window's first start. */
  readonly controls?: 'gradual' | 'all';
  readonly startOn?: 'home' | 'last';
  /** Pixels by which the lesson's text is larger than usual. */
  readonly textStep?: number;
  readonly terminalFontSize: number;
  /** Pane sizes in percent by pane group, written by the window. */
  readonly layout: Readonly<Record<string, readonly number[]>>;
}

export type ZoomChange = 'in' | 'out' | 'reset';

export interface AppInfo {
  readonly version: string;
  readonly platform: string;
  /** With its release and processor. */
  readonly system: string;
  /** Set in an app that the self-test has started. */
  readonly selfTest?: SelfTestRun | undefined;
  readonly electron: string;
  readonly kubernetes: string;
  /** A screen reader listens: the terminal speaks too. */
  readonly screenReader: boolean;
}

/** A thing the window should tell: something went wrong or was mended. */
export interface Notice {
  readonly id: string;
  readonly severity: 'info' | 'warning' | 'error';
  readonly title: string;
  readonly message: string;
  /** What to do. */
  readonly remedy?: string;
  readonly actions?: readonly NoticeAction[];
  /** It describes the open workspace's objects, so a reset or another workspace outdates it. */
  readonly isAboutObjects?: boolean;
}

/** A button of a notice. It sends this request and dismisses the notice. */
export interface NoticeAction {
  readonly label: string;
  readonly channel: RequestChannel;
  readonly payload?: unknown;
}

export interface HostState {
  readonly name: 'cluster' | 'terminal';
  readonly state: 'starting' | 'running' | 'unresponsive' | 'restarting' | 'failed';
  readonly restarts: number;
}

export interface TimeView {
  readonly now: number;
  readonly paused: boolean;
  readonly speed: number;
}

export interface InspectionView {
  readonly id: string;
  readonly running: boolean;
  readonly now: string;
  readonly facts: readonly { readonly name: string; readonly value: string | number }[];
  readonly detail?: Readonly<Record<string, unknown>>;
  readonly log?: ComponentLog | undefined;
}

/**
 * Everything the window may ask of the application: channel → [request, answer]. The preload script, the handlers in
 * `app/main/ipc` and the window's bridge derive from this one map; validators stand in `requests.ts`.
 */
export interface Requests
  extends
    LabRequests,
    ChallengeRequests,
    ExamRequests,
    PracticeRequests,
    TodayRequests,
    InspectorRequests,
    WorkspaceRequests,
    JourneyRequests,
    GraphRequests,
    TrafficRequests,
    RehearsalRequests,
    TerminalRequests,
    EditorRequests,
    SchemaRequests,
    CommandHelpRequests,
    PreviewRequests {
  'app:info': [void, AppInfo];
  'app:notices': [void, readonly Notice[]];
  'settings:get': [void, Settings];
  'settings:set': [Partial<Settings>, Settings];
  'hosts:state': [void, readonly HostState[]];

  'cluster:snapshot': [void, ClusterSnapshot];
  'cluster:reset': [void, void];
  'cluster:inspect': [{ readonly id: string }, InspectionView];
  /** The way of one packet from a node; nothing is sent. */
  'cluster:packet': [
    { readonly from: string; readonly address: string; readonly port: number; readonly protocol: 'tcp' | 'udp' },
    readonly PacketStep[],
  ];
  'clusters:list': [void, ClustersView];
  /** Goes to another cluster: diagram, terminal and chapter. `mayChange`: for contexts, which are looked at only without it. */
  'clusters:view': [{ readonly id: ClusterId; readonly mayChange?: boolean }, void];
  /** `retain`: its nodes stay when it cannot be made, to be looked into. */
  'clusters:make': [
    { readonly name: string; readonly workers: number; readonly controlPlanes?: 1 | 3; readonly retain: boolean },
    void,
  ];
  'clusters:cancel': [{ readonly name: string }, void];
  'clusters:power': [{ readonly name: string; readonly on: boolean }, void];
  'clusters:delete': [{ readonly name: string }, void];
  'trace:since': [{ readonly seq: number }, readonly TraceEvent[]];
  'time:state': [void, TimeView];
  'time:set': [{ readonly paused?: boolean; readonly speed?: number }, TimeView];
  'time:step': [void, TimeView];
  /** Runs the simulated clock to a moment, by an hour at most. */
  'time:skip': [{ readonly until: number }, TimeView];
  'timers:view': [void, Timers];
  /** As `lab image add`. Answers with what was done. */
  'stand-ins:add': [{ readonly image: string }, string];
  /** `pod` is `NAMESPACE/NAME`. */
  'stand-ins:in-pod': [{ readonly pod: string }, readonly RunningStandIn[]];
  'stand-ins:configure': [{ readonly image: string; readonly change: RunningStandIn['settings'] }, void];
  'stand-ins:list': [void, readonly string[]];
  'outbound:allow': [{ readonly address: string }, void];
  'past:view': [void, PastView];
  'past:look': [{ readonly revision: number }, LookView];
  /** The whole cluster as it was then, or at the snapshot. */
  'past:go': [{ readonly revision: number } | { readonly snapshot: string }, MomentView];

  'lab:chapters': [void, readonly ChapterSummary[]];
  'lab:open': [{ readonly chapter: string }, ChapterView];
  'lab:check': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:hint': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:solution': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:skip': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:resume': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:repair': [{ readonly chapter: string; readonly step: string }, ChapterView];
  'lab:play-again': [{ readonly chapter: string; readonly drill: string }, void];
  'lab:answer': [
    { readonly chapter: string; readonly step: string; readonly answer: string | readonly string[] },
    ChapterView,
  ];
  'lab:quiz': [{ readonly chapter: string; readonly index: number; readonly answer: string }, ChapterView];
  'lab:predict': [{ readonly chapter: string; readonly id: string; readonly text: string }, ChapterView];
  'lab:reset': [{ readonly chapter: string; readonly step?: string }, ChapterView];

  'clipboard:write': [{ readonly text: string }, void];
  'clipboard:write-picture': [{ readonly png: Uint8Array<ArrayBuffer> }, void];
  /** To the file that `app:choose-path` last gave for saving. */
  'app:save-picture': [{ readonly file: string; readonly content: Uint8Array<ArrayBuffer> }, void];
  'app:print': [void, void];
  'app:zoom': [{ readonly to: ZoomChange }, void];
  'clipboard:read': [void, string];
  'shell:openExternal': [{ readonly url: string }, void];
}

/** What the application tells the window unasked. */
export interface Pushes
  extends WorkspacePushes, PracticePushes, TodayPushes, TerminalPushes, ExamPushes, ChallengePushes, EditorPushes {
  /** A {@link ClusterSnapshot} as JSON. Electron copies text into the window much faster than objects. */
  'cluster:changed': string;
  'clusters:progress': ClusterProgress;
  /** In order, batched about every 50 ms. */
  'trace:events': readonly TraceEvent[];
  'journey:changed': undefined;
  'time:changed': TimeView;
  'lab:changed': ChapterView;
  'lab:folder-changed': ChapterFolderView;
  'hosts:changed': readonly HostState[];
  notice: Notice;
  /** The id of a notice that is no longer true. */
  'notice:withdrawn': string;
  'not-simulated': NotSimulated;
  'stand-ins:changed': readonly string[];
  /** `lab traffic start` has started visitors. */
  'traffic:started': undefined;
  /** The learner has sent a request, with `lab http` or from a Pod. */
  'traffic:requested': undefined;
  /** At once, and only the first time that a command has this effect. */
  'command:effect': CommandEffect;
  /** An object's tone has changed, so whoever shows tones asks again. */
  'why:tones-changed': undefined;
  'rehearsal:changed': RehearsalView;
  'settings:changed': Settings;
  'app:screen-reader': boolean;
}

export type RequestChannel = keyof Requests;
export type PushChannel = keyof Pushes;

/** How an answer travels: errors are data. */
export type Answer<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ErrorData };

/** What the preload script puts on `window.orrery`. */
export interface OrreryBridge {
  request<C extends RequestChannel>(
    channel: C,
    ...payload: Requests[C][0] extends void ? [] : [Requests[C][0]]
  ): Promise<Answer<Requests[C][1]>>;
  on<C extends PushChannel>(channel: C, listener: (value: Pushes[C]) => void): () => void;
}
