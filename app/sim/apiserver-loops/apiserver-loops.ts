import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import { ApiClient } from '../client/api-client.ts';
import type { Transport } from '../machinery/transport.ts';
import type { ApiServerLoop, LoopContext } from './context.ts';
import { apiServerLoops } from './index.ts';

type Server = Omit<LoopContext, 'client' | 'life'>;

/** Runs them, from the start of the API server to its stop. */
export class ApiServerLoops implements Disposable {
  readonly #transport: Transport;
  readonly #server: Server;
  readonly #running = new Map<ApiServerLoop, DisposableStore>();

  /** @param transport as system:apiserver, the server's loopback client. */
  constructor(transport: Transport, server: Server) {
    this.#transport = transport;
    this.#server = server;
  }

  /** @param runsAll false: another server runs the loops that are not per server */
  start(runsAll = true): void {
    this.#run(apiServerLoops.filter(({ isPerServer }) => runsAll || isPerServer));
  }

  /** Those that run begin anew. */
  restart(): void {
    const loops = [...this.#running.keys()];
    this.stop();
    this.#run(loops);
  }

  stop(): void {
    this.#run([]);
  }

  #run(wanted: readonly ApiServerLoop[]): void {
    for (const [loop, life] of this.#running) {
      if (wanted.includes(loop)) continue;
      life.dispose();
      this.#running.delete(loop);
    }
    for (const loop of wanted.filter((one) => !this.#running.has(one))) {
      const life = new DisposableStore();
      this.#running.set(loop, life);
      life.add(loop.start({ ...this.#server, client: new ApiClient(this.#transport), life }));
    }
  }

  dispose(): void {
    this.stop();
  }
}
