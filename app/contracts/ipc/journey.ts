import type { JourneyPanelView, JourneyStep } from '../explain/journey.ts';
import type { ObjectGraph } from '../explain/graph.ts';
import type { Scope } from '../explain/scope.ts';
import type { StorageRequests } from '../explain/storage.ts';
import type { RecordRequests } from '../explain/records.ts';
import type { ClusterSnapshot, MachineFaults } from './map.ts';
import type { CommandMoment, DrawnRevision } from './past.ts';
import type { CommandMark } from './terminals.ts';

/** The objects of the Architecture view at an earlier revision. */
export type PastCluster = Pick<ClusterSnapshot, 'nodes' | 'pods' | 'services' | 'wanted' | 'timers'>;

/** What was switched off or cut at an earlier revision. */
export interface PastSwitches {
  /** Only the simulator remembers which components were stopped. */
  readonly stoppedIds?: readonly string[] | undefined;
  readonly faults?: MachineFaults | undefined;
}

export interface JourneyRequests extends StorageRequests, RecordRequests {
  /** Without an id: the last command that tried to change something, else the last command. Undefined while `known` is current. */
  'journey:view': [{ readonly id?: number; readonly known?: string }, JourneyPanelView | undefined];
  'replay:cluster': [DrawnRevision, PastCluster & PastSwitches];
  'replay:graph': [Scope & DrawnRevision, ObjectGraph];
  /** Where going back in time can stop, oldest first. */
  'replay:moments': [void, readonly CommandMoment[]];
  /** Moves the paused clock to the journey's next hop. */
  'journey:step': [{ readonly id: number }, JourneyStep];
  /** A terminal's command line started or ended. Main forwards it from the pty host. */
  'journey:mark': [CommandMark, void];
}
