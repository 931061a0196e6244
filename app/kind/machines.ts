import { Emitter, Turns, type Disposable } from '../base/lifecycle/index.ts';
import type { MachinesCapability } from '../cluster/machines.ts';
import type { MachineView, NetworkCut } from '../contracts/ipc/map.ts';
import type { Node } from '../contracts/k8s/index.ts';
import { logDefect, reasonOf } from '../shared/defect.ts';
import type { PodRanges } from './firewall.ts';
import type { NodeParts } from './parts.ts';
import type { KindNode, KindProvider } from './provider.ts';
import { writeCuts } from './write-cuts.ts';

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
 * keeps a cut, and connecting removes what a crash left.
 */
export class KindMachines implements MachinesCapability, Disposable {
  readonly #options: KindMachinesOptions;
  readonly #onDidChange = new Emitter<void>();
  readonly onDidChange = this.#onDidChange.event;
  readonly #turns = new Turns();
  #nodes: readonly KindNode[] = [];
  #zones: Readonly<Record<string, string | undefined>> = {};
  #podRanges: PodRanges = {};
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
        await this.#write(this.#cuts).catch(logDefect);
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
    this.#rewrite();
  }

  sawNodeObjects(nodes: readonly Node[]): void {
    const podRanges = Object.fromEntries(
      nodes.map(({ metadata, spec }) => [metadata?.name ?? '', spec?.podCIDRs ?? []]),
    );
    const hasNewRanges = JSON.stringify(podRanges) !== JSON.stringify(this.#podRanges);
    this.#podRanges = podRanges;
    if (hasNewRanges && this.#cuts.length > 0) this.#rewrite();
    // kind sets no zones, but a user may label the nodes.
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

  #rewrite(): void {
    this.#turns.take(() => this.#write(this.#cuts)).catch((error: Error) => this.#options.onTrouble(reasonOf(error)));
  }

  #write(cuts: readonly NetworkCut[]): Promise<void> {
    return writeCuts(this.#options.kind, this.#options.name, cuts, this.#podRanges);
  }
}

const isRunning = ({ state }: KindNode): boolean => state === 'running';
