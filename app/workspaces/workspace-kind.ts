import type { Cluster, ClusterShape } from '../cluster/cluster.ts';
import type { Handlers } from '../contracts/ipc/host.ts';
import type { ClusterId, WorkspaceKindName } from '../contracts/ipc/index.ts';
import type { Explanations } from '../explain/explanations.ts';
import type { ProgramSlot } from '../lab-server/programs/program-slot.ts';
import type { AppCommands } from '../lab-server/lab-command.ts';
import type { AssistanceRules } from './gate.ts';
import type { OpenStep } from './step-brief.ts';

/** A family of workspaces: chapters, playgrounds, practice tasks, the tasks of mock exams, reps. */
export interface WorkspaceKind {
  /** Undefined: the id belongs to another kind. */
  find(id: string): WorkspaceDefinition | undefined;
  /** What `lab open` offers. */
  list?(): readonly ListedWorkspace[];
}

export interface ListedWorkspace {
  readonly id: string;
  readonly title: string;
  /** A chapter also opens by its number. */
  readonly number?: number;
  /** What the prompt shows. It opens the workspace too, unless a playground has this name. */
  readonly plainName?: string | undefined;
}

/** What a new simulated cluster is made of. Whatever is left out has its default. */
export interface SimulatedShape extends Partial<ClusterShape> {
  readonly workers?: number;
}

export interface ShownCluster {
  readonly id: ClusterId;
  readonly cluster: Cluster;
}

/** One run of a workspace's simulated cluster. */
export interface OwnCluster {
  readonly cluster: Cluster;
  readonly containersHeld: boolean;
  start(): Promise<void>;
  /** Called once the activity has started. */
  restoreClock(): void;
  stop(): Promise<void>;
}

export interface WorkspaceDefinition {
  readonly id: string;
  readonly kind: WorkspaceKindName;
  readonly title: string;
  readonly filesFolder: string;
  /** The folder whose files a reset writes over the learner's copies. */
  readonly shippedFiles?: string;
  /** The learner's folders that a reset leaves as they are. */
  readonly keptFolders?: readonly string[] | undefined;
  /** The learner's folder is a working copy, which goes back when a step is reset. */
  readonly usesGit?: boolean | undefined;
  readonly shape: SimulatedShape;
  /** Its nodes share their shell history only with workspaces of the same scope. */
  readonly historyScope?: string;
  /** Takes the place of the cluster that is saved with the workspace. */
  ownCluster?(): OwnCluster;
  /** It never runs on a kind cluster or a context. */
  readonly isSimulatorOnly?: boolean;
  /** See `OpenWorkspace`. */
  readonly switches?: boolean;
  /** Why it stays on its simulated cluster while such a real one is chosen. Undefined: it runs there. */
  whyNotOn?(provider: Exclude<Cluster['provider'], 'sim'>, cluster?: Cluster): string | undefined;
  /** Before it starts on a real cluster: finds out what `whyNotOn` has to know about that one. Never rejects. */
  probe?(cluster: Cluster, signal: AbortSignal): Promise<void>;
  /** A reset on a real cluster also discards the simulated one, so that one does not keep running meanwhile. */
  readonly hasOneAttempt?: boolean;
  /** Its terminals start on the simulated base host. A reset can change the answer. */
  hasExamConditions?(): boolean;
  /** Why it cannot be reset. A cluster that does not start can be reset all the same. */
  readonly resetRefusal?: string;
  /** Runs when it is opened, while no workspace is running, so it may change stored data. */
  prepare?(lastOpenedAt: number): Promise<void>;
  progress?(provider: Cluster['provider']): ProgressSlot;
  /** The cluster may still be starting. */
  begin(shown: ShownCluster, options: { readonly freshFiles: boolean }): Activity;
}

/** Progress as plain JSON, so that a reset can keep a copy. */
export interface ProgressSlot {
  read(): unknown;
  restore(saved: unknown): void;
  clear(): void;
}

/** What runs in an open workspace besides its cluster. It never starts or stops the cluster. */
export interface Activity {
  readonly rules: AssistanceRules;
  /** Its own requests. They are answered while the cluster is still starting. */
  readonly handlers?: Handlers;
  /** Where `lab run` puts its program, if the activity has a use for it. */
  readonly programs?: ProgramSlot;
  /** The cluster is shown, and its journeys are being recorded. */
  onConnect?(explanations: Explanations): void;
  /** For `lab step`. @param id by default, the current step's */
  openStep?(id?: string): OpenStep | undefined;
  /** Its own answers to `lab` commands. */
  readonly commands?: AppCommands;
  /**
   * Sets the cluster up, unless that was done before. Called again after going back in time.
   * @param report shows a step in the window, for an activity whose pane has no place for it
   */
  start(report?: (step: string) => void): Promise<void>;
  /** After a kill it is called again, and must then have the same result. */
  resetStep?(step: string): Promise<unknown>;
  /** Removes what was made in a cluster that Orrery cannot replace. Without it, such a cluster cannot be reset. */
  cleanUp?(): Promise<void>;
  /** The diagram's objects or components changed. */
  onClusterChange?(): void;
  /** The learner can no longer reach the cluster, but journeys are still recorded. */
  beforeLeave?(): Promise<void>;
  leave(): Promise<void>;
}
