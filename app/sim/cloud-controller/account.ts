import { Emitter } from '../../base/lifecycle/index.ts';
import { INSTANCES, type HardwareRecords } from '../machinery/nodes/hardware-records.ts';

/** A machine that the account rents; the node of the same name runs on it. */
export interface Instance {
  readonly id: string;
  /** What kind of machine: `standard-4`. */
  readonly type: string;
  readonly zone: string;
  readonly address: string;
  readonly state: 'running' | 'stopped';
}

/** A load balancer in front of node ports. */
export interface LoadBalancer {
  readonly name: string;
  /** `namespace/name` of its Service. */
  readonly service: string;
  readonly address: string;
  readonly listeners: readonly { readonly port: number; readonly nodePort: number; readonly protocol: string }[];
  /** Instances. */
  readonly targets: readonly string[];
  /** Where each target is asked for `/healthz`. */
  readonly healthCheckPort: number;
}

/** The way to the Pods of a node. */
export interface Route {
  readonly destination: string;
  readonly instance: string;
}

/** What the provider is willing to do. */
export interface Terms {
  /** So many load balancers may there be at once. */
  readonly quota: number;
  /** Every order of the cluster fails; what is there goes on, and can be looked at. */
  readonly hasOutage: boolean;
}

/** The provider refuses; the text is what its API says. */
export class CloudError extends Error {}

const ADDRESSES = Array.from({ length: 51 }, (_, index) => `172.18.255.${200 + index}`);
/** `orrery://docker/orrery/worker-1`: the last part is the instance. */
const SCHEME = /^orrery:\/\/(?:[^/]+\/)*([^/]+)$/;
export const TERMS = '/sim/cloud/terms';
const BALANCERS = '/sim/cloud/load-balancers/';
const ROUTES = '/sim/cloud/routes/';

/**
 * The account at the imaginary provider: what one would see in its console.
 *
 * Invariants
 * 1. It is hardware: it outlives the cloud controller and the simulator's process, and goes back in time with the cluster.
 * 2. Load balancers share an address only when they ask for it, and never a port of it.
 * 3. An order that is refused changes nothing.
 */
export class CloudAccount {
  readonly #records: HardwareRecords;
  readonly #instances = new Map<string, Instance>();
  readonly #loadBalancers = new Map<string, LoadBalancer>();
  readonly #routes = new Map<string, Route>();
  readonly instances: ReadonlyMap<string, Instance> = this.#instances;
  readonly loadBalancers: ReadonlyMap<string, LoadBalancer> = this.#loadBalancers;
  /** By the name of the node. */
  readonly routes: ReadonlyMap<string, Route> = this.#routes;
  readonly #onDidChange = new Emitter<void>();
  /** After a change of its load balancers. */
  readonly onDidChange = this.#onDidChange.event;
  #terms: Terms;

  /** @param rented the machines with which the cluster was made */
  constructor(records: HardwareRecords, rented: readonly Omit<Instance, 'state'>[]) {
    this.#records = records;
    this.#terms = records.get<Terms>(TERMS) ?? { quota: 20, hasOutage: false };
    for (const machine of rented) {
      const state = records.get<{ state: Instance['state'] | 'deleted' }>(INSTANCES + machine.id)?.state ?? 'running';
      if (state !== 'deleted') this.#instances.set(machine.id, { ...machine, state });
    }
    for (const [, balancer] of records.list<LoadBalancer>(BALANCERS)) this.#loadBalancers.set(balancer.name, balancer);
    for (const [key, route] of records.list<Route>(ROUTES)) this.#routes.set(key.slice(ROUTES.length), route);
  }

  get terms(): Terms {
    return this.#terms;
  }

  setTerms(change: Partial<Terms>): void {
    this.#records.put(TERMS, (this.#terms = { ...this.#terms, ...change }));
  }

  /** What happens to a machine happens in an outage too. */
  setInstance(instance: Instance, state: Instance['state'] | 'deleted'): void {
    if (state === 'deleted') this.#instances.delete(instance.id);
    else this.#instances.set(instance.id, { ...instance, state });
    this.#records.put(INSTANCES + instance.id, { state });
  }

  /** @throws CloudError in an outage */
  order<T>(work: () => T): T {
    if (this.#terms.hasOutage) throw new CloudError('ServiceUnavailable: try again later');
    return work();
  }

  /** Makes a node's route, or takes it away. @throws CloudError */
  setRoute(node: string, route: Route | undefined): void {
    this.order(() => this.#keep(this.#routes, ROUTES, node, route));
  }

  /** Puts the load balancer up, or brings it up to date. @param wish an address; without, it keeps its own or gets a free one @throws CloudError */
  ensureLoadBalancer(wanted: Omit<LoadBalancer, 'address'>, wish?: string): LoadBalancer {
    return this.order(() => {
      const known = this.#loadBalancers.get(wanted.name);
      const { quota } = this.#terms;
      if (!known && this.#loadBalancers.size >= quota)
        throw new CloudError(`LoadBalancerQuotaExceeded: the limit of the account is ${quota}`);
      const made: LoadBalancer = { ...wanted, address: this.#addressFor(wanted, wish ?? known?.address) };
      this.#keep(this.#loadBalancers, BALANCERS, made.name, made);
      this.#onDidChange.fire();
      return made;
    });
  }

  /** @throws CloudError */
  deleteLoadBalancer(name: string): void {
    this.order(() => this.#keep(this.#loadBalancers, BALANCERS, name, undefined));
    this.#onDidChange.fire();
  }

  #addressFor({ name, listeners }: Omit<LoadBalancer, 'address'>, wish: string | undefined): string {
    const othersAt = (address: string): LoadBalancer[] =>
      [...this.#loadBalancers.values()].filter((other) => other.address === address && other.name !== name);
    const address = wish ?? ADDRESSES.find((one) => othersAt(one).length === 0);
    if (address === undefined) throw new CloudError('AddressesExhausted: no public address is left');
    if (!ADDRESSES.includes(address))
      throw new CloudError(`InvalidAddress: the account has ${ADDRESSES[0]} to ${ADDRESSES.at(-1)}, not ${address}`);
    for (const other of othersAt(address)) {
      const taken = other.listeners.find((theirs) =>
        listeners.some(({ port, protocol }) => port === theirs.port && protocol === theirs.protocol),
      );
      if (taken)
        throw new CloudError(`PortInUse: ${address}:${taken.port}/${taken.protocol} belongs to ${other.service}`);
    }
    return address;
  }

  #keep<T extends object>(things: Map<string, T>, prefix: string, name: string, thing: T | undefined): void {
    if (thing) {
      things.set(name, thing);
      this.#records.put(prefix + name, thing);
    } else if (things.delete(name)) this.#records.delete(prefix + name);
  }
}

/** The instance that a node's providerID names; undefined for machines that are not of this cloud. */
export function instanceIdOf(providerID: string | undefined): string | undefined {
  return SCHEME.exec(providerID ?? '')?.[1];
}
