import { DisposableStore } from '../../../base/lifecycle/index.ts';
import { Entrance, type DirectServer } from '../../apiserver/http/entrance.ts';
import type { ClusterCertificates } from '../../apiserver/pki/pki.ts';
import type { ApiServers } from './api-servers.ts';
import type { ApiLoadBalancer } from './load-balancer.ts';

/** The port in the learner's kubeconfig. It belongs to the load balancer, or to the only API server. */
export class HostPort {
  readonly #servers: ApiServers;
  readonly #balancer: ApiLoadBalancer | undefined;
  readonly #life = new DisposableStore();
  #entrance: Entrance | undefined;

  constructor(servers: ApiServers, balancer: ApiLoadBalancer | undefined) {
    this.#servers = servers;
    this.#balancer = balancer;
  }

  get entrance(): Entrance | undefined {
    return this.#entrance;
  }

  /** @throws EADDRINUSE if the entrance was shut and its port is taken */
  async listen(entrance: Entrance, certificates: ClusterCertificates): Promise<void> {
    if (this.#balancer) await this.#balance(entrance, certificates, this.#balancer);
    else await this.#servers.active.listen(entrance, certificates);
    this.#entrance = entrance;
  }

  /** Gives the entrance away for the cluster that comes after this one; new callers wait there. */
  leave(): Entrance | undefined {
    const entrance = this.#entrance;
    this.#entrance = undefined;
    this.#life.dispose();
    if (this.#balancer) entrance?.hold();
    else this.#servers.active.leaveEntrance();
    return entrance;
  }

  dispose(): void {
    this.#life.dispose();
    this.#entrance?.shut();
  }

  async #balance(entrance: Entrance, certificates: ClusterCertificates, balancer: ApiLoadBalancer): Promise<void> {
    const servers = this.#servers;
    // kubectl in a node's shell is a real program, and needs a port to reach one particular server.
    for (const { id, component } of servers.instances) {
      const own = entrance.port
        ? await Entrance.open(entrance.host, 0, `${entrance.port} ${id}`)
        : Entrance.withoutPort();
      await component.listen(own, certificates);
    }
    const followServers = (): void => entrance.setDirect(servers.active.running ? this.#serveOrrery : undefined);
    const followBalancer = async (): Promise<void> => {
      if (balancer.running) await entrance.letIn((socket) => balancer.acceptSocket(socket), this.#serveOrrery);
      if (!balancer.running) entrance.shut();
      followServers();
    };
    this.#life.add(servers.onDidChange(followServers));
    this.#life.add(servers.onDidChangeActive(followServers));
    // If another program took the port meanwhile, callers go on being refused.
    this.#life.add(balancer.onDidChange(() => void followBalancer().catch(() => {})));
    await followBalancer();
  }

  readonly #serveOrrery: DirectServer = (request, response) => {
    const session = this.#life.add(this.#servers.onDidChangeActive(() => response.destroy()));
    response.on('close', () => this.#life.release(session));
    this.#servers.active.serveDirectly(request, response);
  };
}
