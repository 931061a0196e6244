import type { PodDisruptionBudget } from '../../../contracts/k8s/index.ts';
import { controllerDown } from '../causes/components.ts';
import { selectorWithoutPods } from '../causes/empty-selector.ts';
import { about, asNote, captioned, faultOnly, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { counted, named } from '../words.ts';

export const disruptionBudgetAnalyzer: Analyzer<PodDisruptionBudget> = {
  kinds: ['PodDisruptionBudget'],
  analyze(budget, context) {
    const { selector, minAvailable, maxUnavailable } = budget.spec ?? {};
    if (!selector)
      return asNote(
        captioned('protects no Pod', about(budget, `${named(budget)} has no selector, so it protects no Pod.`)),
      );
    const pods = context.activePods(budget.metadata.namespace, selector);
    if (pods.length === 0)
      return asNote(
        captioned(
          'protects no Pod',
          resultOf(selectorWithoutPods(budget, selector, context), budget, `${named(budget)} protects no Pod.`),
        ),
      );
    if (budget.status?.disruptionsAllowed) return undefined;
    const rule = minAvailable === undefined ? `maxUnavailable: ${maxUnavailable}` : `minAvailable: ${minAvailable}`;
    const isTooStrict = (budget.status?.desiredHealthy ?? 0) >= Math.max(pods.length, budget.status?.expectedPods ?? 0);
    const cause = isTooStrict
      ? asNote(about(budget, `With ${rule} and ${counted(pods.length, 'Pod')}, ${named(budget)} can spare none.`))
      : (firstFinding(pods, context.diagnose) ??
        controllerDown('disruption', context) ??
        context.inProgress(budget, 'Its Pods are being replaced or counted.'));
    const effect = faultOnly(cause) ? ', which blocks kubectl drain' : ' until more of its Pods are ready';
    return captioned('allows no evictions', resultOf(cause, budget, `${named(budget)} allows no evictions${effect}.`));
  },
};
