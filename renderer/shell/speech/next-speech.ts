// What a screen reader says about the work: the task, what a command did on the map, and "done". Each once, in that order.
import type { StepState } from '../../../app/contracts/lab/index.ts';
import type { MapLine } from '../../state/voice.svelte.ts';

export interface SpokenCheck {
  readonly name: string;
  readonly isPassed: boolean;
  /** Why it fails. It is said only on request, because it could give a puzzle away. */
  readonly reason?: string | undefined;
  /** What the step shows unasked, such as a broken rule or a hint about a typing mistake. */
  readonly remark?: string | undefined;
}

export interface SpokenStep {
  readonly id: string;
  readonly state: StepState;
  /** Only the current step has one. */
  readonly work?: SpokenWork | undefined;
}

interface SpokenWork {
  /** What to do next. It is said again when it changes, as after a prediction. */
  readonly task: string;
  readonly checks: readonly SpokenCheck[];
}

/** A chapter, or a rep, situation or practice task as a lesson of one step. */
export interface Lesson {
  readonly id: string;
  readonly title: string;
  readonly steps: readonly SpokenStep[];
  /** What the lesson shows of how the work went, such as whether a prediction was right. Each is said when it appears. */
  readonly results?: readonly string[];
  /** Where to go on when all steps are done. */
  readonly wayOn?: string;
}

export interface Moment {
  /** Undefined in a playground, and until the cluster is ready. */
  readonly lesson: Lesson | undefined;
  readonly line: MapLine | undefined;
  /** How many of the learner's commands have changed something or sent a request. */
  readonly acts: number;
  readonly checksAsked: number;
}

/** What the learner knows already. */
export interface Heard extends Moment {
  readonly map: HeardOfMap;
}

interface HeardOfMap {
  /** The gist of each line since the latest act, or the latest change between success and failure. */
  readonly gists: readonly string[];
  /** The gist of the line that was said last. */
  readonly lastSaid?: string | undefined;
  readonly hasFailed?: boolean | undefined;
}

export const NOTHING_HEARD: Heard = { lesson: undefined, line: undefined, acts: 0, checksAsked: 0, map: { gists: [] } };

/** Up to this part of a whole is few, and as near to the whole is most. Usual shares, such as a half, lie far from both. */
const FEW = 0.15;

function sizeOfShare(_match: string, part: string, whole: string): string {
  const share = Number(part) / Number(whole);
  if (share <= FEW) return 'few';
  return share < 1 - FEW ? 'some' : 'most';
}

/**
 * A countdown, or a count of visitors, is the same news with each number. Digits in a name stay, and so does the rough
 * size of a share in what is not good news: 1 failure in 60 differs from 59.
 */
export function gistOf({ kind, text, verdict }: MapLine): string {
  if (kind !== 'state') return text;
  const sized =
    verdict === 'success' ? text : text.replaceAll(/(?<![\w-])(\d+) of (?:[a-z]+ ){0,2}(\d+)/g, sizeOfShare);
  return sized.replaceAll(/(?<![\w-])\d[\d:.,]*/g, '#');
}

/** The new state, followed by what to say. */
export function nextSpeech(heard: Heard, now: Moment): readonly [Heard, ...string[]] {
  const { lesson, line } = now;
  const [map, ...ofMap] = newsOfMap(heard, now);
  if (lesson && lesson.id !== heard.lesson?.id) return [{ ...now, map }, ...opening(lesson), ...ofMap];
  const wasAsked = now.checksAsked > heard.checksAsked;
  // The map has not finished telling what completed the step.
  const isTelling = (line?.kind === 'passing' || line?.kind === 'paced') && !wasAsked;
  if (!lesson || !heard.lesson || isTelling) return [{ ...now, lesson: heard.lesson, map }, ...ofMap];
  return [{ ...now, map }, ...ofMap, ...progress(heard.lesson, lesson, wasAsked)];
}

function newsOfMap(heard: Heard, now: Moment): readonly [HeardOfMap, ...string[]] {
  const { line } = now;
  const sinceAct = now.acts === heard.acts ? heard.map.gists : heard.line ? [gistOf(heard.line)] : [];
  if (!line || line.kind === 'passing') return [{ ...heard.map, gists: sinceAct }];
  const hasFailed = line.verdict && line.verdict !== 'pending' ? line.verdict === 'failure' : heard.map.hasFailed;
  const hasTurned = heard.map.hasFailed !== undefined && hasFailed !== heard.map.hasFailed;
  const known = { ...heard.map, gists: hasTurned ? [] : sinceAct, hasFailed };
  const gist = gistOf(line);
  const next = { ...known, gists: [...new Set([...known.gists, gist])] };
  return isNews(line, known, heard, now) ? [{ ...next, lastSaid: gist }, line.text] : [next];
}

function isNews(line: MapLine, known: HeardOfMap, heard: Heard, now: Moment): boolean {
  if (line.text === '' || line.kind === 'hint') return false;
  if (line.kind === 'replayed') return line.text !== heard.line?.text;
  // Until the learner has done something, the line only describes the set-up.
  if (now.acts === 0) return false;
  const gist = gistOf(line);
  if (!known.gists.includes(gist)) return true;
  // A state without a verdict that comes back may undo what was said since.
  const hasComeBack = gist !== known.lastSaid && gist !== (heard.line && gistOf(heard.line));
  return line.kind === 'state' && !line.verdict && hasComeBack;
}

const currentOf = ({ steps }: Lesson): SpokenStep | undefined => steps.find(({ work }) => work);

function opening(lesson: Lesson): string[] {
  return [lesson.title, currentOf(lesson)?.work?.task ?? tally(lesson)];
}

function progress(before: Lesson, lesson: Lesson, wasAsked: boolean): string[] {
  const closed = lesson.steps.flatMap(({ id, state }, index) => {
    const wasOpen = before.steps.some((step) => step.id === id && step.state === 'open');
    return wasOpen && state !== 'open' ? [`Step ${index + 1} is ${state}.`] : [];
  });
  const past = [...closed, ...(lesson.results ?? []).filter((result) => !before.results?.includes(result))];
  const [last, current] = [currentOf(before), currentOf(lesson)];
  if (!current?.work) return closed.length > 0 ? [...past, tally(lesson)] : past;
  if (current.id !== last?.id) return [...past, current.work.task];
  const { checks, task } = current.work;
  const ofChecks = checks.flatMap((check, index) => newsOfCheck(check, last.work?.checks[index], wasAsked));
  return [...past, ...ofChecks, ...(task === last.work?.task ? [] : [task])];
}

function newsOfCheck(check: SpokenCheck, before: SpokenCheck | undefined, wasAsked: boolean): string[] {
  const { name, isPassed, reason, remark } = check;
  if (isPassed) return wasAsked || !before?.isPassed ? [`Passed: ${name}`] : [];
  if (wasAsked && (remark ?? reason)) return [`Not met: ${name} ${reason ?? remark}`];
  return remark && remark !== before?.remark ? [remark] : [];
}

function tally({ steps, wayOn = '' }: Lesson): string {
  const done = steps.filter(({ state }) => state === 'done').length;
  return done === steps.length ? `Chapter complete. ${wayOn}`.trim() : `${done} of ${steps.length} steps are done.`;
}
