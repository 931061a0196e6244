import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { code } from '../sightings/sighting.ts';
import { groupsOf } from './access.ts';
import type { CheckContext, CheckResult, CheckType } from './check.ts';
import { listObjects } from './objects.ts';
import { missingSubject, serviceAccountOf } from './subject.ts';

interface Rule {
  readonly verbs: readonly string[];
  readonly resources?: readonly string[];
}

/** A role or a binding. */
interface RbacObject {
  readonly metadata: {
    readonly name: string;
    readonly creationTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly rules?: readonly Rule[] | null;
  readonly roleRef?: { readonly kind: string; readonly name: string };
  readonly subjects?: readonly { readonly kind: string; readonly name: string; readonly namespace?: string }[];
}

const SHOWN = 4;

const grantsOf = (rules: readonly Rule[]): string[] =>
  rules.flatMap(({ verbs, resources = [] }) =>
    resources.flatMap((resource) => verbs.map((verb) => `${verb} ${resource}`)),
  );

/** On a context, what was granted to all accounts before this one's namespace existed is not the learner's doing. */
async function learnerStart(user: string, context: CheckContext): Promise<string> {
  if (context.cluster.provider !== 'context') return '';
  const namespaces = await listObjects({ kind: 'Namespace' }, context);
  const home = namespaces.find(({ metadata }) => metadata.name === serviceAccountOf(user)?.namespace);
  return home?.metadata.creationTimestamp ?? '';
}

async function judgeNamespace(
  { user, groups = [], namespace, atMost }: CheckSpecs['permissions'],
  context: CheckContext,
): Promise<CheckResult> {
  const list = async (kind: string): Promise<readonly RbacObject[]> =>
    listObjects(kind.startsWith('Cluster') ? { kind } : { kind, namespace }, context);
  const implicitGroups = groupsOf(user);
  const learnerSince = await learnerStart(user, context);
  const appliesToUser = ({ subjects = [], metadata }: RbacObject): boolean => {
    const isDefault =
      metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined ||
      (metadata.creationTimestamp ?? '') < learnerSince;
    return subjects.some(({ kind, name, namespace: home = namespace }) => {
      if (kind === 'Group') return groups.includes(name) || (implicitGroups.includes(name) && !isDefault);
      return user === (kind === 'ServiceAccount' ? `system:serviceaccount:${home}:${name}` : name);
    });
  };
  const bindings = [...(await list('RoleBinding')), ...(await list('ClusterRoleBinding'))].filter(appliesToUser);
  const excess = new Set<string>();
  for (const { roleRef } of bindings) {
    const role = (await list(roleRef!.kind)).find(({ metadata }) => metadata.name === roleRef!.name);
    for (const grant of grantsOf(role?.rules ?? [])) excess.add(grant);
  }
  for (const grant of grantsOf(atMost)) excess.delete(grant);
  const more = excess.size > SHOWN ? ` and ${excess.size - SHOWN} more` : '';
  const further = `may also ${[...excess].slice(0, SHOWN).join(', ')}${more}`;
  return {
    passed: excess.size === 0,
    expected: `no further permissions in ${namespace}`,
    observed: excess.size === 0 ? 'none' : further,
    seen: { symptom: 'They have further permissions.', detail: `In namespace ${code(namespace)}, they ${further}.` },
  };
}

/** Least privilege: whichever roles and bindings the learner used, they grant nothing beyond the list. */
export const permissions: CheckType<'permissions'> = {
  kind: 'permissions',
  async run(spec, context) {
    const missing = await missingSubject(spec.user, context);
    if (missing) return missing;
    if (!spec.elsewhere) return judgeNamespace(spec, context);
    const names = (await listObjects({ kind: 'Namespace' }, context)).map(({ metadata }) => metadata.name);
    for (const namespace of names.filter((name) => name !== spec.namespace)) {
      const result = await judgeNamespace({ ...spec, namespace }, context);
      if (!result.passed) return result;
    }
    return { passed: true, expected: `no further permissions outside ${spec.namespace}`, observed: 'none' };
  },
};
