import type { Clock } from '../../../base/clock/index.ts';
import type { Disposable } from '../../../base/lifecycle/index.ts';
import { call } from '../../machinery/network/http-client.ts';
import type { NetworkNamespace } from '../network.ts';

const PERIOD_MS = 5_000;
const TIMEOUT_MS = 2_000;
const FAILURES_TOLERATED = 1;

/** A load balancer asks one target for `/healthz`, over the wires, every 5 s. One good answer makes it healthy, two others in a row unhealthy. */
export class HealthCheck implements Disposable {
  readonly #from: NetworkNamespace;
  readonly #clock: Clock;
  readonly #target: { readonly address: string; readonly port: number };
  #trouble: string | undefined = 'not asked yet';
  #failures = FAILURES_TOLERATED;
  #next: Disposable | undefined;
  #asking: AbortController | undefined;

  constructor(from: NetworkNamespace, clock: Clock, target: { readonly address: string; readonly port: number }) {
    this.#from = from;
    this.#clock = clock;
    this.#target = target;
    // While the load balancer is being built, kube-proxy hears of the Service.
    this.#next = clock.schedule(1_000, () => void this.#round());
  }

  /** Undefined: healthy. */
  get trouble(): string | undefined {
    return this.#trouble;
  }

  dispose(): void {
    this.#next?.dispose();
    this.#asking?.abort();
  }

  async #round(): Promise<void> {
    this.#next = this.#clock.schedule(PERIOD_MS, () => void this.#round());
    const asking = (this.#asking = new AbortController());
    const timeout = this.#clock.scheduleInFlight(TIMEOUT_MS, () => asking.abort());
    const trouble = await this.#ask(asking.signal);
    timeout.dispose();
    this.#failures = trouble === undefined ? 0 : this.#failures + 1;
    this.#trouble = this.#failures > FAILURES_TOLERATED ? trouble : undefined;
  }

  async #ask(signal: AbortSignal): Promise<string | undefined> {
    const { address, port } = this.#target;
    try {
      const connection = await this.#from.dial(address, port, signal);
      const late = new Promise<undefined>((resolve) =>
        signal.aborted ? resolve(undefined) : signal.addEventListener('abort', () => resolve(undefined)),
      );
      const answer = await Promise.race([
        late,
        call(connection, {
          method: 'GET',
          path: '/healthz',
          headers: [
            ['Host', `${address}:${port}`],
            ['Connection', 'close'],
          ],
        }),
      ]).finally(() => connection.close());
      if (!answer) return 'no answer';
      return answer.status === 200 ? undefined : `HTTP ${answer.status}`;
    } catch (error) {
      return (error as { code?: unknown }).code === 'ECONNREFUSED' ? 'connection refused' : 'no answer';
    }
  }
}
