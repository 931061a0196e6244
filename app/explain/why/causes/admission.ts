import type { ObjectRef } from '../../../contracts/explain/object-ref.ts';
import type { KubeObject, ResourceQuota, ValidatingWebhookConfiguration } from '../../../contracts/k8s/index.ts';
import { conditionOf } from '../../objects/conditions.ts';
import { eventTime } from '../../objects/object-index.ts';
import { existence, type Change } from '../evidence.ts';
import { about, firstFinding, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { amountOf } from '../quantity.ts';
import { named } from '../words.ts';
import { componentPods } from './components.ts';
import { isFailedPodLimit, stoppedFlood } from './pod-flood.ts';

export const WEBHOOK_KINDS = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'];
const LONGEST_BACKOFF_MS = 1_000_000;
type IfOutdated = (...changes: Change[]) => Finding | undefined;
const childOf = ({ kind }: KubeObject): string => (kind === 'CronJob' ? 'Job' : 'Pod');

/** Why the API server refuses the Pods or Jobs that a controller creates. */
export function creationRefused(owner: KubeObject, context: Investigation): Finding | undefined {
  const condition = conditionOf(owner, 'ReplicaFailure')?.message;
  const latest = context.events(owner).find(({ reason }) => reason === 'FailedCreate' || reason === 'SuccessfulCreate');
  const message = latest?.reason === 'FailedCreate' ? latest.message : condition;
  if (!message) return undefined;
  if (isFailedPodLimit(message)) return stoppedFlood(owner, message, latest && eventTime(latest), context);
  const refusal = (verb: string): Finding =>
    about(owner, `The API server ${verb} to create the ${childOf(owner)}s of ${named(owner)}.`, {
      evidence: [message],
    });
  const timing = { at: latest && eventTime(latest), longestWaitMs: LONGEST_BACKOFF_MS };
  const past: IfOutdated = (...changes) => context.ifOutdated({ ...refusal('refused'), ...timing }, ...changes);
  const because = causeOf(owner, message, past, context);
  return because?.isPast ? because : { ...refusal('refuses'), because };
}

/** Undefined if the object that the message blames cannot be read. */
function causeOf(owner: KubeObject, message: string, past: IfOutdated, context: Investigation): Finding | undefined {
  const { objects } = context;
  const { namespace = '' } = owner.metadata;
  const match = (pattern: RegExp): string[] => pattern.exec(message)?.slice(1) ?? [];
  const blame = (object: KubeObject | undefined, text: string, also: readonly KubeObject[] = []): Finding | undefined =>
    object && (past(object, ...also) ?? about(object, `${named(object)} ${text}`));
  const removed = (kind: string, name: string): Finding | undefined => past(existence({ kind, name }, true, context));
  const missing = (ref: ObjectRef): Finding | undefined => past(existence(ref, false, context)) ?? context.missing(ref);
  const ranges = objects.list('LimitRange', namespace);

  const [name = '', requested, room = ''] = match(/(?:exceeded|failed) quota: ([\w.-]+)(?:, requested: (\S+), (.*))?/);
  const quota = objects.get<ResourceQuota>({ kind: 'ResourceQuota', namespace, name });
  const excess = firstFinding(requested?.split(','), (request) => {
    const [key = '', amount] = request.split('=');
    const [used = 0, hard] = [quota?.status?.used?.[key], quota?.spec?.hard?.[key]];
    if (!quota || hard === undefined || amountOf(used) + amountOf(amount) <= amountOf(hard)) return undefined;
    return about(quota, `${named(quota)} would be exceeded (requested: ${request}, used: ${used}, limited: ${hard}).`);
  });
  if (name && !quota) return past(existence({ kind: 'ResourceQuota', namespace, name }, true, context));
  if (quota && requested)
    return (
      excess ?? past({ subject: `the room in ${named(quota)}`, has: 'changed', was: room, is: roomIn(quota, room) })
    );
  const [required] = match(/failed quota: [\w.-]+: must specify (.*)/);
  if (required) return blame(quota, `requires values that the Pod does not set: ${required}.`, ranges);
  const [limit] = match(/((?:m..imum \S+ usage|\S+ max limit to request ratio) per [^\]]*)/);
  const hasRange = objects.knows('LimitRange', namespace) ? ranges.length > 0 : undefined;
  const range = { subject: 'the LimitRange', has: 'been removed', was: true, is: hasRange } as const;
  if (limit) return blame(ranges[0], `rejects the Pod: ${limit}.`, ranges) ?? past(range);
  const [level = '', violations] = match(/violates PodSecurity "([^"]+)": (.*)/);
  const home = objects.get({ kind: 'Namespace', name: namespace });
  // The removal of a label leaves no time. Without one, the API server's own configuration may set the level.
  const label = home?.metadata.labels?.['pod-security.kubernetes.io/enforce'];
  const flags = componentPods('kube-apiserver', undefined, context).flatMap(({ spec }) => spec?.containers[0]?.command);
  const version = home?.metadata.labels?.['pod-security.kubernetes.io/enforce-version'] ?? 'latest';
  const mayBeDefault = flags.length === 0 || flags.join().includes('--admission-control-config-file');
  const enforced = label ? `${label}:${version}` : mayBeDefault ? undefined : 'privileged';
  const violated = `which the Pod violates: ${violations?.replace(/ \([^)]*\)/g, '')}`;
  if (level && home)
    return (
      past({ subject: `the PodSecurity level of ${named(home)}`, has: 'changed', was: level, is: enforced }) ??
      about(home, `${named(home)} enforces the PodSecurity level ${level}, ${violated}.`)
    );
  if (level) return undefined;
  const [policy, boundBy = '', denial] = match(/Policy '([^']+)' with binding '([^']+)' denied request: (.*)/);
  const binding = objects.get({ kind: 'ValidatingAdmissionPolicyBinding', name: boundBy });
  const rules = objects.get({ kind: 'ValidatingAdmissionPolicy', name: policy ?? '' });
  if (policy && !rules) return removed('ValidatingAdmissionPolicy', policy);
  if (policy && !binding) return removed('ValidatingAdmissionPolicyBinding', boundBy);
  if (policy) return binding && blame(rules, `denies the ${childOf(owner)}: ${denial}`, [binding]);
  const [account] = match(/serviceaccount "([^"]+)" not found/);
  if (account) return missing({ kind: 'ServiceAccount', namespace, name: account });
  const [priority] = match(/no PriorityClass with name (\S+)/);
  if (priority) return missing({ kind: 'PriorityClass', name: priority });
  const [runtime] = match(/RuntimeClass "([^"]+)" not found/);
  if (runtime) return missing({ kind: 'RuntimeClass', name: runtime });
  const [webhook, answer = ''] = match(/webhook "([^"]+)":? (.*)/);
  if (webhook) return webhookRefusal(webhook, answer, past, context);
  return about(owner, `The ${childOf(owner)} template is not accepted: ${message}`);
}

