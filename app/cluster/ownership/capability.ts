import type { ClusterQuestion, Notice, ResetPreview } from '../../contracts/ipc/index.ts';
import type { ApiObject } from './object-api.ts';

export type NoteName = 'note' | 'startingState';

/** The switches of a cluster's components. A component that is only restarting does not count as switched off. */
export interface Switches {
  /** Components' ids, `power/NODE` and `cut/NODE,…[/NODE,…]`. Each node comes before the components on it. */
  switchedOff(): readonly string[];
  /** Whether the API server is out of reach while all of these are off. Nothing can be saved or restored then. */
  stopsApi(ids: readonly string[]): boolean;
  refresh(): Promise<void>;
  start(id: string): void;
  stop(id: string): void;
  settled(): Promise<void>;
}

/** A workspace, as a real cluster knows it. */
export interface Owner {
  readonly id: string;
  readonly title: string;
  /** Its objects are set aside only if the user agrees, and its volumes always stay. */
  readonly keepsData?: boolean;
}

export interface Operation {
  readonly signal: AbortSignal;
  readonly report?: (step: string) => void;
}

/** The person at the window. */
export interface Prompter {
  /** Resolves to false if they decline, or when the signal aborts. */
  ask(question: Omit<ClusterQuestion, 'id'>, signal?: AbortSignal): Promise<boolean>;
  /** With a signal, the notice is withdrawn when that aborts. */
  notify(notice: Notice, outdated?: AbortSignal): void;
}

/** Without a window, nothing that needs consent is done. */
export const NOBODY: Prompter = { ask: () => Promise.resolve(false), notify() {} };

/** Lets workspaces take turns on a real cluster, which may also hold other people's objects. */
export interface OwnershipCapability {
  /**
   * Sets other workspaces aside and brings this one back. What is created from now on belongs to it.
   * @returns whether objects were created again, with new UIDs
   */
  enter(owner: Owner, operation: Operation): Promise<boolean>;
  /** Stops recording. The objects stay until another workspace enters, or until `vacate`. */
  leave(): void;
  /** Sets the workspaces aside that need no consent, and restores the components and settings. */
  vacate(operation: Operation): Promise<void>;
  /** One of the entered workspace's notes. They are kept until `clear`. */
  recall(name?: NoteName): unknown;
  remember(note: object, name?: NoteName): void;
  /** The entered workspace's objects with their Pods, as they are now. A UID belongs to it if it is among these. */
  objects(operation: Operation): Promise<ApiObject[]>;
  /** Whether the entered workspace created this object itself. It asks the cluster nothing. */
  hasCreated(uid: string): boolean;
  /** What `clear` would delete. */
  preview(operation: Operation): Promise<ResetPreview>;
  /** Deletes the entered workspace's objects and notes, and leaves it. If that is interrupted, `enter` completes it. */
  clear(operation: Operation): Promise<void>;
  /** `clear` for every workspace. */
  clearAll(operation: Operation): Promise<void>;
  /** Starts the components that were stopped since the workspace entered. */
  startComponents(operation: Operation): Promise<void>;
  /** The terminal's writes wait until this settles. Otherwise they would mix with the set-up. */
  holdTerminal(setUp: Promise<unknown>): void;
  /** While solutions are replayed, the terminal's kubeconfig cannot change other people's objects. */
  guarded<T>(work: () => Promise<T>): Promise<T>;
}
