import type { DaemonSet, Pod } from '../../../contracts/k8s/index.ts';
import { isActive } from '../../objects/pods.ts';
import { closedNode, isWorker, matchesNode, noMatchingNode, nodesOf, placementRule } from '../causes/placement.ts';
import { replicasProblem, workloadSymptom } from '../causes/replicas.ts';
import { about, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const daemonSetAnalyzer: Analyzer<DaemonSet> = {
  kinds: ['DaemonSet'],
  analyze(set, context) {
    const wanted = set.status?.desiredNumberScheduled ?? 0;
    const pods = context.children<Pod>(set, 'Pod');
    // A NoSchedule taint lowers the desired number, and the Pod on that node rightly stays.
    const because = replicasProblem(set, Math.max(wanted, pods.filter(isActive).length), context);
    if (because) return workloadSymptom(set, pods, wanted, because);
    if (pods.length > 0) return undefined;
    const spec = set.spec?.template.spec;
    const matching = nodesOf(context).filter((node) => matchesNode(spec, node));
    const cause =
      noMatchingNode(set, spec, context) ??
      closedNode(spec, matching.filter(isWorker), context) ??
      closedNode(spec, matching, context);
    const rule = cause ? '' : placementRule(spec);
    const summary = `${named(set)} wants no Pod${rule && ` (${rule})`}, which is normal if it is meant for another kind of node.`;
    return about(set, summary, { because: cause, isNote: true, isUsual: true });
  },
};
