import type { Clock } from '../base/clock/index.ts';
import type { Disposable } from '../base/lifecycle/index.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { POLL_MS } from '../cluster/polling.ts';
import type { KubeObject } from '../contracts/k8s/index.ts';
import type { ChapterRun } from './run/chapter-run.ts';

/** Comparing sends no request. It happens this often, so that a step is ticked soon after its command. */
const COMPARE_MS = 500;

export const hasPacedChecks = ({ provider }: Cluster): boolean => provider === 'context';

interface PacedChecksOptions {
  readonly run: Pick<ChapterRun, 'check' | 'view'>;
  readonly clock: Clock;
  /** All objects, as the watches have reported them. */
  readonly objects: () => readonly KubeObject[];
  /** Whether the chapter or its terminal created the object. */
  readonly hasCreated: (uid: string) => boolean;
}

/**
 * Checks a chapter on a context, where other people's objects change all the time. A round follows a change of the
 * chapter's own objects or steps. Without one, rounds are `POLL_MS` apart.
 */
export class PacedChecks implements Disposable {
  readonly #options: PacedChecksOptions;
  /** The UIDs of what was created, and of its dependents. They stay, because a Pod outlasts its deleted owner. */
  readonly #own = new Set<string>();
  #checked = { state: '', at: 0 };
  #timer: Disposable | undefined;
  #isDisposed = false;

  constructor(options: PacedChecksOptions) {
    this.#options = options;
    this.#schedule();
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#timer?.dispose();
  }

  #schedule(): void {
    if (this.#isDisposed) return;
    this.#timer = this.#options.clock.schedule(COMPARE_MS, () => {
      void this.#checkIfDue().finally(() => this.#schedule());
    });
  }

  async #checkIfDue(): Promise<void> {
    const { run, clock } = this.#options;
    const { setup, steps } = run.view();
    const progress = steps.map(({ state, waitsForReader }) => [state, waitsForReader]);
    const state = JSON.stringify([setup.state, progress, this.#ownVersions()]);
    if (state === this.#checked.state && Math.abs(clock.now() - this.#checked.at) < POLL_MS) return;
    await run.check();
    this.#checked = { state, at: clock.now() };
  }

  /** A dependent that is listed before its owner is found by the next call. */
  #ownVersions(): string[] {
    const { objects, hasCreated } = this.#options;
    const versions: string[] = [];
    for (const { metadata } of objects()) {
      const { uid = '', resourceVersion = '', ownerReferences = [] } = metadata;
      if (hasCreated(uid) || ownerReferences.some((owner) => this.#own.has(owner.uid))) this.#own.add(uid);
      if (this.#own.has(uid)) versions.push(resourceVersion);
    }
    return versions;
  }
}
