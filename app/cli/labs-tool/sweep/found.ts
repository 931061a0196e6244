// The combinations in which a search has found a fault. Every sweep plays them, whatever its seed.
import type { NamedCombination } from './combinations.ts';

/** A drawn combination that fails prints its entry for this list. */
export const FOUND: readonly NamedCombination[] = [
  {
    faults: ['manifest-etcd-unknown-flag'],
    action: 'kubectl delete pods -n kube-system -l k8s-app=kube-dns --wait=false',
    route: 0.43134028161875904,
  },
  {
    faults: ['cut-worker-1', 'deleted-service'],
    action: 'kubectl delete pods -l app=shop --wait=false',
    route: 0.6495051656384021,
  },
];
