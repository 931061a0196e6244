import type { NodeInside } from '../../app/contracts/explain/inside-node.ts';
import type { HeldBack, PointKind, StepReplay } from '../../app/contracts/lab/view.ts';

/** What the lesson asks of the views. */
export class StepPictureState {
  /** What the step that the reader is at is about, written like the stage's `focus`. The views frame it. */
  subject = $state.raw<readonly string[]>([]);
  /** What the views keep to themselves while a step or prediction is open. */
  heldBack = $state.raw<HeldBack>([]);
  /** The map marks no fault with its cause, even before the reader has arrived at the step. */
  asksForCause = $state(false);
  /** The set-up of the step's nodes as it was when the step began. */
  nodesAtStart = $state.raw<readonly NodeInside[]>([]);
  /** Set where a look at the folded map counts as a hint. */
  countHint: (() => void) | undefined;
  /** How the step that the reader is at wants its commands told. */
  replay = $state<StepReplay>();
  /** Counts the set-ups of steps. After one, an earlier command's result may no longer hold. */
  setUps = $state(0);
  /** Counts the steps that the reader has arrived at. */
  arrivals = $state(0);
  /** Counts the results that the lesson has told. They are about the present, so a slowed replay must catch up. */
  results = $state(0);
  /** The question or prediction that the next selection in the diagram answers. */
  pointing = $state.raw<{ readonly id: string; readonly kind: PointKind }>();
}
