import { OrreryError } from '../base/errors/index.ts';
import { Emitter, Turns, type Disposable } from '../base/lifecycle/index.ts';
import type { MachinesCapability } from '../cluster/machines.ts';
import type { MachineView, NetworkCut } from '../contracts/ipc/map.ts';
import type { Node } from '../contracts/k8s/index.ts';
import { execute } from './engine.ts';
import { firewallScript, HEAL_SCRIPT } from './firewall.ts';
import type { NodeParts } from './parts.ts';
import type { KindNode, KindProvider } from './provider.ts';
import type { NodeAddresses } from './wires.ts';

const ZONE_LABEL = 'topology.kubernetes.io/zone';

interface KindMachinesOptions {
  readonly name: string;
  readonly kind: KindProvider;
  readonly parts: NodeParts;
  readonly onTrouble: (message: string) => void;
}

/**
 * The power of kind's nodes, and the cuts between them.
 *
 * Invariant: only this process knows the cuts. A node gets its rules whenever it is seen to run again, so a restart
 * keeps a cut, and Orrery's next start removes what a crash left.
 */
export class KindMachines implements MachinesCapability, Disposable {
  readonly #options: KindMachinesOptions;
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #turns = new Turns();
  #nodes: readonly KindNode[] = [];
  #zones: Readonly<Record<string, string | undefined>> = {};
  #cuts: readonly NetworkCut[] = [];

  constructor(options: KindMachinesOptions) {
    this.#options = options;
  }

  list(): readonly MachineView[] {
    return this.#nodes.map(({ name, role, state }) => ({
      name,
      role: role === 'control-plane' ? role : 'worker',
      zone: this.#zones[name],
      hasPower: state === 'running',
    }));
  }

  cuts(): readonly NetworkCut[] {
    return this.#cuts;
  }

  /** Without power, as opposed to running or frozen. */
  isStopped(node: string): boolean {
    return this.#nodes.some(({ name, state }) => name === node && state === 'stopped');
  }

  async setPower(nodes: readonly string[], on: boolean): Promise<void> {
    const { kind, name, parts } = this.#options;
    for (const node of nodes) {
      if (on) await kind.power(name, node, true);
      else await kind.cutPower(name, node);
    }
    await parts.refresh();
    if (!on) return;
    await parts.booted(nodes);
    // A node rewrites its rules while it boots.
    await this.#turns.take(() => this.#write(this.#cuts));
  }

  setCuts(cuts: readonly NetworkCut[]): Promise<void> {
    return this.#turns.take(async () => {
      await this.#write(cuts).catch(async (error: unknown) => {
        await this.#write(this.#cuts).catch(() => {});
        throw error;
      });
      this.#cuts = cuts;
      this.#onDidChange.fire();
    });
  }

  /** Resolves when each node that was seen to run has its rules. */
  async settled(): Promise<void> {
    await this.#turns.over;
  }

  sawContainers(nodes: readonly KindNode[]): void {
    if (JSON.stringify(nodes) === JSON.stringify(this.#nodes)) return;
    const wereRunning = this.#nodes.filter(isRunning).map(({ name }) => name);
    this.#nodes = nodes;
    this.#onDidChange.fire();
    if (nodes.filter(isRunning).every(({ name }) => wereRunning.includes(name))) return;
    this.#turns.take(() => this.#write(this.#cuts)).catch((error: Error) => this.#options.onTrouble(error.message));
  }

  /** kind sets no zones, but a user may label the nodes. */
  sawNodeObjects(nodes: readonly Node[]): void {
    const zones = Object.fromEntries(
      nodes.map(({ metadata }) => [metadata?.name ?? '', metadata?.labels?.[ZONE_LABEL]]),
    );
    if (JSON.stringify(zones) === JSON.stringify(this.#zones)) return;
    this.#zones = zones;
    this.#onDidChange.fire();
  }

  dispose(): void {
    this.#onDidChange.dispose();
  }

  async #write(cuts: readonly NetworkCut[]): Promise<void> {
    const { kind, name } = this.#options;
    const { nodes } = await kind.get(name);
    const all = cuts.length > 0 ? await Promise.all(nodes.map((node) => this.#addressesOf(node.name))) : [];
    for (const { name: node } of nodes.filter(isRunning)) {
      const own = all.find((one) => one.node === node);
      const script = own ? firewallScript(own, cuts, all) : HEAL_SCRIPT;
      const { code, output } = await execute(kind.container(node), ['sh', '-c', script]);
      if (code !== 0)
        throw new OrreryError('no-firewall', `The firewall rules of ${node} could not be changed: ${output.trim()}`);
    }
  }

  async #addressesOf(node: string): Promise<NodeAddresses> {
    const { NetworkSettings, HostConfig } = await this.#options.kind.container(node).inspect();
    if (HostConfig.NetworkMode === 'host')
      throw new OrreryError('no-firewall', `${node} shares this computer's network, so Orrery does not cut it.`);
    const networks = Object.values(NetworkSettings.Networks);
    return { node, addresses: networks.flatMap((one) => [one.IPAddress, one.GlobalIPv6Address]).filter(Boolean) };
  }
}

const isRunning = ({ state }: KindNode): boolean => state === 'running';
