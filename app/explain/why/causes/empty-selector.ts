import { kubectl, namespaceFlag } from '../../../shared/kubectl.ts';
import type { Deployment, KubeObject, LabelSelector, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { podTemplateOf } from '../../objects/pods.ts';
import { formatSelector, matchesSelector, type Labels } from '../../objects/selectors.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { LabelIndex } from '../label-index.ts';
import { listed, named } from '../words.ts';

const WORKLOAD_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicationController', 'ReplicaSet'];

/** The workloads that somebody created, without the ReplicaSets of Deployments. */
export function workloadsIn(namespace: string | undefined, { objects }: Investigation): Stored<KubeObject>[] {
  return WORKLOAD_KINDS.flatMap((kind) => objects.list(kind, namespace)).filter(
    ({ kind, metadata }) => kind !== 'ReplicaSet' || !metadata.ownerReferences,
  );
}

const workloadsByPodLabels = (context: Investigation): LabelIndex<Stored<KubeObject>> =>
  new LabelIndex(workloadsIn(undefined, context), (workload) => podTemplateOf(workload)?.metadata?.labels);

export function scaledToZero(workload: KubeObject): Finding | undefined {
  if ((workload as Deployment).spec?.replicas !== 0) return undefined;
  return about(workload, `${named(workload)} is scaled to 0 replicas.`, {
    commands: [kubectl('get', refOf(workload))],
  });
}

/** Why a selector matches no Pod: a workload fails to create them, or the selector is wrong. */
export function selectorWithoutPods(owner: KubeObject, selector: LabelSelector, context: Investigation): Finding {
  const { namespace } = owner.metadata;
  const matches = (labels: Labels | undefined): boolean => matchesSelector(labels, selector);
  const workloads = context.index(workloadsByPodLabels).matching(namespace, selector);
  const ofWorkload = firstFinding(
    workloads,
    (workload) => scaledToZero(workload) ?? (owner.kind === 'Service' ? context.waitsFor : context.diagnose)(workload),
  );
  if (ofWorkload) return ofWorkload;
  const matching = context.objects.list<Pod>('Pod').filter(({ metadata }) => matches(metadata.labels));
  const ended = matching.filter(({ metadata }) => metadata.namespace === namespace);
  const cause = firstFinding(ended, (pod) => context.diagnose(pod) ?? about(pod, `${named(pod)} has completed.`));
  if (cause) return cause;
  const keys = Object.keys(selector.matchLabels ?? {});
  const labels = context.activePods(namespace).flatMap(({ metadata }) => Object.entries(metadata.labels ?? {}));
  const sameKey = labels.filter(([key]) => keys.includes(key));
  const shown = (sameKey.length > 0 ? sameKey : labels).map(([key, value]) => `${key}=${value}`);
  return about(
    owner,
    `The selector ${formatSelector(selector)} of ${named(owner)} matches no Pod in namespace ${namespace}.`,
    {
      evidence: [
        `Labels on the Pods there: ${listed(shown)}`,
        matching[0] &&
          `It would match Pods in namespace ${matching[0].metadata.namespace}, but selectors do not cross namespaces.`,
      ],
      commands: [kubectl('describe', refOf(owner)), `kubectl get pods${namespaceFlag(namespace)} --show-labels`],
    },
  );
}
