import type { StoppedComponent } from '../explain/frame.ts';

/** A moment of the simulated cluster: virtual milliseconds since the epoch, and etcd's revision. */
export interface MomentView {
  readonly at: number;
  readonly revision: number;
}

/** What going back to a moment would do to one object: it would be there again, be gone, or be what it was. */
export interface Difference {
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  readonly change: 'comes back' | 'goes' | 'as it was';
}

/** What going back to a moment would do to a cut, or to a machine's power. */
export interface FaultDifference extends Pick<Difference, 'change'> {
  readonly summary: string;
}

/** A moment, and what going back to it would change. */
export interface LookView extends MomentView {
  readonly differences: readonly Difference[];
  readonly faults: readonly FaultDifference[];
}

/** The past, for the line of time. */
export interface PastView {
  readonly first: MomentView;
  readonly last: MomentView;
  /** What was done at a terminal: `POST deployments web`, or a fault such as `powered off worker-1`. */
  readonly marks: readonly (MomentView & { readonly what: string; readonly isFault?: boolean })[];
  /** Where the learner has gone back to, as long as they have changed nothing. `last` is then where they began. */
  readonly arrival?: MomentView;
  /** Where undoing the last rewind leads, if there was one. */
  readonly undo?: MomentView & { readonly id: string };
}

/** A revision to draw. */
export interface DrawnRevision {
  readonly revision: number;
  /** It is from the {@link PastView}, which after a rewind also has moments that do not lead to the present. */
  readonly isListed?: boolean | undefined;
}

/** The moment just before a command. */
export interface CommandMoment {
  readonly command: string;
  readonly revision: number;
  readonly stopped: readonly StoppedComponent[];
}
