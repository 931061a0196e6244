import type { Clock } from '../../../base/clock/index.ts';
import type { ContainerStep } from '../../../cluster/node-history.ts';
import type { Capture } from '../../machinery/capture.ts';
import type { Connection } from '../../machinery/streams.ts';
import { resolveName } from '../../network/dns/resolver.ts';
import {
  isAddress,
  type ListenOptions,
  type NetworkNamespace,
  type PodRoute,
  type Protocol,
  type SocketInfo,
} from '../../network/network.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';

const REMEMBERED_FAILURES = 8;

/**
 * The network as a container's programs use it: the Pod's namespace, with names resolved by this container's own /etc/hosts and
 * /etc/resolv.conf. What its programs opened is closed when it ends, as a kernel does for the dead.
 */
export class ContainerNetwork implements NetworkNamespace {
  /** Its programs believe that they listen, and no port opens. */
  neverListens = false;
  onPortChange: ((step: ContainerStep) => void) | undefined;
  readonly #namespace: NetworkNamespace;
  readonly #files: FileSystem;
  readonly #clock: Clock;
  #open: Set<{ close(): void }> | undefined;
  /** `address:port` of the destinations whose latest connection was not made, newest first. */
  failedConnections: readonly string[] = [];
  /** Likewise, the names whose latest lookup gave no address. */
  failedLookups: readonly string[] = [];

  constructor(namespace: NetworkNamespace, files: FileSystem, clock: Clock) {
    this.#namespace = namespace;
    this.#files = files;
    this.#clock = clock;
  }

  get node(): string {
    return this.#namespace.node;
  }

  get addresses(): readonly string[] {
    return this.#namespace.addresses;
  }

  get sockets(): readonly SocketInfo[] {
    return this.#namespace.sockets;
  }

  listen(options: ListenOptions, onConnection: (connection: Connection) => void): { port: number; close(): void } {
    if (this.neverListens) return { port: options.port, close() {} };
    const server = this.#namespace.listen(options, (connection) => {
      this.#keep(connection);
      onConnection(connection);
    });
    const open = (this.#open ??= new Set());
    const { port } = server;
    const socket = {
      port,
      close: (): void => {
        if (open.delete(socket)) this.onPortChange?.({ type: 'port-closed', port });
        server.close();
      },
    };
    open.add(socket);
    this.onPortChange?.({ type: 'port-opened', port });
    return socket;
  }

  async dial(
    host: string,
    port: number,
    signal?: AbortSignal,
    protocol?: Protocol,
    capture?: Capture,
  ): Promise<Connection> {
    const address = await this.#address(host);
    const destination = `${address}:${port}`;
    const others = (): string[] => this.failedConnections.filter((one) => one !== destination);
    // A connection that hangs counts too.
    this.failedConnections = [destination, ...others()].slice(0, REMEMBERED_FAILURES);
    const connection = await this.#namespace.dial(address, port, signal, protocol, capture);
    this.failedConnections = others();
    this.#keep(connection);
    return connection;
  }

  async ping(host: string, timeoutMs: number, capture?: Capture): Promise<number> {
    return this.#namespace.ping(await this.#address(host), timeoutMs, capture);
  }

  podRoutes(): readonly PodRoute[] {
    return this.#namespace.podRoutes();
  }

  hops(address: string): readonly string[] {
    return this.#namespace.hops(address);
  }

  async resolve(name: string): Promise<string[]> {
    if (name === 'localhost') return ['127.0.0.1'];
    const read = (path: string): string => (this.#files.isFile(path) ? this.#files.readText(path) : '');
    return resolveName(
      this.#namespace,
      this.#clock,
      { hosts: read('/etc/hosts'), resolvConf: read('/etc/resolv.conf') },
      name,
    );
  }

  dispose(): void {
    for (const socket of this.#open ?? []) socket.close();
    this.#open?.clear();
  }

  async #address(host: string): Promise<string> {
    if (isAddress(host)) return host;
    const others = (): string[] => this.failedLookups.filter((one) => one !== host);
    this.failedLookups = [host, ...others()].slice(0, REMEMBERED_FAILURES);
    const [address] = await this.resolve(host);
    this.failedLookups = others();
    return address!;
  }

  /** Until it is over. */
  #keep(connection: Connection): void {
    const open = (this.#open ??= new Set());
    if (open.size > 1_000)
      for (const old of open)
        if ('input' in old && (old as Connection).input.closed && (old as Connection).output.closed) open.delete(old);
    open.add(connection);
  }
}
