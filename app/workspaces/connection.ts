import { mkdirSync } from 'node:fs';
import type { Server } from 'node:net';
import type { Clock } from '../base/clock/index.ts';
import { accessTo } from '../cluster/access.ts';
import { ClusterMap } from '../cluster/map/cluster-map.ts';
import type { Handlers, HostFolders, Push } from '../contracts/ipc/host.ts';
import { Explanations } from '../explain/explanations.ts';
import { listenForLab } from '../lab-server/lab-command.ts';
import { ProgramSlot } from '../lab-server/programs/program-slot.ts';
import { createFeatures, type Feature, type FeatureContext, type FeatureFactory } from './features/feature.ts';
import { stepFeature } from './features/step-feature.ts';
import type { Gate } from './gate.ts';
import type { Activity, ShownCluster } from './workspace-kind.ts';

export interface ConnectionOptions {
  readonly shown: ShownCluster;
  readonly workspace: FeatureContext['workspace'];
  readonly activity: Activity;
  readonly gate: Gate;
  readonly features: readonly FeatureFactory[];
  readonly folders: HostFolders;
  readonly clock: Clock;
  readonly push: Push;
}

/** Connects a running cluster to the window and to `lab`. It owns the map, the explanations and the features. */
export class Connection {
  readonly map: ClusterMap;
  readonly #options: ConnectionOptions;
  readonly #programs: ProgramSlot;
  #explanations: Explanations | undefined;
  #features: Required<Feature> | undefined;
  #labServer: Server | undefined;

  constructor(options: ConnectionOptions) {
    const { shown, folders, clock } = options;
    this.#options = options;
    this.#programs = options.activity.programs ?? new ProgramSlot(shown.cluster);
    this.map = new ClusterMap(shown.cluster, clock, accessTo(folders.data, process.platform, shown.id).name);
  }

  /** Undefined until it has started. */
  get handlers(): Handlers | undefined {
    return this.#features?.handlers;
  }

  async start(): Promise<void> {
    const { shown, workspace, activity, gate, features, folders, clock, push } = this.#options;
    const { cluster, id: clusterId } = shown;
    const { map } = this;
    mkdirSync(workspace.dataFolder, { recursive: true, mode: 0o700 });
    // The features list every kind. Started together with the map, they would delay its first snapshot.
    await map.start();
    const watchCluster: FeatureFactory = () => map.onDidChange(({ isCalm }) => isCalm || activity.onClusterChange?.());
    const ownCommands: FeatureFactory = () => ({ commands: activity.commands ?? {} });
    const step = stepFeature((id) => activity.openStep?.(id));
    this.#explanations = new Explanations(cluster);
    const lab = { cluster, explanations: this.#explanations, gate };
    const context = { ...lab, clusterId, map, workspace, folders, clock, push: gate.filter(push) };
    this.#features = createFeatures([...features, watchCluster, step, ownCommands], context);
    const { socket } = accessTo(folders.data, process.platform, clusterId);
    this.#labServer = await listenForLab(socket, {
      ...lab,
      gate: gate.inTerminal,
      appCommands: this.#features.commands,
      programs: this.#programs,
    });
    activity.onConnect?.(this.#explanations);
  }

  async dispose(): Promise<void> {
    this.#labServer?.close();
    this.map.dispose();
    try {
      await this.#programs.close();
      if (this.#features) await this.#options.activity.beforeLeave?.();
    } finally {
      try {
        await this.#features?.dispose();
      } finally {
        this.#explanations?.dispose();
      }
    }
  }
}
