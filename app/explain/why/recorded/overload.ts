import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { Container, Stored, V2HorizontalPodAutoscaler } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { isSame, nameOf } from '../../objects/workloads.ts';
import { cannotMeasure } from '../analyzers/autoscaler.ts';
import { throttled } from '../causes/container-activity.ts';
import { about, faultOnly, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';
import type { Inquiry, PodRecord } from './history.ts';
import { readinessMoments } from './moments.ts';
import { newPodsBlocked } from './replacements.ts';

/** That of a probe by default. A request has longer, but waits for CPU time several times. */
const TIMEOUT_MS = 1_000;

/** The container's CPU limit held it back, and why no more Pods shared the load. */
export function overloaded(
  record: PodRecord,
  container: Container,
  { context, history }: Inquiry,
): Finding | undefined {
  const { pod, workload } = record;
  const throttling = throttled(pod, container, TIMEOUT_MS, context);
  if (!throttling) return undefined;
  const limit = container.resources?.limits?.['cpu'];
  return about(pod, `${nameOf(workload)} answered too slowly under its CPU limit of ${limit}.`, {
    because: noRelief(workload, context),
    remedy: { topic: 'capacity' },
    moments: () => [
      { at: context.now, text: `Container ${container.name} was throttled. ${throttling.evidence?.join(' ')}` },
      ...history.podsOf(workload).flatMap((one) => readinessMoments(one).slice(0, 1)),
    ],
  });
}

function noRelief(workload: ObjectRef, context: Investigation): Finding | undefined {
  const { namespace } = workload;
  const autoscaler = context.objects
    .list<V2HorizontalPodAutoscaler>('HorizontalPodAutoscaler', namespace)
    .find(({ spec }) => spec && isSame({ ...spec.scaleTargetRef, namespace }, workload));
  const blocked = newPodsBlocked(workload, context);
  if (blocked) return { summary: 'Its further Pods could not start.', remedy: { topic: 'capacity' }, because: blocked };
  if (autoscaler) return heldBack(autoscaler, workload, context);
  const advice = 'Add a HorizontalPodAutoscaler, or raise the limit.';
  return { summary: 'It has no autoscaler to add Pods.', remedy: { topic: 'capacity', advice } };
}

function heldBack(
  autoscaler: Stored<V2HorizontalPodAutoscaler>,
  workload: ObjectRef,
  context: Investigation,
): Finding | undefined {
  const said = (text: string, advice?: string): Finding =>
    about(autoscaler, `${named(autoscaler)} ${text}.`, { remedy: { topic: 'capacity', advice } });
  const because = faultOnly(cannotMeasure(autoscaler, context.objects.get(workload), context));
  if (because) return { ...said('cannot scale it'), because };
  const { minReplicas = 1, maxReplicas = 1 } = autoscaler.spec ?? {};
  const wanted = autoscaler.status?.desiredReplicas ?? 0;
  if (wanted >= maxReplicas) return said(`had reached its maxReplicas of ${maxReplicas}`, 'Raise maxReplicas.');
  const active = conditionOf(autoscaler, 'ScalingActive');
  if (active?.status !== 'True') return active && said(`had no metric: ${active.message}`);
  if (autoscaler.spec?.behavior && conditionOf(autoscaler, 'ScalingLimited')?.reason === 'ScaleUpLimit')
    return said('wanted more Pods than its behavior.scaleUp allows', 'Remove behavior.scaleUp, or let it add more.');
  const reading = `Its reading was ${context.objects.cells(autoscaler)['Targets']}.`;
  const growth = wanted > minReplicas ? `had asked for only ${counted(wanted, 'Pod')} by then` : 'had added no Pod';
  return { ...said(growth, 'Give it a lower target for CPU, so that it adds Pods earlier.'), evidence: [reading] };
}
