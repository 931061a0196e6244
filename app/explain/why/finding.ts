import type { ObjectRef } from '../../contracts/explain/object-ref.ts';
import { kubectl } from '../../shared/kubectl.ts';
import type { Container, KubeObject, Pod, Stored } from '../../contracts/k8s/index.ts';
import { refOf } from '../objects/object-source.ts';
import type { Investigation } from './investigation.ts';

/** Something that was recorded, on the cluster's clock. */
export interface Moment {
  readonly at: number;
  readonly text: string;
}

export interface Remedy {
  readonly topic: 'readiness' | 'liveness' | 'shutdown' | 'strategy' | 'spreading' | 'budget' | 'state' | 'capacity';
  /** What removes this failure. `app/hosts/cause-tests` follows it. */
  readonly advice?: string | undefined;
}

/** One thing that is wrong, and what it follows from. A finding without `because` and `state` is a root cause. */
export interface Finding {
  readonly summary: string;
  readonly object?: ObjectRef;
  readonly component?: string;
  readonly evidence?: readonly (string | undefined)[];
  readonly commands?: readonly string[];
  readonly because?: Finding;
  /** On the last finding of a chain, when it is not a fault: work is in progress, or the cause was not found. */
  readonly state?: 'waiting' | 'unknown';
  /** A specification only suggests it. It raises no alarm, but may be the cause of a failure that was seen. */
  readonly isNote?: boolean | undefined;
  /** A note on what healthy clusters often have. It is told as a plain fact, and not as a warning. */
  readonly isUsual?: boolean;
  /** A failure whose evidence is out of date. It waits for the next try. */
  readonly isPast?: boolean;
  /** Its summary ends with a program's last words, which stand beside any cause of its failure. */
  readonly quotesLog?: boolean;
  /** A limit of the simulator, for which no command of the learner is to blame. */
  readonly isLimit?: boolean;
  /** It is about what happened to the object, which the command that wrote the object may not have caused. */
  readonly isOnlyObserved?: boolean;
  /** It affects only connections that pass through this node's rules. */
  readonly onlyFrom?: string;
  /** It affects only this one of a Service's ports. */
  readonly onlyPort?: number | undefined;
  /** It is the cause of no failed connection yet. */
  readonly stillServes?: boolean;
  /** What a card says of it, in lower case and at most 24 characters: `claim not mounted`. A chain's first one counts. */
  readonly caption?: string | undefined;
  /** A few words for the map, the longest wording first. */
  readonly mark?: readonly string[];
  readonly remedy?: Remedy;
  /** The recorded times behind it. Read later, they also show how it ended. */
  readonly moments?: () => readonly Moment[];
}

export interface Analyzer<T = KubeObject> {
  /** Absent: every kind. */
  readonly kinds?: readonly string[];
  /** Undefined: nothing is wrong in this analyzer's area. */
  analyze(object: Stored<T>, context: Investigation): Finding | undefined;
  /** What only a specification suggests, where an object can have several such mistakes at once. */
  notes?(object: Stored<T>, context: Investigation): (Finding | undefined)[];
}

/** Follows one line of a container's log to a cause that the cluster's current state confirms. */
export type LogRule = (
  pod: Stored<Pod>,
  container: Container,
  line: string,
  context: Investigation,
) => Finding | undefined;

/** A finding about an object. Unless `details` has other commands, `kubectl describe` shows its evidence. */
export function about(object: KubeObject, summary: string, details: Partial<Finding> = {}): Finding {
  const ref = refOf(object);
  return { summary, object: ref, commands: [kubectl('describe', ref)], ...details };
}

/** `summary` as the consequence of `because`; nothing if there is no such cause. What follows from a note is a note. */
export function resultOf(because: Finding | undefined, object: KubeObject, summary: string): Finding | undefined {
  return because && about(object, summary, { because, isNote: because.isNote });
}

/** Marks a finding as a note, unless the cluster has reported a failure that confirms it. */
export const asNote = (finding: Finding | undefined, isReported = false): Finding | undefined =>
  finding && { ...finding, isNote: !isReported };

/** Like `??`, except that a note hides no failure. */
export const failureFirst = (...findings: (Finding | undefined)[]): Finding | undefined =>
  findings.find((finding) => finding && !finding.isNote) ?? findings.find(Boolean);

export function chainOf(finding: Finding | undefined): Finding[] {
  return finding ? [finding, ...chainOf(finding.because)] : [];
}

export function rootOf(finding: Finding): Finding {
  return finding.because ? rootOf(finding.because) : finding;
}

export const captioned = (caption: string, finding: Finding | undefined): Finding | undefined =>
  finding && { ...finding, caption };

export const captionOf = (finding: Finding): string | undefined =>
  chainOf(finding).find(({ caption }) => caption)?.caption;

/** A symptom, the last words of the programs that failed, and the root cause. */
export function gistOf(finding: Finding): Finding[] {
  return chainOf(finding).filter((one) => one === finding || one.quotesLog || !one.because);
}

/** A failure has been followed by a change, and no try has decided yet. */
export const awaitsNextTry = (finding: Finding): boolean =>
  rootOf(finding).state === 'waiting' && chainOf(finding).some(({ isPast }) => isPast);

/** A component or a node is part of the chain. */
export const involvesMachine = (finding: Finding): boolean =>
  chainOf(finding).some(({ component, object }) => component !== undefined || object?.kind === 'Node');

/** Drops a finding that only says that work is in progress. */
export function faultOnly(finding: Finding | undefined): Finding | undefined {
  return finding && rootOf(finding).state !== 'waiting' ? finding : undefined;
}

/** The first failure with a known cause; failing that, the first failure, and then the first note. */
export function firstFinding<T>(
  items: Iterable<T> | undefined,
  examine: (item: T) => Finding | undefined,
): Finding | undefined {
  let fallback: Finding | undefined;
  for (const item of items ?? []) {
    const finding = examine(item);
    if (finding && !finding.isNote && !rootOf(finding).state) return finding;
    fallback = failureFirst(fallback, finding);
  }
  return fallback;
}
