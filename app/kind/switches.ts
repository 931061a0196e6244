import type { Switches } from '../cluster/ownership/capability.ts';
import type { NetworkCut } from '../contracts/ipc/map.ts';
import type { KindMachines } from './machines.ts';
import type { NodeParts } from './parts.ts';

/** Everything that a workspace can leave switched off on kind: network links, power and components. */
export class KindSwitches implements Switches {
  readonly #parts: NodeParts;
  readonly #machines: KindMachines;
  #last: Promise<void> = Promise.resolve();

  constructor(parts: NodeParts, machines: KindMachines) {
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
    return this.switchedOff().some((id) => this.stopsApi(id));
  }

  stopsApi(id: string): boolean {
    const { type, nodes, from } = parse(id);
    if (type !== 'power' && type !== 'cut') return this.#parts.stopsApi(id);
    return !from && nodes.some((node) => this.#parts.stopsApi(`node/${node}`));
  }

  async refresh(): Promise<void> {
    await this.#parts.refresh();
    await this.#machines.settled();
  }

  start(id: string): void {
    this.#last = this.#switch(id, true);
  }

  stop(id: string): void {
    this.#last = this.#switch(id, false);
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
