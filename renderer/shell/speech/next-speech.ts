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
  /** The gist of each line since the latest act. */
  readonly gists: readonly string[];
}

export const NOTHING_HEARD: Heard = { lesson: undefined, line: undefined, acts: 0, checksAsked: 0, gists: [] };

/** A countdown, or a count of visitors, is the same news with each number. Digits in a name stay. */
export function gistOf({ kind, text }: MapLine): string {
  return kind === 'state' ? text.replaceAll(/(?<![\w-])\d[\d:.,]*/g, '#') : text;
}

/** The new state, followed by what to say. */
export function nextSpeech(heard: Heard, now: Moment): readonly [Heard, ...string[]] {
  const { lesson, line } = now;
  const known = now.acts === heard.acts ? heard.gists : heard.line ? [gistOf(heard.line)] : [];
  const ofMap = line && isNews(line, known, heard, now) ? [line.text] : [];
  const gists = line && line.kind !== 'passing' ? [...new Set([...known, gistOf(line)])] : known;

  if (lesson && lesson.id !== heard.lesson?.id) return [{ ...now, gists }, ...opening(lesson), ...ofMap];
  const wasAsked = now.checksAsked > heard.checksAsked;
  // The map has not finished telling what completed the step.
  const isTelling = (line?.kind === 'passing' || line?.kind === 'paced') && !wasAsked;
  if (!lesson || !heard.lesson || isTelling) return [{ ...now, lesson: heard.lesson, gists }, ...ofMap];
  return [{ ...now, gists }, ...ofMap, ...progress(heard.lesson, lesson, wasAsked)];
}

function isNews(line: MapLine, known: readonly string[], heard: Heard, now: Moment): boolean {
  if (line.text === '' || line.kind === 'passing' || line.kind === 'hint') return false;
  if (line.kind === 'replayed') return line.text !== heard.line?.text;
  // Until the learner has done something, the line only describes the set-up.
  return now.acts > 0 && !known.includes(gistOf(line));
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
  if (wasAsked && (remark ?? reason)) return [`Not yet: ${name} ${remark ?? reason}`];
  return remark && remark !== before?.remark ? [remark] : [];
}

function tally({ steps, wayOn = '' }: Lesson): string {
  const done = steps.filter(({ state }) => state === 'done').length;
  return done === steps.length ? `Chapter complete. ${wayOn}`.trim() : `${done} of ${steps.length} steps are done.`;
}
