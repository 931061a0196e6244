import type { NetworkPolicy } from '../../../contracts/k8s/index.ts';
import { formatSelector } from '../../objects/selectors.ts';
import { selectorWithoutPods } from '../causes/empty-selector.ts';
import { asNote, captioned, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

export const networkPolicyAnalyzer: Analyzer<NetworkPolicy> = {
  kinds: ['NetworkPolicy'],
  analyze(policy, context) {
    const selector = policy.spec?.podSelector ?? {};
    if (formatSelector(selector) === '' || context.activePods(policy.metadata.namespace, selector).length > 0)
      return undefined;
    return asNote(
      captioned(
        'selects no Pod',
        resultOf(selectorWithoutPods(policy, selector, context), policy, `${named(policy)} has no effect.`),
      ),
    );
  },
};
