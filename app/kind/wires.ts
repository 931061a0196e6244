import { OrreryError } from '../base/errors/index.ts';
import type { LinkFault, WiresCapability } from '../cluster/cluster.ts';
import { logDefect, reasonOf } from '../shared/defect.ts';
import { execute } from './engine.ts';
import type { KindProvider } from './provider.ts';

/** How a node is reached: its own address and the range of its Pods. */
export interface NodeAddresses {
  readonly node: string;
  readonly addresses: readonly string[];
}

/** The kernel's `prio` queue has sixteen bands, and the first is for what goes undisturbed. */
const MOST = 15;
const HEAL = 'tc qdisc del dev eth0 root 2>/dev/null || true';

/**
 * Slow and lossy wires by the kernel's own traffic control (tc, netem) on each node's way out.
 *
 * Invariant: all of it is one queue at the node's `eth0`. Healing takes that away, whoever put it there.
 */
export class NodeWires implements WiresCapability {
  readonly #options: {
    readonly kind: KindProvider;
    readonly where: () => Promise<readonly NodeAddresses[]>;
    readonly onTrouble: (message: string) => void;
  };
  readonly #faults = new Set<LinkFault>();
  #working: Promise<void> = Promise.resolve();
  #where: readonly NodeAddresses[] | undefined;

  constructor(options: {
    readonly kind: KindProvider;
    readonly where: () => Promise<readonly NodeAddresses[]>;
    readonly onTrouble: (message: string) => void;
  }) {
    this.#options = options;
  }

  list(): readonly LinkFault[] {
    return [...this.#faults];
  }

  add(fault: LinkFault): { dispose(): void } {
    if (this.#faults.size >= MOST)
      throw new OrreryError('too-many-faults', `A node can have at most ${MOST} network faults at once.`, {
        remedy: 'Remove the existing faults first.',
      });
    this.#faults.add(fault);
    this.#apply(fault);
    return { dispose: () => void (this.#faults.delete(fault) && this.#apply()) };
  }

  heal(): void {
    this.#faults.clear();
    this.#apply();
  }

  settled(): Promise<void> {
    return this.#working;
  }

  /** @param added is taken off the list again when the nodes cannot have it */
  #apply(added?: LinkFault): void {
    this.#working = this.#working
      .catch(logDefect)
      .then(() => this.#write())
      .catch(async (error: Error) => {
        if (added && this.#faults.delete(added)) await this.#write().catch(logDefect);
        throw error;
      });
    // Whoever waits is told; so is whoever looks at the cluster's status.
    this.#working.catch((error: Error) => this.#options.onTrouble(reasonOf(error)));
  }

  async #write(): Promise<void> {
    // Over wires that let nothing through no API server answers, and they are healed all the same: what it said last counts.
    const where = await this.#options.where().catch((error: Error) => this.#where ?? Promise.reject(error));
    this.#where = where;
    for (const { node } of where) {
      const { code, output } = await execute(this.#options.kind.container(node), [
        'sh',
        '-c',
        commandsFor(node, [...this.#faults], where).join(' && '),
      ]);
      if (code !== 0) throw whyNot(node, output);
    }
  }
}

/** What `tc` says, in plain words. */
export function whyNot(node: string, output: string): OrreryError {
  if (!/qdisc kind is unknown/.test(output))
    return new OrreryError('no-wires', `The network links of ${node} could not be changed: ${output.trim()}`);
  return new OrreryError(
    'no-netem',
    `The network links of ${node} cannot be made slow or lossy: Docker's Linux kernel lacks the modules sch_prio and sch_netem.`,
    {
      remedy: 'Fedora and Red Hat have them in the package kernel-modules-extra. The simulated cluster needs none.',
    },
  );
}

/** What makes one node's way out as the faults say, from whatever it was. */
export function commandsFor(node: string, faults: readonly LinkFault[], where: readonly NodeAddresses[]): string[] {
  const own = faults.filter(({ from, to }) => (from === undefined || from === node) && to !== node);
  if (own.length === 0) return [HEAL];
  return [
    HEAL,
    `tc qdisc add dev eth0 root handle 1: prio bands ${own.length + 1} priomap ${Array(16).fill(0).join(' ')}`,
    ...own.flatMap(({ to, latencyMs, lossPercent }, index) => {
      const band = `1:${(index + 2).toString(16)}`;
      const targets =
        to === undefined
          ? ['u32 0 0']
          : (where.find((one) => one.node === to)?.addresses ?? []).map((address) => `ip dst ${address}`);
      return [
        `tc qdisc add dev eth0 parent ${band} netem${latencyMs ? ` delay ${latencyMs}ms` : ''}${lossPercent ? ` loss ${lossPercent}%` : ''}`,
        ...targets.map(
          (match) => `tc filter add dev eth0 parent 1: protocol ip prio ${index + 1} u32 match ${match} flowid ${band}`,
        ),
      ];
    }),
  ];
}
