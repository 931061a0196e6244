import type { Deployment } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { keepsData, nameOf } from '../../objects/workloads.ts';
import { nodeDown } from '../causes/node-down.ts';
import { about, type Finding, type Remedy } from '../finding.ts';
import { listed } from '../words.ts';
import type { Inquiry, PodRecord } from './history.ts';
import { notReplaced } from './replacements.ts';

const REPLICATE_DATA: Remedy = {
  topic: 'state',
  advice: 'It keeps data, which Kubernetes does not copy. A second Pod helps only if the program replicates that data.',
};
const SURGE = 'Use a rolling update with maxUnavailable: 0 and maxSurge: 1.';

/** What took a workload's last ready Pod away. Undefined if the Pod failed by itself. */
export function lastPodRemoved(record: PodRecord, inquiry: Inquiry): Finding | undefined {
  const removal = nodeLost(record, inquiry) ?? disrupted(record, inquiry) ?? rolledAway(record, inquiry);
  if (!removal) return undefined;
  const { pod, workload } = record;
  if (workload.kind === 'Pod')
    return about(pod, `${nameOf(workload)} was on ${pod.spec?.nodeName}, and no controller replaces it.`, {
      remedy: { topic: 'spreading' },
    });
  // More Pods, or two at a time, would split the data or damage it.
  const remedy = keepsData(pod) && removal.remedy?.topic !== 'budget' ? REPLICATE_DATA : removal.remedy;
  return about(pod, removal.summary, { remedy, because: notReplaced(record, inquiry.context) });
}

function nodeLost({ pod, workload }: PodRecord, { context, history }: Inquiry): Finding | undefined {
  if (!nodeDown(pod.spec?.nodeName, context)) return undefined;
  const served = history.podsOf(workload).filter(({ serving }) => serving.length > 0);
  const nodes = served.flatMap((one) => one.pod.spec?.nodeName ?? []).filter((node) => nodeDown(node, context));
  return {
    summary: `The ready Pods of ${nameOf(workload)} ran only on ${listed(nodes.sort())}.`,
    remedy: { topic: 'spreading', advice: 'Run at least two replicas, and spread them over nodes and zones.' },
  };
}

function disrupted({ pod, workload }: PodRecord, { context }: Inquiry): Finding | undefined {
  const disruption = conditionOf(pod, 'DisruptionTarget');
  if (disruption?.status !== 'True') return undefined;
  const name = nameOf(workload);
  const node = pod.spec?.nodeName;
  if (disruption.reason !== 'EvictionByEvictionAPI')
    return { summary: `${name} lost its last ready Pod (${disruption.reason}): ${disruption.message}` };
  if (context.objects.get<Deployment>(workload)?.spec?.replicas === 1)
    return {
      summary: `${name} has one Pod, which was evicted from ${node} before its replacement was ready.`,
      remedy: { topic: 'spreading', advice: 'Run two replicas, with a PodDisruptionBudget of maxUnavailable: 1.' },
    };
  return {
    summary: `No PodDisruptionBudget kept the last ready Pod of ${name} from being evicted from ${node}.`,
    remedy: { topic: 'budget', advice: 'Select its Pods with one PodDisruptionBudget of maxUnavailable: 1.' },
  };
}

function rolledAway({ workload, serving, deletedAt }: PodRecord, { context, history }: Inquiry): Finding | undefined {
  if (serving.at(-1)?.until !== deletedAt || !history.wasReleased(workload)) return undefined;
  const name = nameOf(workload);
  const { strategy, replicas } = context.objects.get<Deployment>(workload)?.spec ?? {};
  if (workload.kind === 'StatefulSet' && replicas === 1)
    return {
      summary: `${name} has one Pod, and a StatefulSet stops a Pod before it creates the replacement.`,
      remedy: { topic: 'spreading', advice: 'Run two replicas.' },
    };
  const effect = `${name} stop its last ready Pod before a new one was ready.`;
  if (!strategy) return { summary: `The rollout made ${effect}`, remedy: { topic: 'strategy' } };
  const { maxUnavailable } = strategy.rollingUpdate ?? {};
  const setting = strategy.type === 'Recreate' ? 'The strategy Recreate' : `Its maxUnavailable of ${maxUnavailable}`;
  return { summary: `${setting} let ${effect}`, remedy: { topic: 'strategy', advice: SURGE } };
}
