import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type { Node } from '../../contracts/k8s/index.ts';
import { nodeStatusText } from '../map/printed-status.ts';
import { hasCondition } from './conditions.ts';

/** Keys in these domains are set by Kubernetes itself. */
const SYSTEM_KEY = /(?:^|\.)(?:kubernetes\.io|k8s\.io|topology\.[^/]*)\//;

/** As `kubectl get nodes` prints it, not the condition's reason. */
export function describeNode(node: Node): ObjectDescription {
  const whileReady = node.spec?.unschedulable ? 'waiting' : 'ready';
  const health = hasCondition(node, 'Ready') ? whileReady : 'failed';
  return { health, status: nodeStatusText(node), rules: [lackOf(node) ?? [], taintsAndLabels(node)].flat() };
}

/** The kubelet gives this fixed reason only within its condition's message. */
export function lackOf({ status }: Node): string | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'False' && ready.message?.includes('NetworkPluginNotReady')
    ? 'has no Pod network'
    : undefined;
}

/** Those that people gave it. */
export function taintsAndLabels({ metadata, spec }: Node): string[] {
  // Those that evict explain why Pods move.
  const taints = (spec?.taints ?? []).filter(
    ({ key, effect }) => !SYSTEM_KEY.test(key) || effect === 'NoExecute' || key.endsWith('/shutdown'),
  );
  const labels = Object.entries(metadata?.labels ?? {}).filter(([key]) => !SYSTEM_KEY.test(key));
  return [
    ...taints.map(
      ({ key, value, effect }) =>
        `taint ${key.replace(/^node\.(cloudprovider\.)?kubernetes\.io\//, '')}${value ? `=${value}` : ''}:${effect}`,
    ),
    ...labels.map(([key, value]) => `${key}=${value}`),
  ];
}
