import type { Verdict } from '../../app/shared/map/overlays/overlay.ts';

/** The line under the map. */
export interface MapLine {
  readonly text: string;
  /**
   * `passing`: the map is acting a command out, too quickly to be read aloud. `paced`: it does so with time to read.
   * `replayed`: the learner has asked for this beat or hop. `outcome`: what the latest command did.
   * `hint`: how to use the map, when there is nothing to tell.
   * `state`: anything else, such as a countdown or the visitors' results.
   */
  readonly kind: 'passing' | 'paced' | 'replayed' | 'outcome' | 'hint' | 'state';
  /** Absent if its source does not know. */
  readonly verdict?: Verdict | undefined;
}

/** What features report to the announcer, which alone decides what a screen reader says about the work. */
export class VoiceState {
  /** Undefined while no line is shown. */
  line = $state.raw<MapLine>();
  /** How often the learner has chosen Check now. */
  checksAsked = $state(0);
}
