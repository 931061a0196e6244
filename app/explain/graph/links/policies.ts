import type { HorizontalPodAutoscaler, KubeObject, RoleBinding, Stored } from '../../../contracts/k8s/index.ts';
import { refOf, type ObjectSource } from '../../objects/object-source.ts';
import { formatSelector, selectorOf } from '../../objects/selectors.ts';
import { linkTo, linkToClusterObject, noMatchingPods, selectedPods, withVerb, type Link } from './link.ts';

export function autoscalerLinks(autoscaler: Stored<HorizontalPodAutoscaler>): Link[] {
  const target = autoscaler.spec?.scaleTargetRef;
  return target ? linkTo(autoscaler, 'scales', target.kind, target.name) : [];
}

export function bindingLinks(binding: Stored<RoleBinding>, source: ObjectSource): Link[] {
  const { roleRef, subjects = [], metadata } = binding;
  const role =
    roleRef.kind === 'Role'
      ? linkTo(binding, 'uses', 'Role', roleRef.name)
      : linkToClusterObject('ClusterRole', roleRef.name);
  // Built-in bindings name ServiceAccounts that a healthy cluster does not have.
  const isOptional = metadata.name.startsWith('system:');
  const grants = subjects.map(({ kind, name, namespace = metadata.namespace }): Link => {
    if (kind === 'ServiceAccount') return { relation: 'grants', target: { kind, namespace, name }, isOptional };
    return { relation: 'grants', target: { kind, name }, isExternal: true };
  });
  const verb = role.every(({ target }) => source.get(target)) ? 'grants' : 'refers to';
  return [...grants, ...withVerb(verb, role)];
}

export function policyLinks(policy: KubeObject, source: ObjectSource): Link[] {
  const selector = selectorOf(policy);
  const pods = selectedPods(policy, selector, source);
  const text = formatSelector(selector);
  // An empty selector in an empty namespace is no mistake.
  if (pods.length === 0 && text && source.knows('Pod')) return [noMatchingPods(policy, 'applies', text)];
  return pods.map((pod) => ({ relation: 'applies', target: refOf(pod) }));
}
