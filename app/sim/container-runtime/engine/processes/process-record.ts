// The processes of one container as plain data.
import type { Environment } from '../../../linux/processes/environment.ts';
import type { ContainerWorld, Input, Output, Signal } from '../../../linux/processes/process.ts';
import type { ShellRecord } from '../../../userland/shell/saved/shell-record.ts';
import type { StreamRecord } from '../../../userland/shell/saved/stream-record.ts';
import type { Kept } from '../../../userland/shell/saved/tables.ts';

/** What a container gives its command. Records hold only what differs from it. */
export interface FirstProcess {
  readonly argv: readonly string[];
  readonly env: Readonly<Environment>;
  readonly cwd: string;
  /** They have the numbers 0 to 2. */
  readonly streams: readonly [stdin: Input, stdout: Output, stderr: Output];
}

export interface ProcessesRecord {
  /** Those from number 3 on. */
  readonly streams?: readonly StreamRecord[] | undefined;
  /** Of the files of ConfigMaps and Secrets that the app has read. */
  readonly reads?: Readonly<Record<string, string>> | undefined;
  /** The container's first process comes first. */
  readonly processes: readonly (RunningRecord | EndedRecord)[];
  /** What stands on stdout and stderr after the last line end. */
  readonly unfinishedLines?: readonly Kept<string>[] | undefined;
}

/** Somebody has yet to learn how it ended. */
export interface EndedRecord {
  readonly exitCode: number;
  readonly endedBy?: Signal | undefined;
}

export interface RunningRecord {
  readonly parent?: number | undefined;
  /** An exec or a hook left it behind. */
  readonly isOfExec?: true | undefined;
  readonly isBackground?: true | undefined;
  readonly hasTerminal?: true | undefined;
  readonly tty?: true | undefined;
  readonly isStopped?: true | undefined;
  readonly hasPrinted?: true | undefined;
  readonly command?: Kept<readonly string[]> | undefined;
  readonly spawnedAs?: Kept<readonly string[]> | undefined;
  /** A name alone is unset. With `hasOwnEnv`, these are all. */
  readonly env?: readonly (readonly [name: string, value?: Kept<string>])[] | undefined;
  readonly hasOwnEnv?: true | undefined;
  readonly cwd?: string | undefined;
  readonly user?: ContainerWorld['user'] | undefined;
  readonly umask?: number | undefined;
  readonly streams?: readonly number[] | undefined;
  readonly ignoredSignals?: readonly Signal[] | undefined;
  readonly alarms?: readonly (readonly [Signal, deadline: number])[] | undefined;
  readonly deadline?: number | undefined;
  readonly state?: unknown;
  readonly shell?: ShellRecord | undefined;
}

export const DEFAULT_UMASK = 0o022;
