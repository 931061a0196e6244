import { Environment, type ParseResult } from '@marcbachmann/cel-js';
import { amountOf } from '../../base/k8s/amount.ts';
import { servableCertificate } from '../../base/k8s/tls-secret.ts';
import type { Fields } from '../changes/decided-fields.ts';
import { unsafeSettings } from '../changes/unsafe-settings.ts';
import type { CheckContext } from './check.ts';
import { contains } from './contains.ts';
import { isPodOf, isRolledOut } from './deployments.ts';
import { helmRelease } from './helm-release.ts';
import { mapFields } from './map-fields.ts';
import { matchesTemplate, nextPod, targetPorts } from './next-pod.ts';
import { listCustomResources, listObjects } from './objects.ts';
import { compilePattern } from './pattern.ts';
import { reveals } from './reveals.ts';

/** Plural names that an expression may use, and their kinds. Kinds that the cluster does not serve fail by name. */
const PLURALS: Readonly<Record<string, string>> = {
  pods: 'Pod',
  nodes: 'Node',
  services: 'Service',
  namespaces: 'Namespace',
  configmaps: 'ConfigMap',
  runtimeclasses: 'RuntimeClass',
  secrets: 'Secret',
  events: 'Event',
  leases: 'Lease',
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  endpointslices: 'EndpointSlice',
  serviceaccounts: 'ServiceAccount',
  daemonsets: 'DaemonSet',
  statefulsets: 'StatefulSet',
  jobs: 'Job',
  cronjobs: 'CronJob',
  ingresses: 'Ingress',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  persistentvolumes: 'PersistentVolume',
  rolebindings: 'RoleBinding',
  horizontalpodautoscalers: 'HorizontalPodAutoscaler',
  networkpolicies: 'NetworkPolicy',
  gateways: 'Gateway',
  gitrepositories: 'GitRepository',
  kustomizations: 'Kustomization',
  resourcequotas: 'ResourceQuota',
  storageclasses: 'StorageClass',
  roles: 'Role',
  clusterroles: 'ClusterRole',
  clusterrolebindings: 'ClusterRoleBinding',
  poddisruptionbudgets: 'PodDisruptionBudget',
  limitranges: 'LimitRange',
  priorityclasses: 'PriorityClass',
  httproutes: 'HTTPRoute',
  gatewayclasses: 'GatewayClass',
  ingressclasses: 'IngressClass',
  customresourcedefinitions: 'CustomResourceDefinition',
  certificatesigningrequests: 'CertificateSigningRequest',
  controllerrevisions: 'ControllerRevision',
  validatingadmissionpolicies: 'ValidatingAdmissionPolicy',
  validatingadmissionpolicybindings: 'ValidatingAdmissionPolicyBinding',
  validatingwebhookconfigurations: 'ValidatingWebhookConfiguration',
};

export const kindOfPlural = (name: string): string | undefined =>
  Object.hasOwn(PLURALS, name) ? PLURALS[name] : undefined;

function isReady(object: { metadata?: { deletionTimestamp?: string } }): boolean {
  const ready = { status: { conditions: [{ type: 'Ready', status: 'True' }] } };
  return !object.metadata?.deletionTimestamp && contains(object, ready);
}

const environment = new Environment({ unlistedVariablesAreDyn: true, enableOptionalTypes: true })
  .registerFunction('string.matchesRe2(string): bool', (text: string, pattern: string) =>
    compilePattern(pattern).matcher(text).find(),
  )
  .registerFunction('quantity(dyn): double', (value: unknown) => amountOf(String(value)))
  .registerFunction('helmRelease(dyn): dyn', (secret: object) => withIntegers(helmRelease(secret)))
  .registerFunction(
    'pipelineCommands(dyn): dyn',
    (event: { metadata: { annotations?: { commands?: string } } }) =>
      JSON.parse(event.metadata.annotations?.commands ?? '[]') as unknown,
  )
  .registerFunction('keyPair(dyn): bool', (secret: object) => servableCertificate(secret) !== undefined)
  .registerFunction('reveals(dyn, string): bool', reveals)
  .registerFunction('ready(dyn): bool', isReady)
  .registerFunction('unsafe(dyn): bool', (object: Fields) => unsafeSettings(object).length > 0)
  .registerFunction('rolledOut(dyn): bool', isRolledOut)
  .registerFunction('podOf(dyn, string, string): bool', isPodOf)
  .registerFunction('nextPod(dyn, dyn): dyn', (...args: Parameters<typeof nextPod>) => withIntegers(nextPod(...args)))
  .registerFunction('targetPorts(dyn, dyn): dyn', (...args: Parameters<typeof targetPorts>) =>
    withIntegers(targetPorts(...args)),
  )
  .registerFunction('matchesTemplate(dyn, dyn): bool', matchesTemplate)
  .registerFunction('named(dyn, string, string): bool', (object: unknown, namespace: string, name: string) =>
    contains(object, { metadata: { namespace, name } }),
  )
  .registerFunction('labelled(dyn, string, string): bool', (object: unknown, key: string, value: string) =>
    contains(object, { metadata: { labels: { [key]: value } } }),
  );

