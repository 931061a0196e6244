import { formatSelector } from '../../base/k8s/label-selector.ts';
import type { ObjectDescription } from '../../contracts/explain/health.ts';
import type {
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  PodSpec,
  Stored,
  Toleration,
} from '../../contracts/k8s/index.ts';
import { podStatus } from '../../shared/pod-status.ts';
import { isReady, type Members } from './members.ts';
import { amounts, firstFew, present } from './words.ts';

const TOPOLOGIES = new Map([
  ['kubernetes.io/hostname', 'node'],
  ['topology.kubernetes.io/zone', 'zone'],
]);
/** Admission gives every Pod two tolerations of this length. */
const DEFAULT_TOLERATION_SECONDS = 300;

export function describePod(pod: Stored<Pod>, members: Members): ObjectDescription {
  const phase = pod.status?.phase ?? 'Pending';
  const status = members.printed(pod, 'Status') || phase;
  return { ...podStatus({ status, phase, ready: isReady(pod), deleting: false }), rules: podRules(pod.spec) };
}

/** Where, as whom and how confined a Pod runs, as far as that differs from the defaults. */
export function podRules(spec: PodSpec | undefined): readonly string[] {
  if (!spec) return [];
  const { affinity, topologySpreadConstraints = [], tolerations = [], priorityClassName, serviceAccountName } = spec;
  return firstFew([
    ...nodeRules(spec),
    ...neighbourRules(affinity?.podAffinity, 'must', 'prefers to'),
    ...neighbourRules(affinity?.podAntiAffinity, 'must not', 'prefers not to'),
    ...topologySpreadConstraints.map(({ topologyKey, maxSkew, whenUnsatisfiable, nodeTaintsPolicy, labelSelector }) => {
      const force = whenUnsatisfiable === 'DoNotSchedule' ? 'must' : 'prefers to';
      const among = nodeTaintsPolicy === 'Honor' ? ', among nodes that accept it' : '';
      const pods = labelSelector ? formatSelector(labelSelector) || 'all Pods' : 'no Pod';
      return `${force} spread ${pods} by ${topologyOf(topologyKey)}, maxSkew ${maxSkew}${among}`;
    }),
    ...tolerations.filter((toleration) => !isDefault(toleration)).map(tolerationRule),
    ...(priorityClassName ? [`PriorityClass ${priorityClassName}`] : []),
    ...(serviceAccountName && serviceAccountName !== 'default' ? [`runs as ServiceAccount ${serviceAccountName}`] : []),
    ...confinementRules(spec),
  ]);
}

function confinementRules(spec: PodSpec): string[] {
  const profiles = (spec.containers ?? []).flatMap(({ securityContext }) => {
    const { appArmorProfile, seccompProfile } = { ...spec.securityContext, ...securityContext };
    return [
      appArmorProfile?.localhostProfile && `AppArmor profile ${appArmorProfile.localhostProfile}`,
      seccompProfile?.localhostProfile && `seccomp profile ${seccompProfile.localhostProfile}`,
    ];
  });
  return [
    spec.automountServiceAccountToken === false && 'no token is automounted',
    spec.runtimeClassName && `RuntimeClass ${spec.runtimeClassName}`,
    ...new Set(profiles),
  ].flatMap((rule) => rule || []);
}

/** Read from a Pod and not from a template, because a LimitRange adds its defaults only to the Pod. */
export function resourceRules({ spec, status }: Pod): string[] {
  const resources = spec?.containers?.length === 1 ? spec.containers[0]!.resources : undefined;
  const [requests, limits] = [amounts(resources?.requests), amounts(resources?.limits)];
  return [
    status?.qosClass && `QoS class ${status.qosClass}`,
    requests && `requests ${requests}`,
    limits && `limits ${limits}`,
  ].flatMap((rule) => rule || []);
}

const topologyOf = (key: string): string => TOPOLOGIES.get(key) ?? key;

function nodeRules({ nodeSelector, affinity, nodeName }: PodSpec): string[] {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const preferred = affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const textOf = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string =>
    formatSelector({ matchExpressions: [...matchExpressions, ...matchFields] });
  const needs = [formatSelector({ matchLabels: nodeSelector }), required.map(textOf).join(' or ')];
  // Beside the status of a Pod that has its node, "needs" would read as the reason for that status.
  const verb = nodeName ? 'asked for' : 'needs';
  return [
    ...needs.filter(Boolean).map((labels) => `${verb} a node with ${labels}`),
    ...preferred.map(({ preference }) => `prefers a node with ${textOf(preference)}`),
  ];
}

function neighbourRules(affinity: PodAffinity | undefined, must: string, prefers: string): string[] {
  const required = affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const preferred = affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  // A term without a selector matches no Pod.
  const ruleOf = (
    force: string,
    { topologyKey, labelSelector, namespaces, namespaceSelector }: PodAffinityTerm,
  ): string[] =>
    labelSelector
      ? [
          `${force} share a ${topologyOf(topologyKey)} with ${formatSelector(labelSelector) || 'any Pod'}${inNamespaces(namespaces, namespaceSelector)}`,
        ]
      : [];
  return [
    ...required.flatMap((term) => ruleOf(must, term)),
    ...preferred.flatMap(({ podAffinityTerm }) => ruleOf(prefers, podAffinityTerm)),
  ];
}

function inNamespaces(names: readonly string[] = [], selector: PodAffinityTerm['namespaceSelector']): string {
  const labels = formatSelector(selector);
  const places = present(...names, selector && (labels ? `namespaces with ${labels}` : 'any namespace'));
  return places.length > 0 ? ` in ${places.join(' or ')}` : '';
}

function isDefault({ key = '', tolerationSeconds }: Toleration): boolean {
  return key.startsWith('node.kubernetes.io/') && tolerationSeconds === DEFAULT_TOLERATION_SECONDS;
}

function tolerationRule({ key, operator, value = '', effect, tolerationSeconds }: Toleration): string {
  // Only Kubernetes' own prefixes go without saying.
  const name = key?.replace(/^node(-role)?\.kubernetes\.io\//, '');
  const isAnyValue = operator === 'Exists' && name === key;
  const taint = name ? `${name}${value && `=${value}`}${isAnyValue ? '=*' : ''}` : 'every taint';
  if (tolerationSeconds !== undefined) return `tolerates ${taint} for ${tolerationSeconds} s`;
  return `tolerates ${taint}${effect ? `:${effect}` : ''}`;
}
