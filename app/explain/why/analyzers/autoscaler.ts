import { hasPodLevelRequests, measuredContainers } from '../../../base/k8s/utilization-requests.ts';
import type {
  Deployment,
  KubeObject,
  Pod,
  PodSpec,
  Stored,
  V2HorizontalPodAutoscaler,
} from '../../../contracts/k8s/index.ts';
import { conditionsOf, formatCondition, type StatusCondition } from '../../objects/conditions.ts';
import { podTemplateOf } from '../../objects/pods.ts';
import { selectorOf } from '../../objects/selectors.ts';
import { controllerDown } from '../causes/components.ts';
import { scaledToZero } from '../causes/empty-selector.ts';
import { rivalWriters } from '../causes/rival-writers.ts';
import { about, faultOnly, firstFinding, rootOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

type Autoscaler = Stored<V2HorizontalPodAutoscaler>;

const METRICS_API = { kind: 'APIService', name: 'v1beta1.metrics.k8s.io' };

export const autoscalerAnalyzer: Analyzer<V2HorizontalPodAutoscaler> = {
  kinds: ['HorizontalPodAutoscaler'],
  analyze(autoscaler, context) {
    if (!autoscaler.spec) return undefined;
    const { kind, name } = autoscaler.spec.scaleTargetRef;
    const ref = { kind, name, namespace: autoscaler.metadata.namespace };
    const target = context.objects.get(ref);
    const failed = conditionsOf(autoscaler).find(({ type, status }) => type !== 'ScalingLimited' && status === 'False');
    // An app that only answers badly can be measured and scaled all the same.
    const isHindered = target && (failed || lacksReadyPods(target) || rivalWriters(target, context, 'spec.replicas'));
    const ofTarget = isHindered ? faultOnly(context.diagnose(target)) : undefined;
    const because =
      context.missing(ref) ??
      cannotMeasure(autoscaler, target, context) ??
      ofTarget ??
      (failed && reportedFailure(autoscaler, failed, context));
    if (!because) return undefined;
    // Zero replicas switch an autoscaler off. A stopped controller leaves its conditions as they were.
    const isReported = failed !== undefined && failed.reason !== 'ScalingDisabled';
    const isNote = !isReported && because !== ofTarget && !rootOf(because).component;
    const evidence = [failed && formatCondition(failed)];
    return about(autoscaler, `${named(autoscaler)} cannot scale ${kind} ${name}.`, { because, evidence, isNote });
  },
};

function lacksReadyPods(target: KubeObject): boolean {
  const { spec, status } = target as Deployment;
  return (status?.readyReplicas ?? 0) < Math.max(spec?.replicas ?? 1, status?.replicas ?? 0);
}

/** What keeps an autoscaler from working, however healthy its target is. */
export function cannotMeasure(
  autoscaler: Autoscaler,
  target: Stored<KubeObject> | undefined,
  context: Investigation,
): Finding | undefined {
  const usesMetricsServer = autoscaler.spec?.metrics?.some(({ type }) => type.endsWith('Resource'));
  return (
    controllerDown('horizontal-pod-autoscaling', context) ??
    (target && (scaledToZero(target) ?? missingRequest(autoscaler, target, context))) ??
    (usesMetricsServer ? context.follow(METRICS_API) : undefined)
  );
}

function reportedFailure(autoscaler: Autoscaler, failed: StatusCondition, context: Investigation): Finding {
  if (failed.reason === 'FailedGetResourceMetric')
    return context.inProgress(autoscaler, 'The first metrics of its Pods have not arrived yet.');
  return about(autoscaler, `${failed.reason}: ${failed.message}`);
}

function missingRequest(
  { spec, metadata }: Autoscaler,
  target: Stored<KubeObject>,
  context: Investigation,
): Finding | undefined {
  // The Pods count, not the template: admission may have added requests.
  const selector = selectorOf(target) ?? { matchLabels: podTemplateOf(target)?.metadata?.labels };
  const pods = context.activePods(metadata.namespace, selector);
  const template = podTemplateOf(target)?.spec;
  return firstFinding(template && spec?.metrics, ({ resource }) => {
    if (resource?.target.type !== 'Utilization') return undefined;
    const lackIn = (one: PodSpec | undefined): string | undefined =>
      hasPodLevelRequests(one)
        ? undefined
        : measuredContainers(one).find(({ resources }) => !resources?.requests?.[resource.name])?.name;
    const lacking = pods.filter((pod) => lackIn(pod.spec));
    if (!lacking[0]) return undefined;
    const lack = `no ${resource.name} request, and utilization is a percentage of the request.`;
    const own = lacking.find((pod) => context.owners(pod).includes(target));
    if (!own) return foreignPod(lacking[0], target, lack, context);
    const container = lackIn(own.spec);
    if (lackIn(template)) return about(target, `Container ${container} of ${named(target)} has ${lack}`);
    return about(target, `The older Pods of ${named(target)} have ${lack}`, { because: context.diagnose(target) });
  });
}

/** An autoscaler measures every Pod that its target's selector matches, whoever owns it. */
function foreignPod(pod: Stored<Pod>, target: Stored<KubeObject>, lack: string, context: Investigation): Finding {
  const owner = context.owners(pod).at(-1);
  return about(
    owner ?? pod,
    `The selector of ${named(target)} also matches ${named(pod)}${owner ? ` of ${named(owner)}` : ''}, so the autoscaler measures it too. That Pod has ${lack} Give it labels that the selector does not match.`,
  );
}
