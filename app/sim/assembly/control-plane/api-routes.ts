import type { ControlPlaneServer } from '../../addons/control-plane/programs.ts';
import { InProcessTransport } from '../../apiserver/transport/in-process.ts';
import type { Route, Upstream } from '../../apiserver/transport/route.ts';
import { API_LOAD_BALANCER, API_PORT, type ApiAccess } from '../../machinery/network/api-endpoint.ts';
import type { Caller, LastKnown, Transport } from '../../machinery/transport.ts';
import type { SimCluster } from '../sim-cluster.ts';
import type { ApiLoadBalancer } from './load-balancer.ts';

const KUBERNETES_SERVICE = '10.96.0.1:443';

interface Host {
  readonly name: string;
  readonly address: string;
}

/** Which API server each component talks to: the one in its kubeconfig, or else the cluster's shared endpoint. */
export class ApiRoutes {
  /** The load balancer, or the only control plane node. */
  readonly endpoint: Host;
  readonly #sim: Pick<SimCluster, 'network' | 'trace' | 'clock'>;
  readonly #nodes: ReadonlyMap<string, ControlPlaneServer>;
  readonly #balancer: ApiLoadBalancer | undefined;
  /** By machine and component. */
  readonly #configured = new Map<string, Host>();

  constructor(
    sim: Pick<SimCluster, 'network' | 'trace' | 'clock'>,
    nodes: ReadonlyMap<string, ControlPlaneServer>,
    balancer: ApiLoadBalancer | undefined,
  ) {
    this.#sim = sim;
    this.#nodes = nodes;
    this.#balancer = balancer;
    this.endpoint = balancer ? API_LOAD_BALANCER : [...nodes.values()][0]!;
  }

  transport(caller: Caller, lastKnown: LastKnown | undefined): Transport {
    const { network, trace, clock } = this.#sim;
    const from = caller.machine ?? caller.instance ?? this.endpoint.name;
    const key = `${from} ${caller.part}`;
    const usual = this.#nodes.get(caller.instance ?? '') ?? this.endpoint;
    const host = (): Host => this.#configured.get(key) ?? usual;
    const balanced = this.#balancer?.keepAlive();
    const connect = (): Upstream => this.#nodes.get(host().name)?.apiServer.component.upstream ?? balanced!();
    const route: Route = {
      link: network.links.ofClient(from, () => host().name),
      server: () => `${host().address}:${API_PORT}`,
      lastKnown,
    };
    return new InProcessTransport(caller, connect, trace, clock, route);
  }

  /** Whether a component's requests arrive at a server that can store them. */
  works(machine: string, component: string): boolean {
    const { name } = this.#configured.get(`${machine} ${component}`) ?? this.endpoint;
    const node = this.#nodes.get(name);
    const servers = node ? [node] : this.#balancer!.targets;
    return (
      this.#sim.network.links.reaches(machine, name) &&
      servers.some(({ apiServer, etcd }) => apiServer.running && etcd.isServed)
    );
  }

  accessFrom(machine: string): ApiAccess {
    const hosts = this.#hostsFrom(machine);
    return {
      endpoint: this.#balancer?.id ?? this.endpoint.address,
      addresses: [...hosts.keys()],
      connect: (component, url) => {
        const host = hosts.get(/^https:\/\/([^/]+)\/?$/.exec(url)?.[1] ?? '');
        if (host) this.#configured.set(`${machine} ${component}`, host);
        return host !== undefined;
      },
      realUrl: (address, publicUrl) => {
        const host = hosts.get(address);
        if (!host || !this.#sim.network.links.reaches(machine, host.name)) return undefined;
        if (host === this.endpoint) return publicUrl;
        const own = this.#nodes.get(host.name)!.apiServer.component.address;
        return own && `https://${own}`;
      },
    };
  }

  /** By `host:port`. */
  #hostsFrom(machine: string): Map<string, Host> {
    const hosts = new Map([[KUBERNETES_SERVICE, this.endpoint]]);
    for (const host of [this.endpoint, ...this.#nodes.values()]) {
      const local = host.name === machine ? ['127.0.0.1', 'localhost'] : [];
      for (const name of [host.address, host.name, ...local]) hosts.set(`${name}:${API_PORT}`, host);
    }
    return hosts;
  }
}
