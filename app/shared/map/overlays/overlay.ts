import type { LayerName } from '../../../contracts/lab/view.ts';
import type { MapState } from '../input.ts';
import type { Sheet } from '../sheet.ts';

export interface Remark {
  readonly text: string;
  /**
   * How it competes with the result of the latest command. `urgent`: visitors who fail. `request`: the learner's own.
   * `running`: visitors who are answered. `fault` and `state` describe the picture. `hint`: how to use the overlay.
   */
  readonly weight: 'urgent' | 'request' | 'running' | 'fault' | 'state' | 'hint';
  readonly verdict?: Verdict;
}

/** Whether a sentence is good or bad news. A screen reader says every change between `success` and `failure`. */
export type Verdict = 'success' | 'failure' | 'pending';

/** Adds marks to the map, in places that the layout keeps free. */
export interface Overlay {
  readonly id: LayerName;
  readonly label: string;
  /** Adds items, cards and captions. */
  readonly draw: (sheet: Sheet) => void;
  /** Adds lines, once every item stands and they can go around it. */
  readonly connect?: (sheet: Sheet) => void;
  /** For the bar under the map. */
  readonly sentence?: (state: MapState) => string | undefined;
  /** Of that sentence. Default: `state`. */
  readonly weight?: (state: MapState) => Remark['weight'];
  /** Of that sentence, if it tells how something went. */
  readonly verdict?: (state: MapState) => Verdict | undefined;
}
