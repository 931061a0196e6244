import type { SelfTestEvent } from './self-test.ts';
import type { ClusterId } from './clusters.ts';
import type { ErrorData } from './errors.ts';

export type WorkspaceKindName = 'chapter' | 'challenge' | 'playground' | 'task' | 'exam' | 'rep';

/** `lab open playground` opens the playground that was used last, or creates one. */
export const DEFAULT_PLAYGROUND = 'playground';
/** The sample that starts with every component off. */
export const OWN_ORDER = { id: 'own-order', title: 'Try your own order' } as const;
export const MAX_WORKERS = 20;
export const MAX_CONTROL_PLANES = 3;
export const MAX_ZONES = 6;
export const PLAYGROUND_ADDONS = ['dns', 'metrics', 'storage', 'gateway', 'cloud'] as const;
export type PlaygroundAddon = (typeof PLAYGROUND_ADDONS)[number];

export interface PlaygroundSpec {
  readonly name: string;
  readonly workers: number;
  readonly controlPlanes?: number | undefined;
  readonly zones?: number | undefined;
  readonly addons: readonly PlaygroundAddon[];
  /** The id of the sample app that the cluster starts with. */
  readonly sample?: string | undefined;
  /** The user's own folder of manifests. Orrery never resets or deletes it. */
  readonly folder?: string | undefined;
}

export interface Suggestion {
  readonly title: string;
  readonly command: string;
}

export interface SampleApp {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly needs: readonly PlaygroundAddon[];
  readonly suggestions: readonly Suggestion[];
  /** The learner switches its components on. It has one control plane node, and runs only on the simulator. */
  readonly switches?: boolean;
}

export interface WorkspaceSummary {
  readonly id: string;
  readonly kind: WorkspaceKindName;
  readonly title: string;
  /** Real milliseconds since the epoch. */
  readonly openedAt: number;
  /** The learner had reached this chapter's steps while they were still part of another chapter. */
  readonly wasBegunBeforeSplit?: boolean | undefined;
  readonly playground?: PlaygroundSpec | undefined;
}

export interface OpenWorkspace extends WorkspaceSummary {
  /** `crashed`: the cluster process failed twice in this workspace, so its cluster was not started. */
  readonly phase: 'opening' | 'open' | 'crashed' | 'failed';
  readonly clusterId: ClusterId;
  readonly filesFolder: string;
  /** Changes when it gets another cluster without closing, as between two reps. */
  readonly renewals?: number;
  /** The learner's folders that a reset leaves as they are. */
  readonly keptFolders?: readonly string[] | undefined;
  /** The learner's folder is a working copy, which goes back when a step is reset. */
  readonly usesGit?: boolean | undefined;
  /** What is being done to a real cluster, which is shown during its set-up. */
  readonly setUpStep?: string | undefined;
  readonly canUndoReset: boolean;
  readonly containersHeld: boolean;
  readonly isSimulatorOnly?: boolean | undefined;
  /** A playground in which a component that is off is no failure, as in a chapter with `switches`. */
  readonly switches?: boolean | undefined;
  /** Its terminals start on the simulated base host, and its files are on a node. */
  readonly examConditions?: boolean | undefined;
  readonly error?: ErrorData | undefined;
}

export const RECOVERIES = ['retry', 'hold-containers', 'go-back'] as const;
export type Recovery = (typeof RECOVERIES)[number];

export interface WorkspaceDiskUse extends WorkspaceSummary {
  /** The saved cluster, its snapshots, the undo copy and terminal scrollback: what can be freed. */
  readonly clusterBytes: number;
  readonly fileBytes: number;
}

export interface WorkspaceId {
  readonly id: string;
}

interface FilePath {
  readonly file: string;
}

/** What a reset would do to the objects of a real cluster. Each entry is one line, such as `Deployment web`. */
export interface ResetPreview {
  readonly deleted: readonly string[];
  /** What stays although it is the workspace's or depends on it, each with the reason. */
  readonly kept: readonly string[];
}

