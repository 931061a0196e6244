import type { Random } from '../../../base/clock/index.ts';
import type { Disposable } from '../../../base/lifecycle/index.ts';

/** Something is wrong with the wires between nodes. */
export interface NetworkFault {
  /** Absent: any node. */
  readonly from?: string;
  readonly to?: string;
  /** One way. */
  readonly latencyMs?: number;
  readonly lossPercent?: number;
}

/** The faults that are in force now. */
export class NetworkFaults {
  readonly #faults = new Set<NetworkFault>();
  readonly #random: Random;
  readonly #onChange: () => void;

  constructor(random: Random, onChange: () => void) {
    this.#onChange = onChange;
    this.#random = random;
  }

  get list(): readonly NetworkFault[] {
    return [...this.#faults];
  }

  /** Disposing heals it. */
  add(fault: NetworkFault): Disposable {
    this.#faults.add(fault);
    this.#onChange();
    return {
      dispose: () => {
        if (this.#faults.delete(fault)) this.#onChange();
      },
    };
  }

  /** Total loss in one direction stops a connection in both. */
  dropsAll(a: string, b: string): boolean {
    return this.#faults.size > 0 && (this.lossPercent(a, b) === 100 || this.lossPercent(b, a) === 100);
  }

  latency(from: string, to: string): number {
    let total = 0;
    for (const fault of this.#between(from, to)) total += fault.latencyMs ?? 0;
    return total;
  }

  /** How many of a hundred packets on this way are lost, by all faults together. */
  lossPercent(from: string, to: string): number {
    let passes = 1;
    for (const { lossPercent = 0 } of this.#between(from, to)) passes *= 1 - lossPercent / 100;
    return Math.round((1 - passes) * 100);
  }

  /** All wires are good again. */
  clear(): void {
    this.#faults.clear();
    this.#onChange();
  }

  /** Whether a packet on this way is lost, this time. */
  loses(from: string, to: string): boolean {
    for (const { lossPercent = 0 } of this.#between(from, to))
      if (lossPercent > 0 && this.#random.next() * 100 < lossPercent) return true;
    return false;
  }

  *#between(from: string, to: string): Generator<NetworkFault> {
    if (from === to) return;
    for (const fault of this.#faults) if ((fault.from ?? from) === from && (fault.to ?? to) === to) yield fault;
  }
}