/** The library's `matches` backtracks and cannot be replaced, so calls are redirected. @throws on a syntax error */
export function parseExpression(expression: string): ParseResult {
  return environment.parse(expression.replaceAll(/\bmatches(?=(?:\s|\/\/[^\n]*\n)*\()/g, 'matchesRe2'));
}

/** Evaluates a CEL expression over the objects that it names, listed now. @throws on a bad expression */
export async function evaluateOver(
  expression: string,
  context: Pick<CheckContext, 'cluster' | 'signal' | 'captured' | 'lists'>,
  own: Readonly<Record<string, unknown>> = {},
): Promise<unknown> {
  return parseExpression(expression)(await variablesOf(expression, context, own));
}

/** Replaces each `{{CEL}}` in a text with its value. @throws when one has none */
export async function fillExpressions(text: string, context: Parameters<typeof evaluateOver>[1]): Promise<string> {
  const parts = text.split(/\{\{(.+?)\}\}/);
  const values = await Promise.all(
    parts.map((part, index) => (index % 2 === 0 ? part : evaluateOver(part, context).then(String))),
  );
  return values.join('');
}

/** The objects that an expression names, beside the given variables. */
export async function variablesOf(
  expression: string,
  context: Pick<CheckContext, 'cluster' | 'signal' | 'captured' | 'lists'>,
  own: Readonly<Record<string, unknown>> = {},
): Promise<Record<string, unknown>> {
  const words = new Set(expression.match(/(?<![\w."'])[a-z]+(?![\w"'])/g));
  const variables = withIntegers({ ...own, captured: context.captured ?? {} }) as Record<string, unknown>;
  for (const [plural, kind] of Object.entries(PLURALS)) {
    if (words.has(plural)) variables[plural] = listForCel(await listObjects({ kind }, context));
  }
  if (words.has('customresources')) variables['customresources'] = withIntegers(await listCustomResources(context));
  if (words.has('components'))
    variables['components'] = withIntegers(context.cluster.capability('diagnostics')?.componentSettings('now'));
  if (words.has('stopped')) {
    const components = context.cluster.capability('components')?.list() ?? [];
    variables['stopped'] = components.filter(({ running }) => !running).map(({ id }) => id);
  }
  if (words.has('writes')) variables['writes'] = withIntegers(context.cluster.capability('snapshots')?.writes());
  return variables;
}

const listsForCel = new WeakMap<readonly object[], unknown>();

/** Several expressions and rounds read the same list. */
function listForCel(objects: readonly object[]): unknown {
  if (!listsForCel.has(objects)) listsForCel.set(objects, withIntegers(objects));
  return listsForCel.get(objects);
}

/** CEL tells integers from doubles; JSON does not. Null fields are dropped, so that `has()` is false for them. */
export function withIntegers(value: unknown): unknown {
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map((item) => withIntegers(item));
  if (typeof value === 'object' && value !== null) return mapFields(value, (inner) => withIntegers(inner) ?? undefined);
  return value;
}

/** An expression's value as JSON can hold it. */
export function withoutBigInts(value: unknown): unknown {
  return JSON.parse(
    JSON.stringify(value ?? null, (_, inner: unknown) => (typeof inner === 'bigint' ? Number(inner) : inner)),
  );
}
