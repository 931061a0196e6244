import type { Clock } from '../../base/clock/index.ts';
import type { NodeFactsCapability } from '../../cluster/node-facts/capability.ts';
import { ifReadable, type NodeParts, type Readable } from '../../contracts/inspection/node-facts.ts';
import type { NetworkCut } from '../../contracts/ipc/map.ts';
import { isCut } from '../../shared/network-cuts.ts';
import type { KindNode } from '../provider.ts';
import { readNetwork } from './network.ts';
import { readPods } from './pods.ts';
import { SCRIPTS } from './scripts.ts';
import { Sections } from './sections.ts';
import { readSetup } from './setup.ts';

/** A reading starts dozens of processes on the node, so everybody who asks within this time shares one. */
const FRESH_MS = 2_000;
/** Pausing a node freezes a script that is running on it. */
const TIMEOUT_MS = 20_000;

const UNSURE = { unreadable: 'A control plane node is frozen or cut off, and a connection to it stays open.' };

export interface KindNodeFactsOptions {
  readonly clock: Clock;
  readonly nodes: () => readonly Pick<KindNode, 'name' | 'role' | 'state'>[];
  readonly cuts: () => readonly NetworkCut[];
  readonly execute: (node: string, command: readonly string[]) => Promise<{ output: string }>;
}

interface Reading<Facts> {
  facts?: Promise<Readable<Facts>>;
  sections?: Sections;
  freshUntil: number;
}

/** A node is read only when somebody asks. */
export function kindNodeFacts(options: KindNodeFactsOptions): NodeFactsCapability {
  /** The kernel keeps a connection open to a frozen or unreachable server, so an open one proves nothing then. */
  function reach(node: string): { reachesApiServer?: Readable<boolean> } {
    const servers = options.nodes().filter(({ role }) => role === 'control-plane');
    const away = servers.filter(({ name, state }) => state !== 'running' || isCut(options.cuts(), node, name));
    return away.length === 0 ? {} : { reachesApiServer: away.length === servers.length ? false : UNSURE };
  }
  return {
    pods: partReader(options, 'pods', (sections, node) => ({ ...readPods(sections, node), ...reach(node) })),
    setup: partReader(options, 'setup', (sections, node) => ({ ...readSetup(sections), ...reach(node) })),
    network: partReader(options, 'network', (sections, node) => ({
      ...readNetwork(sections),
      reachesApiServer: ifReadable(reach(node).reachesApiServer),
    })),
  };
}

function partReader<Facts>(
  { clock, nodes, execute }: KindNodeFactsOptions,
  part: keyof NodeParts,
  parse: (sections: Sections, node: string) => Facts,
): (node: string) => Promise<Readable<Facts>> {
  const readings = new Map<string, Reading<Facts>>();

  async function refresh(node: string, reading: Reading<Facts>): Promise<Readable<Facts>> {
    const done = new AbortController();
    const kept = [...(reading.sections?.kept.keys() ?? [])].join(' ');
    reading.freshUntil = Infinity;
    try {
      const result = await Promise.race([
        execute(node, ['sh', '-c', SCRIPTS[part], 'sh', kept]),
        clock.sleep(TIMEOUT_MS, done.signal),
      ]);
      const sections = new Sections(result?.output ?? '', reading.sections);
      if (!sections.has('end')) return { unreadable: `${node} does not answer.` };
      reading.sections = sections;
      return parse(sections, node);
    } catch (error) {
      return { unreadable: `${node} cannot be read: ${(error as Error).message}` };
    } finally {
      done.abort();
      reading.freshUntil = clock.now() + FRESH_MS;
    }
  }

  return async (node) => {
    const state = nodes().find(({ name }) => name === node)?.state;
    if (!state) return { unreadable: `There is no machine named ${node}.` };
    if (state !== 'running') return { unreadable: `${node} is ${state === 'paused' ? 'frozen' : 'powered off'}.` };
    const reading = readings.get(node) ?? { freshUntil: 0 };
    readings.set(node, reading);
    if (!reading.facts || clock.now() >= reading.freshUntil) reading.facts = refresh(node, reading);
    return reading.facts;
  };
}
