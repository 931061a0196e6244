import type { Feedback } from '../contracts/lab/index.ts';

/** HTML. A failed check as one text, for the ear or a report. What is folded is left out. */
export const feedbackHtml = ({ finding, tip }: Feedback): string =>
  [finding, tip && `Tip: ${tip}`].filter(Boolean).join(' ');

/** HTML. As in `inlineHtml`, a single paragraph has no tag of its own. */
export function paragraphsHtml(parts: readonly (string | false | undefined)[]): string {
  const texts = parts.flatMap((part) => part || []);
  return texts.map((text) => (texts.length === 1 || text.startsWith('<p>') ? text : `<p>${text}</p>`)).join('\n');
}
