import { isDeepStrictEqual } from 'node:util';
import type {
  CoreV1Event,
  DaemonSet,
  Deployment,
  EndpointSlice,
  Job,
  KubeObject,
  Node,
  Pod,
  Service,
} from '../contracts/k8s/index.ts';
import type { ObjectChange } from '../contracts/trace/object-change.ts';
import { workloadAbove } from './map/workload.ts';
import { containerChange, unschedulableMessage } from './pod-trouble.ts';

const MAX_TEXT_LENGTH = 400;

/** Shortens text for the trace. The result is a copy: a slice would keep the whole original in memory. */
export function clipText(text: string): string {
  return text.length <= MAX_TEXT_LENGTH ? text : [...text.slice(0, MAX_TEXT_LENGTH), '…'].join('');
}

/** Compares two versions of an object. Runs for every write, so it reads a few fields and never walks the object. */
export function describeChange(before: KubeObject | undefined, after: KubeObject | undefined): ObjectChange {
  const change: ObjectChange = { action: actionOf(before, after) };
  const object = after ?? before;
  const owners = object?.metadata.ownerReferences ?? [];
  // A simple operator does not mark itself as its Pods' controller.
  const owner = owners.find(({ controller }) => controller) ?? (object?.kind === 'Pod' ? owners[0] : undefined);
  if (owner) change.owner = { kind: owner.kind, name: owner.name };
  const isMember = object?.kind === 'Pod' || object?.kind === 'ReplicaSet';
  if (isMember && owner && owner.kind !== 'Node') change.workload = workloadAbove(owner, object.metadata);
  if (!after) return change;
  const { generation, deletionTimestamp, finalizers } = after.metadata;
  if (before && generation !== before.metadata.generation) change.newGeneration = true;
  if (deletionTimestamp && finalizers?.length) change.finalizers = finalizers;
  DESCRIBERS.get(`${after.apiVersion}/${after.kind}`)?.(change, before as never, after as never);
  return change;
}

function actionOf(before: KubeObject | undefined, after: KubeObject | undefined): ObjectChange['action'] {
  if (!after) return 'deleted';
  if (!before) return 'created';
  return after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp ? 'terminating' : 'updated';
}

