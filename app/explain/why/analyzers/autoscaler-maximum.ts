import type { Stored, V2HorizontalPodAutoscaler } from '../../../contracts/k8s/index.ts';
import { conditionsOf, formatCondition } from '../../objects/conditions.ts';
import { about, type Analyzer } from '../finding.ts';
import { counted, named } from '../words.ts';

type Autoscaler = Stored<V2HorizontalPodAutoscaler>;

/** A peak that is over sooner is what a maximum is for. New Pods also need a while to take their share. */
const HELD_MS = 120_000;

/** An autoscaler that wants more replicas than it may have. The warning ends when the load or the maximum allows. */
export const autoscalerMaximumAnalyzer: Analyzer<V2HorizontalPodAutoscaler> = {
  kinds: ['HorizontalPodAutoscaler'],
  analyze: () => undefined,
  notes(autoscaler, context) {
    const { spec, status } = autoscaler;
    const conditions = conditionsOf(autoscaler);
    const limited = conditions.find(({ status, reason }) => status === 'True' && reason === 'TooManyReplicas');
    if (!spec || !limited || status?.currentReplicas !== spec.maxReplicas) return [];
    // Whoever makes the two limits equal has chosen a fixed size.
    if ((spec.minReplicas ?? 1) === spec.maxReplicas) return [];
    // The condition outlasts the load while the autoscaler waits to scale down, and stays as it was without metrics.
    const isOutdated = conditions.some(({ status, reason }) => reason === 'ScaleDownStabilized' || status === 'False');
    const heldMs = Math.min(context.ageMs(limited.lastTransitionTime), context.ageMs(status.lastScaleTime) || Infinity);
    if (heldMs < HELD_MS || (isOutdated && !isAboveTarget(autoscaler))) return [];
    const summary = `${named(autoscaler)} is held at its maximum of ${counted(spec.maxReplicas, 'replica')}, and wants more.${usageOf(autoscaler)} Raise maxReplicas, or check that its target and the Pods' requests fit the app.`;
    return [about(autoscaler, summary, { caption: 'at its maximum', evidence: [formatCondition(limited)] })];
  },
};

/** The autoscaler's own default: it ignores a difference of a tenth. */
const TOLERANCE = 1.1;

function exceededTargets({ spec, status }: Autoscaler): { name: string; current: number; target: number }[] {
  return (spec?.metrics ?? []).flatMap(({ resource }) => {
    const target = resource?.target.averageUtilization;
    const measured = status?.currentMetrics?.find((one) => one.resource && one.resource.name === resource?.name);
    const current = measured?.resource?.current.averageUtilization;
    return resource && target && current && current > target * TOLERANCE
      ? { name: resource.name, current, target }
      : [];
  });
}

const isAboveTarget = (autoscaler: Autoscaler): boolean => exceededTargets(autoscaler).length > 0;

function usageOf(autoscaler: Autoscaler): string {
  return exceededTargets(autoscaler)
    .map(
      ({ name, current, target }) =>
        ` Its Pods use ${current}% of their ${name} request, and the target is ${target}%.`,
    )
    .join('');
}
