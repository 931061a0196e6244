import type { PolicyRule, Role } from '../../../contracts/k8s/index.ts';
import { about, type Analyzer } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

/** The API group that serves a resource, if the rule names only other groups. Of a group that is not served, nothing is known. */
function missedGroup(rule: PolicyRule, resource: string, { objects }: Investigation): string | undefined {
  const served = objects.kinds ?? [];
  const { apiGroups = [] } = rule;
  if (!apiGroups.every((one) => served.some(({ group }) => group === one))) return undefined;
  const groups = served.filter((kind) => kind.resource === resource.split('/')[0]).map(({ group }) => group);
  return groups.some((group) => apiGroups.includes(group)) ? undefined : groups[0];
}

/** A rule without the resources that it misses. Undefined: it misses them all. */
export function effectivePart(rule: PolicyRule, context: Investigation): PolicyRule | undefined {
  if (!rule.resources) return rule;
  const resources = rule.resources.filter((resource) => missedGroup(rule, resource, context) === undefined);
  return resources.length > 0 ? { ...rule, resources } : undefined;
}

/** RBAC accepts a rule for a resource that its API groups do not have. */
export const roleAnalyzer: Analyzer<Role> = {
  kinds: ['Role', 'ClusterRole'],
  analyze: () => undefined,
  notes: (role, context) =>
    (role.rules ?? []).flatMap((rule) =>
      (rule.resources ?? []).map((resource) => {
        const group = missedGroup(rule, resource, context);
        if (group === undefined) return undefined;
        const summary = `The rule of ${named(role)} for ${resource} has apiGroups: ${JSON.stringify(rule.apiGroups)}, and needs "${group}" to have an effect.`;
        // Published charts often have such rules, and work without them.
        return about(role, summary, { caption: 'wrong API group', isUsual: context.cluster.provider === 'context' });
      }),
    ),
};
