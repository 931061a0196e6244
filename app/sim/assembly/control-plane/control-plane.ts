import { DisposableStore, type Disposable } from '../../../base/lifecycle/index.ts';
import type { InstanceRole } from '../../../contracts/ipc/map.ts';
import type { Lease } from '../../../contracts/k8s/index.ts';
import type { ControlPlaneServer, ControlPlaneNode } from '../../addons/control-plane/programs.ts';
import { ApiServerLoops } from '../../apiserver-loops/apiserver-loops.ts';
import { EndpointLeases } from '../../apiserver-loops/endpoint-leases.ts';
import { admissionPlugins } from '../../apiserver/admission/index.ts';
import { APISERVER } from '../../apiserver/bootstrap.ts';
import { ApiServer, type ApiServerOptions } from '../../apiserver/server.ts';
import { ControllerManager, type ControllerManagerOptions } from '../../controllers/controller-manager.ts';
import { EtcdClient } from '../../etcd/etcd-client.ts';
import type { NodeConfig } from '../../kubelet/node-status/node-status.ts';
import type { Component } from '../../machinery/component.ts';
import { Instance, InstanceGroup } from '../../machinery/instances.ts';
import { API_PORT } from '../../machinery/network/api-endpoint.ts';
import type { TraceRecorder } from '../../machinery/recorder.ts';
import type { TransportFactory } from '../../machinery/transport.ts';
import { resourceDefinitions } from '../../resources/index.ts';
import { schemas } from '../../resources/schemas/index.ts';
import { Scheduler } from '../../scheduler/scheduler.ts';
import { ApiServerNetwork } from '../api-server-network.ts';
import { partHealth } from '../part-health.ts';
import type { SimCluster } from '../sim-cluster.ts';
import { ApiRoutes } from './api-routes.ts';
import { ApiServers } from './api-servers.ts';
import { ControllerManagers } from './controller-managers.ts';
import { holdRequest } from './hold-request.ts';
import { HostPort } from './host-port.ts';
import { ApiLoadBalancer } from './load-balancer.ts';

/** What all API servers are given alike. */
type ServerOptions = Pick<
  ApiServerOptions,
  'ids' | 'random' | 'kubelets' | 'standIn' | 'tokenKey' | 'records' | 'whenSafe' | 'commands' | 'aheadMs'
>;

const leaseRole = ({ isLeading }: { readonly isLeading: boolean }): InstanceRole => (isLeading ? 'leader' : 'standby');

/** An API server, a scheduler and a controller manager on each control plane machine, and the ways to reach them. */
export class SimControlPlane implements Disposable {
  readonly nodes: readonly ControlPlaneNode[];
  readonly apiServers: ApiServers;
  readonly schedulers: InstanceGroup<Scheduler>;
  readonly controllerManagers: ControllerManagers;
  readonly balancer: ApiLoadBalancer | undefined;
  readonly routes: ApiRoutes;
  readonly hostPort: HostPort;
  /** What schedulers and controller managers are made with. */
  readonly means: Omit<ControllerManagerOptions, 'transport'> & { readonly trace: TraceRecorder };
  readonly #sim: SimCluster;
  readonly #hasSeveral: boolean;
  readonly #life = new DisposableStore();

