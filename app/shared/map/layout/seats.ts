import { groupBy } from '../../diagram/group-by.ts';
import type { DrawnPod } from '../../diagram/workloads.ts';

/** A replay brings back Pods that have gone. */
const REMEMBERED = 4_000;

type Seated = Pick<DrawnPod, 'id' | 'node' | 'workload' | 'version' | 'deleting'>;

/** It decides the size of the Pods. */
export interface SeatPlan {
  /** How many seats each node needs. */
  readonly capacity: number;
  /** Seats beyond those, for the Pods that a rollout or a replacement adds for a while. */
  readonly spare: number;
}

interface Situation {
  /** Nodes that do not share the others' grid. */
  readonly apart: readonly (string | undefined)[];
  /** How many Pods are wanted and have no node yet. */
  readonly expected: number;
  readonly isReplay: boolean;
  /** Whether Terminating Pods on a full node may share a seat. */
  readonly mayShare: boolean;
  /** How many seats a node has by a plan. */
  readonly seatsBy: (plan: SeatPlan) => number;
}

interface Seating {
  readonly plan: SeatPlan;
  /** By Pod id, its position among the seats of its node. */
  readonly seatOf: ReadonlyMap<string, number>;
}

const NO_PLAN: SeatPlan = { capacity: 0, spare: 0 };
const keyOf = ({ id, node }: Seated): string => `${node} ${id}`;
const isLeaving = ({ deleting }: Seated): boolean => deleting;

/** A Pod keeps its seat on its node while others come and go. A new one takes the first that is free. */
export class Seats {
  readonly #remembered = new Map<string, number>();
  #present = new Set<string>();
  #plan = NO_PLAN;
  /** The number of Pods for which the plan was made. A rollout ends with as many as it began with. */
  #plannedFor = 0;

  assign(pods: readonly Seated[], situation: Situation): Seating {
    const byNode = [...groupBy(pods, ({ node }) => node).values()];
    const onGrid = byNode.filter(([first]) => !situation.apart.includes(first!.node));
    this.#revisePlan(onGrid, situation);
    const seats = situation.seatsBy(this.#plan);
    const seatOf = new Map(
      byNode.flatMap((onNode) =>
        this.#seat(onNode, onGrid.includes(onNode) ? seats : onNode.length + 1, situation.mayShare),
      ),
    );
    this.#present = new Set(pods.map(keyOf));
    if (this.#remembered.size > pods.length + REMEMBERED) this.#remembered.clear();
    for (const pod of pods) this.#remembered.set(keyOf(pod), seatOf.get(pod.id)!);
    return { plan: this.#plan, seatOf };
  }

  #revisePlan(byNode: readonly Seated[][], { expected, isReplay, mayShare, seatsBy }: Situation): void {
    const pods = byNode.flat();
    const fullest = Math.max(0, ...byNode.map(({ length }) => length));
    const hasShrunk = !isReplay && pods.length + expected < this.#plannedFor && 2 * fullest < this.#plan.capacity;
    const hasGrown = pods.length > this.#plannedFor && (this.#plannedFor === 0 || isSettled(pods));
    const needed = mayShare ? Math.max(0, ...byNode.map(leastSeats)) : fullest;
    if (!hasShrunk && !hasGrown && needed <= seatsBy(this.#plan)) return;
    const kept = hasShrunk ? NO_PLAN : this.#plan;
    const capacity = Math.max(kept.capacity, fullest);
    const inRollout = isSettled(pods) ? byNode.map(seatsInRollout) : [];
    this.#plan = { capacity, spare: Math.max(capacity, kept.capacity + kept.spare, ...inRollout) - capacity };
    this.#plannedFor = pods.length;
  }

  #seat(pods: readonly Seated[], count: number, mayShare: boolean): [string, number][] {
    const seats = Array.from({ length: count }, (): Seated[] => []);
    const newcomers: Seated[] = [];
    const wasPresent = (pod: Seated): boolean => this.#present.has(keyOf(pod));
    for (const pod of pods.toSorted((a, b) => Number(wasPresent(b)) - Number(wasPresent(a)))) {
      const seat = seats[this.#remembered.get(keyOf(pod)) ?? count];
      const keepsSharing = mayShare && wasPresent(pod) && isLeaving(pod) && seat?.every(isLeaving);
      if (seat && (seat.length === 0 || keepsSharing)) seat.push(pod);
      else newcomers.push(pod);
    }
    for (const pod of newcomers) (seats.find(({ length }) => length === 0) ?? makeRoom(seats, pod)).push(pod);
    return seats.flatMap((seated, seat) => seated.map(({ id }): [string, number] => [id, seat]));
  }
}

/** No setting limits how many Pods are Terminating, so they move together before the others would shrink. */
function makeRoom(seats: readonly Seated[][], newcomer: Seated): Seated[] {
  const [first, second] = seats.filter((seat) => seat.every(isLeaving)).sort((a, b) => a.length - b.length);
  if (isLeaving(newcomer)) return first!;
  first!.push(...second!.splice(0));
  return second!;
}

function leastSeats(onNode: readonly Seated[]): number {
  const leaving = onNode.filter(isLeaving).length;
  return onNode.length - leaving + Math.min(1, leaving);
}

function isSettled(pods: readonly Seated[]): boolean {
  const count = (key: 'workload' | 'version'): number => new Set(pods.map((pod) => pod[key])).size;
  return count('workload') === count('version') && !pods.some(isLeaving);
}

/** The default surge is a quarter, and one node may get twice its share of it. Terminating Pods need one more. */
function seatsInRollout(onNode: readonly Seated[]): number {
  const replicas = onNode.filter(({ workload }) => workload.includes('/Deployment/'));
  const most = Math.max(0, ...[...groupBy(replicas, ({ workload }) => workload).values()].map(({ length }) => length));
  return onNode.length + Math.min(most, Math.floor(most / 2) + 1);
}
