import type { RoleBinding } from '../../../contracts/k8s/index.ts';
import { accountsOf, roleRefOf } from '../causes/access.ts';
import { asNote, captioned, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

/** RBAC accepts a binding whose role or ServiceAccount does not exist. */
export const roleBindingAnalyzer: Analyzer<RoleBinding> = {
  kinds: ['RoleBinding', 'ClusterRoleBinding'],
  analyze(binding, context) {
    const missingAccount = firstFinding(accountsOf(binding), (account) => context.missing(account));
    return asNote(
      captioned(
        'role is missing',
        resultOf(context.missing(roleRefOf(binding)), binding, `${named(binding)} grants nothing.`),
      ) ??
        captioned(
          'subject is missing',
          resultOf(missingAccount, binding, `${named(binding)} has a subject that gets no permissions.`),
        ),
    );
  },
};
