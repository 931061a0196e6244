// The Git repositories that Orrery keeps beside a simulated cluster. They are not part of its timeline.
import path from 'node:path';
import type { NotSimulated } from '../contracts/explain/not-simulated.ts';
import type { KubeObject } from '../contracts/k8s/index.ts';
import type { Cause } from '../contracts/trace/index.ts';
import { notSimulatedMessage } from '../shared/not-simulated-message.ts';

export interface GitRemote {
  /** The folder that `git push` goes to. */
  readonly remote: string;
  /** What a GitRepository names. It means something only inside the cluster. */
  readonly url: string;
}

/** Object ids by repository and full name of the ref. */
export type GitRefs = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Blob ids by path. */
export type WorkingFiles = Readonly<Record<string, string>>;

export interface GitCapability extends Pick<GitServer, 'render'> {
  names(): readonly string[];
  locate(name: string): GitRemote;
  /** @throws `bad-name`, `repository-exists` */
  create(name: string): Promise<GitRemote>;
  /**
   * Makes a folder a working copy with its own identity and settings, and creates whichever side is missing.
   * @throws `own-repository`
   */
  connect(name: string, folder: string): Promise<void>;
  /** @throws `own-remote` if a push from the working copy would reach another repository */
  checkPushTarget(name: string, folder: string): Promise<void>;
  refs(): Promise<GitRefs>;
  /** All files of a commit that Flux has fetched, also those that it ignores. */
  fileNames(checkout: Checkout): Promise<string[]>;
  /**
   * Moves branches and tags back, and with them the working copy in `folder`, if `connect` made one.
   * @returns the files of the working copy whose last contents are safe in Git
   */
  restore(refs: GitRefs, folder?: string): Promise<string[]>;
  /** Stores a working copy's tracked files as they are now, committed or not. */
  saveFiles(folder: string): Promise<WorkingFiles>;
  /** Overwrites tracked files, so `restore` comes first. */
  restoreFiles(folder: string, files: WorkingFiles): Promise<void>;
}

/** A GitRepository's `spec.ref`. */
export type GitReference = Readonly<Partial<Record<'branch' | 'tag' | 'semver' | 'name' | 'commit', string>>>;

/** Identifies the files of an artifact. */
export interface Checkout {
  readonly url: string;
  readonly commit: string;
  readonly ignore?: string | undefined;
}

export interface FetchedCommit {
  readonly commit: string;
  /** `main@sha1:…` */
  readonly revision: string;
  readonly subject: string;
}

/** The fields of a Kustomization that decide what is rendered. */
export interface BuildOptions {
  readonly path?: string;
  readonly targetNamespace?: string;
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly patches?: readonly object[];
  readonly images?: readonly { readonly name: string }[];
  readonly components?: readonly string[];
  /** Called where real Flux would render something else. */
  readonly warn?: (warning: NotSimulated) => void;
}

/** What the Flux add-on asks of the world outside the simulation. Each may throw a {@link FluxError}. */
export interface GitServer {
  fetch(url: string, ref: GitReference): Promise<FetchedCommit & { readonly push: Cause }>;
  measure(checkout: Checkout): Promise<{ readonly digest: string; readonly size: number }>;
  render(checkout: Checkout, options: BuildOptions): Promise<KubeObject[]>;
}

/** A failure, with the reason that Flux puts into a condition. */
export class FluxError extends Error {
  readonly reason: string;
  readonly limit: NotSimulated | undefined;

  constructor(reason: string, message: string, limit?: NotSimulated) {
    super(message);
    this.reason = reason;
    this.limit = limit;
  }

  static notSimulated(limit: NotSimulated, reason = 'NotSimulated'): FluxError {
    return new FluxError(reason, notSimulatedMessage(limit), limit);
  }
}

/** The folder with the bundled kubectl. The relative path holds from this file and from the bundles. */
export const defaultTools = (): string =>
  path.resolve(process.env['ORRERY_TOOLS'] ?? path.join(import.meta.dirname, '../../.cache/tools'));
