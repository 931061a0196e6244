import { keepNewest, type AppRecord } from '../../linux/processes/app-record.ts';
import type { Capture } from '../../machinery/capture.ts';
import type { Connection } from '../../machinery/streams.ts';
import {
  DialError,
  isAddress,
  type ListenOptions,
  type NetworkNamespace,
  type PodRoute,
  type Protocol,
  type SocketInfo,
} from '../../network/network.ts';
import type { ContainerNetwork } from './container-network.ts';

/** A container's network as its app uses it: the same, with each outcome recorded. */
export class AppNetwork implements NetworkNamespace {
  readonly #network: ContainerNetwork;
  readonly #record: AppRecord;
  /** By address. A connection counts for the name that led to it, since a name outlasts its addresses. */
  #names: Map<string, string> | undefined;

  constructor(network: ContainerNetwork, record: AppRecord) {
    this.#network = network;
    this.#record = record;
  }

  get node(): string {
    return this.#network.node;
  }

  get addresses(): readonly string[] {
    return this.#network.addresses;
  }

  get sockets(): readonly SocketInfo[] {
    return this.#network.sockets;
  }

  listen(options: ListenOptions, onConnection: (connection: Connection) => void): { port: number; close(): void } {
    const { address, protocol = 'tcp' } = options;
    const server = this.#network.listen(options, (connection) => {
      this.#record.latestClient = connection;
      onConnection(connection);
    });
    if (this.#network.neverListens) return server;
    const recordClosing = this.#record.listen({ address: address || '0.0.0.0', port: server.port, protocol });
    return {
      port: server.port,
      close() {
        recordClosing();
        server.close();
      },
    };
  }

  /** Records the name as the app gave it, and not each name that the search list makes of it. */
  resolve(name: string): Promise<string[]> {
    const resolving = this.#network.resolve(name);
    if (isAddress(name)) return resolving;
    void resolving.then(
      (addresses) => {
        this.#record.endCall({ host: name }, false);
        for (const address of addresses) keepNewest((this.#names ??= new Map()), address, name);
      },
      () => this.#record.endCall({ host: name }, true),
    );
    return resolving;
  }

  dial(host: string, port: number, signal?: AbortSignal, protocol?: Protocol, capture?: Capture): Promise<Connection> {
    const dialling = this.#network.dial(host, port, signal, protocol, capture);
    // Only an answer would show that a datagram has arrived.
    if (protocol !== 'udp') this.#watch(dialling, host, port);
    return dialling;
  }

  ping(host: string, timeoutMs: number, capture?: Capture): Promise<number> {
    return this.#network.ping(host, timeoutMs, capture);
  }

  podRoutes(): readonly PodRoute[] {
    return this.#network.podRoutes();
  }

  hops(address: string): readonly string[] {
    return this.#network.hops(address);
  }

  #watch(dialling: Promise<Connection>, host: string, port: number): void {
    const record = this.#record;
    const target = { host: this.#names?.get(host) ?? host, port };
    const end = (hasFailed: boolean, error?: unknown): void => {
      const isUnresolved = error instanceof DialError && error.code === 'ENOTFOUND';
      record.forgetCall({ host, port });
      if (!isAddress(host)) record.endCall({ host }, isUnresolved);
      if (!isUnresolved) record.endCall(target, hasFailed);
    };
    record.beginCall(target);
    void dialling.then(
      () => end(false),
      (error: unknown) => end(true, error),
    );
  }
}
