import { namespaceFlag } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { bindingsOf, misdirectedBinding, rulesGrantedBy, userNameOf } from '../causes/access.ts';
import { about, chainOf, firstFinding, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const serviceAccountAnalyzer: Analyzer = {
  kinds: ['ServiceAccount'],
  analyze(account, context) {
    const ref = refOf(account);
    const bindings = bindingsOf(ref, context);
    const hasPermissions = bindings.some((binding) => rulesGrantedBy(binding, context).length > 0);
    const because = hasPermissions
      ? undefined
      : (firstFinding(bindings, context.suspect) ?? misdirectedBinding(ref, ref.namespace, context));
    const commands = [`kubectl auth can-i --list${namespaceFlag(ref.namespace)} --as=${userNameOf(ref)}`];
    const pods = context.activePods(ref.namespace).filter(({ spec }) => spec?.serviceAccountName === ref.name);
    const refusal = firstFinding(pods, (pod) =>
      chainOf(context.diagnose(pod)).find(({ object }) => object?.kind === 'ServiceAccount'),
    );
    if (!because) return refusal;
    return about(account, `${named(account)} has no permissions of its own.`, {
      caption: 'no permissions',
      because,
      commands,
      isNote: !refusal,
    });
  },
};
