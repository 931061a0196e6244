// Workloads that want a number of Pods.
import { isDeepStrictEqual } from 'node:util';
import type { SlotRow } from '../../contracts/explain/wanted.ts';
import type {
  DaemonSet,
  Deployment,
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
  Stored,
} from '../../contracts/k8s/index.ts';
import { imageTagOf, versionOf } from '../map/version.ts';
import { hasCondition } from './conditions.ts';
import { isReady, uidsOf, type Comparison, type Members } from './members.ts';
import { podRules, resourceRules } from './pod.ts';
import { counted, present } from './words.ts';

const ON_DELETE = 'updates a Pod only when it is deleted';
const REVISION = 'deployment.kubernetes.io/revision';

interface Version {
  readonly key: string | undefined;
  readonly image: string;
  /** Its label where another version has the same image. */
  readonly name: string;
  readonly pods: readonly Stored<Pod>[];
}

/** @param current the version that is wanted; `older` are being replaced */
function compareVersions(wants: number, current: Version, older: readonly Version[]): Comparison {
  const versions = [...older, current];
  const haveOwnImages = new Set(versions.map(({ image }) => image)).size === versions.length;
  const rows = versions.map((version): SlotRow => {
    const missing = version === current ? Math.max(0, wants - version.pods.length) : 0;
    const label = haveOwnImages ? version.image : version.name;
    return { version: version.key, label, podUids: uidsOf(version.pods), missing };
  });
  const has = current.pods.length;
  const ready = current.pods.filter(isReady).length;
  return {
    wanted: older.length > 0 ? `wants ${wants} new` : `wants ${wants}`,
    actual: `has ${has}${older.length > 0 ? ' new' : ''}${ready < has ? `, ${ready} ready` : ''}`,
    state: has === wants && ready === has && older.length === 0 ? 'met' : 'gap',
    rows,
    replicas: wants,
    resources: current.pods[0] && resourceRules(current.pods[0]),
  };
}

export function compareDeployment(deployment: Stored<Deployment>, members: Members): Comparison {
  const { replicas: wants = 1, template, paused } = deployment.spec!;
  const revisionOf = ({ metadata }: Stored<ReplicaSet>): number => Number(metadata.annotations?.[REVISION] ?? 0);
  const sets = members.ownedBy<ReplicaSet>('ReplicaSet', deployment).toSorted((a, b) => revisionOf(a) - revisionOf(b));
  const versionIn = (set: Stored<ReplicaSet>): Version => ({
    key: versionOf('ReplicaSet', set.metadata),
    image: imageTagOf(set.spec?.template?.spec),
    name: `revision ${revisionOf(set)}`,
    pods: members.activePods(set, set.spec?.selector),
  });
  const newSet = sets.findLast((set) => isMadeFrom(set, template));
  const current = newSet
    ? versionIn(newSet)
    : { key: undefined, image: imageTagOf(template.spec), name: 'new', pods: [] };
  const older = sets.filter((set) => set !== newSet).map(versionIn);
  const running = older.filter(({ pods }) => pods.length > 0);
  const compared = compareVersions(wants, current, running);
  // Each ReplicaSet is a row, also one that is only kept for a rollback.
  const kept = older.filter(({ pods }) => pods.length === 0);
  const keptRows = kept.map(({ key, name }): SlotRow => ({
    version: key,
    label: name,
    podUids: [],
    missing: 0,
    isKept: true,
  }));
  const reported = deployment.status?.readyReplicas ?? 0;
  const ready = [current, ...running].flatMap(({ pods }) => pods.filter(isReady)).length;
  const comparison = {
    ...compared,
    staleStatus: reported === ready ? undefined : `its status still says ${reported} ready`,
    rows: [...keptRows, ...compared.rows],
    details: [...strategyDetails(deployment), ...podRules(template.spec)],
  };
  if (paused) return { ...comparison, note: 'the rollout is paused' };
  const isStuck = deployment.status?.conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded');
  return {
    ...comparison,
    state: isStuck && comparison.state === 'gap' ? 'failed' : comparison.state,
    note: refusalOf(newSet) ?? (running.length > 0 ? rolloutBounds(deployment, wants) : undefined),
  };
}

function strategyDetails({ spec }: Stored<Deployment>): string[] {
  if (spec?.strategy?.type === 'Recreate') return ['strategy Recreate'];
  const { maxSurge = '25%', maxUnavailable = '25%' } = spec?.strategy?.rollingUpdate ?? {};
  return maxSurge === '25%' && maxUnavailable === '25%'
    ? []
    : [`maxSurge ${maxSurge}, maxUnavailable ${maxUnavailable}`];
}

/** A Deployment's own condition may still be that of an old ReplicaSet. */
function refusalOf(set: Stored<ReplicaSet> | undefined): string | undefined {
  return set && hasCondition(set, 'ReplicaFailure') ? 'cannot create Pods' : undefined;
}

