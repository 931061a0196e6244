import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Clock } from '../../base/clock/index.ts';
import type { Notice } from '../../contracts/ipc/index.ts';
import type { UnsavedCluster } from '../../providers/simulator.ts';
import { logDefect } from '../../shared/defect.ts';
import type { OwnCluster, SimulatedShape } from '../../workspaces/workspace-kind.ts';
import type { DrawnRep } from '../reps/draw-rep.ts';
import { TaskRun } from '../tasks/task-run.ts';
import type { Situation } from '../what-if/situation-file.ts';

export type Drawn = DrawnRep | Situation;

export interface PreparationOptions {
  readonly simulator: { createUnsaved(shape: SimulatedShape, kubeconfigPath: string): UnsavedCluster };
  readonly tools: string;
  readonly clock: Clock;
  readonly notify: (notice: Notice) => void;
}

/** A rep's cluster, in memory only. It is set up out of the terminal's reach, and its clock stands until it is shown. */
export class PreparedRep implements OwnCluster {
  readonly drawn: Drawn;
  readonly cluster: OwnCluster['cluster'];
  readonly containersHeld = false;
  /** As the cluster wrote it, whatever the learner does to their own. */
  readonly plainKubeconfig: string;
  /** Never rejects: `start` reports the failure. */
  readonly ready: Promise<void>;
  readonly #folder: string;
  readonly #unsaved: UnsavedCluster;
  readonly #setUp: Promise<void>;
  readonly #run: TaskRun;
  readonly #abort = new AbortController();
  #stopping: Promise<void> | undefined;

  /** @param folder its own, which it deletes */
  constructor(drawn: Drawn, folder: string, { simulator, ...options }: PreparationOptions) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    this.drawn = drawn;
    this.#folder = folder;
    this.plainKubeconfig = path.join(folder, 'kubeconfig');
    this.#unsaved = simulator.createUnsaved(drawn.shape, this.plainKubeconfig);
    this.cluster = this.#unsaved.cluster;
    this.#run = new TaskRun({ ...options, drawn, cluster: this.cluster, files: path.join(folder, 'files') });
    this.#setUp = this.#prepare();
    this.ready = this.#setUp.catch(logDefect);
  }

  async start(): Promise<void> {
    await this.#setUp;
    this.#unsaved.connectTerminals();
    this.cluster.capability('time')?.resume();
  }

  restoreClock(): void {}

  stop(): Promise<void> {
    return (this.#stopping ??= this.#dispose());
  }

  async #prepare(): Promise<void> {
    const { signal } = this.#abort;
    await this.cluster.start({ report() {} }, signal);
    await this.#run.start();
    await this.#run.leave();
    signal.throwIfAborted();
    this.cluster.capability('time')?.pause();
  }

  async #dispose(): Promise<void> {
    this.#abort.abort();
    await this.#run.leave();
    await this.ready;
    await this.cluster[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
