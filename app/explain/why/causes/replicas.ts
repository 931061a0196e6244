import { kubectl } from '../../../shared/kubectl.ts';
import type { KubeObject, Pod, ReplicaSet, Stored } from '../../../contracts/k8s/index.ts';
import { refOf } from '../../objects/object-source.ts';
import { isActive, isFinished, isReady } from '../../objects/pods.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { counted, named } from '../words.ts';
import { creationRefused } from './admission.ts';
import { controllerDown } from './components.ts';
import { refusedPods } from './pod-flood.ts';
import { repeatedFailure } from './repeated-failures.ts';

/** Why a controller that owns Pods directly does not have `wanted` healthy ones. */
export function replicasProblem(
  owner: Stored<KubeObject>,
  wanted: number,
  context: Investigation,
): Finding | undefined {
  const pods = context.children<Pod>(owner, 'Pod').filter((pod) => !isFinished(pod));
  const active = pods.filter(isActive);
  const present = firstFinding([...active.filter((pod) => !isReady(pod)), ...active.filter(isReady)], context.diagnose);
  const podProblem = faultOnly(present) ?? (wanted > 0 ? repeatedFailure(owner, context) : undefined) ?? present;
  const { observedGeneration = 0 } = (owner as ReplicaSet).status ?? {};
  const isObserved = owner.kind === 'Job' || observedGeneration >= (owner.metadata.generation ?? 0);
  if (active.length === wanted && isObserved) return refusedPods(owner, wanted, context) ?? podProblem;
  return (
    controllerDown(owner.kind.toLowerCase(), context) ??
    (active.length < wanted ? creationRefused(owner, context) : undefined) ??
    refusedPods(owner, wanted, context) ??
    podProblem ??
    firstFinding(pods, context.diagnose) ??
    context.inProgress(owner, `The ${owner.kind} controller is creating or removing Pods.`)
  );
}

/** The symptom of a workload, counted from its Pods: its own status is stale while its controller is stopped. */
export function workloadSymptom(
  workload: KubeObject,
  pods: readonly Stored<Pod>[],
  wanted: number,
  because: Finding,
): Finding {
  const ready = pods.filter((pod) => isActive(pod) && isReady(pod)).length;
  const shortfall = `has ${ready} of ${counted(wanted, 'Pod')} ready`;
  const hasFaultyPod = faultOnly(because)?.object?.kind === 'Pod';
  const rest = hasFaultyPod ? 'has a Pod with a problem' : 'is not in its desired state';
  return about(workload, `${named(workload)} ${ready < wanted ? shortfall : rest}.`, {
    because,
    commands: [kubectl('get', refOf(workload))],
  });
}
