import type { Capabilities, Cluster } from '../cluster/cluster.ts';
import type { AssistanceGate, Classifier } from '../contracts/ipc/assistance.ts';
import type { Explanations } from '../explain/explanations.ts';

/** The headings of `lab --help`, in their order. */
export const SECTIONS = {
  understand: 'Understand what happens',
  control: 'Break and fix the cluster',
  images: 'Use your own images',
  time: 'Control time',
  app: 'In the app',
} as const;

export interface LabContext {
  readonly cluster: Cluster;
  readonly explanations: Explanations;
  readonly gate: AssistanceGate;
  /** Tells the learner something beside the answer. It goes to stderr, so that JSON and pages stay whole. */
  readonly notify?: (notice: string) => void;
  /** The `lab` program that waits for the answer. Its signal aborts when it has gone, as after Ctrl+C. */
  readonly caller?: { readonly signal: AbortSignal; showProgress(text: string): void };
}

/** A subcommand of `lab`. To add one, list it in `commands.ts`. */
export interface LabCommand {
  readonly section: keyof typeof SECTIONS;
  /** Its lines in `lab --help`. Tab completion is derived from them: two spaces end a synopsis, and options are indented. */
  readonly usage: readonly string[];
  /** Takes the place of `usage` where the cluster is not simulated. */
  readonly usageOnRealCluster?: readonly string[];
  /** `lab --help` offers the command only on a cluster that has this. */
  readonly needs?: keyof Capabilities;
  readonly assistance: Classifier<readonly string[]>;
  /** Returns what to print, or throws. */
  run(args: readonly string[], context: LabContext): Promise<string> | string;
}
