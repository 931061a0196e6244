import { OrreryError } from '../../base/errors/index.ts';
import { DisposableStore, Emitter, type Disposable } from '../../base/lifecycle/index.ts';
import type { CloudCapability, MachineState } from '../../cluster/cluster.ts';
import type { CloudDetail } from '../../contracts/inspection/index.ts';
import { applyManifests } from '../addons/index.ts';
import { CLOUD_ACCESS } from '../cloud-controller/access.ts';
import { CloudAccount, type Terms } from '../cloud-controller/account.ts';
import { CloudControllerManager, type CloudControllerOptions } from '../cloud-controller/cloud-controller-manager.ts';
import { CloudDisks, type DiskContents } from '../cloud-controller/disks.ts';
import type { NodeConfig } from '../kubelet/node-status/node-status.ts';
import type { HardwareRecords } from '../machinery/nodes/hardware-records.ts';
import type { TraceRecorder } from '../machinery/recorder.ts';
import type { Transport } from '../machinery/transport.ts';
import { LoadBalancers, type Machines } from '../network/outside/load-balancers.ts';

export interface SimCloudOptions extends Omit<CloudControllerOptions, 'account' | 'view'> {
  readonly machines: readonly NodeConfig[];
  readonly network: Machines;
  readonly records: HardwareRecords;
  readonly contents: DiskContents;
  readonly trace: TraceRecorder;
  /** Connections from this address are the learner's, and are drawn. */
  readonly learnerAddress: string;
  setPower(machine: string, on: boolean): void;
}

/** The manager was given its rights: what is missing now, somebody took away. */
const INSTALLED = '/sim/cloud/installed';

/**
 * The imaginary provider, wired.
 *
 * ```
 *   cloud-controller-manager ──orders──▶ account ──▶ load balancers on the wires
 *   the driver of the disks  ──orders──▶    │
 *   `lab cloud`              ───────────▶   └──────▶ the power of the machines
 * ```
 */
export class SimCloud implements CloudCapability, Disposable {
  readonly account: CloudAccount;
  readonly disks: CloudDisks;
  readonly controller: CloudControllerManager;
  readonly #options: SimCloudOptions;
  readonly #balancers: LoadBalancers;
  readonly #life = new DisposableStore();
  readonly #onDidChangeMachines = this.#life.add(new Emitter<void>());
  readonly onDidChangeMachines = this.#onDidChangeMachines.event;

  constructor(options: SimCloudOptions) {
    const { machines, network, records, contents, clock, trace, learnerAddress } = (this.#options = options);
    const account = (this.account = new CloudAccount(
      records,
      machines.map(({ name, cpus, address, zone }) => ({
        id: name,
        type: `standard-${cpus}`,
        zone: zone ?? zoneOf(name),
        address,
      })),
    ));
    this.disks = new CloudDisks({ account, records, contents, now: () => clock.now() });
    this.controller = this.#life.add(new CloudControllerManager({ ...options, account, view: () => this.view() }));
    this.#balancers = this.#life.add(
      new LoadBalancers({
        machines: network,
        clock,
        account,
        addressOf: (instance) => account.instances.get(instance)?.address,
        onForward: ({ client, listener, instance, nodePort }) =>
          void (
            client.startsWith(`${learnerAddress}:`) &&
            trace.record({
              kind: 'network',
              from: 'you',
              to: `kube-proxy/${instance}`,
              cause: [],
              label: `${listener} → ${instance}:${nodePort}`,
              detail: { loadBalancer: listener },
            })
          ),
      }),
    );
  }

  /** Once in a cluster's life. */
  async install(administrator: Transport): Promise<void> {
    if (this.#options.records.get(INSTALLED)) return;
    await applyManifests(administrator, CLOUD_ACCESS);
    this.#options.records.put(INSTALLED, {});
  }

  /** Machines that were off stay off. */
  restorePower(): void {
    for (const { name } of this.#options.machines)
      this.#options.setPower(name, this.account.instances.get(name)?.state === 'running');
  }

  view(): CloudDetail {
    const { instances, loadBalancers, routes, terms } = this.account;
    return {
      ...terms,
      instances: [...instances.values()],
      routes: [...routes.values()],
      disks: this.disks.all,
      snapshots: this.disks.snapshots,
      loadBalancers: [...loadBalancers.values()].map((balancer) => ({
        ...balancer,
        targets: this.#balancers.targetsOf(balancer.name),
      })),
    };
  }

  setMachine(name: string, state: MachineState): void {
    const instance = this.account.instances.get(name);
    if (!instance)
      throw new OrreryError('unknown-machine', `There is no cloud instance named ${name}.`, {
        remedy: `Instances: ${[...this.account.instances.keys()].join(', ')}. To restore a deleted one, rewind with: lab back`,
      });
    if (
      state === 'deleted' &&
      this.#options.machines.some((machine) => machine.name === name && machine.role !== 'worker')
    )
      throw new OrreryError('machine-protected', `${name} is a control plane node. Only workers can be deleted.`, {
        remedy: `You can power it off instead: lab node stop ${name}`,
      });
    this.account.setInstance(instance, state);
    this.#options.setPower(name, state === 'running');
    if (state === 'deleted') this.disks.freeAllOf(name);
    this.#onDidChangeMachines.fire();
  }

  setTerms(change: Partial<Terms>): void {
    this.account.setTerms(change);
  }

  dispose(): void {
    this.#life.dispose();
  }
}

/** Workers fill one zone after the other, two each: a small cluster has one zone, disks can go from node to node. */
function zoneOf(machine: string): string {
  const worker = Number(/^worker-(\d+)$/.exec(machine)?.[1] ?? 1);
  return `orrery-1${'abc'[Math.floor((worker - 1) / 2) % 3]}`;
}
