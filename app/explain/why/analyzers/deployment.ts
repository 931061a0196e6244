import { isDeepStrictEqual } from 'node:util';
import { kubectl } from '../../../shared/kubectl.ts';
import type { CoreV1Event, Deployment, KubeObject, Pod, ReplicaSet, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf, formatCondition } from '../../objects/conditions.ts';
import { refOf } from '../../objects/object-source.ts';
import { WEBHOOK_KINDS } from '../causes/admission.ts';
import { controllerDown } from '../causes/components.ts';
import { clusterDnsProblem } from '../causes/dns.ts';
import { scaledToZero } from '../causes/empty-selector.ts';
import { replicasProblem, workloadSymptom } from '../causes/replicas.ts';
import {
  about,
  captioned,
  failureFirst,
  faultOnly,
  firstFinding,
  rootOf,
  type Analyzer,
  type Finding,
} from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';

const revisionOf = ({ metadata }: KubeObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);

/** Missing replicas, and rollouts that are stuck or paused. */
export const deploymentAnalyzer: Analyzer<Deployment> = {
  kinds: ['Deployment'],
  analyze(deployment, context) {
    const { metadata, spec, status } = deployment;
    const wanted = spec?.replicas ?? 1;
    const sets = context.children<ReplicaSet>(deployment, 'ReplicaSet').sort((a, b) => revisionOf(b) - revisionOf(a));
    const pods = sets.flatMap((set) => context.children<Pod>(set, 'Pod'));
    const [newest, ...older] = sets;
    const isRolling = older.some((set) => set.spec?.replicas);
    const isBehind =
      isRolling || (status?.observedGeneration ?? 0) < (metadata.generation ?? 0) || newest?.spec?.replicas !== wanted;
    const isHeld = spec?.paused && (status?.updatedReplicas ?? 0) < wanted;
    const held = `The rollout of ${named(deployment)} is paused, so its current Pod template is not applied.`;
    const paused = isHeld
      ? captioned('rollout paused', about(deployment, held, { isNote: (status?.readyReplicas ?? 0) >= wanted }))
      : undefined;
    const terminating = pods.filter((pod) => pod.metadata.deletionTimestamp);
    const because =
      (isBehind ? controllerDown('deployment', context) : undefined) ??
      neededAtZero(deployment, context) ??
      // Faults of old Pods do not matter while new ones are on their way to replace them.
      failureFirst(paused, newest && replicasProblem(newest, newest.spec?.replicas ?? 0, context)) ??
      (isBehind ? (firstFinding(terminating, context.diagnose) ?? notProgressing(deployment, context)) : undefined);
    if (!because) return undefined;
    if (because.isNote || (wanted === 0 && !isBehind)) return because;
    if (!isRolling || !newest) return workloadSymptom(deployment, pods, wanted, because);
    const progressing = conditionOf(deployment, 'Progressing');
    return about(
      deployment,
      `The rollout of ${named(deployment)} to revision ${revisionOf(newest)} is ${faultOnly(because) ? 'stuck' : 'in progress'}.`,
      {
        evidence: [
          `${named(newest)} has ${newest.status?.readyReplicas ?? 0} of ${counted(newest.spec?.replicas ?? 0, 'Pod')} ready.`,
          progressing?.status === 'False' ? formatCondition(progressing) : undefined,
        ],
        commands: [kubectl('rollout status', refOf(deployment), '--watch=false')],
        because,
        isPast: !faultOnly(because) && !newest.status?.readyReplicas && hasFailed(older, context),
      },
    );
  },
};

/** Zero replicas are a choice, unless they are why DNS, an APIService or a webhook fails. */
function neededAtZero(deployment: Stored<Deployment>, context: Investigation): Finding | undefined {
  const zero = scaledToZero(deployment);
  if (!zero) return undefined;
  const callers = ['APIService', ...WEBHOOK_KINDS].flatMap((kind) => context.objects.list(kind));
  const failures = [clusterDnsProblem(context), ...callers.map(context.diagnose)];
  return failures.some((failure) => failure && isDeepStrictEqual(rootOf(failure), zero)) ? zero : undefined;
}

/** Whether the previous revision has warnings, and never replaced those before it. A new template is only a change. */
function hasFailed([previous, ...earlier]: readonly Stored<ReplicaSet>[], { objects }: Investigation): boolean {
  const { spec, status, metadata } = previous!;
  const isUnfinished =
    earlier.some((set) => set.spec?.replicas) || (status?.readyReplicas ?? 0) < (spec?.replicas ?? 0);
  const events = isUnfinished ? objects.list<CoreV1Event>('Event', metadata.namespace) : [];
  return events.some(
    ({ type, involvedObject }) => type === 'Warning' && involvedObject.name?.startsWith(metadata.name),
  );
}

function notProgressing(deployment: Stored<Deployment>, context: Investigation): Finding {
  const progressing = conditionOf(deployment, 'Progressing');
  if (progressing?.reason === 'ReplicaSetCreateError')
    return about(deployment, progressing.message ?? progressing.reason);
  const seconds = deployment.spec?.minReadySeconds;
  if (seconds)
    return about(deployment, `Each new Pod must be ready for ${seconds} s (minReadySeconds).`, { state: 'waiting' });
  return context.inProgress(deployment, 'The Deployment controller is scaling its ReplicaSets.');
}
