import type { Pod, ReplicaSet } from '../../../contracts/k8s/index.ts';
import { replicasProblem, workloadSymptom } from '../causes/replicas.ts';
import type { Analyzer } from '../finding.ts';

export const replicaSetAnalyzer: Analyzer<ReplicaSet> = {
  kinds: ['ReplicaSet', 'ReplicationController', 'StatefulSet'],
  analyze(set, context) {
    const wanted = set.spec?.replicas ?? 1;
    const because = replicasProblem(set, wanted, context);
    return because && workloadSymptom(set, context.children<Pod>(set, 'Pod'), wanted, because);
  },
};
