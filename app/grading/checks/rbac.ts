import type { CheckSpecs } from '../../contracts/lab/index.ts';
import type { Grants } from '../../contracts/lab/task-checks.ts';
import { compareWithStart } from '../changes/comparison.ts';
import {
  covers,
  describePermission,
  expand,
  gainedPermissions,
  permissionsIn,
  type Permission,
} from '../changes/grants.ts';
import type { State } from '../changes/state.ts';
import { groupsOf } from './access.ts';
import type { CheckType } from './check.ts';
import { summary } from './summary.ts';

/** What the subject lacks, and what anybody has gained beyond the task. */
export function permissionFaults(
  { subject, grants, mayGrant }: CheckSpecs['rbac'],
  start: State,
  now: State,
): string[] {
  const listed = (some: Grants): Permission[] =>
    some.flatMap(({ namespace = '', apiGroup, ...rule }) =>
      expand(subject, namespace, { ...rule, apiGroups: [apiGroup] }),
    );
  const [held, allowed] = [permissionsIn(now), listed([...grants, ...mayGrant])];
  const identities = [subject, ...groupsOf(subject.replace(/^\w+ /, '')).map((group) => `Group ${group}`)];
  const missing = listed(grants).filter(
    (wanted) => !held.some((one) => identities.some((identity) => covers(one, { ...wanted, subject: identity }))),
  );
  // `deployments` in the core group is no resource, and nobody can define it there.
  const isVoid = (one: Permission): boolean =>
    ['', 'extensions'].includes(one.apiGroup) &&
    allowed.some(({ resource, apiGroup }) => resource === one.resource && apiGroup !== one.apiGroup);
  const excess = gainedPermissions(start, now).filter(
    (one) => !isVoid(one) && !allowed.some((own) => covers(own, one)),
  );
  return [
    ...missing.map((one) => `${subject} may not ${describePermission(one)}`),
    ...new Set(excess.map((one) => `${one.subject} may also ${describePermission(one)}`)),
  ];
}

/** Least privilege, judged by what all roles and bindings would allow, to any subject and in any namespace. */
export const rbac: CheckType<'rbac'> = {
  kind: 'rbac',
  async run(spec, context) {
    const { start, now } = await compareWithStart(context);
    const faults = permissionFaults(spec, start, now);
    return {
      passed: faults.length === 0,
      expected: 'exactly the permissions of the task',
      observed: summary(faults) || 'those',
    };
  },
};
