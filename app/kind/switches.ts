import type { Switches } from '../cluster/ownership/capability.ts';
import { neededForApi } from '../cluster/ownership/needed-for-api.ts';
import type { NetworkCut } from '../contracts/ipc/map.ts';
import { servingNodes } from './control-plane.ts';
import type { KindMachines } from './machines.ts';
import type { NodeParts } from './parts.ts';

/** Everything that a workspace can leave switched off on kind: network links, power and components. */
export class KindSwitches implements Switches {
  readonly #parts: NodeParts;
  readonly #machines: KindMachines;
  readonly #failedOver: () => Promise<void>;
  #last: Promise<void> = Promise.resolve();

  /** @param failedOver resolves when no request goes to an API server that was lost */
  constructor(parts: NodeParts, machines: KindMachines, failedOver = () => Promise.resolve()) {
    this.#failedOver = failedOver;
    this.#parts = parts;
    this.#machines = machines;
  }

  switchedOff(): readonly string[] {
    const components = this.#parts.switchedOff().map((id) => {
      const [type, node = ''] = id.split('/');
      return type === 'node' && this.#machines.isStopped(node) ? `power/${node}` : id;
    });
    return [...this.#machines.cuts().map(idOf), ...components];
  }

  get isApiStopped(): boolean {
    return this.stopsApi(this.switchedOff());
  }

  /** A stopped component that must start before any API server can answer. */
  get blockingComponent(): string | undefined {
    return neededForApi(this.switchedOff(), this).find((id) => !['cut', 'power', 'node'].includes(parse(id).type));
  }

  stopsApi(ids: readonly string[]): boolean {
    return ids.length > 0 && this.serversWithout(ids).length === 0;
  }

  /** The nodes whose API server answers while these are off. */
  serversWithout(ids: readonly string[]): string[] {
    const nodes = this.#machines.list().flatMap(({ name, role }) => (role === 'control-plane' ? name : []));
    const off = ids.map((id) => id.replace(/^power\//, 'node/'));
    const cuts = ids.map(parse).filter(({ type }) => type === 'cut');
    return servingNodes(nodes, off, cuts);
  }

  async refresh(): Promise<void> {
    await this.#parts.refresh();
    await this.#machines.settled();
    await this.#failedOver();
  }

  start(id: string): void {
    this.#last = this.#switch(id, true).then(this.#failedOver);
  }

  stop(id: string): void {
    this.#last = this.#switch(id, false).then(this.#failedOver);
  }

  settled(): Promise<void> {
    return this.#last;
  }

  async #switch(id: string, on: boolean): Promise<void> {
    const { type, ...cut } = parse(id);
    if (type === 'power') return this.#machines.setPower(cut.nodes, on);
    if (type === 'cut') {
      const others = this.#machines.cuts().filter((one) => idOf(one) !== id);
      return this.#machines.setCuts(on ? others : [...others, cut]);
    }
    this.#parts[on ? 'start' : 'stop'](id);
    await this.#parts.settled();
    await this.#machines.settled();
  }
}

const idOf = ({ nodes, from }: NetworkCut): string => `cut/${nodes.join()}${from ? `/${from.join()}` : ''}`;

function parse(id: string): NetworkCut & { type: string } {
  const [type = '', nodes = '', from] = id.split('/');
  return { type, nodes: nodes.split(','), ...(from && { from: from.split(',') }) };
}
