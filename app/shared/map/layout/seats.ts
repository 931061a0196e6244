import { groupBy } from '../../diagram/group-by.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';

/** A replay brings back Pods that have gone. */
const REMEMBERED = 4_000;
/** After a large app has shrunk, Pods beyond this seat move up, so that all get their names back. */
const FAR_SEAT = 4;
const MOST_SPARE = 2;

type Seated = Pick<DrawnPod, 'id' | 'node' | 'workload' | 'version' | 'deleting'>;

export interface Seating {
  /** By Pod id, its position among the seats of its node. */
  readonly seatOf: ReadonlyMap<string, number>;
  /** How many seats each node needs. It falls late, so that a rollout does not resize the Pods at every wave. */
  readonly capacity: number;
  /** Seats beyond those, for the Pods that a rollout or a replacement adds for a while. */
  readonly spare: number;
}

const keyOf = ({ id, node }: Seated): string => `${node} ${id}`;

/** A Pod keeps its seat on its node while others come and go. A new one takes the first that is free. */
export class Seats {
  readonly #remembered = new Map<string, number>();
  #present = new Set<string>();
  #capacity = 0;
  #planned = 0;

  /** @param apart nodes that do not share the others' grid */
  assign(pods: readonly Seated[], apart: readonly (string | undefined)[] = []): Seating {
    const byNode = [...groupBy(pods, ({ node }) => node).values()];
    const onGrid = byNode.filter(([first]) => !apart.includes(first!.node));
    const fullest = Math.max(0, ...onGrid.map(({ length }) => length));
    const hasShrunk = 2 * fullest < this.#capacity;
    const limit = hasShrunk ? Math.max(FAR_SEAT, fullest) : Infinity;
    const seatOf = new Map(
      byNode.flatMap((onNode) => this.#seat(onNode, onGrid.includes(onNode) ? limit : onNode.length + 1)),
    );
    const lastSeat = Math.max(-1, ...onGrid.flat().map(({ id }) => seatOf.get(id)!));
    this.#capacity = Math.max(hasShrunk ? 0 : this.#capacity, lastSeat + 1);
    this.#planned = Math.max(hasShrunk ? 0 : this.#planned, ...(isSettled(pods) ? onGrid.map(seatsInRollout) : []));
    this.#present = new Set(pods.map(keyOf));
    if (this.#remembered.size > pods.length + REMEMBERED) this.#remembered.clear();
    for (const pod of pods) this.#remembered.set(keyOf(pod), seatOf.get(pod.id)!);
    return { seatOf, capacity: this.#capacity, spare: Math.max(0, this.#planned - this.#capacity) };
  }

  #seat(pods: readonly Seated[], limit: number): [string, number][] {
    const taken = new Map<number, string>();
    const newcomers: Seated[] = [];
    const wasPresent = (pod: Seated): number => Number(this.#present.has(keyOf(pod)));
    for (const pod of pods.toSorted((a, b) => wasPresent(b) - wasPresent(a))) {
      const seat = this.#remembered.get(keyOf(pod));
      if (seat === undefined || seat >= limit || taken.has(seat)) newcomers.push(pod);
      else taken.set(seat, pod.id);
    }
    let free = 0;
    for (const { id } of newcomers) {
      while (taken.has(free)) free++;
      taken.set(free, id);
    }
    return [...taken].map(([seat, id]) => [id, seat]);
  }
}

function isSettled(pods: readonly Seated[]): boolean {
  const count = (key: 'workload' | 'version'): number => new Set(pods.map((pod) => pod[key])).size;
  return count('workload') === count('version') && !pods.some(({ deleting }) => deleting);
}

function seatsInRollout(onNode: readonly Seated[]): number {
  const replicas = onNode.filter(({ workload }) => workload.includes('/Deployment/'));
  const most = Math.max(0, ...[...groupBy(replicas, ({ workload }) => workload).values()].map(({ length }) => length));
  return onNode.length + Math.min(MOST_SPARE, most);
}