/** The present amounts in the words of a refusal: `used: pods=2, limited: pods=2`. */
function roomIn({ spec, status }: ResourceQuota, reported: string): string {
  const [used = '', limited = ''] = reported.split(', ');
  const update = (text: string, amounts: Readonly<Record<string, string | number>> = {}): string =>
    text.replace(/([^ ,]+)=[^,]+/g, (_, key: string) => `${key}=${amounts[key]}`);
  return `${update(used, status?.used)}, ${update(limited, spec?.hard)}`;
}

export function configurationOf(webhook: string | undefined, { objects }: Investigation) {
  const configurations = WEBHOOK_KINDS.flatMap((kind) => objects.list<ValidatingWebhookConfiguration>(kind));
  return configurations.find(({ webhooks }) => webhooks?.some(({ name }) => name === webhook));
}

function webhookRefusal(name: string, answer: string, past: IfOutdated, context: Investigation): Finding | undefined {
  const configuration = configurationOf(name, context);
  const isKnown = WEBHOOK_KINDS.every((kind) => context.objects.knows(kind));
  if (!configuration) return past(isKnown && { subject: `webhook ${name}`, has: 'been removed', was: true, is: false });
  const { url, service } = configuration.webhooks?.find((webhook) => webhook.name === name)?.clientConfig ?? {};
  const backend = service && context.objects.get({ kind: 'Service', ...service });
  const program = context.cluster.capability('programs')?.webhooks.programAt(url);
  const server = program ? `your program ${program}` : named(configuration);
  const refusal = about(configuration, `Admission webhook ${name} of ${server}: ${answer}`);
  return context.waitsFor(configuration) ?? past(configuration, backend) ?? refusal;
}
