import * as z from 'zod';
import { OUTPUT_LIMIT } from './command-output.ts';

const shellDialect = z.enum(['bash', 'zsh', 'fish', 'powershell', 'cmd']);
export type ShellDialect = z.infer<typeof shellDialect>;

export const finishedCommand = z.strictObject({
  commandLine: z.string().max(OUTPUT_LIMIT),
  output: z.string().max(OUTPUT_LIMIT),
  /** Unknown for `lab error --command`. */
  exitCode: z.number().int().optional(),
  /** In real time. Unknown for `lab error --command`, and on a node. */
  startedAt: z.number().optional(),
  endedAt: z.number().optional(),
  /** It has been running for a while, and has not ended. */
  isRunning: z.boolean().optional(),
  /** Without it, the shell is told from its messages. */
  shell: shellDialect.optional(),
  /** The node in whose shell it ran. */
  node: z.string().max(253).optional(),
  cwd: z.string().max(4_096).optional(),
  /** The value of KUBECONFIG, if it may be another than the cluster's own. */
  kubeconfig: z.string().max(4_096).optional(),
  /** The names that the learner can read in the checks of the open steps. */
  stepNames: z.array(z.string().max(253)).optional(),
  /** An open step holds explanations back, so the advice must not diagnose the cluster. */
  isCauseAsked: z.boolean().optional(),
});
export type FinishedCommand = Readonly<z.infer<typeof finishedCommand>>;

/** What running a fix would do to the cluster or to files. */
export type FixEffect = 'read' | 'change' | 'delete';

/** What is said about a command that failed. */
export interface CommandHelp {
  readonly explanation: string;
  /** A command to try next. It is typed for the learner, never run. */
  readonly fix?: string | undefined;
  /** A fault in the cluster that explains the failure. Finding it may be the step, so it is shown on request. */
  readonly cause?: string | undefined;
  /** The ids of the rules, edits and problems that led to this advice. */
  readonly reasons?: readonly string[] | undefined;
  readonly effect?: FixEffect | undefined;
  /** The line to correct. The path is absolute. */
  readonly location?: { readonly file: string; readonly line: number } | undefined;
  /** The id of the reference's entry about this error. */
  readonly topic?: string | undefined;
  /** It is only about how to read the output, so no step holds it back. */
  readonly solvesNothing?: boolean | undefined;
  /** A step may ask for this failure, to show it. */
  readonly mayBeIntended?: boolean | undefined;
  /** Its failure can end without another command, which `help:has-ended` tells. */
  readonly mayEnd?: boolean | undefined;
}

export interface CommandHelpRequests {
  'help:explain': [FinishedCommand, CommandHelp | undefined];
  /** Whether the failure behind the latest advice has ended. */
  'help:has-ended': [void, boolean];
}
