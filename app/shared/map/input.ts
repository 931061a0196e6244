import type { Beat } from '../../contracts/explain/beat.ts';
import type { FaultMark, Flag } from '../../contracts/explain/diagnosis.ts';
import type { StoredRecord } from '../../contracts/explain/records.ts';
import type { Scope } from '../../contracts/explain/scope.ts';
import type { StorageChain } from '../../contracts/explain/storage.ts';
import type { Timers } from '../../contracts/explain/timers.ts';
import type { TrafficView, Visit } from '../../contracts/explain/traffic.ts';
import type { ClusterSnapshot } from '../../contracts/ipc/map.ts';
import type { DetailName, HeldBack, LayerName, MapSide } from '../../contracts/lab/view.ts';
import type { ShownCall } from '../../contracts/trace/calls.ts';
import type { MeasureText, Size } from '../diagram/geometry.ts';
import type { Story, StoryFrame } from '../diagram/story.ts';
import type { Seats } from './layout/seats.ts';

/** What there is to draw at one moment. It is plain data, so the gallery can keep it in a file. */
export interface MapState {
  readonly cluster: ClusterSnapshot;
  readonly overlays: readonly LayerName[];
  readonly details?: readonly DetailName[] | undefined;
  readonly scope: Scope;
  /** The side that the chapter is about. */
  readonly enlarges?: MapSide | undefined;
  /** The chapter's learner switches the components on and off. */
  readonly switches?: boolean | undefined;
  /** The learner has not met selectors, system Pods or the control plane's own kubelet yet. */
  readonly isPlain?: boolean | undefined;
  readonly timers?: Timers | undefined;
  readonly marks?: readonly FaultMark[] | undefined;
  readonly flags?: readonly Flag[] | undefined;
  readonly traffic?: TrafficView | undefined;
  /** Drawn in place of the visitors. */
  readonly request?: Pick<Visit, 'path' | 'failure'> | undefined;
  readonly records?: readonly StoredRecord[] | undefined;
  readonly storage?: readonly StorageChain[] | undefined;
  /** The hop or the beat that `cluster` belongs to. */
  readonly story?: Story | undefined;
  readonly beat?: Pick<Beat, 'cause' | 'effects' | 'failed'> | undefined;
  /** The latest command's frames, as far as they have happened at this moment. */
  readonly happened?: readonly StoryFrame[] | undefined;
  /** The API server's call for the latest command. */
  readonly call?: ShownCall | undefined;
  /** What the step is about. */
  readonly subject?: readonly string[] | undefined;
  /** What a situation's outcome says under a Pod, by the Pod's name. */
  readonly podNotes?: Readonly<Record<string, string>> | undefined;
  /** What an open step holds back. `mapStateOf` has left it out already. */
  readonly heldBack?: HeldBack | undefined;
  /** What is selected or highlighted, written like `subject`. It is drawn whatever the scope and the room. */
  readonly pinned?: readonly string[] | undefined;
  /** The kinds of component that have been taught. Undefined: all. */
  readonly taught?: readonly string[] | undefined;
  /** `NAMESPACE/NAME` of the Pods that run a stand-in. */
  readonly standIns?: readonly string[] | undefined;
}

export interface SceneInput extends MapState {
  readonly size: Size;
  readonly measure: MeasureText;
  /** Remembers the Pods' places from one scene to the next. */
  readonly seats: Seats;
  /** The map grows beyond the view rather than drop Pods' names. */
  readonly nameAllPods?: boolean;
}

/** A chapter with switches comes before those too. */
export const isPlainMap = ({ isPlain, switches }: Pick<MapState, 'isPlain' | 'switches'>): boolean =>
  isPlain === true || switches === true;
