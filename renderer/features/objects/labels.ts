import type { GraphNode } from '../../../app/contracts/explain/graph.ts';
import type { MeasureText } from '../../../app/shared/diagram/geometry.ts';

/** Set by Kubernetes itself. They would bury the learner's own, and show only while a selector uses them. */
const AUTOMATIC =
  /^(pod-template-(hash|generation)|controller-(revision-hash|uid))$|^(topology|batch|apps|statefulset)\.kubernetes\.io\//;
/** These follow the styles of LabelChips.svelte. */
export const CHIP = { padding: 8, gap: 3, line: 17 };

export interface Chip {
  readonly text: string;
  /** Undefined for a selector. */
  readonly key?: string;
}

/** @param testedKeys those that kubectl's selector tests, which show even if they are automatic */
const labelChips = ({ labels = {} }: GraphNode, testedKeys: readonly string[]): Chip[] =>
  Object.entries(labels)
    .filter(([key]) => testedKeys.includes(key) || !AUTOMATIC.test(key))
    .map(([key, value]) => ({ key, text: `${key}=${value}` }));

function selectorChips(selector: string): Chip[] {
  const terms = selector.split(',').filter((term) => !AUTOMATIC.test(term.split('=')[0]!));
  return terms.length > 0 ? [{ text: `selects ${terms.join(',')}` }] : [];
}

/** An object's selector, or else its labels. With a selector from kubectl, always its labels. */
export function chipsOf(node: GraphNode, testedKeys: readonly string[]): Chip[] {
  const isKubectlSelecting = testedKeys.length > 0;
  return node.selector && !isKubectlSelecting ? selectorChips(node.selector) : labelChips(node, testedKeys);
}

export const chipWidth = ({ text }: Chip, measure: MeasureText): number => measure(text, 'caption') + CHIP.padding;

export function chipsHeight(chips: readonly Chip[], width: number, measure: MeasureText): number {
  let lines = 0;
  let used = Infinity;
  for (const chip of chips) {
    const own = chipWidth(chip, measure);
    if (used + CHIP.gap + own > width) {
      lines++;
      used = own;
    } else used += CHIP.gap + own;
  }
  return lines * CHIP.line;
}
