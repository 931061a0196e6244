import type { Timeline } from '../durability/timeline.ts';
import type { OwnImages } from '../images/own/own-images.ts';
import type { ProgramControls } from '../linux/processes/controls.ts';
import type { SimCluster } from './sim-cluster.ts';

/** A cluster that was started in memory and without a port, before a workspace asked for it. */
export interface StartedCluster {
  readonly timeline: Timeline;
  readonly ownImages: OwnImages;
  readonly controls: ProgramControls;
  /** Hands the cluster over with its clock running. */
  take(): Promise<SimCluster>;
  close(): Promise<void>;
}
