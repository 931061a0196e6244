import type { Beat } from '../../app/contracts/explain/beat.ts';
import type { RecordedScene } from '../../app/contracts/explain/rehearsal.ts';
import type { ReplayMoment } from '../../app/contracts/ipc/challenges.ts';
import type { ClusterSnapshot } from '../../app/contracts/ipc/index.ts';

/** The moment that the views draw in place of the present. */
export class PlaybackState {
  /** A replay is on the map. */
  isReplaying = $state(false);
  /** The map tells a command at reading pace, and has not reached its result. */
  isSlowed = $state(false);
  /** Set to open the replay there, or to close it; cleared when that is done. */
  wantedMoment = $state.raw<ReplayMoment | 'live'>();
  /** The learner is choosing a moment to go back to. */
  looksBack = $state(false);
  /** The beat that the picture shows, in a replay or while a command is acted out. */
  beat = $state.raw<Beat>();
  /** The cluster at that beat, at a hop or at a moment to go back to. Undefined: the picture is of the present. */
  pastCluster = $state.raw<ClusterSnapshot>();
  /** A frame of a rehearsal, which the map draws in place of the cluster. Undefined: the present. */
  scene = $state.raw<RecordedScene>();
}
