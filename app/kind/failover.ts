import type { Clock } from '../base/clock/index.ts';
import { Connection, type Credentials } from '../cluster/kube-client/connection.ts';
import { logDefect } from '../shared/defect.ts';

/** The load balancer takes its servers in turn, and other clients take some of the turns. */
const ANSWERS_IN_A_ROW = 8;
const ANSWER_LIMIT_MS = 2_000;
const RETRY_MS = 500;
const FAILOVER_LIMIT_MS = 60_000;

interface FailoverOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Whether a new connection leads to a server that is ready. */
  readonly probe: () => Promise<boolean>;
  readonly closeConnections: () => void;
}

/**
 * Moves Orrery's connections away from a lost API server. The load balancer keeps a connection to a frozen or cut-off
 * server open, so the map would stand still and the terminal would hang although the other servers work.
 */
export class Failover {
  readonly #options: FailoverOptions;
  #servers: readonly string[] | undefined;
  #settled = Promise.resolve();

  constructor(options: FailoverOptions) {
    this.#options = options;
  }

  /** @param servers the nodes whose API server can answer now */
  sawServers(servers: readonly string[]): void {
    const before = this.#servers;
    this.#servers = servers;
    if (!before || servers.length === 0) return;
    const mayBeStuck = before.length === 0 || before.some((node) => !servers.includes(node));
    if (mayBeStuck) this.#settled = this.#settled.then(() => this.#reconnect());
  }

  /** Resolves when requests no longer go to a lost server. */
  settled(): Promise<void> {
    return this.#settled;
  }

  async #reconnect(): Promise<void> {
    const { clock, signal, probe, closeConnections } = this.#options;
    const end = clock.now() + FAILOVER_LIMIT_MS;
    let answers = 0;
    while (answers < ANSWERS_IN_A_ROW && clock.now() < end) {
      if (signal.aborted || this.#servers?.length === 0) return;
      answers = (await probe()) ? answers + 1 : 0;
      if (answers === 0) await clock.sleep(RETRY_MS);
    }
    closeConnections();
  }
}

export async function isReadyOnNewConnection(credentials: Credentials): Promise<boolean> {
  const connection = new Connection(credentials, 'orrery/0.1');
  const signal = AbortSignal.timeout(ANSWER_LIMIT_MS);
  const answer = await connection.open({ method: 'GET', path: '/readyz', signal }).catch(logDefect);
  answer?.destroy();
  connection.dispose();
  return answer?.statusCode === 200;
}
