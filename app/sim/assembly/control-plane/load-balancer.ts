import type { Socket } from 'node:net';
import type { Clock } from '../../../base/clock/index.ts';
import { DisposableStore, Emitter, type Disposable } from '../../../base/lifecycle/index.ts';
import type { ControlPlaneServer } from '../../addons/control-plane/programs.ts';
import type { Upstream } from '../../apiserver/transport/route.ts';
import type { Component, Inspection } from '../../machinery/component.ts';
import { API_LOAD_BALANCER, API_PORT } from '../../machinery/network/api-endpoint.ts';
import type { Connection } from '../../machinery/streams.ts';
import { ConnectionRefusedError } from '../../machinery/transport.ts';
import { pump } from '../../network/outside/load-balancers.ts';
import type { SimulatedNetwork } from '../../network/simulated-network.ts';

/** Three failed health checks, two seconds apart. models HAProxy's `inter` and `fall` */
const FALL_MS = 6_000;

interface Backend {
  readonly node: ControlPlaneServer;
  readonly upstream: Upstream;
  /** Closes its connections. models HAProxy's `on-marked-down shutdown-sessions` */
  readonly dropped: Emitter<void>;
  isUp: boolean;
  /** Runs while it accepts connections but fails its health checks. */
  falling?: Disposable | undefined;
}

/**
 * Passes each TCP connection to the next healthy API server. The health checks follow from changes and are not sent, so a
 * healthy cluster pays nothing for them.
 */
export class ApiLoadBalancer implements Component {
  readonly id = API_LOAD_BALANCER.name;
  readonly #life = new DisposableStore();
  readonly #onDidChange = this.#life.add(new Emitter<boolean>());
  readonly onDidChange = this.#onDidChange.event;
  readonly #backends: readonly Backend[];
  readonly #network: SimulatedNetwork;
  readonly #clock: Clock;
  #listener: { close(): void } | undefined;
  #turn = 0;

  constructor(nodes: readonly ControlPlaneServer[], network: SimulatedNetwork, clock: Clock) {
    this.#network = network;
    this.#clock = clock;
    this.#backends = nodes.map((node) => {
      const dropped = this.#life.add(new Emitter<void>());
      const upstream = { ...node.apiServer.component.upstream, onDidDrop: dropped.event };
      return { node, upstream, dropped, isUp: false };
    });
    for (const backend of this.#backends) {
      const { apiServer, etcd } = backend.node;
      for (const source of [apiServer, etcd, network.links, this])
        this.#life.add(source.onDidChange(() => this.#check(backend)));
    }
    network.addMachine(this.id, API_LOAD_BALANCER.address);
    this.start();
  }

  get running(): boolean {
    return this.#listener !== undefined;
  }

  /** The nodes that get new connections. */
  get targets(): ControlPlaneServer[] {
    return this.#backends.filter(({ isUp }) => isUp).map(({ node }) => node);
  }

  start(): void {
    if (this.running) return;
    this.#listener = this.#network
      .nodeNamespace(this.id)
      .listen({ port: API_PORT, process: 'haproxy' }, (client) => void this.#forward(client));
    this.#onDidChange.fire(true);
  }

  stop(): void {
    if (!this.running) return;
    this.#listener?.close();
    this.#listener = undefined;
    this.#onDidChange.fire(false);
  }

  /** A connection for a component, which stays with one server for as long as that is healthy. */
  keepAlive(): () => Upstream {
    let backend: Backend | undefined;
    return () => {
      if (!backend?.isUp) backend = this.#next();
      if (!backend) throw new ConnectionRefusedError();
      return backend.upstream;
    };
  }

  /** A connection from the learner's computer. */
  acceptSocket(socket: Socket): void {
    const backend = this.#next();
    if (!backend) {
      // Unread bytes would turn the client's EOF into a reset.
      socket.on('error', () => socket.destroy()).resume();
      socket.end();
      return;
    }
    const session = this.#life.add(backend.dropped.event(() => socket.destroy()));
    socket.on('close', () => this.#life.release(session));
    backend.node.apiServer.component.acceptSocket(socket);
  }

  inspect(): Inspection {
    return {
      now: this.running
        ? `${this.targets.length} of ${this.#backends.length} API servers healthy`
        : 'stopped: connections are refused',
      facts: [
        { name: 'Address', value: `${API_LOAD_BALANCER.address}:${API_PORT}` },
        ...this.#backends.map(({ node, isUp }) => ({ name: node.name, value: isUp ? 'up' : 'down' })),
      ],
    };
  }

  dispose(): void {
    for (const { falling } of this.#backends) falling?.dispose();
    this.#life.dispose();
  }

  #next(): Backend | undefined {
    const healthy = this.#backends.filter(({ isUp }) => isUp);
    return healthy[this.#turn++ % healthy.length];
  }

  #check(backend: Backend): void {
    const { name, apiServer, etcd } = backend.node;
    const accepts = this.running && apiServer.running && this.#network.links.reaches(this.id, name);
    if (!accepts || etcd.isServed) this.#mark(backend, accepts);
    else if (backend.isUp) backend.falling ??= this.#clock.schedule(FALL_MS, () => this.#mark(backend, false));
  }

  #mark(backend: Backend, isUp: boolean): void {
    backend.falling?.dispose();
    backend.falling = undefined;
    if (backend.isUp === isUp) return;
    backend.isUp = isUp;
    if (!isUp) backend.dropped.fire();
  }

  async #forward(client: Connection): Promise<void> {
    const backend = this.#next();
    const dialled = backend && this.#network.nodeNamespace(this.id).dial(backend.node.address, API_PORT);
    const server = await dialled?.catch(() => undefined);
    if (!backend || !server) return client.close();
    const session = this.#life.add(backend.dropped.event(() => [client, server].forEach((end) => end.close())));
    await Promise.all([pump(client, server), pump(server, client)]);
    this.#life.release(session);
  }
}
