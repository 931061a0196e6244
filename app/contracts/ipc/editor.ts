import type { WorkspaceFolder } from './terminals.ts';

/** The largest file that the editor opens, in bytes. */
export const EDITOR_FILE_LIMIT = 2 * 1024 * 1024;

/** `path` is relative to the workspace's folder, with `/`. It is absolute for a file outside that `lab edit` named. */
export interface FileRef extends WorkspaceFolder {
  readonly path: string;
}

export interface FileListing {
  readonly root: string;
  readonly paths: readonly string[];
  /** The folder holds more files than are listed. */
  readonly isTruncated: boolean;
}

export interface FileContent {
  /** With LF line ends and no byte order mark; saving restores both. */
  readonly text: string;
  /** A hash of the bytes on disk. Undefined: the file does not exist. */
  readonly version?: string;
}

export interface DiskContent extends FileContent {
  /** A line ends in a CR alone, which kubectl does not take for a line end. */
  readonly hasLoneCr?: true;
}

/** The open files of a workspace. A draft is unsaved text, with the version of the file that it is based on. */
export interface EditorSession {
  readonly files: readonly { readonly path: string; readonly draft?: FileContent }[];
  readonly active?: string;
  /** `kubectl edit` waited for the editor when this was stored. */
  readonly isEditWaiting?: boolean;
  /** The learner's own folder that was open. */
  readonly folder?: string;
}

/** From `lab edit` or `kubectl edit`. With `wait`, the command goes on only when the learner has finished. */
export interface EditRequest {
  readonly id: number;
  readonly file: string;
  readonly wait: boolean;
}

/** `vim` and `system` tell the command to start that editor in the terminal instead. */
export const EDIT_OUTCOMES = ['done', 'failed', 'vim', 'system'] as const;
export type EditOutcome = (typeof EDIT_OUTCOMES)[number];

/** Served by the terminals' process, so that files can be saved while the cluster is down. */
export interface EditorRequests {
  'terminal:files:list': [WorkspaceFolder, FileListing];
  'terminal:files:read': [FileRef, DiskContent];
  /** Refused with `file-changed` unless `version` is still the one on disk. */
  'terminal:files:write': [FileRef & FileContent & { readonly toLf?: boolean }, DiskContent];
  /** Never replaces another file. */
  'terminal:files:rename': [FileRef & { readonly to: string }, void];
  'terminal:files:delete': [FileRef, void];
  /** Brings back the file that was deleted last. */
  'terminal:files:restore': [FileRef, void];
  'terminal:editor:session': [{ readonly workspace: string }, EditorSession | undefined];
  'terminal:editor:saveSession': [{ readonly workspace: string; readonly session: EditorSession }, void];
  'terminal:editor:requests': [void, readonly EditRequest[]];
  'terminal:editor:answer': [{ readonly id: number; readonly outcome: EditOutcome; readonly message?: string }, void];
}

export interface EditorPushes {
  /** All requests that wait for an answer. */
  'terminal:editor:requests': readonly EditRequest[];
}
