import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Clock } from '../base/clock/index.ts';
import { plainReason } from '../base/errors/index.ts';
import { writeWhole } from '../base/files/index.ts';
import { failedRuns } from '../base/lifecycle/failed-runs.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import { stderrLog } from '../base/log/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { restoreKubeconfig, saveKubeconfig } from './kubeconfig.ts';
import type { WorkspaceStore } from './store.ts';
import type { OwnCluster, SimulatedShape, WorkspaceDefinition } from './workspace-kind.ts';

/** What workspaces need from the simulator. */
export interface Simulator {
  /** The cluster saved in the folder, or a new one of this shape. It is not started yet. */
  create(folder: string, shape: SimulatedShape, holdContainers: boolean, historyScope?: string): Cluster;
  /** Starts the saved cluster in memory and pauses it, for the next `create`. The folder stays as it is. */
  prepare(folder: string, shape: SimulatedShape): Promise<void>;
  /** It was prepared, and has had its `WAKE_UP_MS` then. */
  isAwake(cluster: Cluster): boolean;
  undoLastChange(folder: string): Promise<void>;
}

interface SavedClusterOptions {
  readonly definition: WorkspaceDefinition;
  readonly store: WorkspaceStore;
  readonly simulator: Simulator;
  readonly clock: Clock;
  readonly holdContainers: boolean;
  readonly launch: string;
}

/** After running for this long, a cluster's earlier failures no longer count. */
const STABLE_MS = 5 * 60_000;
/** Within this time components have listed their objects again, and kube-proxy has written its rules. */
export const WAKE_UP_MS = 500;

/** Accounts for a run that did not stop. Call it while the cluster is not running. @returns the failures in a row */
export function countFailures(store: WorkspaceStore, id: string, launch: string): number {
  const { uncleanRuns, runningIn } = store.read(id);
  const failures = failedRuns(uncleanRuns, runningIn, launch);
  if (runningIn !== undefined) store.update(id, { uncleanRuns: failures, runningIn: undefined });
  return failures;
}

/**
 * One run of a workspace's simulated cluster. A process that crashes or hangs cannot report it, so every run is
 * recorded as unclean until it stops.
 */
export class SavedCluster implements OwnCluster {
  readonly cluster: Cluster;
  readonly containersHeld: boolean;
  readonly #id: string;
  readonly #store: WorkspaceStore;
  readonly #savedKubeconfig: string;
  readonly #stableTimer: Disposable;
  readonly #isAwake: boolean;
  #hasStarted = false;
  /** As the cluster wrote it, before the learner's contexts were added. */
  #plainKubeconfig: Uint8Array = new Uint8Array();

  constructor({ definition, store, simulator, clock, holdContainers, launch }: SavedClusterOptions) {
    const { id, shape, historyScope } = definition;
    const folder = store.folders(id).cluster;
    const { uncleanRuns } = store.read(id);
    store.update(id, { uncleanRuns: uncleanRuns + 1, runningIn: launch });
    try {
      this.cluster = simulator.create(folder, shape, holdContainers, historyScope);
    } catch (error) {
      store.update(id, { uncleanRuns, runningIn: undefined });
      throw error;
    }
    this.containersHeld = holdContainers;
    this.#isAwake = simulator.isAwake(this.cluster);
    this.#id = id;
    this.#store = store;
    this.#savedKubeconfig = path.join(folder, 'kubeconfig');
    this.#stableTimer = clock.schedule(STABLE_MS, () => this.#markStable());
  }

  async start(): Promise<void> {
    await this.cluster.start({ report() {} }, new AbortController().signal);
    if (!this.#isAwake) await this.cluster.capability('time')?.advance(WAKE_UP_MS);
    this.#plainKubeconfig = readFileSync(this.cluster.kubeconfigPath);
    restoreKubeconfig(this.#savedKubeconfig, this.cluster.kubeconfigPath, this.#store.dataFolder);
    this.#hasStarted = true;
  }

  restoreClock(): void {
    const saved = this.#store.read(this.#id).clock;
    const time = this.cluster.capability('time');
    if (saved) time?.setSpeed(saved.speed);
    if (saved?.paused) time?.pause();
  }

  async stop(): Promise<void> {
    this.#stableTimer.dispose();
    const isUp = this.#hasStarted && ['running', 'degraded'].includes(this.cluster.status.state);
    const time = isUp ? this.cluster.capability('time')?.state : undefined;
    await this.cluster[Symbol.asyncDispose]();
    if (this.#hasStarted) {
      saveKubeconfig(this.cluster.kubeconfigPath, this.#savedKubeconfig);
      // The next workspace's shell starts before its cluster, and must not find a context that was chosen here.
      writeWhole(this.cluster.kubeconfigPath, this.#plainKubeconfig);
    }
    this.#store.update(this.#id, {
      uncleanRuns: 0,
      runningIn: undefined,
      clock: time && { paused: time.paused, speed: time.speed },
    });
  }

  #markStable(): void {
    try {
      this.#store.update(this.#id, { uncleanRuns: 1 });
    } catch (error) {
      stderrLog.warn(`The workspace record could not be saved: ${plainReason(error)}.`);
    }
  }
}
