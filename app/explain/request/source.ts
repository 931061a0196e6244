import { OrreryError } from '../../base/errors/index.ts';
import type { Node, Pod, Stored } from '../../contracts/k8s/index.ts';
import { isFinished } from '../objects/pods.ts';
import { nodeDown } from '../why/causes/node-down.ts';
import { isWorker, nodesOf } from '../why/causes/placement.ts';
import type { Investigation } from '../why/investigation.ts';
import { listed } from '../why/words.ts';

export const INTERNET = 'internet';

/** Where a request starts. */
export interface RequestSource {
  /** A node, `NAMESPACE/POD` or `internet`. */
  readonly name: string;
  /** Undefined outside the cluster. */
  readonly node?: string;
  readonly pod?: Stored<Pod>;
}

export function podSource(pod: Stored<Pod>): RequestSource {
  return { name: `${pod.metadata.namespace}/${pod.metadata.name}`, node: pod.spec?.nodeName, pod };
}

/** Working nodes first, and workers before the control plane. */
export function sourceNodes(context: Investigation): string[] {
  const rank = (node: Stored<Node>): number => (nodeDown(node.metadata.name, context) ? 2 : Number(!isWorker(node)));
  return nodesOf(context)
    .toSorted((a, b) => rank(a) - rank(b) || b.metadata.name.localeCompare(a.metadata.name, 'en'))
    .map(({ metadata }) => metadata.name);
}

export function findSource(from: string | undefined, context: Investigation): RequestSource {
  const nodes = sourceNodes(context);
  const name = from ?? nodes[0] ?? '';
  if (name === INTERNET) return { name };
  if (nodes.includes(name)) return { name, node: name };
  const [namespace, podName = ''] = name.split('/');
  const pod = context.objects.get<Pod>({ kind: 'Pod', namespace, name: podName });
  if (pod?.status?.podIP && !isFinished(pod)) return podSource(pod);
  throw new OrreryError('unknown-place', `There is no node or running Pod named ${name}.`, {
    remedy: `Name a Pod as NAMESPACE/POD, a node (${listed(nodes)}), or internet.`,
  });
}

export function parseUrl(text: string): URL {
  const full = text.includes('://') ? text : `http://${text}`;
  if (URL.canParse(full) && /^http:/i.test(full)) return new URL(full);
  throw new OrreryError('bad-url', `"${text}" is not a plain HTTP URL.`, {
    remedy: 'Example: http://web.default:8080/health',
  });
}
