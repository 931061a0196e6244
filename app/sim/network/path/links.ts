import type { Clock } from '../../../base/clock/index.ts';
import { Emitter } from '../../../base/lifecycle/index.ts';
import type { NetworkCut } from '../../../contracts/ipc/map.ts';
import { isCut } from '../../../shared/network-cuts.ts';
import type { Link } from '../../machinery/network/link.ts';
import type { NetworkFaults } from './faults.ts';

/** A sender learns of a repair only when it sends again. */
const RETRANSMIT_MS = 1_000;

/**
 * The one rule for which machines reach each other: both have power, and no cut or total packet loss lies between them.
 * A link that is up costs no timer and no random draw, so it leaves the traces of a healthy cluster alone.
 */
export class Links {
  readonly #clock: Clock;
  readonly #faults: Pick<NetworkFaults, 'dropsAll'>;
  readonly #off = new Set<string>();
  readonly #waiters = new Set<() => void>();
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  #cuts: readonly NetworkCut[] = [];

  constructor(clock: Clock, faults: Pick<NetworkFaults, 'dropsAll'>) {
    this.#clock = clock;
    this.#faults = faults;
  }

  get cuts(): readonly NetworkCut[] {
    return this.#cuts;
  }

  setCuts(cuts: readonly NetworkCut[]): void {
    this.#cuts = cuts;
    this.changed();
  }

  hasPower(machine: string): boolean {
    return !this.#off.has(machine);
  }

  setPower(machine: string, on: boolean): void {
    if (on) this.#off.delete(machine);
    else this.#off.add(machine);
    this.changed();
  }

  reaches(a: string, b: string): boolean {
    if (a === b) return true;
    return this.hasPower(a) && this.hasPower(b) && !isCut(this.#cuts, a, b) && !this.#faults.dropsAll(a, b);
  }

  /** @param via the node that forwards the packets, as for a NodePort */
  between(a: string, b: string, via = a): Link {
    return this.#link(
      () => this.reaches(a, via) && this.reaches(via, b),
      () => false,
    );
  }

  /** For a client whose requests are lost with its machine's power, and so never arrive after a restart. */
  ofClient(client: string, server: () => string): Link {
    return this.#link(
      () => this.hasPower(client) && this.reaches(client, server()),
      () => !this.hasPower(client),
    );
  }

  changed(): void {
    for (const check of [...this.#waiters]) check();
    this.#onDidChange.fire();
  }

  #link(isUp: () => boolean, isAbandoned: () => boolean): Link {
    return {
      get isUp() {
        return isUp();
      },
      whenUp: async (timeoutMs, signal) => {
        const deadline = this.#clock.now() + timeoutMs;
        const left = (): number => deadline - this.#clock.now();
        const isOver = (): boolean => isAbandoned() || signal?.aborted === true;
        while (!isUp() && !isOver() && left() > 0) {
          await this.#until(() => isUp() || isOver(), left(), signal);
          if (isUp()) await this.#until(isOver, Math.min(RETRANSMIT_MS, left()), signal);
        }
        return isUp() && !isOver();
      },
    };
  }

  async #until(condition: () => boolean, timeoutMs: number, signal: AbortSignal | undefined): Promise<void> {
    const wake = new AbortController();
    const check = (): void => (condition() ? wake.abort() : undefined);
    this.#waiters.add(check);
    signal?.addEventListener('abort', check);
    await this.#clock.sleep(timeoutMs, wake.signal).catch(() => {});
    signal?.removeEventListener('abort', check);
    this.#waiters.delete(check);
  }
}
