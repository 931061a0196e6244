// The objects that a failing check reads or misses, or that its request passed or lacked.
import { matchesSelector } from '../../base/k8s/label-selector.ts';
import type { KubeObject, NetworkPolicy, Service } from '../../contracts/k8s/index.ts';
import type { Check } from '../../contracts/lab/index.ts';
import { needsOf } from '../advice/check-needs.ts';
import { subjectOf, type Subject } from '../advice/subjects.ts';
import type { CheckContext, CheckResult } from '../checks/check.ts';
import { valueAt } from '../manifests/field-differences.ts';
import { liveObjects } from '../manifests/live-objects.ts';
import { linksOf, serviceAt } from './links.ts';

export type Failed = readonly [Check, CheckResult];

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];
/** Scratch files are full of these, so one counts only by its name or through a link. */
const EVERYDAY_KINDS = ['Pod', ...WORKLOADS, 'Service', 'ConfigMap', 'Secret', 'Namespace'];

/** A side that names no namespace fits any. */
export function isSubject({ kind, metadata }: KubeObject, subject: Subject, namespace = metadata.namespace): boolean {
  const isHere = !namespace || !subject.namespace || namespace === subject.namespace;
  return kind === subject.kind && metadata.name === subject.name && isHere;
}

const subjectFor = ({ kind = '', metadata: { name, namespace } }: KubeObject): Subject => ({ kind, name, namespace });

const podLabelsOf = (object: KubeObject): Record<string, string> | undefined =>
  (object.kind === 'Pod' ? object.metadata.labels : valueAt(object, ['spec', 'template', 'metadata', 'labels'])) as
    Record<string, string> | undefined;

/** Whether a Service sends requests to the other one's Pods, or a NetworkPolicy filters theirs. */
function selects(selecting: KubeObject, other: KubeObject): boolean {
  const [here, there] = [selecting.metadata.namespace, other.metadata.namespace];
  const labels = podLabelsOf(other);
  if (!labels || (here && there && here !== there)) return false;
  if (selecting.kind === 'NetworkPolicy')
    return matchesSelector(labels, (selecting as NetworkPolicy).spec?.podSelector ?? {});
  const matchLabels = selecting.kind === 'Service' && (selecting as Service).spec?.selector;
  return !!matchLabels && matchesSelector(labels, { matchLabels });
}

/** The kinds of which a check reads every object, so that the learner chooses the name. */
function kindsReadWhole(check: Check): string[] {
  const { kinds, picksByName, names } = needsOf(check);
  if (check.access ?? check.rbac ?? check.permissions)
    return ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'];
  if (check.networkPolicy) return ['NetworkPolicy'];
  if (check.rehearsal) return ['PodDisruptionBudget', 'HorizontalPodAutoscaler'];
  if (check.http?.host ?? names.has('orrery-gateway')) return ['Ingress', 'HTTPRoute'];
  return picksByName ? [] : kinds.filter((kind) => !EVERYDAY_KINDS.includes(kind));
}

async function stored(kind: string, context: CheckContext): Promise<KubeObject[]> {
  return ((await liveObjects({ kind }, context).catch(() => [])) ?? []).map((object) => ({ ...object, kind }));
}

async function readBy([check, { seen }]: Failed, context: CheckContext): Promise<Subject[]> {
  const { kinds, names, pods } = needsOf(check);
  const [namespace = check.inPod?.namespace ?? 'default', client] = check.http?.pod?.split('/') ?? [];
  const addresses = [check.http?.url ?? '', ...(check.inPod?.run.split(/\s+/) ?? [])];
  const lists = [...new Set([...kinds, ...(pods && kinds.includes('Pod') ? WORKLOADS : [])])];
  const existing = (await Promise.all(lists.map((kind) => stored(kind, context)))).flat();
  // A check may name an object because it must be gone, so a missing one counts only if the check says that it lacks it.
  const named = existing.filter(
    ({ metadata }) => names.has(metadata.name) && names.has(metadata.namespace ?? metadata.name),
  );
  return [
    ...[subjectOf(check) ?? []].flat(),
    ...(seen?.objects ?? []),
    ...named.map(subjectFor),
    ...(seen?.about ? lists.map((kind) => ({ kind, name: seen.about })) : []),
    ...(client ? [{ kind: 'Pod', namespace, name: client }] : []),
    ...addresses.flatMap((address) => serviceAt(address, namespace)),
  ];
}

/** @param written what the learner's files define. A link can lead through an object that is not applied yet. */
export async function concernsOf(
  failed: Failed,
  written: readonly KubeObject[],
  context: CheckContext,
): Promise<Subject[]> {
  const [check] = failed;
  const isRequest = (check.http ?? check.inPod) !== undefined;
  const wholeKinds = kindsReadWhole(check);
  const found = new Map<string, Subject>();
  const add = (subjects: readonly Subject[]): void => {
    for (const one of subjects) found.set([one.kind, one.namespace, one.name].join('/'), one);
  };
  add(await readBy(failed, context));
  add(written.filter(({ kind = '' }) => wholeKinds.includes(kind)).map(subjectFor));
  // What an object depends on matters only if something has to run.
  if (!needsOf(check).pods) return [...found.values()];
  for (const subject of found.values()) {
    const versions = [...(await stored(subject.kind, context)), ...written].filter((one) => isSubject(one, subject));
    for (const object of versions) {
      add(linksOf(object, subject.namespace ?? object.metadata.namespace, isRequest));
      if (!isRequest) continue;
      const candidates = [...(await stored('Pod', context)), ...written];
      const policies = written.filter((one) => one.kind === 'NetworkPolicy' && selects(one, object));
      const backends = object.kind === 'Service' ? candidates.filter((one) => selects(object, one)) : [];
      add([...policies, ...backends].map(subjectFor));
    }
  }
  return [...found.values()];
}
