import { kubectl } from '../../../shared/kubectl.ts';
import type { Container, LabelSelector, Node, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { ALL_NAMESPACES, refOf } from '../../objects/object-source.ts';
import { claimsOf, containersOf, isFinished } from '../../objects/pods.ts';
import { formatSelector } from '../../objects/selectors.ts';
import { about, faultOnly, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { amountOf, formatAmount } from '../quantity.ts';
import { listed, named } from '../words.ts';
import { bindingsOf, roleRefOf } from './access.ts';
import { awaitsLease, componentDown } from './components.ts';
import {
  closedNode,
  isWorker,
  matchesNode,
  noMatchingNode,
  nodesOf,
  placementRule,
  preferringWorkers,
  untoleratedTaint,
} from './placement.ts';
import { preemptedBefore } from './preemption.ts';
import { defaultLeaseTaken, schedulerProblem } from './schedulers.ts';
import { canUse, describeAffinity, pinnedVolumes, volumeConflict } from './volume-placement.ts';

/** Why a Pod has no node. */
export function notScheduled(pod: Stored<Pod>, context: Investigation): Finding {
  const { schedulingGates = [], schedulerName = 'default-scheduler' } = pod.spec ?? {};
  if (schedulingGates.length > 0)
    return about(
      pod,
      `The scheduling gate ${listed(schedulingGates.map(({ name }) => name))} holds the Pod back until it is removed.`,
    );
  const verdict = conditionOf(pod, 'PodScheduled')?.message;
  const isDefault = schedulerName === 'default-scheduler';
  if (!isDefault && !verdict)
    return about(pod, `The Pod has schedulerName ${schedulerName}, and no scheduler of that name has picked it up.`, {
      commands: [kubectl('get', refOf(pod), '-o yaml')],
      because: schedulerProblem(schedulerName, context),
    });
  const stopped = isDefault ? (componentDown('kube-scheduler', context) ?? defaultLeaseTaken(context)) : undefined;
  const blocker = stopped ?? faultOnly(firstFinding(claimsOf(pod), context.follow));
  if (blocker) return blocker;
  const delay = isDefault && !verdict && (awaitsLease('kube-scheduler', context) ?? rightsChanged(pod, context));
  if (delay) return delay;
  if (pod.status?.nominatedNodeName)
    return context.inProgress(pod, `Node ${pod.status.nominatedNodeName} is being prepared for the Pod.`);
  const { objects } = context;
  const storage = ['PersistentVolumeClaim', 'PersistentVolume', 'StorageClass'].flatMap((kind) => objects.list(kind));
  if (!verdict || /unbound immediate|persistentvolumeclaim .* not found/.test(verdict))
    return context.inProgress(pod, 'The scheduler has not assigned a node yet.', verdict ? storage : []);
  return noMatchingNode(pod, pod.spec, context) ?? noFittingNode(pod, verdict, context);
}

/** A scheduler that was refused leaves no event, and tries each Pod again after a back-off. */
function rightsChanged(pod: Stored<Pod>, context: Investigation): Finding | undefined {
  const bindings = bindingsOf({ kind: 'User', name: 'system:kube-scheduler' }, context);
  const roles = bindings.map((binding) => context.objects.get(roleRefOf(binding)));
  const timing = { at: Date.parse(pod.metadata.creationTimestamp), retryAt: context.now, longestWaitMs: 30_000 };
  return context.ifOutdated({ ...about(pod, 'The scheduler assigned no node.'), ...timing }, ...bindings, ...roles);
}

/** Narrows the nodes down rule by rule, so that a node is blamed only if the Pod could otherwise use it. */
function noFittingNode(pod: Stored<Pod>, verdict: string, context: Investigation): Finding {
  const volumes = context.objects.knows('Node') ? pinnedVolumes(pod, context) : [];
  const matching = nodesOf(context).filter((node) => matchesNode(pod.spec, node));
  const suitable = matching.filter((node) => canUse(node, volumes));
  if (volumes.length > 0 && suitable.length === 0) return volumeConflict(pod, volumes, context);
  const isOpen = (node: Stored<Node>): boolean => !untoleratedTaint(pod.spec, node);
  const open = suitable.filter(isOpen);
  const closed = closedNode(pod.spec, preferringWorkers(suitable), context);
  if (closed && open.length === 0) {
    const only = `so the Pod can run only on ${listed(suitable.map(({ metadata }) => metadata.name))}`;
    const volume = volumes.find((one) => matching.some((node) => isOpen(node) && !canUse(node, [one])));
    if (volume) return about(volume, `${describeAffinity(volume)}, ${only}.`, { because: closed });
    const isChoosy = nodesOf(context).filter(isWorker).some(isOpen) && !isDaemon(pod);
    return isChoosy
      ? about(pod, `${named(pod)} has the ${placementRule(pod.spec)}, ${only}.`, { because: closed })
      : closed;
  }
  const [reasons = ''] = verdict.split(/ (?:no new claims|preemption:)/);
  const resource = /Insufficient ([\w./-]*\w)/.exec(reasons)?.[1];
  if (resource && open.length > 0) return insufficient(pod, resource, open, closed, context);
  return about(pod, violatedRule(pod, reasons), { because: closed });
}

const isDaemon = ({ metadata }: Stored<Pod>): boolean => metadata.ownerReferences?.[0]?.kind === 'DaemonSet';

function requestOf({ spec }: Stored<Pod>, resource: string): number {
  const request = ({ resources }: Container): number => amountOf(resources?.requests?.[resource]);
  const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always') ?? [];
  const running = [...sidecars, ...(spec?.containers ?? [])].reduce((sum, container) => sum + request(container), 0);
  return Math.max(running, amountOf(spec?.resources?.requests?.[resource]), ...containersOf(spec).map(request));
}

function insufficient(
  pod: Stored<Pod>,
  resource: string,
  nodes: readonly Stored<Node>[],
  closed: Finding | undefined,
  context: Investigation,
): Finding {
  const wanted = requestOf(pod, resource);
  const free = new Map(nodes.map(({ metadata, status }) => [metadata.name, amountOf(status?.allocatable?.[resource])]));
  const largest = Math.max(...free.values());
  const request = `Insufficient ${resource}: the Pod requests ${formatAmount(resource, wanted)}`;
  const commands = ['kubectl describe nodes'];
  if (wanted > largest)
    return about(pod, `${request}, and the largest available node has ${formatAmount(resource, largest)}.`, {
      commands,
    });
  if (!context.objects.knows('Pod', ALL_NAMESPACES))
    return about(pod, `${request}, and the scheduler found no node with that much left.`, { commands });
  for (const other of context.objects.list<Pod>('Pod')) {
    const node = other.spec?.nodeName ?? '';
    const left = free.get(node);
    if (left !== undefined && !isFinished(other)) free.set(node, left - requestOf(other, resource));
  }
  const most = formatAmount(resource, Math.max(0, ...free.values()));
  return about(pod, `${request}, and the requests of other Pods leave at most ${most} on a node.`, {
    commands,
    because: closed ?? preemptedBefore(pod, context),
  });
}

function violatedRule({ spec }: Stored<Pod>, reasons: string): string {
  const terms = (rules: readonly { labelSelector?: LabelSelector; topologyKey: string }[] = []): string =>
    listed(rules.map(({ labelSelector, topologyKey }) => `${formatSelector(labelSelector)} by ${topologyKey}`));
  const { podAffinity, podAntiAffinity } = spec?.affinity ?? {};
  if (reasons.includes('match pod anti-affinity'))
    return `The Pod's anti-affinity (${terms(podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution)}) rules out every available node.`;
  if (reasons.includes('existing pods anti-affinity'))
    return 'The anti-affinity of other Pods keeps this Pod off every available node.';
  if (reasons.includes('pod affinity'))
    return `No available node has the Pods that its Pod affinity requires (${terms(podAffinity?.requiredDuringSchedulingIgnoredDuringExecution)}).`;
  if (reasons.includes('topology spread'))
    return `No available node satisfies the topology spread constraint (${terms(spec?.topologySpreadConstraints)}).`;
  if (reasons.includes('free ports')) {
    const hostPorts = containersOf(spec).flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => hostPort ?? []));
    return `The hostPort ${listed(hostPorts)} is already in use on every available node.`;
  }
  if (reasons.includes('Too many pods')) return 'Every available node already runs its maximum number of Pods.';
  return `The scheduler rejects every node: ${reasons}`;
}
