// The schedulers that run beside the control plane's own, and their elections.
import type { ConfigMap, KubeObject, Lease, Pod, PodSpec, Stored } from '../../../contracts/k8s/index.ts';
import { kubectl, kubectlLogs } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { isActive, podTemplateOf } from '../../objects/pods.ts';
import { about, firstFinding, resultOf, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { isSimilar, listed, named } from '../words.ts';
import { scaledToZero, workloadsIn } from './empty-selector.ts';
import { podsOf, runsStandIn } from './simulator-limits.ts';

const DEFAULT_LOCK = 'kube-system/kube-scheduler';
const OWN_LEASE = 'Give it a Lease of its own with leaderElection.resourceName, or set leaderElect: false.';
/** client-go's lines, in their older and their structured form. */
const ELECTION_LINE =
  /(?:acquire leader lease|acquired lease|retrieving (?:lease|resource) lock)(?:.* lock="| )([\w-]+\/[\w.-]*\w)/;

const specOf = (object: KubeObject): PodSpec | undefined => (podTemplateOf(object) ?? (object as Pod)).spec;

const schedulerIn = (object: KubeObject): PodSpec['containers'][number] | undefined =>
  specOf(object)?.containers.find(({ image, command }) => `${image} ${command?.[0]}`.includes('kube-scheduler'));

const isBuiltIn = (object: KubeObject): boolean =>
  object.metadata.name === `kube-scheduler-${specOf(object)?.nodeName}`;

function schedulers(context: Investigation): Stored<KubeObject>[] {
  const barePods = context.objects
    .list<Pod>('Pod')
    .filter((pod) => isActive(pod) && (pod.metadata.ownerReferences?.[0]?.kind ?? 'Node') === 'Node');
  return [...workloadsIn(undefined, context), ...barePods].filter(schedulerIn);
}

/** The names in the configuration that it mounts. */
function profilesOf(scheduler: KubeObject, { objects, cluster }: Investigation): string[] {
  const { volumes = [], nodeName = '' } = specOf(scheduler) ?? {};
  const { namespace } = scheduler.metadata;
  const texts = volumes.flatMap(({ configMap, hostPath }) =>
    hostPath
      ? [...(cluster.capability('diagnostics')?.nodeFiles(nodeName, hostPath.path).values() ?? [])]
      : Object.values(
          objects.get<ConfigMap>({ kind: 'ConfigMap', namespace, name: configMap?.name ?? '' })?.data ?? {},
        ),
  );
  return [...texts.join('\n').matchAll(/\bschedulerName"?:\s*["']?([\w.-]+)/g)].map(([, name = '']) => name);
}

/** What keeps the scheduler with this name from working. */
export function schedulerProblem(name: string, context: Investigation): Finding | undefined {
  return context.once(`scheduler ${name}`, () => {
    const all = schedulers(context);
    const responsible = all.filter((one) => profilesOf(one, context).includes(name));
    const similar = all.flatMap((one) => profilesOf(one, context)).find((profile) => isSimilar(name, profile));
    if (responsible.length === 0 && similar)
      return { summary: `No kube-scheduler has a profile named ${name}. One has the profile ${similar}.` };
    return firstFinding(responsible, (scheduler) =>
      resultOf(notScheduling(scheduler, context), scheduler, `${named(scheduler)} is meant to be that scheduler.`),
    );
  });
}

function notScheduling(scheduler: Stored<KubeObject>, context: Investigation): Finding {
  const pods = podsOf(scheduler, context).filter(isActive);
  const standIn = pods.find((pod) => runsStandIn(pod, context));
  return (
    scaledToZero(scheduler) ??
    context.waitsFor(scheduler) ??
    (standIn && about(standIn, `${named(standIn)} runs a stand-in, which schedules nothing.`, { isLimit: true })) ??
    waitsForLease(pods, context) ??
    context.inProgress(pods[0] ?? scheduler, 'It has only just started.')
  );
}

function holderOf(lock: string, { lookUp, read }: Investigation): string | undefined {
  const [namespace, name = ''] = lock.split('/');
  const lease = lookUp(`lease ${lock}`, () => read({ kind: 'Lease', namespace, name })) as Lease | undefined;
  return lease?.spec?.holderIdentity;
}

/** An identity starts with a host name. */
const isHolder = ({ metadata, spec }: Stored<Pod>, holder: string | undefined): boolean =>
  holder?.split('_')[0] === (spec?.hostNetwork ? spec.nodeName : (spec?.hostname ?? metadata.name));

/** None of these replicas of a scheduler leads, because another scheduler has the Lease that their logs ask for. */
function waitsForLease(replicas: readonly Stored<Pod>[], context: Investigation): Finding | undefined {
  return firstFinding(replicas, (pod) => {
    const container = schedulerIn(pod)?.name;
    if (!container || isBuiltIn(pod)) return undefined;
    const line = context
      .log({ pod: refOf(pod), container, previous: false })
      .findLast((one) => ELECTION_LINE.test(one));
    const lock = line && !line.includes('acquired lease') && ELECTION_LINE.exec(line)?.[1];
    const holder = lock && holderOf(lock, context);
    if (!holder || replicas.some((other) => other !== pod && isHolder(other, holder))) return undefined;
    // The holder may be its own predecessor, whose Lease is about to expire.
    const leader = context.objects
      .list<Pod>('Pod')
      .find((one) => one !== pod && schedulerIn(one) && isActive(one) && isHolder(one, holder));
    if (!leader) return undefined;
    const [namespace, name = ''] = lock.split('/');
    const summary = `${named(pod)} schedules nothing until it is elected leader, and ${named(leader)} holds the Lease ${name}. ${OWN_LEASE}`;
    const commands = [kubectlLogs(refOf(pod), container, false), kubectl('get', { kind: 'Lease', namespace, name })];
    return about(pod, summary, { evidence: [line], commands });
  });
}

/** The reservation about a ready scheduler that will never lead. */
export function leaseNote(pods: readonly Stored<Pod>[], context: Investigation): string | undefined {
  const [pod] = pods.filter(schedulerIn);
  if (!pod || profilesOf(pod, context).every((name) => name === 'default-scheduler')) return undefined;
  const workload = context.owners(pod).findLast(({ kind }) => kind !== 'Node') ?? pod;
  const waiting = waitsForLease(podsOf(workload, context).filter(isActive), context);
  return waiting?.summary;
}

/** A scheduler for other Pods has won the default scheduler's election. */
export function defaultLeaseTaken(context: Investigation): Finding | undefined {
  return context.once('default lease', () =>
    firstFinding(schedulers(context), (scheduler) => {
      const profiles = isBuiltIn(scheduler) ? [] : profilesOf(scheduler, context);
      if (profiles.length === 0 || profiles.includes('default-scheduler')) return undefined;
      const holder = holderOf(DEFAULT_LOCK, context);
      // On the host's network, its identity could be that of the default scheduler.
      if (!podsOf(scheduler, context).some((pod) => !pod.spec?.hostNetwork && isHolder(pod, holder))) return undefined;
      const summary = `The default scheduler stands by, because ${named(scheduler)} holds the Lease kube-scheduler, and schedules only for ${listed(profiles)}. ${OWN_LEASE}`;
      return about(scheduler, summary, { commands: ['kubectl get lease kube-scheduler -n kube-system'] });
    }),
  );
}
