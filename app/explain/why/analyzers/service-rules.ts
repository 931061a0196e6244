import type { Service } from '../../../contracts/k8s/index.ts';
import { staleRules } from '../causes/stale-rules.ts';
import type { Analyzer } from '../finding.ts';

/** A node whose kube-proxy is stopped or cut off keeps its old rules: only Services that changed since then break. */
export const serviceRulesAnalyzer: Analyzer<Service> = {
  kinds: ['Service'],
  analyze(service, context) {
    const nodes = context.objects.list('Node').map(({ metadata }) => metadata.name);
    return staleRules(service, nodes, context);
  },
};
