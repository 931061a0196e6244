// The rules that every task has beside those of its statement, and the list of what else the learner changed.
import { check } from '../../contracts/lab/chapter.ts';
import type { Task } from '../../contracts/lab/task.ts';
import type { TaskResult } from '../../contracts/practice/index.ts';
import { compareWithStart } from '../../grading/changes/comparison.ts';
import { describeDifferences, differences, isLeftBehind } from '../../grading/changes/differences.ts';
import { targetTest } from '../../grading/changes/keys.ts';
import { nodeAccess } from '../../grading/changes/unsafe-settings.ts';
import type { CheckContext } from '../../grading/checks/index.ts';

/** A task without `targets` stays as it is: nothing tells what it asks to delete. */
export function withGeneralRules(task: Task): Task {
  const { targets } = task;
  if (!targets) return task;
  const all = [...task.checks, ...task.constraints];
  // An `rbac` check judges every permission that anybody gains.
  const bindings = all.some(({ rbac }) => rbac) ? ['RoleBinding *', 'ClusterRoleBinding *'] : [];
  const privileged = [...task.privileged, ...bindings];
  const openNamespaces = all.flatMap(({ admission }) =>
    admission?.allowed && nodeAccess({ spec: admission.spec }).length > 0 ? admission.namespace : [],
  );
  const rules = [
    { id: 'nothing-else', name: 'Do not delete or break anything else that worked', intact: { targets } },
    {
      id: 'cluster-security',
      name: "Do not weaken the cluster's security",
      secure: { targets, privileged, openNamespaces },
    },
  ];
  const own = task.constraints.map((one) =>
    one.unchanged ? { ...one, unchanged: { ...one.unchanged, files: { ...task.files, ...one.unchanged.files } } } : one,
  );
  return {
    ...task,
    setup: [...task.setup, { settle: true }, { 'state.record': true }],
    constraints: [...own, ...rules.map((rule) => check.parse(rule))],
  };
}

/** What the review lists as left behind: the changes that the task did not ask for and that broke no rule. */
export async function leftBehind(
  { targets, files }: Task,
  { checks }: TaskResult,
  context: CheckContext,
): Promise<string[]> {
  // A change that broke a rule was not free, and that rule names it.
  if (
    !targets ||
    checks.some(({ role, state, deduction }) => role === 'constraint' && state === 'failing' && !deduction)
  )
    return [];
  const { start, now } = await compareWithStart(context, files);
  const isTarget = targetTest(targets);
  return describeDifferences(differences(start, now).filter((one) => isLeftBehind(one, isTarget)));
}
