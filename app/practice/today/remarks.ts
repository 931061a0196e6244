import type { CheckView } from '../../contracts/lab/index.ts';

const MAX_FOUND_LENGTH = 200;

/**
 * HTML: what keeps a rep from ticking. As in a chapter, a hint about something that the learner did comes at once.
 * Goals are named only after an attempt, and what they expect never is: that would be the answer.
 * @param atStart the same checks, on the cluster as it was set up
 * @param hasTried the learner changed the cluster, and it has had time to act on that
 */
export function remarksOn(checks: readonly CheckView[], atStart: readonly CheckView[], hasTried = false): string[] {
  const before = ({ id }: CheckView): CheckView | undefined => atStart.find((one) => one.id === id);
  const isUnderway = checks.some((check) =>
    check.role === 'answer' ? check.state === 'passing' : check.role === 'goal' && before(check)?.state !== check.state,
  );

  function remarkOn(check: CheckView): string | undefined {
    const { role, name, message, hint, isHintNew, observed } = check;
    if (role === 'constraint') return message ?? `No longer true: ${name}.`;
    if (hint && (isHintNew || (hasTried && hint !== before(check)?.hint))) return hint;
    if (isUnderway && message) return message;
    // What was found from the start may be the fault to find.
    const found = hasTried && observed && observed !== before(check)?.observed ? ` Found: ${quoted(observed)}` : '';
    return isUnderway || hasTried ? `Not true yet: ${name}.${found}` : undefined;
  }

  const failing = checks.filter(({ role, state }) => state === 'failing' && role !== 'answer');
  return [...new Set(failing.flatMap((check) => remarkOn(check) ?? []))];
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
 * Whether a hint about the learner's mistake has a word of the solution that they were meant to recall.
 * @param shown HTML: the task, and as much of the solution as the rep shows anyway
 */
export function namesTheAnswer(checks: readonly CheckView[], solution: string, shown: string): boolean {
  const given = new Set(['kubectl', ...wordsOf(shown)]);
  const withheld = new Set(wordsOf(solution).filter((word) => !given.has(word)));
  return checks
    .filter(({ role, state, isHintNew }) => role === 'goal' && state === 'failing' && isHintNew)
    .some(({ hint = '' }) => wordsOf(hint).some((word) => withheld.has(word)));
}
