import type { NodeInside, NodePart } from '../../contracts/explain/inside-node.ts';
import type { Explanations } from '../explanations.ts';
import { nodeFacts } from './node-facts.ts';

/** The facts that one part of a node is drawn from. */
export async function nodeInside(explanations: Explanations, node: string, part: NodePart): Promise<NodeInside> {
  if (part === 'pods') return { part, facts: await nodeFacts(explanations, node, part) };
  if (part === 'network') return { part, facts: await nodeFacts(explanations, node, part) };
  const [facts, pods] = await Promise.all([nodeFacts(explanations, node, part), nodeFacts(explanations, node, 'pods')]);
  return { part, facts, pods: pods.machine };
}
