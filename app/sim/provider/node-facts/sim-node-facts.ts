import type { NodeFactsCapability } from '../../../cluster/node-facts/capability.ts';
import type { Readable } from '../../../contracts/inspection/node-facts.ts';
import type { SimCluster } from '../../assembly/sim-cluster.ts';
import type { SimNode } from '../../node/sim-node.ts';
import { readNetwork } from './network.ts';
import { readPods } from './pods.ts';
import { readSetup } from './setup.ts';

/** @param current the simulator, which a reset replaces. Undefined while there is none. */
export function simNodeFacts(current: () => SimCluster | undefined): NodeFactsCapability {
  function read<Facts>(name: string, reader: (sim: SimCluster, node: SimNode) => Facts): Readable<Facts> {
    const sim = current();
    if (!sim) return { unreadable: 'The cluster is not running.' };
    const node = sim.presentNodes.find(({ config }) => config.name === name);
    if (!node) return { unreadable: `There is no machine named ${name}.` };
    return node.hasPower ? reader(sim, node) : { unreadable: `${name} is powered off.` };
  }

  return {
    pods: (name) => Promise.resolve(read(name, readPods)),
    setup: (name) => Promise.resolve(read(name, readSetup)),
    network: (name) => Promise.resolve(read(name, readNetwork)),
  };
}
