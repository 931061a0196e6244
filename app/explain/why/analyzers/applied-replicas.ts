import type { Deployment, Stored, V2HorizontalPodAutoscaler } from '../../../contracts/k8s/index.ts';
import { about, asNote, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** A manifest and an autoscaler that both set replicas: a note, until an apply takes the workload below its minimum. */
export const appliedReplicasAnalyzer: Analyzer = {
  kinds: ['Deployment', 'StatefulSet', 'HorizontalPodAutoscaler'],
  analyze(object, { objects }) {
    const { namespace, uid } = object.metadata;
    return firstFinding(objects.list<V2HorizontalPodAutoscaler>('HorizontalPodAutoscaler', namespace), (autoscaler) => {
      const workload = autoscaler.spec && objects.get<Deployment>({ ...autoscaler.spec.scaleTargetRef, namespace });
      if (!workload || ![autoscaler, workload].some(({ metadata }) => metadata.uid === uid)) return undefined;
      const applied = appliedReplicas(workload);
      if (applied === undefined) return undefined;
      const conflict = about(
        workload,
        `The manifest of ${named(workload)} has replicas: ${applied}, so each apply overrides ${named(autoscaler)}. Remove that field.`,
        { caption: 'replicas set twice' },
      );
      const minimum = autoscaler.spec?.minReplicas ?? 1;
      const hasScaled = Boolean(autoscaler.status?.desiredReplicas);
      if (!hasScaled || workload.spec?.replicas !== applied || applied >= minimum) return asNote(conflict);
      const summary = `${named(workload)} is below the ${minimum} replicas that ${named(autoscaler)} has as its minimum.`;
      return resultOf(conflict, object, summary);
    });
  },
};

function appliedReplicas({ metadata, spec }: Stored<Deployment>): number | undefined {
  const isAppliedOnServer = metadata.managedFields?.some(
    ({ operation, subresource, fieldsV1 = {} }) =>
      operation === 'Apply' && !subresource && JSON.stringify(fieldsV1).includes('"f:replicas"'),
  );
  if (isAppliedOnServer) return spec?.replicas;
  const lastApplied = metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'] ?? '';
  const replicas = /"replicas":(\d+)/.exec(lastApplied)?.[1];
  return replicas === undefined ? undefined : Number(replicas);
}
