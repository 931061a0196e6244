import { isDeepStrictEqual } from 'node:util';
import { DisposableStore, type Disposable } from '../../base/lifecycle/index.ts';
import type { MachineView, NetworkCut, RunningPod } from '../../contracts/ipc/map.ts';
import { isCut, OUTSIDE } from '../../shared/network-cuts.ts';
import type { Entrance } from '../apiserver/http/entrance.ts';
import { LastKnownCaches } from '../durability/last-known.ts';
import { CUTS } from '../durability/machine-faults.ts';
import type { Membership } from '../etcd/members.ts';
import type { Component } from '../machinery/component.ts';
import type { HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import type { TransportFactory } from '../machinery/transport.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { SimCloud } from './sim-cloud.ts';
import type { SimCluster } from './sim-cluster.ts';

const MEMBERSHIP = '/sim/etcd-members';

interface SimMachinesOptions {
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
  readonly #life = new DisposableStore();
  #entrance: Entrance | undefined;

  constructor(sim: SimCluster, options: SimMachinesOptions) {
    this.#sim = sim;
    this.#options = options;
    this.lastKnown = new LastKnownCaches(options.records);
    this.#life.add(sim.network.links.onDidChange(() => this.#follow()));
  }

  /** The API server as a caller reaches it from its machine. */
  readonly transport: TransportFactory = (caller) => {
    const { machine, part, userAgent } = caller;
    const program = userAgent.split('/')[0]!;
    const { routes } = this.#sim.controlPlane;
    const lastKnown = machine
      ? this.lastKnown.of(`${machine} ${part} ${program}`, () => !routes.works(machine, part))
      : undefined;
    return routes.transport(caller, lastKnown);
  };

  list(): MachineView[] {
    return this.#sim.presentNodes.map((node) => {
      const { name, role } = node.config;
      const zone = node.config.zone ?? this.#sim.cloud?.account.instances.get(name)?.zone;
      const seesContainers = node.kubelet.running && node.engine.running;
      const canReport = seesContainers && this.#sim.controlPlane.routes.works(name, node.kubelet.id);
      return {
        name,
        role,
        hasPower: node.hasPower,
        ...(zone && { zone }),
        ...(!canReport && { running: runningOn(node) }),
      };
    });
  }

  /** Undefined for a group of several instances, and for what runs beside the load balancer. */
  nodeOf({ id, instances = [] }: Component): SimNode | undefined {
    const { nodes, controlPlane } = this.#sim;
    if (instances.length > 1) return undefined;
    const named = (name: string | undefined): SimNode | undefined => nodes.find(({ config }) => config.name === name);
    return named(id.split('/')[1]) ?? named(controlPlane.routes.endpoint.name);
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
    if (this.#sim.etcd.switches.length > 1) this.#keepMembership();
    this.#options.provider().restorePower();
    const saved = this.#options.records.get<{ cuts: readonly NetworkCut[] }>(CUTS);
    if (saved) this.#sim.network.links.setCuts(saved.cuts);
  }

  /** The learner's kubectl is outside the cluster, and comes in here. */
  guard(entrance: Entrance | undefined): void {
    this.#entrance = entrance;
    entrance?.setCutOff(isCut(this.#sim.network.links.cuts, OUTSIDE, this.#sim.controlPlane.routes.endpoint.name));
  }

  dispose(): void {
    this.#life.dispose();
    this.#entrance?.setCutOff(false);
  }

  #keepMembership(): void {
    const { members } = this.#sim.etcd;
    const { records } = this.#options;
    const saved = records.get<Membership>(MEMBERSHIP);
    if (saved) members.restore(saved);
    this.#life.add(
      members.onDidChange(() => {
        const { membership } = members;
        if (!isDeepStrictEqual(membership, records.get(MEMBERSHIP))) records.put(MEMBERSHIP, membership);
      }),
    );
  }

  #follow(): void {
    const { apiServer, etcd, scheduler, controllerManager, cloud } = this.#sim;
    const { ended } = this.#options;
    const withoutContainer = cloud && this.nodeOf(cloud.controller) ? [cloud.controller] : [];
    const groups: Component[] = [apiServer, etcd, scheduler, controllerManager];
    for (const component of [...groups.flatMap(({ instances = [] }) => instances), ...withoutContainer]) {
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
    .map(({ config, createdAt, ips: [ip] }) => ({
      uid: config.podUid,
      namespace: config.podNamespace,
      name: config.podName,
      startedAt: createdAt,
      ...(ip && { ip }),
    }));
}
