// A node's drawing as data: what was asked for, beside what is in effect.
import type { NodeInside } from '../../contracts/explain/inside-node.ts';
import { networkScene, type NetworkScene } from './network-scene.ts';
import { podsScene, type PodsScene } from './pods-scene.ts';
import { setupScene, type SetupScene } from './setup/setup-scene.ts';
import type { NodeFocus } from './words.ts';

export type NodeScene = PodsScene | SetupScene | NetworkScene;

const ON_A_LAPTOP: NodeFocus = { details: [], subject: [], names: {}, height: 330 };

/** @param earlier an earlier look at the same node. The set-up marks what has changed since. */
export function nodeScene(inside: NodeInside, wishes: Partial<NodeFocus> = {}, earlier?: NodeInside): NodeScene {
  const focus = { ...ON_A_LAPTOP, ...wishes };
  if (inside.part === 'pods') return podsScene(inside.facts, focus);
  if (inside.part === 'network') return networkScene(inside.facts, focus, earlier?.facts.at);
  return setupScene(inside, focus, earlier?.part === 'setup' ? earlier : undefined);
}
