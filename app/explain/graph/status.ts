import { nodeStatusText } from '../../cluster/map/printed-status.ts';
import type { Health, ObjectStatus } from '../../contracts/explain/health.ts';
import { podStatus } from '../../shared/pod-status.ts';
import type * as k8s from '../../contracts/k8s/index.ts';
import type { KubeObject, Stored } from '../../contracts/k8s/index.ts';
import type { ObjectSource } from '../objects/object-source.ts';
import { openingsOf } from '../traffic/boundaries.ts';
import { readyEndpoints, servicePods, undeclaredPorts } from './links/services.ts';
import { qualifiedKind } from './qualified-kind.ts';

type Summary = ObjectStatus & { readonly detail?: string };
type Condition = Partial<Pick<k8s.Condition, 'type' | 'status' | 'reason'>>;

const count = (amount: number, noun: string): string => `${amount} ${noun}${amount === 1 ? '' : 's'}`;
const fact = (status: string): Summary => ({ health: 'none', status });

const SUMMARIES: Readonly<Record<string, (object: never, source: ObjectSource) => Summary>> = {
  Pod: pod,
  Service: service,
  Node: node,
  ConfigMap: keys,
  Secret: keys,
  ResourceQuota: quota,
  PersistentVolume: storage,
  PersistentVolumeClaim: storage,
  ReplicationController: replicaSet,
  'ReplicaSet.apps': replicaSet,
  'StatefulSet.apps': replicaSet,
  'Deployment.apps': deployment,
  'DaemonSet.apps': ({ status }: k8s.DaemonSet) => replicas(status?.numberReady, status?.desiredNumberScheduled ?? 0),
  'Job.batch': job,
  'CronJob.batch': ({ spec }: k8s.CronJob) =>
    spec?.suspend ? { health: 'idle', status: 'Suspended' } : fact(spec?.schedule ?? ''),
  'HorizontalPodAutoscaler.autoscaling': autoscaler,
  'Ingress.networking.k8s.io': ({ spec }: k8s.Ingress) =>
    fact(spec?.rules?.map(({ host }) => host ?? 'Any host').join(', ') ?? 'Any host'),
  'NetworkPolicy.networking.k8s.io': networkPolicy,
  'PodDisruptionBudget.policy': ({ status }: k8s.PodDisruptionBudget) =>
    fact(`${count(status?.disruptionsAllowed ?? 0, 'disruption')} allowed`),
  'Role.rbac.authorization.k8s.io': role,
  'ClusterRole.rbac.authorization.k8s.io': role,
};

/** The state of an object, in the few words that fit on its card. */
export function statusOf(object: Stored<KubeObject>, source: ObjectSource): Summary {
  if (object.metadata.deletionTimestamp) return { health: 'terminating', status: 'Terminating' };
  return (SUMMARIES[qualifiedKind(object)] ?? fromConditions)(object as never, source);
}

/** Tolerates any shape, because a custom resource's status can hold anything. */
function conditionsOf(object: object): Condition[] {
  const { status } = object as { status?: { conditions?: unknown; parents?: unknown } };
  const parents: ({ conditions?: unknown } | null)[] = Array.isArray(status?.parents) ? status.parents : [];
  return [status, ...parents]
    .flatMap((holder) => (Array.isArray(holder?.conditions) ? (holder.conditions as Condition[]) : []))
    .filter(Boolean);
}

function hasCondition(object: object, type: string, status = 'True'): boolean {
  return conditionsOf(object).some((condition) => condition.type === type && condition.status === status);
}

const POSITIVE_CONDITIONS = new Set(['Ready', 'Available', 'Accepted', 'Programmed', 'ResolvedRefs']);

function fromConditions(object: KubeObject): Summary {
  const conditions = conditionsOf(object).filter(({ type = '' }) => POSITIVE_CONDITIONS.has(type));
  const unmet = conditions.find(({ status }) => status !== 'True');
  if (unmet)
    return {
      health: unmet.status === 'False' ? 'failed' : 'waiting',
      status: String(unmet.reason ?? `Not ${unmet.type}`),
    };
  return conditions[0]?.type ? { health: 'ready', status: conditions[0].type } : fact('');
}

/** As `kubectl get nodes` prints it, not the condition's reason. */
function node(object: Stored<k8s.Node>): Summary {
  const { health } = fromConditions(object);
  return health === 'none' ? fact('') : { health, status: nodeStatusText(object) };
}

function pod(object: Stored<k8s.Pod>, source: ObjectSource): Summary {
  const phase = object.status?.phase ?? 'Pending';
  return podStatus({
    status: source.cells(object)['Status'] ?? phase,
    phase,
    ready: hasCondition(object, 'Ready'),
    deleting: false,
  });
}

function replicas(ready = 0, desired = 1): Summary {
  if (desired === 0 && ready === 0) return { health: 'idle', status: '0 replicas' };
  return { health: ready >= desired ? 'ready' : 'waiting', status: `${ready}/${desired} ready` };
}