interface WithStatus {
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

function conditionOf(object: WithStatus | undefined, type: string): string | undefined {
  return object?.status?.conditions?.find((condition) => condition.type === type)?.status;
}

function messageOf({ status }: WithStatus, type: string): string {
  return clipText(status?.conditions?.find((condition) => condition.type === type)?.message ?? '');
}

function describeStatus(change: ObjectChange, before: WithStatus | undefined, after: WithStatus): void {
  if (!before) return;
  if (after.status?.phase !== before.status?.phase) change.phase = after.status?.phase;
  const ready = conditionOf(after, 'Ready') ?? 'False';
  if (ready !== (conditionOf(before, 'Ready') ?? 'False')) change.ready = ready;
}

function describeMembers(change: ObjectChange, before: readonly string[], after: readonly string[]): void {
  const added = after.filter((member) => !before.includes(member));
  const removed = before.filter((member) => !after.includes(member));
  if (added.length > 0) change.added = added;
  if (removed.length > 0) change.removed = removed;
}

function describePod(change: ObjectChange, before: Pod | undefined, after: Pod): void {
  describeStatus(change, before, after);
  const unschedulable = unschedulableMessage(after);
  if (unschedulable && !unschedulableMessage(before)) change.unschedulable = clipText(unschedulable);
  const nominated = after.status?.nominatedNodeName;
  if (unschedulable && nominated && !before?.status?.nominatedNodeName) change.nominated = nominated;
  if (!after.spec?.nodeName) return;
  const container = before && containerChange(before, after);
  if (container?.waiting) container.waiting = { ...container.waiting, message: clipText(container.waiting.message) };
  if (container) change.container = container;
  change.node = after.spec.nodeName;
  if (before && !before.spec?.nodeName) change.bound = true;
}

function describeNode(change: ObjectChange, before: Node | undefined, after: Node): void {
  const taints = (node?: Node): string[] => (node?.spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`);
  describeStatus(change, before, after);
  describeMembers(change, taints(before), taints(after));
  const isCordoned = after.spec?.unschedulable === true;
  if (before && isCordoned !== (before.spec?.unschedulable === true)) change.cordoned = isCordoned;
}

function describeSlice(change: ObjectChange, before: EndpointSlice | undefined, after: EndpointSlice): void {
  const readyPods = (slice?: EndpointSlice): string[] =>
    (slice?.endpoints ?? []).flatMap(({ conditions, targetRef }) =>
      conditions?.ready !== false && targetRef?.name ? [targetRef.name] : [],
    );
  describeMembers(change, readyPods(before), readyPods(after));
}

function describeScale(change: ObjectChange, before: Deployment | undefined, after: Deployment): void {
  const from = before?.spec?.replicas ?? 0;
  const to = after.spec?.replicas ?? 0;
  if (before && from !== to) change.scaled = { from, to };
}

function isRolledOut({ metadata, spec, status = {} }: Deployment): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.availableReplicas];
  return status.observedGeneration === metadata?.generation && counts.every((count = 0) => count === spec?.replicas);
}

function describeTemplate(change: ObjectChange, before: Deployment | DaemonSet, after: Deployment | DaemonSet): void {
  if (!change.newGeneration || isDeepStrictEqual(before.spec?.template, after.spec?.template)) return;
  const imagesOf = ({ spec }: Deployment | DaemonSet) =>
    spec?.template.spec?.containers.map(({ image }) => image) ?? [];
  const image = imagesOf(after).find((one) => !imagesOf(before).includes(one));
  const isRecreated = (after as Deployment).spec?.strategy?.type === 'Recreate';
  change.template = { rollout: isRecreated ? 'recreate' : 'rolling', image };
}

function describeDaemonSet(change: ObjectChange, before: DaemonSet | undefined, after: DaemonSet): void {
  const readyOnAllNodes = ({ metadata, status }: DaemonSet): number | undefined => {
    const wanted = status?.desiredNumberScheduled;
    const isWhole = status?.numberReady === wanted && status?.updatedNumberScheduled === wanted;
    return isWhole && status?.observedGeneration === metadata?.generation ? wanted : undefined;
  };
  if (!before) return;
  describeTemplate(change, before, after);
  if (readyOnAllNodes(after) && !readyOnAllNodes(before)) change.allReady = readyOnAllNodes(after);
}

function describeRollout(change: ObjectChange, before: Deployment | undefined, after: Deployment): void {
  describeScale(change, before, after);
  if (!before) return;
  describeTemplate(change, before, after);
  if (after.spec?.replicas && isRolledOut(after) && !isRolledOut(before)) {
    change.outcome = 'available';
    change.allReady = after.spec.replicas;
  }
  if (conditionOf(after, 'Progressing') === 'False' && conditionOf(before, 'Progressing') !== 'False') {
    change.outcome = 'stalled';
    change.outcomeMessage = messageOf(after, 'Progressing');
  }
}

function describeJob(change: ObjectChange, before: Job | undefined, after: Job): void {
  const became = (type: string): boolean => conditionOf(after, type) === 'True' && conditionOf(before, type) !== 'True';
  if (became('Complete')) change.outcome = 'complete';
  if (!became('Failed')) return;
  change.outcome = 'failed';
  change.outcomeMessage = messageOf(after, 'Failed');
}

function describeService(change: ObjectChange, before: Service | undefined, after: Service): void {
  const addressOf = (service?: Service): string | undefined =>
    service?.status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname)[0];
  if (!before && after.spec?.selector && after.spec.type !== 'ExternalName') change.hasSelector = true;
  if (addressOf(after) !== addressOf(before)) change.address = addressOf(after);
}

function describeEvent(change: ObjectChange, _before: unknown, event: CoreV1Event): void {
  if (event.type !== 'Warning') return;
  const { kind = '', namespace, name = '' } = event.involvedObject ?? {};
  change.warning = {
    reason: event.reason ?? '',
    message: clipText(event.message ?? ''),
    object: { kind, namespace, name },
  };
}

const DESCRIBERS = new Map<string, (change: ObjectChange, before: never, after: never) => void>([
  ['v1/Pod', describePod],
  ['v1/Node', describeNode],
  ['v1/Event', describeEvent],
  ['v1/Service', describeService],
  ['v1/PersistentVolume', describeStatus],
  ['v1/PersistentVolumeClaim', describeStatus],
  ['discovery.k8s.io/v1/EndpointSlice', describeSlice],
  ['apps/v1/ReplicaSet', describeScale],
  ['apps/v1/Deployment', describeRollout],
  ['apps/v1/StatefulSet', describeRollout],
  ['apps/v1/DaemonSet', describeDaemonSet],
  ['batch/v1/Job', describeJob],
]);
