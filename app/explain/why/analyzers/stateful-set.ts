import type { Pod, StatefulSet } from '../../../contracts/k8s/index.ts';
import { replicasProblem, workloadSymptom } from '../causes/replicas.ts';
import { resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const statefulSetAnalyzer: Analyzer<StatefulSet> = {
  kinds: ['StatefulSet'],
  analyze(set, context) {
    const wanted = set.spec?.replicas ?? 1;
    const pods = context.children<Pod>(set, 'Pod');
    const because = replicasProblem(set, wanted, context);
    if (because) return workloadSymptom(set, pods, wanted, because);
    const name = set.spec?.serviceName;
    const missing = name ? context.missing({ kind: 'Service', namespace: set.metadata.namespace, name }) : undefined;
    return resultOf(missing, set, `The Pods of ${named(set)} are ready, but have no DNS names.`);
  },
};
