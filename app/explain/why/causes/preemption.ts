import type { CoreV1Event, KubeObject, Pod, PriorityClass, Stored } from '../../../contracts/k8s/index.ts';
import { namespaceFlag } from '../../../shared/kubectl.ts';
import { isActive, podTemplateOf } from '../../objects/pods.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** A Pending Pod replaces one whose place a more important Pod took, and still has. */
export function preemptedBefore({ metadata }: Stored<Pod>, context: Investigation): Finding | undefined {
  const { namespace, name, generateName } = metadata;
  return firstFinding(context.objects.list<CoreV1Event>('Event', namespace), ({ reason, message, involvedObject }) => {
    const victim = involvedObject.name ?? '';
    const isPredecessor = victim === name || victim.replace(/[^-]+$/, '') === generateName;
    if (reason !== 'Preempted' || !isPredecessor) return undefined;
    const preemptor = context.objects.list<Pod>('Pod').find((pod) => message?.includes(pod.metadata.uid));
    if (!preemptor || !isActive(preemptor)) return undefined;
    // The replacement may have another priority than the victim had.
    const gone = { metadata: { name: victim, uid: involvedObject.uid } } as KubeObject;
    const before = context.cluster.capability('diagnostics')?.versions(gone).at(-1)?.object as Stored<Pod> | undefined;
    const rank = before ? `priority ${before.spec?.priority ?? 0}` : 'of lower priority';
    return about(
      preemptor,
      `The scheduler preempted Pod ${victim} (${rank}) to make room for ${named(preemptor)} (priority ${preemptor.spec?.priority ?? 0}).`,
      {
        because: newDefault(preemptor, before, context),
        evidence: [message],
        commands: [`kubectl get events${namespaceFlag(namespace)} --field-selector reason=Preempted`],
      },
    );
  });
}

/** A default class ranks every new Pod above those that were created before it. */
function newDefault(
  preemptor: Stored<Pod>,
  victim: Stored<Pod> | undefined,
  context: Investigation,
): Finding | undefined {
  const name = preemptor.spec?.priorityClassName ?? '';
  const priorityClass = context.objects.get<PriorityClass>({ kind: 'PriorityClass', name });
  const wasAskedFor = context.owners(preemptor).some((owner) => podTemplateOf(owner)?.spec?.priorityClassName);
  if (!priorityClass?.globalDefault || wasAskedFor || victim?.spec?.priorityClassName) return undefined;
  return about(
    priorityClass,
    `${named(priorityClass)} has globalDefault: true, so new Pods get priority ${priorityClass.value}. Pods from before it keep their priority, and any new Pod can preempt those that rank lower.`,
    { commands: ['kubectl get priorityclasses'] },
  );
}
