import type { Clock } from '../../../base/clock/index.ts';
import { toDisposable, type Disposable, type Event } from '../../../base/lifecycle/index.ts';
import type { Capture } from '../../machinery/capture.ts';
import { Kept } from '../../machinery/kept.ts';
import type { Connection } from '../../machinery/streams.ts';
import { DialError, type NetworkNamespace, type Protocol } from '../network.ts';
import { HealthCheck } from './health-check.ts';

/** A load balancer as its provider keeps it. */
export interface Balancer {
  readonly address: string;
  readonly listeners: readonly { readonly port: number; readonly nodePort: number; readonly protocol: string }[];
  readonly targets: readonly string[];
  readonly healthCheckPort: number;
}

/** Where machines of the provider are put on the wire. */
export interface Machines {
  addMachine(name: string, address: string): NetworkNamespace;
  removeMachine(name: string): void;
}

export interface LoadBalancersOptions {
  readonly machines: Machines;
  readonly clock: Clock;
  /** The provider's account; `onDidChange` after each change of what it holds. */
  readonly account: { readonly loadBalancers: ReadonlyMap<string, Balancer>; readonly onDidChange: Event<void> };
  /** The address of the machine behind a target. */
  readonly addressOf: (instance: string) => string | undefined;
  /** Told of each connection that a target took. */
  readonly onForward?: (hop: Hop) => void;
}

export interface Hop {
  /** `203.0.113.10:40112` */
  readonly client: string;
  /** `172.18.255.200:80` */
  readonly listener: string;
  readonly instance: string;
  readonly nodePort: number;
}

/** After so long without an answer the next target is tried. */
const CONNECT_TIMEOUT_MS = 1_000;

/**
 * The provider's load balancers at work: each address is a machine outside the cluster, that hands every connection to a
 * node port of a healthy target; when none is healthy it tries them all, as those of the large providers do.
 * They do not need the cloud controller: what it once ordered goes on without it.
 *
 * ```
 *   internet ─▶ 172.18.255.200:80 ─▶ worker-1:31234 ─(kube-proxy's rules there)─▶ Pod
 * ```
 */
export class LoadBalancers implements Disposable {
  readonly #options: LoadBalancersOptions;
  readonly #machines = new Kept<Disposable & { readonly namespace: NetworkNamespace }>();
  readonly #listeners = new Kept<Disposable>();
  readonly #checks = new Kept<HealthCheck>();
  readonly #subscription: Disposable;

  constructor(options: LoadBalancersOptions) {
    this.#options = options;
    this.#subscription = options.account.onDidChange(() => this.#sync());
    this.#sync();
  }

  dispose(): void {
    this.#subscription.dispose();
    for (const kept of [this.#checks, this.#listeners, this.#machines]) kept.dispose();
  }

  /** What the health checks of a load balancer have found. */
  targetsOf(name: string): readonly { readonly instance: string; readonly trouble: string | undefined }[] {
    const balancer = this.#options.account.loadBalancers.get(name);
    return (balancer?.targets ?? []).map((instance) => {
      const check = this.#checks.get(checkKey(balancer!, instance));
      return { instance, trouble: check ? check.trouble : 'no such machine' };
    });
  }

  #sync(): void {
    const { account, machines, clock, addressOf } = this.#options;
    const all = [...account.loadBalancers];
    const at = (address: string): NetworkNamespace => this.#machines.get(address)!.namespace;
    this.#machines.follow(
      all.map(([, { address }]) => [
        address,
        () => ({ namespace: machines.addMachine(address, address), dispose: () => machines.removeMachine(address) }),
      ]),
    );
    this.#listeners.follow(
      all.flatMap(([name, { address, listeners }]) =>
        listeners.map(
          (one) =>
            [
              `${name} ${address} ${one.protocol} ${one.port} ${one.nodePort}`,
              () => this.#listen(name, at(address), one),
            ] as const,
        ),
      ),
    );
    this.#checks.follow(
      all.flatMap(([, balancer]) =>
        balancer.targets.map((instance) => {
          const address = addressOf(instance);
          return [
            checkKey(balancer, instance),
            () =>
              address === undefined
                ? undefined
                : new HealthCheck(at(balancer.address), clock, { address, port: balancer.healthCheckPort }),
          ] as const;
        }),
      ),
    );
  }

  #listen(name: string, namespace: NetworkNamespace, listener: Balancer['listeners'][number]): Disposable {
    const protocol = listener.protocol.toLowerCase() as Protocol;
    const listening = namespace.listen(
      { port: listener.port, protocol, process: 'load-balancer' },
      (client) => void this.#forward(name, namespace, client, { ...listener, protocol }),
    );
    return toDisposable(() => listening.close());
  }

  /** Targets in turn, beginning with another one each time; the first that answers gets the connection. */
  async #forward(
    name: string,
    namespace: NetworkNamespace,
    client: Connection,
    { port, nodePort, protocol }: { port: number; nodePort: number; protocol: Protocol },
  ): Promise<void> {
    const all = this.targetsOf(name);
    const healthy = all.filter(({ trouble }) => trouble === undefined);
    const targets = healthy.length > 0 ? healthy : all;
    const first = Number(client.remoteAddress.split(':')[1] ?? 0);
    for (let index = 0; index < targets.length; index++) {
      const { instance } = targets[(first + index) % targets.length]!;
      const address = this.#options.addressOf(instance);
      const server =
        address === undefined ? undefined : await this.#dial(namespace, address, nodePort, protocol, client.capture);
      // A refusal is an answer: it comes from the Pod behind the node port, and the client sees it.
      if (server === 'refused' && healthy.length > 0) break;
      if (!server || server === 'refused') continue;
      this.#options.onForward?.({
        client: client.remoteAddress,
        listener: `${namespace.addresses[0]}:${port}`,
        instance,
        nodePort,
      });
      await Promise.all([pump(client, server), pump(server, client)]);
      return;
    }
    client.close();
  }

  async #dial(
    namespace: NetworkNamespace,
    address: string,
    port: number,
    protocol: Protocol,
    capture: Capture | undefined,
  ): Promise<Connection | 'refused' | undefined> {
    const abort = new AbortController();
    const timer = this.#options.clock.scheduleInFlight(CONNECT_TIMEOUT_MS, () => abort.abort(new Error('no answer')));
    try {
      return await namespace.dial(address, port, abort.signal, protocol, capture);
    } catch (error) {
      if (error instanceof DialError && error.code === 'ECONNREFUSED') return 'refused';
      // This target does not answer; the next one may.
      return undefined;
    } finally {
      timer.dispose();
    }
  }
}

function checkKey({ address, healthCheckPort }: Balancer, instance: string): string {
  return `${address} ${instance} ${healthCheckPort}`;
}

export async function pump(from: Connection, to: Connection): Promise<void> {
  for (let chunk = await from.input.read(); chunk; chunk = await from.input.read()) {
    if (!to.output.write(chunk)) break;
    await to.output.drained();
  }
  from.input.abandon();
  to.output.end();
}
