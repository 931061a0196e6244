import type { Pod } from '../../../contracts/k8s/index.ts';
import { shadowedManifest } from '../causes/static-pods.ts';
import { resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** A static Pod with two files. Whatever else is wrong with it, editing one of them may not help. */
export const staticPodAnalyzer: Analyzer<Pod> = {
  kinds: ['Pod'],
  analyze(pod, context) {
    const node = pod.spec?.nodeName;
    if (!node || !pod.metadata.annotations?.['kubernetes.io/config.mirror']) return undefined;
    const because = shadowedManifest(`${pod.metadata.namespace}/${pod.metadata.name}`, node, context);
    return resultOf(because, pod, `${named(pod)} is a static Pod with more than one manifest.`);
  },
};
