import type { Clock } from '../../base/clock/index.ts';
import type { ClusterMap } from '../../cluster/map/cluster-map.ts';
import type { Handlers, HostFolders, Push } from '../../contracts/ipc/host.ts';
import type { ClusterId } from '../../contracts/ipc/index.ts';
import type { LabContext } from '../../lab-server/command.ts';
import type { AppCommands } from '../../lab-server/lab-command.ts';

/** The cluster that the window shows, which has started, with its explanations and the workspace's gate. */
export interface FeatureContext extends LabContext {
  readonly clusterId: ClusterId;
  readonly map: ClusterMap;
  readonly workspace: {
    readonly id: string;
    /** Private to the workspace; a reset empties it. */
    readonly dataFolder: string;
    /** The learner's files, where terminals start. */
    readonly filesFolder: string;
  };
  readonly folders: HostFolders;
  /** Real time. */
  readonly clock: Clock;
  readonly push: Push;
}

export interface Feature {
  /** The gate has already applied each request's class. */
  readonly handlers?: Handlers;
  readonly commands?: AppCommands;
  dispose?(): void | Promise<void>;
}

/** Called again, after `dispose`, whenever the workspace or the shown cluster changes, and after a reset. */
export type FeatureFactory<Context = FeatureContext> = (context: Context) => Feature;

/** It needs no workspace, so the proofs can create it too. */
export type MapFeatureFactory = FeatureFactory<LabContext & Pick<FeatureContext, 'clock' | 'push'>>;

/** Creates all features and presents them as one. */
export function createFeatures<Context>(
  factories: readonly FeatureFactory<Context>[],
  context: Context,
): Required<Feature> {
  const features = factories.map((create) => create(context));
  return {
    handlers: Object.fromEntries(features.flatMap(({ handlers }) => Object.entries(handlers ?? {}))),
    commands: Object.fromEntries(features.flatMap(({ commands }) => Object.entries(commands ?? {}))),
    async dispose() {
      for (const feature of features.toReversed()) await feature.dispose?.();
    },
  };
}
