// How a check is told in chapters, tasks and reps: first what was found, and then the author's tip.
import type { Check, CheckView } from '../../contracts/lab/index.ts';
import { milliseconds } from '../../grading/checks/duration.ts';
import type { Grade } from '../../grading/grader.ts';
import { inParagraphs, sightingOfObserved } from '../../grading/sightings/sighting.ts';
import { paragraphsHtml } from '../../shared/feedback.ts';
import { inlineHtml } from '../loader/text.ts';

type Role = CheckView['role'];

const OUTAGES = {
  etcd: 'etcd is not running, so the API server cannot answer.',
  'kube-apiserver': 'The API server is not running.',
  unexplained: 'The API server does not answer.',
};
const NO_WITNESS = 'What this is tested with is missing or not running. If you removed it, bring it back or reset.';

/** These sentences quote the cluster, so they are not read as Markdown. */
function htmlOf(sentences: string): string {
  const html = sentences
    .replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
    .replaceAll(/`([^`]+)`/g, '<code>$1</code>');
  return paragraphsHtml(html.split('\n\n'));
}

const joined = (parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' ');

interface Telling {
  readonly isHidden: boolean;
  /** What the step asks. A name that stands in it is no secret. */
  readonly task?: string;
}

/** The author's words are about a state that was read and is wrong. */
const wasJudged = ({ isUnreachable, lacksWitness, isUnderway, hasNothingToJudge }: Grade): boolean =>
  !isUnreachable && !lacksWitness && !isUnderway && !hasNothingToJudge;

/** HTML. What a check read. */
type Reading = Pick<CheckView, 'finding' | 'details'>;

/** Empty if it would only repeat the check's name beside the author's words. */
function seenBy(check: Check, grade: Grade, { isHidden, task = '' }: Telling): Reading {
  const hasWords = check.failure_message !== undefined;
  // The learner asked for the rehearsal, and its result is the step's subject.
  if ((check.rehearsal ?? check.hang) && grade.observed && (!isHidden || !(hasWords || check.seen)))
    return { finding: inlineHtml(grade.observed) };
  const { symptom, detail, about = '', fallback, folded = '' } = grade.seen ?? sightingOfObserved(grade.observed);
  const isKnown = `${check.name} ${task}`.includes(about);
  if (detail && !isHidden && (!hasWords || isKnown)) return { finding: htmlOf(detail), details: htmlOf(folded) };
  if (check.seen && wasJudged(grade)) return { finding: inlineHtml(check.seen) };
  const sentence = symptom ?? (hasWords ? undefined : fallback);
  return sentence ? { finding: htmlOf(sentence), details: symptom && htmlOf(folded) } : {};
}

/** Markdown. What is wrong whatever the check reads: the author's words assume a running cluster and applied files. */
function circumstances({ outage, leftOff, unapplied }: Grade, isHidden: boolean): string {
  // Any client can tell that the API server does not answer, but not why.
  const off = outage ? OUTAGES[isHidden ? 'unexplained' : outage] : leftOff;
  return inParagraphs([off && `**${off}** That may be why this fails.`, unapplied]);
}

/** Markdown. A sentence that fits this state in particular. */
function remarkOn({ over, requires }: Check, { hint, lacksWitness, isUnderway }: Grade): string | undefined {
  if (hint ?? lacksWitness) return hint ?? NO_WITNESS;
  if (!isUnderway || !over || requires) return undefined;
  return `Nothing is wrong so far. It has to stay that way for ${milliseconds(over.duration) / 1_000} seconds.`;
}

/** @param reading what the check read, where that belongs in the finding */
function failure(check: Check, role: Role, grade: Grade, isHidden: boolean, reading: Reading = {}): CheckView {
  const { needsReset, error, lasting, outage, isHintNew } = grade;
  const remark = remarkOn(check, grade);
  const words = inlineHtml(joined([check.failure_message, grade.advice]));
  // A rule has one way to be broken, so its words say what has happened. A request can fail in many.
  const isRule = (role === 'constraint' && !check.http) || needsReset === true;
  // A remark takes the place of what was read, but not of the value that was found.
  const isRead = remark ? (grade.seen?.isValue && !isHidden) || grade.hasNothingToJudge : !(outage && error);
  const details = paragraphsHtml([inlineHtml(grade.unappliedDetails ?? ''), isRead && reading.details]);
  const finding = paragraphsHtml([
    inlineHtml(circumstances(grade, isHidden)),
    isRule && !grade.lacksWitness && words,
    isRead && reading.finding,
    remark && inlineHtml(remark),
  ]);
  const tip = !isRule && !remark && !outage && wasJudged(grade) && words;
  return {
    ...identityOf(check, role),
    // A rule that could not be evaluated is not known to be broken.
    state: role === 'constraint' && error ? 'unknown' : 'failing',
    ...(lasting && !check.requires ? { lasting } : {}),
    ...(needsReset ? { needsReset } : {}),
    ...(finding ? { finding } : {}),
    ...(details ? { details } : {}),
    ...(isHintNew ? { isFindingNew: true } : {}),
    ...(tip ? { tip } : {}),
  };
}

function identityOf({ name, id, answer }: Check, role: Role): Pick<CheckView, 'id' | 'name' | 'role'> {
  const title =
    name ?? (answer ? 'Answer the question' : id.charAt(0).toUpperCase() + id.slice(1).replaceAll('-', ' '));
  return { id, name: inlineHtml(title), role };
}

/**
 * As a graded task shows it, with what it expected and found.
 * @param isOver the work was handed in, so where a request ended gives nothing away
 */
export function checkView(check: Check, role: Role, grade: Grade | undefined, isOver = false): CheckView {
  if (!grade) return { ...identityOf(check, role), state: 'unknown' };
  const { passed, advice, expected, observed, seen } = grade;
  if (passed) return { ...identityOf(check, role), state: 'passing', ...(advice && { finding: inlineHtml(advice) }) };
  const written = check.seen && wasJudged(grade) ? inlineHtml(check.seen) : undefined;
  const sentence = isOver && seen?.ending ? htmlOf(seen.ending) : written;
  return {
    ...failure(check, role, grade, false, { finding: sentence }),
    ...(expected ? { expected } : {}),
    ...(observed ? { observed } : {}),
    // A name that is sought is an expected value, which a rep keeps to itself.
    ...(seen?.detail && !seen.about ? { seen: htmlOf(inParagraphs([seen.detail, seen.folded])) } : {}),
  };
}

/** In a chapter, what a check expected would be the solution. */
export function chapterCheckView(check: Check, role: Role, grade: Grade | undefined, telling: Telling): CheckView {
  if (!grade || grade.passed) return checkView(check, role, grade);
  if (role === 'answer') return failure(check, role, grade, telling.isHidden);
  // Only the learner can have broken a rule, so its details are no secret.
  const reading = seenBy(check, grade, { ...telling, isHidden: telling.isHidden && role === 'goal' });
  const view = failure(check, role, grade, telling.isHidden, reading);
  const seen = paragraphsHtml([reading.finding, reading.details]);
  if (view.state !== 'failing') return view;
  const objects = role === 'goal' && !grade.outage ? (grade.seen?.objects ?? []) : [];
  const distinct = [...new Map(objects.map((one) => [JSON.stringify(one), one])).values()];
  return {
    ...view,
    ...(seen ? { seen } : {}),
    ...(distinct.length > 0 ? { objects: distinct } : {}),
    ...(view.finding || view.tip ? {} : { finding: 'This is not true at the moment.' }),
  };
}

/** Longer than "As above." by so much that reading it twice is a burden. */
const LONG_FINDING = 80;

/** Several checks often fail on the same object, and then find the same. */
export function withoutRepeats(checks: readonly CheckView[]): CheckView[] {
  return checks.map((check, index) => {
    const { objects: _objects, isFindingNew: _isNew, details, ...rest } = check;
    const { finding = '', role } = check;
    const above = checks[index - 1];
    const isSame = finding === above?.finding && details === above.details;
    const isRepeat = role === 'goal' && finding.length > LONG_FINDING && isSame;
    return isRepeat ? { ...rest, finding: 'As above.' } : check;
  });
}