/** Asked before Orrery changes something in a real cluster that the open workspace did not create. */
export interface ClusterQuestion {
  readonly id: number;
  readonly title: string;
  readonly message: string;
  readonly objects: readonly string[];
  /** The labels of the answers. Without `refusal` it is an offer, which stays in a banner and holds nothing up. */
  readonly action: string;
  readonly refusal?: string;
}

export interface WorkspaceRequests {
  /** Most recently opened first. */
  'workspace:list': [void, readonly WorkspaceSummary[]];
  'workspace:current': [void, OpenWorkspace | undefined];
  'workspace:open': [WorkspaceId, void];
  /** Sent while the learner reads: prepares what opening a new workspace needs. */
  'workspace:warm-up': [{ readonly scope: WarmUpScope }, void];
  /** The learner is about to open it. */
  'workspace:prepare': [WorkspaceId, void];
  'workspace:close': [void, void];
  'workspace:recover': [{ readonly how: Recovery }, void];
  /** Of a step, or of the whole workspace. Undefined on a simulated cluster. */
  'workspace:reset-preview': [{ readonly step?: string | undefined }, ResetPreview | undefined];
  /** The question that waits for an answer. */
  'workspace:question': [void, ClusterQuestion | undefined];
  'workspace:answer': [{ readonly question: number; readonly agreed: boolean }, void];
  'workspace:undo-reset': [void, void];
  'workspace:disk-use': [void, readonly WorkspaceDiskUse[]];
  /** Deletes the saved cluster. Files and progress stay. */
  'workspace:free': [WorkspaceId, void];
  'playground:samples': [void, readonly SampleApp[]];
  'playground:create': [PlaygroundSpec, WorkspaceId];
  'playground:rename': [WorkspaceId & { readonly name: string }, void];
  'playground:set-folder': [WorkspaceId & { readonly folder?: string | undefined }, void];
  'playground:delete': [WorkspaceId, void];
  /** Exports the open playground. */
  'playground:export': [FilePath, void];
  'playground:import': [FilePath, WorkspaceId];
  'progress:export': [FilePath, void];
  'progress:import': [FilePath, void];

  /** The id given with `--open`. It is answered once, so that a reload does not open it again. */
  'app:take-open-request': [void, string | undefined];
  'app:copy-diagnostics': [void, void];
  'app:self-test': [void, { readonly hasPassed: boolean; readonly output: string }];
  /** From the window of an app that the self-test has started. */
  'app:self-test-event': [SelfTestEvent, void];
  /** The same lines without secrets. */
  'report:redact': [ReportDetails, RedactedDetails];
  /** The terminals' last commands, which only the window hears of. */
  'step:commands': [{ readonly commands: readonly TypedCommand[] }, void];
  /** What `lab step` prints. Default: the current step, or the open task. */
  'step:text': [{ readonly step?: string | undefined }, string];
  /** Shows the system's file dialog. Undefined: it was cancelled. */
  'app:choose-path': [PathChoice, string | undefined];
  'hosts:restart': [{ readonly name: 'cluster' | 'terminal' }, void];
}

export interface PathChoice {
  readonly mode: 'open' | 'save' | 'folder';
  readonly title: string;
  readonly extension?: string;
  readonly suggestedName?: string;
}

export interface WorkspacePushes {
  'workspace:question-changed': ClusterQuestion | undefined;
  'workspace:changed': OpenWorkspace | undefined;
  /** From `lab open` or `--open`. The window does the opening, because it first saves its terminals. */
  'workspace:requested': WorkspaceId;
  /** A command chosen in the native menu. */
  'app:command': string;
}

/** The last workspace's cluster, a running cluster of the shape that most chapters have, or templates for all chapters. */
export type WarmUpScope = 'last' | 'usual' | 'all';

/** The parts of a learner's report that may hold secrets. */
export interface ReportDetails {
  readonly checks: readonly string[];
  readonly commands: readonly string[];
}

export interface RedactedDetails extends ReportDetails {
  /** False: the cluster's Secrets could not be read, so their values may remain. */
  readonly areSecretsChecked: boolean;
}

export interface TypedCommand {
  readonly commandLine: string;
  readonly exitCode?: number | undefined;
  /** The node in whose shell it ran. */
  readonly node?: string | undefined;
}
