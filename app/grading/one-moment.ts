// The checks of a round end at different times, and a verdict must be about one state of the cluster.
import type { Cluster } from '../cluster/cluster.ts';
import type { Check } from '../contracts/lab/index.ts';
import type { TraceEvent } from '../contracts/trace/index.ts';
import type { CheckContext } from './checks/check.ts';
import { folderStamp } from './folder-stamp.ts';

/** In less time, nobody's change can take effect between the first thing that is read and the last. */
const MOMENT_MS = 250;

/** Whether a client outside the cluster stored something, or a component was switched. Controllers do not count. */
function hasEdit(events: readonly TraceEvent[]): boolean {
  const requests = new Set(
    events.filter(({ kind, from }) => kind === 'request' && from === 'you').map(({ seq }) => seq),
  );
  // What Orrery writes for a command of `lab` has no request in the trace.
  const isFromOutside = ({ cause, change }: TraceEvent): boolean =>
    cause.length === 0 ? change !== undefined : cause.some((seq) => requests.has(seq));
  return events.some((event) => event.kind === 'power' || (event.kind === 'store' && isFromOutside(event)));
}

/** @returns whether the learner has changed something since this call: through the API, on a node or in a file */
export function watchForEdits({ cluster, files }: Pick<CheckContext, 'cluster' | 'files'>): () => boolean {
  const trace = cluster.capability('trace');
  const nextEvent = (trace?.last ?? 0) + 1;
  const stamp = (): string => [cluster.capability('nodeShell')?.activity?.(), files && folderStamp(files)].join();
  const atStart = stamp();
  return () => hasEdit(trace?.since(nextEvent) ?? []) || stamp() !== atStart;
}

/** How long a round and each of its checks took, in the cluster's time. */
export class RoundTimes {
  readonly #now: () => number;
  readonly #startedAt: number;
  readonly #durations = new Map<Check, number>();

  constructor(cluster: Cluster) {
    const time = cluster.capability('time');
    this.#now = () => time?.state.now ?? performance.now();
    this.#startedAt = this.#now();
  }

  async measure<T>(check: Check, run: () => Promise<T>): Promise<T> {
    const startedAt = this.#now();
    const result = await run();
    this.#durations.set(check, this.#now() - startedAt);
    return result;
  }

  /**
   * The checks that must pass once more to have held together. A slow check may have read the cluster at any time while
   * it ran. If it is the only one, the others passed before and after that, so it is not waited for again.
   */
  checksToRepeat(): Check[] {
    if (this.#now() - this.#startedAt < MOMENT_MS) return [];
    const all = [...this.#durations.keys()];
    const quick = all.filter((check) => this.#durations.get(check)! < MOMENT_MS);
    return all.length - quick.length === 1 ? quick : all;
  }
}