  constructor(sim: SimCluster, machines: readonly NodeConfig[], options: ServerOptions) {
    const { clock, trace, network, certificates } = (this.#sim = sim);
    this.#hasSeveral = machines.length > 1;
    const servers: ControlPlaneServer[] = [];
    for (const machine of machines) servers.push(this.#buildServer(machine, options, servers[0]?.apiServer.component));
    this.apiServers = new ApiServers(servers, sim);
    this.balancer = this.#hasSeveral ? this.#life.add(new ApiLoadBalancer(servers, network, clock)) : undefined;
    this.routes = new ApiRoutes(sim, new Map(servers.map((server) => [server.name, server])), this.balancer);
    this.hostPort = new HostPort(this.apiServers, this.balancer);
    const { tokens } = this.apiServers.active;
    this.means = {
      clock,
      trace,
      ids: options.ids,
      random: options.random,
      rootCertificate: certificates.authority.certificate,
      signer: certificates.authority,
      signToken: tokens.issueLasting.bind(tokens),
      reportNotice: (notice) => this.apiServers.notices.report(notice),
    };
    this.nodes = servers.map((server) => this.#addClients(server));
    this.schedulers = new InstanceGroup(this.nodes.map(({ scheduler }) => scheduler));
    this.controllerManagers = new ControllerManagers(this.nodes.map(({ controllerManager }) => controllerManager));
  }

  /** The components that only a cluster with several control plane nodes lists. */
  get furtherComponents(): readonly Component[] {
    if (!this.balancer) return [];
    const groups: InstanceGroup<Component>[] = [this.apiServers, this.schedulers, this.controllerManagers];
    return [this.balancer, ...groups.flatMap(({ instances }) => instances)];
  }

  /** After a cluster is reopened, the holder of a Lease goes on leading. @param node of one instance among several */
  identityOf(lease: string, node?: string): { identity?: string } {
    const identity = this.apiServers.cache.get<Lease>('leases', 'kube-system', lease)?.spec?.holderIdentity;
    return identity && (node === undefined || identity.startsWith(`${node}_`)) ? { identity } : {};
  }

  start(): void {
    const { clock, ids } = this.means;
    const leases = this.#hasSeveral ? new EndpointLeases(clock) : undefined;
    for (const { name, address, etcd, apiServer } of this.nodes) {
      const server = apiServer.component;
      const loops = this.#life.add(
        new ApiServerLoops(server.transport(APISERVER), {
          clock,
          ids,
          address: { ip: address, port: API_PORT },
          host: name,
          builtIn: () => server.builtIn,
          endpointLease: leases?.of(address, () => server.running && etcd.isServed),
        }),
      );
      const follow = (): void => (server.running ? loops.start(this.apiServers.active === server) : loops.stop());
      follow();
      this.#life.add(server.onDidChangeBuiltIn(() => loops.restart()));
      this.#life.add(server.onDidChange(follow));
      this.#life.add(this.apiServers.onDidChangeActive(follow));
    }
    this.controllerManagers.start();
    this.schedulers.start();
  }

  dispose(): void {
    this.hostPort.dispose();
    this.apiServers.dispose();
    this.#life.dispose();
  }

  #buildServer({ name, address }: NodeConfig, options: ServerOptions, peer: ApiServer | undefined): ControlPlaneServer {
    const sim = this.#sim;
    const { members } = sim.etcd;
    const instance = this.#hasSeveral ? name : undefined;
    const endpoints = instance ? [instance] : members.list.map((member) => member.name);
    const etcd = this.#life.add(new EtcdClient(sim.etcd, name, endpoints));
    const server = new ApiServer({
      ...options,
      instance,
      peer,
      store: etcd,
      network: new ApiServerNetwork(sim, name),
      clock: sim.clock,
      trace: sim.trace,
      resources: resourceDefinitions,
      schemas,
      admission: admissionPlugins,
      nodeAddress: (node) => sim.nodes.find(({ config }) => config.name === node)?.config.address,
      dial: (host, port) => sim.network.nodeNamespace(name).dial(host, port),
      isEtcdReady: () => etcd.isServed,
      awaitEtcd: (request) => {
        const isLearners = request.external && !request.isOrrery;
        return instance && isLearners && !etcd.hasQuorum ? holdRequest(request, etcd, sim.clock) : members.election();
      },
      partHealth: () => partHealth(sim, name),
      clientCa: sim.certificates.authority.certificate,
    });
    const apiServer = new Instance(server, instance, () => (etcd.isServed ? 'ready' : 'not ready'));
    return { name, address, etcd, apiServer };
  }

  #addClients(server: ControlPlaneServer): ControlPlaneNode {
    const { means, routes } = this;
    const instance = this.#hasSeveral ? server.name : undefined;
    const transport: TransportFactory = (caller) => routes.transport({ ...caller, instance }, undefined);
    const naming: TraceRecorder = {
      record: (entry) => means.trace.record({ ...entry, instances: { client: instance } }),
    };
    const scheduler = new Scheduler({
      ...means,
      ...this.identityOf('kube-scheduler', instance),
      transport,
      trace: instance ? naming : means.trace,
      node: server.name,
    });
    const manager = new ControllerManager({
      ...means,
      ...this.identityOf('kube-controller-manager', instance),
      transport,
      electionHost: server.name,
    });
    return {
      ...server,
      scheduler: new Instance(scheduler, instance, leaseRole),
      controllerManager: new Instance(manager, instance, leaseRole),
    };
  }
}
