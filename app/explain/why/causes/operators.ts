import type { CustomResourceDefinition, KubeObject, PolicyRule, Stored } from '../../../contracts/k8s/index.ts';
import { groupOf } from '../../objects/kinds.ts';
import { isReady, podTemplateOf } from '../../objects/pods.ts';
import { faultOnly, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { accountsOf, allBindings, rulesGrantedBy } from './access.ts';
import { scaledToZero, workloadsIn } from './empty-selector.ts';
import { podsOf } from './simulator-limits.ts';

/** Undefined for a built-in kind. */
export function definitionOf(
  object: Stored<KubeObject>,
  context: Investigation,
): Stored<CustomResourceDefinition> | undefined {
  const group = groupOf(object.apiVersion);
  if (!group.includes('.')) return undefined;
  const definitions = context.objects.list<CustomResourceDefinition>('CustomResourceDefinition');
  return definitions.find(({ spec }) => spec.group === group && spec.names.kind === object.kind);
}

/** The workloads whose ServiceAccount has a rule that names this resource: those that can be its controller. */
export function operatorsOf(group: string, resource: string, context: Investigation): Stored<KubeObject>[] {
  const namesResource = ({ apiGroups, resources }: PolicyRule): boolean =>
    Boolean(apiGroups?.includes(group) && resources?.some((name) => name === resource || name === '*'));
  const bindings = allBindings(context).filter((binding) => rulesGrantedBy(binding, context).some(namesResource));
  return bindings
    .flatMap(accountsOf)
    .flatMap(({ namespace, name }) =>
      workloadsIn(namespace, context).filter(
        (workload) => (podTemplateOf(workload)?.spec?.serviceAccountName ?? 'default') === name,
      ),
    );
}

const hasWorkingPod = (workload: Stored<KubeObject>, context: Investigation): boolean =>
  podsOf(workload, context).some((pod) => isReady(pod) && !faultOnly(context.diagnose(pod)));

/** A finding if every workload that can be the controller of this resource is down. */
export function operatorDown(group: string, resource: string, context: Investigation): Finding | undefined {
  return context.once(`operator ${resource}.${group}`, () => {
    const findings = operatorsOf(group, resource, context).map(
      (workload) =>
        context.noteOnContext(scaledToZero(workload)) ??
        (hasWorkingPod(workload, context) ? undefined : faultOnly(context.diagnose(workload))),
    );
    return findings.every(Boolean) ? findings[0] : undefined;
  });
}
