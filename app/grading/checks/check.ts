import type { Cluster } from '../../cluster/cluster.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import type { Check, CheckKind, CheckSpecs } from '../../contracts/lab/index.ts';
import type { Rehearsals } from '../../explain/rehearsal/rehearsals.ts';
import type { SentRequest } from '../../explain/traffic/sent-requests.ts';
import type { Sighting } from '../sightings/sighting.ts';
import type { KeptLists } from './kept-lists.ts';

/** A check that passed in an earlier step, with the titles of that step and, if it is another one, of its chapter. */
export interface Gain {
  readonly step: string;
  readonly chapter: string | undefined;
  readonly check: Check;
}

/** What a check sees. */
export interface CheckContext {
  readonly cluster: Cluster;
  readonly signal: AbortSignal;
  /** The learner's folder. */
  readonly files?: string | undefined;
  /** The editor's unsaved texts, by their paths in that folder, and whether `kubectl edit` waits for it. */
  readonly drafts?:
    (() => { readonly texts: ReadonlyMap<string, string>; readonly isEditWaiting?: boolean }) | undefined;
  /** The node whose home directory takes the place of that folder. */
  readonly host?: string | undefined;
  /** The folder with the bundled kubectl. By default, that of a checkout. */
  readonly tools?: string | undefined;
  /** The learner's own, once the cluster is connected to `lab`. */
  readonly rehearsals?: Pick<Rehearsals, 'latestResult'> | undefined;
  /** The learner's own, as they were when this round began. */
  readonly requests?: readonly SentRequest[] | undefined;
  /** What an entry of `keeps` stands for. Nothing, unless the learner did that step. */
  readonly gainOf?: (reference: string) => Gain | undefined;
  /** Whether the chapter has a component or node off, or may have. Any other that is off was left so by the learner. */
  readonly isOffByPlan?: ((part: string) => boolean) | undefined;
  /** A constraint holds from the start, also for something that the learner has yet to create. */
  readonly isConstraint?: boolean;
  /** Trace events after this one belong to the attempt. */
  readonly traceFrom: number;
  /** What the learner answered in this step. */
  readonly given: string | readonly string[] | undefined;
  /** Real milliseconds since the epoch. */
  readonly now: number;
  /** The values of the step's `capture`. */
  readonly captured?: Readonly<Record<string, unknown>> | undefined;
  /** Shared by the checks of one round, so that each kind is listed once. */
  readonly lists?: Map<string, Promise<readonly KubeObject[]>>;
  /** Only in rounds that nobody asked for. */
  readonly keptLists?: KeptLists | undefined;
  /** Every check that fails says what it expected and found, even if that gives the solution away. For tasks. */
  readonly wantsFindings?: boolean;
  /** Kept between runs of the same check in one attempt. */
  readonly memory: Map<string, unknown>;
  /** A check that takes seconds tells the learner what it is doing. */
  readonly reportProgress?: (text: string) => void;
}

export interface CheckResult {
  /** It is true now, and only has to stay so. */
  readonly isUnderway?: boolean;
  /** While it is true and has to stay so: from when and until when, on the cluster's clock. */
  readonly lasting?: { readonly since: number; readonly dueAt: number };
  /** There is no verdict yet, and one will come without the learner's help. `observed` says what it waits for. */
  readonly isWaiting?: boolean;
  readonly passed: boolean;
  /** What must be, as a reader understands it. */
  readonly expected: string;
  /** What was found. */
  readonly observed: string;
  /** What it read, for the learner, when it fails. Default: `observed`, as a detail. */
  readonly seen?: Sighting;
  /** Markdown. After a failure, the tip of a check that this one repeats. After a pass, a remark on what it read. */
  readonly advice?: string | undefined;
  /** Markdown. The neutral reply to a typed answer that was not understood. It does not pass, and is not wrong. */
  readonly unclear?: string;
  /** The value that a wrong typed answer states. */
  readonly read?: string;
  /** Its file is missing or empty, so advice about the content would be a guess. */
  readonly hasNothingToJudge?: boolean;
  /** What it would test with is gone, as `observed` says. The author's message is about something else. */
  readonly lacksWitness?: boolean;
  /** Why the check could not be evaluated. For authors: learners never see it. */
  readonly error?: string;
  /** The error is that the API server does not answer, so nothing is known about the objects. */
  readonly isUnreachable?: boolean;
}

/** One kind of check: a file in this folder and a line in `index.ts`. Declarative: nothing untrusted runs. */
export interface CheckType<K extends CheckKind> {
  readonly kind: K;
  run(spec: CheckSpecs[K], context: CheckContext): Promise<CheckResult>;
}
