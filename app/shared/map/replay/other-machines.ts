import type { Box } from '../../diagram/geometry.ts';
import { nodeOfAgent } from '../../diagram/parts.ts';
import type { Sheet } from '../sheet.ts';

/**
 * The machines that a message must keep off, because it would seem to be handled there.
 * @param parties the ids of the components and Pods at its ends
 * @param instances of several control plane nodes, those that take part
 */
export function otherMachines(
  parties: readonly string[],
  instances: readonly (string | undefined)[],
  { layout, contents }: Sheet,
): Box[] {
  const machineOf = (party: string): string | undefined =>
    nodeOfAgent(party) ?? contents.allPods.find(({ id }) => id === party)?.node ?? layout.host;
  const involved = [...instances, ...parties.map(machineOf)];
  return [...layout.nodes.values()].filter(({ node }) => !involved.includes(node.name)).map(({ box }) => box);
}
