import type { Pod, Service, StatefulSet } from '../../../contracts/k8s/index.ts';
import { failedCallsOf } from '../causes/activity-of.ts';
import { about, asNote, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** Notes on its Service. Its Pods are counted as a ReplicaSet's are. */
export const statefulSetAnalyzer: Analyzer<StatefulSet> = {
  kinds: ['StatefulSet'],
  analyze(set, context) {
    if (!set.spec?.serviceName || set.spec.replicas === 0) return undefined;
    const ref = { kind: 'Service', namespace: set.metadata.namespace, name: set.spec.serviceName };
    const service = context.objects.get<Service>(ref);
    // Many charts ship a StatefulSet whose Pods nobody calls by name.
    const isUsual = context.cluster.provider === 'context';
    if (!service) {
      const failed = context.children<Pod>(set, 'Pod').flatMap((pod) => failedCallsOf(pod, context));
      const hasFailed = failed.some(({ host }) => host.split('.').slice(0, 2).includes(ref.name));
      const summary = `The Pods of ${named(set)} are ready, but have no DNS names.`;
      const because = context.missing(ref);
      return asNote(because && about(set, summary, { caption: 'Service is missing', because, isUsual }), hasFailed);
    }
    const summary = `${named(service)} is not headless: its name gives one cluster IP, not the Pods' addresses, and Kubernetes promises DNS names for the Pods only with clusterIP: None.`;
    return service.spec?.clusterIP === 'None'
      ? undefined
      : asNote(about(set, summary, { caption: 'Service not headless', isUsual }));
  },
};
