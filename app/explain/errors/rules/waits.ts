// A wait, rollout, drain, hook or test failed. The reason lies with the object that it waited for, so Why gives it.
import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { CoreV1Event, KubeObject, Pod } from '../../../contracts/k8s/index.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import { conditionOf, conditionsOf } from '../../objects/conditions.ts';
import { eventTime } from '../../objects/object-index.ts';
import { faultOnly } from '../../why/finding.ts';
import type { Investigation } from '../../why/investigation.ts';
import { plainText } from '../../why/why.ts';
import { awaitedBy } from '../command/awaited.ts';
import { namespaceIn, type Command } from '../command/command.ts';
import { askWhy, targetOf } from '../command/targets.ts';
import { bothEnds, listOf } from '../wording.ts';
import type { Advice, Rules } from './rule.ts';

const WAITING_COMMANDS =
  /^(kubectl (wait|rollout status|drain|delete|run|scale|attach|exec|logs|port-forward)|helm (install|upgrade|rollback|test|uninstall))$/;
/** A request that timed out ends in the same words as a wait, but after its URL. */
const GAVE_UP =
  /timed out waiting for|condition not met|exceeded its progress deadline|(?<!": )context deadline exceeded|resource (?:\S+ )?(?:not ready|still exists)|: (?:job|pod) \S+ failed|error when (?:evicting|waiting for) pod/;
/** Older events are probably about an earlier attempt. */
const RECENT_MS = 15 * 60_000;

/** For an object that was deleted or rolled back, only the events of it and its Pods remain. */
function lastWarning({ kind, name, namespace }: ObjectRef, { objects, now }: Investigation): string | undefined {
  const generatedSuffix = kind === 'Deployment' ? /^-[^\Waeiou]{6,10}(-\w{5})?$/ : /^-([^\Waeiou]{5}|\d+)$/;
  const isRelated = ({ kind: otherKind, name: other = '' }: CoreV1Event['involvedObject']): boolean =>
    otherKind === kind ? other === name : other.startsWith(name) && generatedSuffix.test(other.slice(name.length));
  const warnings = objects
    .list<CoreV1Event>('Event', namespace)
    .filter(
      (event) => event.type === 'Warning' && isRelated(event.involvedObject) && now - eventTime(event) < RECENT_MS,
    )
    .sort((a, b) => eventTime(b) - eventTime(a));
  const subject = warnings[0]?.involvedObject;
  // The kubelet follows its account of a failure with short ones, such as "Error: ErrImagePull".
  const [fullest = ''] = warnings
    .filter(({ involvedObject }) => involvedObject.uid === subject?.uid)
    .map(({ message = '' }) => message)
    .sort((a, b) => b.length - a.length);
  return subject && `A recent event of ${subject.kind} ${subject.name} says: ${plainText(fullest)}`;
}

function outcomeOf(command: Command, object: KubeObject): string {
  const phase = object.kind === 'Pod' ? (object as Pod).status?.phase : undefined;
  const isJobIn = (type: string): boolean => object.kind === 'Job' && conditionOf(object, type)?.status === 'True';
  const awaited = command.flag('for')?.value ?? '';
  const wanted = /^condition=([^=]+)/i.exec(awaited)?.[1];
  const types = conditionsOf(object).map(({ type }) => type);
  if (object.metadata.deletionTimestamp) return 'is still being deleted.';
  if (awaited === 'delete') return 'nobody has deleted.';
  if (object.kind === 'PodDisruptionBudget' && command.verb === 'drain')
    return 'did not allow an eviction. The node stays cordoned.';
  if (phase === 'Failed' || isJobIn('Failed')) return 'has failed. Waiting longer cannot help.';
  if (phase === 'Succeeded' || isJobIn('Complete')) return 'has completed by now, and will not run again.';
  // A Job, or a Pod that has not started, gets further conditions later.
  const hasAllConditions = types.length > 0 && object.kind !== 'Job' && phase !== 'Pending';
  if (wanted && hasAllConditions && !types.some((type) => type.toLowerCase() === wanted.toLowerCase()))
    return `has no condition ${wanted}. It has ${listOf(types)}.`;
  return 'did not reach the wanted state.';
}

async function causeOf({ around }: Command, object: ObjectRef): Promise<string | undefined> {
  const diagnosis = await around.diagnose(object);
  if (!diagnosis?.healthy) return diagnosis?.summary;
  // The wait has failed, so a note is what matters.
  return `At present: ${bothEnds(around.investigate()?.follow(object)) ?? diagnosis.summary}`;
}

async function failedWait(command: Command): Promise<Advice> {
  const { around, output } = command;
  const hasSucceeded = output.includes(`"${targetOf(command)?.name}" successfully rolled out`);
  if (!WAITING_COMMANDS.test(command.name) || output.includes('command terminated with')) return undefined;
  // kubectl logs -f tries again for a while, but the container's own message says more.
  if (command.verb === 'logs' && output.includes('is waiting to start')) return undefined;
  if (hasSucceeded && command.verb === 'rollout status') return undefined;
  if (around.isTimePaused)
    return { explanation: 'Time is paused, so nothing in the cluster changes.', fix: 'lab clock resume' };
  const context = around.investigate();
  const candidates = awaitedBy(command);
  const awaited =
    candidates.find((one) => faultOnly(context?.follow(one))) ??
    candidates.find((one) => context?.follow(one)) ??
    candidates[0];
  if (!awaited || !around.objects.knows(awaited.kind))
    return `${command.tool} gave up waiting. The conditions and events of the objects that it waited for say why.`;
  const { kind, name, namespace } = awaited;
  const scope = namespace ? command.namespaceFlag(namespace) : '';
  const said = `${command.tool} waited for ${kind} ${name}`;
  const object = around.objects.list(kind, namespace).find(({ metadata }) => metadata.name === name);
  const undone = /has been (rolled back|uninstalled)/.exec(output)?.[1];
  if (object && !undone)
    return {
      explanation: `${said}, which ${outcomeOf(command, object)}`,
      cause: await causeOf(command, awaited),
      fix: `kubectl describe ${kindWord(kind)} ${command.quote(name)}${scope}`,
    };
  const hookPolicy =
    command.tool === 'helm' ? ' Helm removes a failed hook if its hook-delete-policy says hook-failed.' : '';
  return {
    explanation: undone
      ? `${said} in vain. Helm then ${undone} the release, so look for the failure in the events that it left.`
      : `${said}, which does not exist now.${hookPolicy}`,
    cause: context && lastWarning(awaited, context),
    fix: `kubectl events --types=Warning${scope}`,
  };
}

/** The learner may only have lost patience, so there is advice only if Why finds a fault. */
async function abandonedWait(command: Command): Promise<Advice> {
  const context = command.around.investigate();
  const isWait = /^(kubectl (wait|rollout status|drain|delete|run)|helm (install|upgrade))$/.test(command.name);
  return (
    isWait &&
    awaitedBy(command).some((one) => context?.objects.get(one) && faultOnly(context.follow(one))) &&
    failedWait(command)
  );
}

async function failedReconciliation(command: Command, type: string, name: string): Promise<Advice> {
  const namespace = namespaceIn(command.line) ?? 'flux-system';
  const kind = type === 'source git' ? 'GitRepository' : 'Kustomization';
  const homes = command.around.objects
    .list(kind)
    .flatMap(({ metadata }) => (metadata.name === name ? metadata.namespace! : []));
  const elsewhere = homes[0] ? ` There is one in ${homes[0]}, which -n chooses.` : '';
  if (!homes.includes(namespace))
    return command.output.includes('not found') && `There is no ${kind} ${name} in namespace ${namespace}.${elsewhere}`;
  const ref = { kind, name, namespace };
  const explanation = `flux waited for ${kind} ${name}, which was not reconciled.`;
  return { explanation, cause: await causeOf(command, ref), fix: askWhy(command, ref) };
}

export const WAITS: Rules = {
  'failed-wait': { program: 'tool', when: GAVE_UP, mayBeIntended: true, say: failedWait },
  'failed-reconciliation': {
    when: /^✗ (?!unknown|accepts|invalid)/m,
    typed: /\bflux .*\b(?:reconcile|resume) (kustomization|ks|source git) (\w[\w.-]*)/,
    mayBeIntended: true,
    say: failedReconciliation,
  },
};

export const ABANDONED_WAIT: Rules = {
  'abandoned-wait': {
    program: 'tool',
    when: /\^C|context canceled|(?:^|\n)Waiting for .*\s*$/,
    mayBeIntended: true,
    say: abandonedWait,
  },
};
