import type { Service } from '../../../contracts/k8s/index.ts';
import { isReady } from '../../objects/pods.ts';
import { nodeDown } from '../causes/node-down.ts';
import { about, firstFinding, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** Pods that go on serving without their kubelet or runtime. */
export const serviceNodesAnalyzer: Analyzer<Service> = {
  kinds: ['Service'],
  analyze(service, context) {
    const pods = context.podsBehind(service).filter(isReady);
    const because = firstFinding(pods, ({ spec }) => nodeDown(spec?.nodeName, context));
    const summary = `${named(service)} still has ready endpoints, but relies on a node that cannot look after its Pods.`;
    return because && about(service, summary, { because, stillServes: true });
  },
};
