import type { NodeFactsCapability } from '../../../cluster/node-facts/capability.ts';
import type { NodeParts, Readable } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { readNetwork } from './network.ts';
import { readPods } from './pods.ts';
import { readSetup } from './setup.ts';

const READERS: { readonly [Part in keyof NodeParts]: (sim: SimCluster, node: SimNode) => NodeParts[Part] } = {
  pods: readPods,
  setup: readSetup,
  network: readNetwork,
};

/** @param current the simulator, which a reset replaces. Undefined while there is none. */
export function simNodeFacts(current: () => SimCluster | undefined): NodeFactsCapability {
  function read<Part extends keyof NodeParts>(part: Part, name: string): Readable<NodeParts[Part]> {
    const sim = current();
    if (!sim) return { unreadable: 'The cluster is not running.' };
    const node = sim.presentNodes.find(({ config }) => config.name === name);
    if (!node) return { unreadable: `There is no machine named ${name}.` };
    return node.hasPower ? READERS[part](sim, node) : { unreadable: `${name} is powered off.` };
  }

  return {
    now: read,
    pods: (name) => Promise.resolve(read('pods', name)),
    setup: (name) => Promise.resolve(read('setup', name)),
    network: (name) => Promise.resolve(read('network', name)),
  };
}
