import type { Disposable } from '../../base/lifecycle/index.ts';
import type { MachineView, NetworkCut, RunningPod } from '../../contracts/ipc/map.ts';
import { isCut, OUTSIDE } from '../../shared/network-cuts.ts';
import type { Entrance } from '../apiserver/http/entrance.ts';
import { LastKnownCaches } from '../durability/last-known.ts';
import type { Component } from '../machinery/component.ts';
import type { HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { SimCloud } from './sim-cloud.ts';
import type { SimCluster } from './sim-cluster.ts';

const CUTS = '/sim/cuts';

interface SimMachinesOptions {
  /** The machine of the API server. */
  readonly server: { readonly name: string; readonly address: string };
  readonly records: HardwareRecords;
  /** Ids of the components that stopped because their process ended, and not by their switch. */
  readonly ended: Set<string>;
  /** It records every machine's power, also in a cluster without the cloud add-on. */
  readonly provider: () => SimCloud;
}

/** Puts each component on its machine, and applies what follows from that machine's power and links. */
export class SimMachines implements Disposable {
  readonly lastKnown: LastKnownCaches;
  readonly #sim: SimCluster;
  readonly #options: SimMachinesOptions;
  readonly #subscription: Disposable;
  #entrance: Entrance | undefined;

  constructor(sim: SimCluster, options: SimMachinesOptions) {
    this.#sim = sim;
    this.#options = options;
    this.lastKnown = new LastKnownCaches(options.records);
    this.#subscription = sim.network.links.onDidChange(() => this.#follow());
  }

  /** The API server as a caller reaches it from its machine. */
  readonly transport: TransportFactory = (caller) => {
    const { server } = this.#options;
    const { machine, part, userAgent } = caller;
    const program = userAgent.split('/')[0]!;
    return this.#sim.apiServer.transport(caller, {
      link: this.#sim.network.links.ofClient(machine ?? server.name, server.name),
      server: `${server.address}:6443`,
      lastKnown: machine
        ? this.lastKnown.of(`${machine} ${part} ${program}`, () => !this.reachesApi(machine))
        : undefined,
    });
  };

  reachesApi(machine: string): boolean {
    const { apiServer, etcd, network } = this.#sim;
    const { name } = this.#options.server;
    return apiServer.running && etcd.members.serves(name) && network.links.reaches(machine, name);
  }

  list(): MachineView[] {
    return this.#sim.presentNodes.map((node) => {
      const { name, role } = node.config;
      const zone = node.config.zone ?? this.#sim.cloud?.account.instances.get(name)?.zone;
      const canReport = node.kubelet.running && this.reachesApi(name);
      return {
        name,
        role,
        hasPower: node.hasPower,
        ...(zone && { zone }),
        ...(!canReport && { running: runningOn(node) }),
      };
    });
  }

  /** Undefined for an etcd of several members. */
  nodeOf({ id }: Component): SimNode | undefined {
    const { nodes, etcd } = this.#sim;
    if (id === etcd.id && etcd.switches.length > 1) return undefined;
    const named = (name: string | undefined): SimNode | undefined => nodes.find(({ config }) => config.name === name);
    return named(id.split('/')[1]) ?? named(this.#options.server.name);
  }

  setPower(name: string, on: boolean): void {
    this.#options.provider().setMachine(name, on ? 'running' : 'stopped');
  }

  setCuts(cuts: readonly NetworkCut[]): void {
    if (cuts.length > 0) this.#options.records.put(CUTS, { cuts });
    else this.#options.records.delete(CUTS);
    this.#sim.network.links.setCuts(cuts);
  }

  /** Before the first request of any component, so that none slips through a saved fault. */
  restore(): void {
    this.#options.provider().restorePower();
    const saved = this.#options.records.get<{ cuts: readonly NetworkCut[] }>(CUTS);
    if (saved) this.#sim.network.links.setCuts(saved.cuts);
  }

  /** The learner's kubectl is outside the cluster, and comes in here. */
  guard(entrance: Entrance | undefined): void {
    this.#entrance = entrance;
    entrance?.setCutOff(isCut(this.#sim.network.links.cuts, OUTSIDE, this.#options.server.name));
  }

  dispose(): void {
    this.#subscription.dispose();
    this.#entrance?.setCutOff(false);
  }

  #follow(): void {
    const { apiServer, etcd, scheduler, controllerManager, cloud } = this.#sim;
    const { ended } = this.#options;
    const withoutContainer = cloud ? [cloud.controller] : [];
    for (const component of [apiServer, ...etcd.switches, scheduler, controllerManager, ...withoutContainer]) {
      if (!component.running || this.nodeOf(component)?.hasPower) continue;
      ended.add(component.id);
      component.stop();
    }
    // The kubelet starts the others, from their static Pods.
    for (const component of withoutContainer) {
      if (!this.nodeOf(component)?.hasPower || !ended.delete(component.id)) continue;
      component.forgetIdentity();
      component.start();
    }
    etcd.members.checkQuorum();
    this.guard(this.#entrance);
  }
}

function runningOn({ engine }: SimNode): RunningPod[] {
  return engine
    .runningSandboxes()
    .filter(({ config }) => config.annotations['kubernetes.io/config.source'] !== 'file')
    .map(({ config, ips: [ip] }) => ({
      uid: config.podUid,
      namespace: config.podNamespace,
      name: config.podName,
      ...(ip && { ip }),
    }));
}
