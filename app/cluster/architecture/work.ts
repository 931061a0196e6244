// What Pods and Nodes show of a component's work. It is all that is left when the component itself is hidden.
import type { StateReading } from '../../contracts/explain/architecture.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import type { ComponentName } from '../../contracts/lab/view.ts';
import { nameOf, type Facts } from './facts.ts';
import { isCurrent, ownerKindOf, podsCommand, podStates } from './pods.ts';

type Sign = Omit<StateReading, 'state'>;

const CONTROLLED_KINDS = ['ReplicaSet', 'DaemonSet', 'StatefulSet', 'Job'];
const AWAITS_CLOUD = 'node.cloudprovider.kubernetes.io/uninitialized';
/** A scheduler decides in well under a second, but a flood of Pods makes a queue. */
const DECISION_MS = 60_000;

const createdAt = ({ metadata }: Pod): number => Date.parse(metadata?.creationTimestamp ?? '') || 0;
const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
const describe = (pod: Pod): string => `kubectl describe pod ${nameOf(pod)} -n ${pod.metadata?.namespace}`;
const usesDefaultScheduler = ({ spec }: Pod): boolean =>
  (spec?.schedulerName ?? 'default-scheduler') === 'default-scheduler';

/** A Pod without a controller is left out, because it often names its node itself. */
function newestPodBy(name: ComponentName, { pods = [] }: Facts): Pod | undefined {
  if (name !== 'kube-scheduler' && name !== 'kube-controller-manager') return undefined;
  return pods
    .filter((pod) => CONTROLLED_KINDS.includes(ownerKindOf(pod) ?? ''))
    .filter((pod) => name !== 'kube-scheduler' || (usesDefaultScheduler(pod) && pod.spec?.nodeName))
    .reduce<Pod | undefined>(
      (newest, pod) => (newest && createdAt(newest) >= createdAt(pod) ? newest : pod),
      undefined,
    );
}

/** It has worked at this time or later. 0: nothing shows that it ever has. */
export function workedAt(name: ComponentName, facts: Facts): number {
  const pod = newestPodBy(name, facts);
  return pod ? createdAt(pod) : 0;
}

/** Work of this component that nobody has done. */
export function waitsFor(name: ComponentName, { pods = [], nodes = [], now }: Facts): Omit<Sign, 'brief'> | undefined {
  if (name === 'cloud-controller-manager') {
    const node = nodes.find(({ spec }) => spec?.taints?.some(({ key }) => key === AWAITS_CLOUD));
    return (
      node && {
        evidence: `The node ${nameOf(node)} still waits for one.`,
        command: `kubectl describe node ${nameOf(node)}`,
      }
    );
  }
  if (name !== 'kube-scheduler') return undefined;
  const pod = pods
    .filter((one) => !one.spec?.nodeName && usesDefaultScheduler(one) && now - createdAt(one) > DECISION_MS)
    .find(({ status }) => !status?.conditions?.some(({ type }) => type === 'PodScheduled'));
  return pod && { evidence: `The Pod ${nameOf(pod)} still waits for a scheduler’s decision.`, command: describe(pod) };
}

/** It shows that the work was done, and not that the component runs now. */
export function signOfWork(name: ComponentName, facts: Facts): Sign | undefined {
  if (name === 'cloud-controller-manager') return signOfCloud(facts);
  if (name === 'kube-proxy') return signOfServices(facts);
  // A failing Pod would look like this component's fault.
  const pod = newestPodBy(name, { ...facts, pods: facts.pods?.filter(isReady) }) ?? newestPodBy(name, facts);
  if (!pod) return undefined;
  const noneWaits = facts.hasAllPods ? ', and none is left waiting for a decision' : '';
  if (name === 'kube-scheduler')
    return {
      evidence: `Its work shows in the Pods: ${nameOf(pod)} was given a node${noneWaits}.`,
      brief: 'has placed Pods',
      command: `kubectl get pod ${nameOf(pod)} -n ${pod.metadata?.namespace} -o wide`,
    };
  return {
    evidence: `Its work shows in the Pods: its ${ownerKindOf(pod)} controller created ${nameOf(pod)}.`,
    brief: 'has created Pods',
    command: describe(pod),
  };
}

function signOfCloud({ nodes = [] }: Facts): Sign | undefined {
  if (nodes.length === 0) return undefined;
  return {
    evidence: 'No node has the taint with which it would wait for one.',
    brief: 'no node waits for one',
    command: 'kubectl get nodes -o "custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key"',
  };
}

/** CoreDNS is ready only once it has listed the Services, for which it calls the Service `kubernetes`. */
function signOfServices(facts: Facts): Sign | undefined {
  const servers = (facts.pods ?? []).filter(
    (pod) => pod.metadata?.labels?.['k8s-app'] === 'kube-dns' && !pod.spec?.hostNetwork && isCurrent(pod),
  );
  if (!Object.values(podStates(servers, facts)).some(({ state }) => state === 'working')) return undefined;
  return {
    evidence: 'Cluster DNS is ready, for which it usually has to reach the API server through a Service.',
    brief: 'cluster DNS is ready',
    command: podsCommand(servers),
  };
}