function isMadeFrom({ spec, metadata }: Stored<ReplicaSet>, template: PodTemplateSpec): boolean {
  const labels = { ...template.metadata?.labels, 'pod-template-hash': metadata.labels?.['pod-template-hash'] };
  const own = spec?.template;
  return (
    isDeepStrictEqual(own?.spec, template.spec) &&
    isDeepStrictEqual(own?.metadata?.annotations ?? {}, template.metadata?.annotations ?? {}) &&
    isDeepStrictEqual({ 'pod-template-hash': undefined, ...own?.metadata?.labels }, labels)
  );
}

/** models deployment/util: ResolveFenceposts */
function rolloutBounds({ spec }: Stored<Deployment>, wants: number): string {
  if (spec?.strategy?.type === 'Recreate') return 'all old Pods stop first';
  const { maxSurge = '25%', maxUnavailable = '25%' } = spec?.strategy?.rollingUpdate ?? {};
  const amount = (value: number | string): number =>
    typeof value === 'number' ? value : (Number.parseFloat(value) * wants) / 100;
  const surge = Math.ceil(amount(maxSurge));
  const unavailable = Math.max(Math.floor(amount(maxUnavailable)), surge === 0 ? 1 : 0);
  return `at most ${counted(wants + surge, 'Pod')}, at least ${Math.max(0, wants - unavailable)} ready`;
}

/** One that a Deployment owns is a row of the Deployment's card. */
export function isRevision({ metadata }: Stored<ReplicaSet>): boolean {
  return (metadata.ownerReferences ?? []).some(({ kind }) => kind === 'Deployment');
}

export function compareReplicaSet(set: Stored<ReplicaSet>, members: Members): Comparison {
  const pods = members.activePods(set, set.spec?.selector);
  const key = pods[0] && versionOf('Pod', pods[0].metadata);
  const version = { key, image: imageTagOf(set.spec?.template?.spec), name: '', pods };
  const details = isRevision(set) ? [] : podRules(set.spec?.template?.spec);
  return { ...compareVersions(set.spec?.replicas ?? 1, version, []), details, note: refusalOf(set) };
}

export function compareReplicationController(controller: Stored<ReplicationController>, members: Members): Comparison {
  const selector = { matchLabels: controller.spec?.selector };
  return compareReplicaSet({ ...controller, spec: { ...controller.spec, selector } }, members);
}

/** For kinds whose Pods carry their revision as a label. */
function compareByPods(
  wants: number,
  template: PodTemplateSpec,
  pods: readonly Stored<Pod>[],
  isCurrent: (pod: Stored<Pod>) => boolean,
): Comparison {
  const versionWith = (name: string, image: string, own: readonly Stored<Pod>[]): Version => ({
    key: own[0] && versionOf('Pod', own[0].metadata),
    image,
    name,
    pods: own,
  });
  const old = pods.filter((pod) => !isCurrent(pod));
  const current = versionWith('new', imageTagOf(template.spec), pods.filter(isCurrent));
  const older = old[0] ? [versionWith('old', imageTagOf(old[0].spec), old)] : [];
  return compareVersions(wants, current, older);
}

export function compareStatefulSet(set: Stored<StatefulSet>, members: Members): Comparison {
  const { replicas = 1, selector, template, podManagementPolicy, updateStrategy } = set.spec!;
  const revision = set.status?.updateRevision;
  const isCurrent = ({ metadata }: Stored<Pod>): boolean =>
    !revision || metadata.labels?.['controller-revision-hash'] === revision;
  const comparison = compareByPods(replicas, template, members.activePods(set, selector), isCurrent);
  const isOrdered = comparison.state === 'gap' && podManagementPolicy !== 'Parallel';
  const partition = updateStrategy?.rollingUpdate?.partition;
  return {
    ...comparison,
    note: isOrdered ? 'one Pod at a time, in order' : undefined,
    details: present(
      updateStrategy?.type === 'OnDelete' && ON_DELETE,
      !!partition && `updates only from ordinal ${partition}`,
      ...podRules(template.spec),
    ),
  };
}

export function compareDaemonSet(set: Stored<DaemonSet>, members: Members): Comparison {
  const { selector, template, updateStrategy } = set.spec!;
  const pods = members.activePods(set, selector);
  // A DaemonSet's status does not name its revision, so the images stand for it.
  const imagesOf = ({ spec }: PodTemplateSpec): string => (spec?.containers ?? []).map(({ image }) => image).join(' ');
  const isCurrent = (pod: Stored<Pod>): boolean => imagesOf(pod).startsWith(imagesOf(template));
  const comparison = {
    ...compareByPods(set.status?.desiredNumberScheduled ?? 0, template, pods, isCurrent),
    details: present(updateStrategy?.type === 'OnDelete' && ON_DELETE, ...podRules(template.spec)),
  };
  const note = 'one Pod on each eligible node';
  // Until its controller has counted the nodes, the number is not known.
  return set.status?.observedGeneration
    ? { ...comparison, note }
    : { ...comparison, wanted: 'wants 1 a node', state: 'gap', note };
}