function replicaSet(object: k8s.ReplicaSet): Summary {
  const revision = object.metadata?.annotations?.['deployment.kubernetes.io/revision'];
  const detail = revision && `rev ${revision}`;
  if (hasCondition(object, 'ReplicaFailure')) return { health: 'failed', status: 'Cannot create Pods', detail };
  return { ...replicas(object.status?.readyReplicas, object.spec?.replicas), detail };
}

function deployment(object: k8s.Deployment): Summary {
  const { replicas: total = 0, updatedReplicas = 0, readyReplicas } = object.status ?? {};
  const desired = object.spec?.replicas ?? 1;
  const detail = object.spec?.paused ? 'paused' : undefined;
  if (hasCondition(object, 'ReplicaFailure')) return { health: 'failed', status: 'Cannot create Pods' };
  if (hasCondition(object, 'Progressing', 'False')) return { health: 'failed', status: 'Rollout stuck' };
  if (updatedReplicas < total) return { health: 'waiting', status: `${updatedReplicas}/${desired} updated`, detail };
  return { ...replicas(readyReplicas, desired), detail };
}

function job(object: k8s.Job): Summary {
  if (hasCondition(object, 'Failed')) return { health: 'failed', status: 'Failed' };
  if (hasCondition(object, 'Complete')) return { health: 'done', status: 'Complete' };
  if (object.spec?.suspend) return { health: 'idle', status: 'Suspended' };
  return { health: 'waiting', status: `${object.status?.succeeded ?? 0}/${object.spec?.completions ?? 1} complete` };
}

function service(object: Stored<k8s.Service>, source: ObjectSource): Summary {
  const { type, externalName = '' } = object.spec ?? {};
  const detail = type === 'ClusterIP' ? undefined : type;
  if (type === 'ExternalName' || !source.knows('EndpointSlice')) return { ...fact(externalName), detail };
  const endpoints = readyEndpoints(object, source).size;
  if (endpoints === 0) return { health: 'failed', status: 'No endpoints', detail };
  const [port] = undeclaredPorts(object, servicePods(object, source));
  if (port) return { health: 'waiting', status: `Pods declare no port ${port.targetPort}`, detail };
  if (type === 'LoadBalancer' && !object.status?.loadBalancer?.ingress?.length)
    return { health: 'waiting', status: 'External IP pending', detail };
  return { health: 'ready', status: count(endpoints, 'endpoint'), detail };
}

const STORAGE_HEALTH: Readonly<Record<string, Health>> = {
  Bound: 'ready',
  Pending: 'waiting',
  Lost: 'failed',
  Failed: 'failed',
};

function storage({ status }: k8s.PersistentVolumeClaim): Summary {
  const phase = status?.phase ?? 'Pending';
  return { health: STORAGE_HEALTH[phase] ?? 'none', status: phase };
}

function autoscaler(object: k8s.HorizontalPodAutoscaler): Summary {
  if (hasCondition(object, 'AbleToScale', 'False')) return { health: 'failed', status: 'Cannot scale' };
  if (hasCondition(object, 'ScalingActive', 'False')) return { health: 'waiting', status: 'Scaling is not active' };
  return fact(`${object.spec?.minReplicas ?? 1} to ${object.spec?.maxReplicas} replicas`);
}

function networkPolicy(policy: Stored<k8s.NetworkPolicy>): Summary {
  const ways = (policy.spec?.policyTypes ?? []).map((type) => ({
    ...(type === 'Egress' ? { way: 'out', toward: 'to' } : { way: 'in', toward: 'from' }),
    openings: openingsOf(policy, type === 'Egress' ? 'egress' : 'ingress'),
  }));
  const open = ways.filter(({ openings }) => openings.length > 0);
  if (open.length === 0) return fact(`Lets nothing ${ways.map(({ way }) => way).join(' or ')}`);
  return fact(
    `Allows ${open.map(({ way, toward, openings }) => `${way} ${toward} ${openings.join('; ')}`).join(', and ')}`,
  );
}

function keys(object: Stored<k8s.ConfigMap>, source: ObjectSource): Summary {
  // A real cluster's Secrets are watched without their data, but the server counts it.
  const counted = Number(source.cells(object)['Data'] ?? 0);
  return fact(count(Object.keys({ ...object.data, ...object.binaryData }).length || counted, 'key'));
}

function quota({ status }: k8s.ResourceQuota): Summary {
  const limits = Object.entries(status?.hard ?? {});
  return fact(limits.map(([resource, hard]) => `${resource} ${status?.used?.[resource] ?? 0} of ${hard}`).join(' · '));
}

function role({ rules }: k8s.Role): Summary {
  const [first, ...others] = rules ?? [];
  if (!first) return fact('No rules');
  // The first of many rules would make the role look weaker than it is.
  if (others.length > 1) return fact(count(others.length + 1, 'rule'));
  const allowed = `${first.verbs.join(', ')} ${(first.resources ?? first.nonResourceURLs ?? []).join(', ')}`;
  return fact(others.length > 0 ? `${allowed} · ${count(others.length, 'more rule')}` : allowed);
}
