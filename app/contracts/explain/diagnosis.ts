import type { ObjectRef } from './object-ref.ts';

/** One link in the chain from a symptom to its root cause. */
export interface DiagnosisCause {
  readonly summary: string;
  readonly object?: ObjectRef;
  /** A component's id, such as `kube-scheduler` or `kubelet/worker-1`. */
  readonly component?: string;
  /** What the cluster reports: events, conditions, log lines, field values. */
  readonly evidence?: readonly string[];
}

/** What is worth knowing about an object that does not count as unhealthy. */
export interface DiagnosisNote {
  /** `warning`: something fails, or is probably a mistake. `limit`: what the check could not see. `info`: a plain fact. */
  readonly level: 'warning' | 'limit' | 'info';
  readonly summary: string;
  /** Of a warning: a few words for a card, such as `request failed`. */
  readonly caption?: string | undefined;
  readonly object?: ObjectRef | undefined;
  readonly evidence?: readonly string[] | undefined;
  /** The commands that show the same evidence. */
  readonly commands?: readonly string[] | undefined;
}

/** How an object is shown: green, amber, grey or red. */
export type DiagnosisTone = 'good' | 'warning' | 'waiting' | 'bad';

/** The tone of an object whose own status does not show it, with its warnings or its symptom. */
export interface Flag {
  readonly object: ObjectRef;
  /** `past`: it failed, and a later run has succeeded. */
  readonly tone: Exclude<DiagnosisTone, 'good'> | 'past';
  /** `request failed` */
  readonly brief: string;
  readonly summary: string;
  /** The title bar counts the object as a problem. */
  readonly isCounted?: boolean;
  /** The root cause. Only a counted object is given one. */
  readonly cause?: string;
}

/** What all views show of a cluster's health, from one investigation. */
export interface Tones {
  readonly flags: readonly Flag[];
  /** What the title bar counts. A workload stands for its Pods, and for the Services and routes in front of them. */
  readonly problems: readonly Problem[];
  readonly marks: readonly FaultMark[];
}

/** The answer to "Why?". */
export interface Diagnosis {
  readonly healthy: boolean;
  /** `waiting`: work is in progress and nothing blocks it. `unknown`: there is a symptom, and no cause was found. */
  readonly verdict: 'healthy' | 'broken' | 'waiting' | 'unknown';
  /** The first thing to say: the symptom, how many warnings there are, or the object's state. */
  readonly headline: string;
  /** The whole answer as one text, with the words of the notes. */
  readonly summary: string;
  /** Only a healthy object has any. The warnings come first. */
  readonly notes: readonly DiagnosisNote[];
  /** From the symptom to the root cause, which comes last. */
  readonly causes: readonly DiagnosisCause[];
  /** The commands that show the same evidence. */
  readonly commands: readonly string[];
  /** The learner's command that wrote what the root cause is about. Absent if that is in doubt. */
  readonly changedBy?: string;
  /** The API server is unreachable: this is derived from the last known state. */
  readonly isStale?: boolean;
}

/** An unhealthy object with its symptom. In a list, those with the same cause stand together. */
export interface Problem {
  readonly object: ObjectRef;
  readonly summary: string;
  /** The root cause, if one is known. */
  readonly cause?: DiagnosisCause;
  /** Something has changed since it failed, and the next try will decide. */
  readonly isWaiting?: boolean | undefined;
}

/** `hint`: asking counts as a hint, as in a drill. `off`: as in an exam. */
export type WhyMode = 'on' | 'hint' | 'off';

/** Words for a fault that an object's own status does not show. They name a cause, and change no colour. */
export interface FaultMark {
  readonly object: ObjectRef;
  /** For its place on the map, the longest first. */
  readonly wordings: readonly string[];
  readonly summary: string;
  /** Its cause has changed, and it waits for the next try. It is told under the map, and not drawn. */
  readonly isPast?: boolean;
}
