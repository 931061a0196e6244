import type { CheckView, Feedback } from '../../contracts/lab/index.ts';
import { paragraphsHtml } from '../../shared/feedback.ts';

const MAX_FOUND_LENGTH = 200;

/**
 * What keeps a rep from ticking. As in a chapter, a finding about something that the learner did comes at once.
 * Goals are named only after an attempt, and what they expect never is: that would be the answer.
 * @param atStart the same checks, on the cluster as it was set up
 * @param hasTried the learner changed the cluster, and it has had time to act on that
 */
export function remarksOn(checks: readonly CheckView[], atStart: readonly CheckView[], hasTried = false): Feedback[] {
  const before = ({ id }: CheckView): CheckView | undefined => atStart.find((one) => one.id === id);
  const isUnderway = checks.some((check) =>
    check.role === 'answer' ? check.state === 'passing' : check.role === 'goal' && before(check)?.state !== check.state,
  );

  function remarkOn(check: CheckView): Feedback | undefined {
    const { role, name, finding, details, isFindingNew, seen, observed, tip } = check;
    // What was found from the start may be the fault to find.
    const hasChanged = (part: 'finding' | 'seen' | 'observed'): boolean =>
      check[part] !== undefined && check[part] !== before(check)?.[part];
    if (role === 'constraint') return { finding: finding ?? `No longer true: ${name}.` };
    if (isFindingNew || ((hasTried || isUnderway) && hasChanged('finding')))
      return { finding, ...(details && { details }) };
    if (!isUnderway && !hasTried) return undefined;
    const found = hasChanged('seen') ? seen : `Found: ${quoted(observed ?? '')}`;
    return {
      finding: paragraphsHtml([`Not met: ${name}.`, hasTried && hasChanged('observed') && found]),
      ...(isUnderway && tip && { tip }),
    };
  }

  const failing = checks.filter(({ role, state }) => state === 'failing' && role !== 'answer');
  const remarks = failing.flatMap((check) => remarkOn(check) ?? []);
  return [...new Map(remarks.map((remark) => [remark.finding, remark])).values()];
}

function quoted(text: string): string {
  const short = text.length > MAX_FOUND_LENGTH ? `${text.slice(0, MAX_FOUND_LENGTH)}…` : text;
  return short.replaceAll(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** Shorter words are grammar, or a flag's letter. */
const wordsOf = (html: string): string[] =>
  html
    .replaceAll(/<[^>]*>/g, ' ')
    .toLowerCase()
    .match(/[a-z]{3,}/g) ?? [];

/**
 * Whether a finding about the learner's mistake has a word of the solution that they were meant to recall.
 * @param shown HTML: the task, and as much of the solution as the rep shows anyway
 */
export function namesTheAnswer(checks: readonly CheckView[], solution: string, shown: string): boolean {
  const given = new Set(['kubectl', ...wordsOf(shown)]);
  const withheld = new Set(wordsOf(solution).filter((word) => !given.has(word)));
  return checks
    .filter(({ role, state, isFindingNew }) => role === 'goal' && state === 'failing' && isFindingNew)
    .some(({ finding = '' }) => wordsOf(finding).some((word) => withheld.has(word)));
}
