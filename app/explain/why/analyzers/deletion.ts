import { kubectl } from '../../../shared/kubectl.ts';
import type {
  CustomResourceDefinition,
  KubeObject,
  PersistentVolumeClaim,
  Pod,
  Stored,
} from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { refOf } from '../../objects/object-source.ts';
import { claimsOf } from '../../objects/pods.ts';
import { controllerDown } from '../causes/components.ts';
import { nodeDown } from '../causes/node-down.ts';
import { whyStillRunning } from '../causes/stop-signal.ts';
import { about, firstFinding, resultOf, type Analyzer, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** An object that was deleted and is still there. */
export const deletionAnalyzer: Analyzer = {
  analyze(object, context) {
    const { deletionTimestamp, finalizers } = object.metadata;
    if (!deletionTimestamp) return undefined;
    const because =
      firstFinding(finalizers, (finalizer) => heldBy(finalizer, object, context)) ??
      (object.kind === 'Pod' ? nodeDown((object as Pod).spec?.nodeName, context) : undefined) ??
      (object.kind === 'Namespace' ? namespaceNotEmpty(object, context) : undefined) ??
      context.inProgress(object, object.kind === 'Pod' ? whyStillRunning(object, context) : 'It is being cleaned up.');
    return about(object, `${named(object)} is Terminating.`, { because });
  },
};

/** The controller that removes each built-in finalizer, and its manager if that is not kube-controller-manager. */
const FINALIZER_CONTROLLERS = new Map<string, readonly [string, string?]>([
  ['kubernetes.io/pvc-protection', ['persistentvolumeclaim-protection-controller']],
  ['kubernetes.io/pv-protection', ['persistentvolume-protection-controller']],
  ['batch.kubernetes.io/job-tracking', ['job']],
  ['foregroundDeletion', ['garbagecollector']],
  ['orphan', ['garbagecollector']],
  ['service.kubernetes.io/load-balancer-cleanup', ['service-lb-controller', 'cloud-controller-manager']],
]);

function heldBy(finalizer: string, object: Stored<KubeObject>, context: Investigation): Finding | undefined {
  const commands = [kubectl('get', refOf(object), "-o jsonpath='{.metadata.finalizers}'")];
  const [holder] = holdersOf(finalizer, object, context);
  if (holder)
    return about(
      holder,
      `The finalizer ${finalizer} keeps ${named(object)} while ${named(holder)} still depends on it.`,
      {
        commands,
        because: holder.metadata.deletionTimestamp ? context.diagnose(holder) : undefined,
      },
    );
  const [controller, manager] = FINALIZER_CONTROLLERS.get(finalizer) ?? [];
  if (controller)
    return resultOf(
      controllerDown(controller, context, manager),
      object,
      `Its finalizer ${finalizer} has not been removed.`,
    );
  const isBuiltIn = /(kubernetes|k8s)\.io(\/|$)|^external-attacher/.test(finalizer);
  const state = isBuiltIn && context.ageMs(object.metadata.deletionTimestamp) < 30_000 ? 'waiting' : undefined;
  return about(object, `${named(object)} has the finalizer ${finalizer}, and no controller has removed it.`, {
    commands,
    state,
  });
}

function holdersOf(
  finalizer: string,
  object: Stored<KubeObject>,
  context: Investigation,
): readonly Stored<KubeObject>[] {
  const { name, namespace } = object.metadata;
  switch (finalizer) {
    case 'kubernetes.io/pvc-protection':
      return context.objects
        .list<Pod>('Pod', namespace)
        .filter((pod) => pod.spec?.nodeName && claimsOf(pod).some((claim) => claim.name === name));
    case 'kubernetes.io/pv-protection':
      return context.objects
        .list<PersistentVolumeClaim>('PersistentVolumeClaim')
        .filter(({ spec }) => spec?.volumeName === name);
    case 'customresourcecleanup.apiextensions.k8s.io':
      return context.objects.list((object as Partial<CustomResourceDefinition>).spec?.names?.kind ?? '');
    case 'foregroundDeletion':
      return context.children(object).filter(({ metadata }) => metadata.deletionTimestamp);
    default:
      return [];
  }
}

function namespaceNotEmpty(namespace: KubeObject, context: Investigation): Finding | undefined {
  const left = context.objects
    .all()
    .filter(({ metadata }) => metadata.namespace === namespace.metadata.name && metadata.deletionTimestamp);
  const discoveryFails = conditionOf(namespace, 'NamespaceDeletionDiscoveryFailure')?.status === 'True';
  const suspects = discoveryFails ? [...left, ...context.objects.list('APIService')] : left;
  return controllerDown('namespace', context) ?? firstFinding(suspects, context.diagnose);
}
