import type {
  KubeObject,
  MatchCondition,
  MutatingWebhook,
  MutatingWebhookConfiguration,
  NamedRuleWithOperations,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '../../../contracts/k8s/index.ts';
import type { TraceEntry } from '../../../contracts/trace/index.ts';
import { BOOL, CelError } from '../../machinery/cel/index.ts';
import { newBadRequest, newInternalError } from '../../machinery/errors.ts';
import { clone, isRecord } from '../../machinery/objects.ts';
import { applyJsonPatch, type JsonPatchOperation } from '../../machinery/patch/json-patch.ts';
import { StatusError } from '../../machinery/status.ts';
import { compilePolicyExpression, policyScope } from '../../resources/admissionregistration/expressions.ts';
import { isExempt, matchesNamespace, matchesObject, matchesRule } from '../admission/policy/matching.ts';
import { replaceObject } from '../admission/policy/replace.ts';
import { admissionRequest, requestVariables } from '../admission/policy/variables.ts';
import type { AdmissionAttributes, AdmissionContext, AdmissionPlugin } from '../interfaces.ts';
import { callWebhook, type ClientConfig } from './call.ts';
import { checkResponseTypes } from './response-types.ts';

type Json = Record<string, any>;
type Webhook = MutatingWebhook | ValidatingWebhook;

/** models apiserver/pkg/admission/plugin/webhook/mutating */
export const mutatingWebhooks: AdmissionPlugin = {
  name: 'MutatingAdmissionWebhook',
  handles: (attributes) => !isExempt(attributes) && attributes.operation !== 'DELETE',
  admit(attributes, context) {
    const hooks = hooksOf<MutatingWebhook>(
      context.reader.list<MutatingWebhookConfiguration>('mutatingwebhookconfigurations'),
    );
    return hooks.length === 0 ? undefined : askForChanges(hooks, attributes, context);
  },
};

/** models apiserver/pkg/admission/plugin/webhook/validating */
export const validatingWebhooks: AdmissionPlugin = {
  name: 'ValidatingAdmissionWebhook',
  handles: (attributes) => !isExempt(attributes),
  validate(attributes, context) {
    const hooks = hooksOf<ValidatingWebhook>(
      context.reader.list<ValidatingWebhookConfiguration>('validatingwebhookconfigurations'),
    );
    return hooks.length === 0 ? undefined : askForLeave(hooks, attributes, context);
  },
};

/** A webhook and the configuration that it stands in. */
interface Hook<T extends Webhook> {
  readonly configuration: string;
  readonly webhook: T;
}

function hooksOf<T extends Webhook>(
  configurations: readonly { readonly metadata?: { readonly name?: string }; readonly webhooks?: readonly T[] }[],
): Hook<T>[] {
  return configurations.flatMap(({ metadata, webhooks = [] }) =>
    webhooks.map((webhook) => ({ configuration: metadata?.name ?? '', webhook })),
  );
}

async function askForLeave(
  hooks: readonly Hook<ValidatingWebhook>[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<void> {
  const relevant = hooks.filter(({ webhook }) => concerns(webhook, attributes, context));
  for (const [index, { webhook }] of relevant.entries())
    await ask(webhook, attributes, context, `validating.webhook.admission.k8s.io/round_0_index_${index}`);
}

/** In the second round only those are asked that want to be, and after whom the object was changed. models webhook/mutating: dispatcher.Dispatch */
async function askForChanges(
  hooks: readonly Hook<MutatingWebhook>[],
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): Promise<void> {
  const round = (attributes.reinvocation ??= {
    isNeeded: false,
    isAgain: false,
    asked: new Set(),
    due: new Set(),
    output: '',
  });
  const askAgain = (): void => round.asked.forEach((webhook) => round.due.add(webhook));
  if (round.isAgain && round.output !== JSON.stringify(attributes.object)) askAgain();
  for (const [index, { configuration, webhook }] of hooks.entries()) {
    if ((round.isAgain && !round.due.has(webhook)) || !concerns(webhook, attributes, context)) continue;
    const before = JSON.stringify(attributes.object);
    const key = `webhook.admission.k8s.io/round_${round.isAgain ? 1 : 0}_index_${index}`;
    const note = (isChanged: boolean): void =>
      attributes.annotate(
        `mutation.${key}`,
        JSON.stringify({ configuration, webhook: webhook.name, mutated: isChanged }),
      );
    const patch = await ask(webhook, attributes, context, `mutation.${key}`, true).catch((error: unknown) => {
      note(false);
      throw error;
    });
    const isChanged = JSON.stringify(attributes.object) !== before;
    note(isChanged);
    if (patch)
      attributes.annotate(
        `patch.${key}`,
        JSON.stringify({ configuration, webhook: webhook.name, patch, patchType: 'JSONPatch' }),
        true,
      );
    if (isChanged) {
      round.isNeeded = true;
      askAgain();
    }
    if (webhook.reinvocationPolicy === 'IfNeeded') round.asked.add(webhook);
  }
  round.output = JSON.stringify(attributes.object);
}

/** models webhook/generic: Webhook.ShouldCallHook */
function concerns(webhook: Webhook, attributes: AdmissionAttributes, context: AdmissionContext): boolean {
  if (!(webhook.rules ?? []).some((rule) => matchesRule(attributes, rule as NamedRuleWithOperations))) return false;
  if (
    !matchesNamespace(attributes, webhook.namespaceSelector, context.reader) ||
    !matchesObject(attributes, webhook.objectSelector)
  )
    return false;
  return conditionsHold(webhook, attributes, context);
}

/** One that is false decides; one that fails counts by the failure policy. */
function conditionsHold(
  { name, matchConditions, failurePolicy }: Webhook,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): boolean {
  if (!matchConditions || matchConditions.length === 0) return true;
  const scope = policyScope({ hasParams: false });
  const variables = requestVariables(attributes, context);
  let failure: string | undefined;
  for (const { expression } of matchConditions as MatchCondition[]) {
    const { program, problem } = compilePolicyExpression(expression, scope, [BOOL]);
    try {
      if (program?.run(variables) === false) return false;
      failure ??= problem;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      failure ??= `expression '${expression}' resulted in error: ${error.message}`;
    }
  }
  if (failure === undefined) return true;
  if (failurePolicy === 'Ignore') return false;
  throw newInternalError(`failed to evaluate match conditions of webhook ${JSON.stringify(name)}: ${failure}`);
}

/**
 * @param note under which the audit log tells of a webhook that could not be asked, and was passed over
 * @returns the patch that was applied
 */
async function ask(
  webhook: Webhook,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  note: string,
  mutates = false,
): Promise<readonly JsonPatchOperation[] | undefined> {
  const { name, clientConfig, sideEffects, timeoutSeconds = 10, admissionReviewVersions } = webhook;
  if (attributes.dryRun && sideEffects !== 'None' && sideEffects !== 'NoneOnDryRun')
    throw newBadRequest(`admission webhook ${JSON.stringify(name)} does not support dry run`);
  const standIn = context.standIn?.(
    clientConfig.service,
    `the policy of the webhook ${name}`,
    'it admits whatever reaches it. Calls to it can still fail, as real ones do',
  );
  const version = admissionReviewVersions.find((candidate) => candidate === 'v1' || candidate === 'v1beta1') ?? 'v1';
  const uid = context.ids.uuid();
  const review = {
    kind: 'AdmissionReview',
    apiVersion: `admission.k8s.io/${version}`,
    request: {
      uid,
      ...admissionRequest(attributes),
      object: attributes.object ?? null,
      oldObject: attributes.previous ?? null,
    },
  };
  const call = context.calls?.begin({
    purpose: 'review',
    target: clientConfig,
    cause: attributes.cause,
    label: 'POST AdmissionReview',
    object: reviewedObject(attributes),
  });
  let response: Json;
  try {
    const answer = await callWebhook(clientConfig as ClientConfig, review, timeoutSeconds * 1000, context, standIn);
    if (standIn) {
      call?.end('allowed');
      return void attributes.warn(standIn.message);
    }
    response = responseOf(answer, uid, version, mutates);
  } catch (error) {
    call?.fail((error as Error).message);
    const failure = `failed calling webhook ${JSON.stringify(name)}: ${error instanceof ResponseError ? '' : 'failed to call webhook: '}${(error as Error).message}`;
    const isOpen = webhook.failurePolicy === 'Ignore';
    context.log?.plain(
      'warning',
      'dispatcher.go:217',
      `Failed calling webhook, failing ${isOpen ? 'open' : 'closed'} ${name}: ${failure}`,
    );
    if (isOpen) return void attributes.annotate(`failed-open.${note}`, name);
    throw newInternalError(failure);
  }
  call?.end(response['allowed'] !== true ? 'denied' : response['patch'] ? 'patched' : 'allowed');
  for (const [key, value] of Object.entries((response['auditAnnotations'] ?? {}) as Record<string, string>))
    attributes.annotate(`${name}/${key}`, value);
  for (const warning of (response['warnings'] ?? []) as string[]) attributes.warn(warning);
  if (response['allowed'] !== true) throw denial(name, response['status'] as Json | undefined);
  return mutates && response['patch'] ? applyPatch(name, response, attributes, context) : undefined;
}

function reviewedObject({ resource, namespace, name, object, definition }: AdmissionAttributes): TraceEntry['object'] {
  const metadata = (object as KubeObject | undefined)?.metadata;
  // A generated name is chosen after the mutating webhooks have answered.
  const shown = name || metadata?.name || `${metadata?.generateName ?? ''}…`;
  return { resource, kind: definition.kind, name: shown, ...(namespace && { namespace }) };
}

/** The webhook answered, but not what a webhook may answer. */
class ResponseError extends Error {}

/** models webhook/request: VerifyAdmissionResponse */
function responseOf(answer: unknown, uid: string, version: string, mutates: boolean): Json {
  const review = isRecord(answer) ? answer : {};
  checkResponseTypes(review);
  const response = review['response'] as Json | undefined;
  if (!response) throw new ResponseError('webhook response was absent');
  if (version === 'v1') {
    if (response['uid'] !== uid)
      throw new ResponseError(`expected response.uid="${uid}", got "${String(response['uid'] ?? '')}"`);
    if (review['apiVersion'] !== 'admission.k8s.io/v1' || review['kind'] !== 'AdmissionReview')
      throw new ResponseError(
        `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${String(review['apiVersion'] ?? '')}, Kind=${String(review['kind'] ?? '')}`,
      );
    if (response['patch'] && !mutates) throw new ResponseError('webhook response.patch may not be set');
    if (response['patch'] && response['patchType'] !== 'JSONPatch')
      throw new ResponseError(`webhook returned response.patch but not response.patchType`);
  }
  return response;
}

/** models webhook/errors: ToStatusErr */
function denial(name: string, status: Json | undefined): StatusError {
  const by = `admission webhook ${JSON.stringify(name)} denied the request`;
  const message = status?.['message']
    ? `${by}: ${status['message']}`
    : status?.['reason']
      ? `${by}: ${status['reason']}`
      : `${by} without explanation`;
  const code = typeof status?.['code'] === 'number' && status['code'] >= 400 ? status['code'] : 400;
  const { reason, details } = (status ?? {}) as { reason?: string; details?: object };
  return new StatusError({ message, ...(reason ? { reason } : {}), ...(details ? { details } : {}), code });
}

function applyPatch(
  name: string,
  response: Json,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): readonly JsonPatchOperation[] | undefined {
  let operations: JsonPatchOperation[];
  let patched: unknown;
  try {
    operations = JSON.parse(
      Buffer.from(response['patch'] as string, 'base64').toString('utf8'),
    ) as JsonPatchOperation[];
    patched = applyJsonPatch(clone(attributes.object), operations);
  } catch (error) {
    throw newInternalError(`failed applying patch of webhook ${JSON.stringify(name)}: ${(error as Error).message}`);
  }
  replaceObject(attributes, patched as Json, context);
  return operations.length > 0 ? operations : undefined;
}
