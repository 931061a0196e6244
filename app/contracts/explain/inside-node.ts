// What Look inside draws of a node.
import type { NodeFacts, NodePods, Readable } from '../inspection/node-facts.ts';

export const NODE_PARTS = ['pods', 'setup', 'network'] as const;
export type NodePart = (typeof NODE_PARTS)[number];

/** How a step opens a part: `Node/worker-1/setup/kubelet,kernel`, or `NodeOf/web/pods` for the node of a Pod. */
export const NODE_PLACE = /^(Node|NodeOf)\/([^\s/]+)\/(pods|setup|network)(?:\/([^\s/]+))?$/;

export interface SetupInside {
  readonly part: 'setup';
  readonly facts: NodeFacts<'setup'>;
  /** For the control plane's manifests and containers. */
  readonly pods: Readable<NodePods>;
}

export type NodeInside =
  | { readonly part: 'pods'; readonly facts: NodeFacts<'pods'> }
  | SetupInside
  | { readonly part: 'network'; readonly facts: NodeFacts<'network'> };
