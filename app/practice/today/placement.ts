// Goes through the course with a rep on each chapter's main idea. Knowledge has holes, so no chapter stands for another.
import type { CourseSkill } from './course-skills.ts';

export const PLACEMENT_REPS = 12;
/** One miss may be a hole. This many in a row end the track. */
const MISSES_TO_LEAVE = 2;
/** A track is not asked about once one that it builds on has ended in misses. */
const BUILDS_ON: Readonly<Record<string, readonly string[]>> = {
  architecture: ['start'],
  applications: ['start'],
  administration: ['start', 'architecture'],
  security: ['start', 'architecture', 'applications'],
};

export interface Probe {
  readonly skill: CourseSkill;
  readonly isPassed: boolean;
  /** An exam's placement trusts no single answer to a question, since many offer choices. */
  readonly isForExam?: boolean;
  /** Its answers were not understood. Its chapter gets no verdict, and is left to a later placement. */
  readonly isUncounted?: boolean;
  /** Its placement has given its recommendation, which stands although a second rep is asked for today. */
  readonly isConcluded?: boolean;
}

/** By chapter: whether the learner knows it. A chapter that was not asked about has no entry. */
export type Verdicts = ReadonlyMap<string, boolean>;

export const isQuestion = ({ sort }: CourseSkill): boolean => sort === 'predict' || sort === 'read';
const isGuessable = ({ sort }: CourseSkill): boolean => sort === 'predict';

const isUndecided = (chapter: string, probes: readonly Probe[]): boolean =>
  probes.some(({ skill, isUncounted }) => isUncounted && skill.chapter === chapter);

/** A pass that may have been a guess, or that shows too little of its chapter, needs a second one. */
export function verdictsOf(skills: readonly CourseSkill[], probes: readonly Probe[]): Verdicts {
  const verdicts = new Map<string, boolean>();
  for (const { skill, isForExam, isConcluded } of probes) {
    const asked = probes.filter((probe) => probe.skill.chapter === skill.chapter);
    const isKnown = asked.every(({ isPassed }) => isPassed);
    const mayBeGuess = isForExam ? isQuestion(skill) : isGuessable(skill);
    const needsSecond = mayBeGuess || (skill.confirmedBy !== undefined && !isConcluded);
    const isInDoubt = isKnown && asked.length === 1 && needsSecond && probeOf(skill.chapter, skills, probes);
    if (!isInDoubt && !isUndecided(skill.chapter, probes)) verdicts.set(skill.chapter, isKnown);
  }
  return verdicts;
}

/**
 * The chapters whose main skill has moved to their other half, where it was passed. A placement from before the split
 * asked about nothing else. Such a skill builds on the main skill that the chapter has now.
 */
export function knownBeforeSplit(skills: readonly CourseSkill[], probes: readonly Probe[]): string[] {
  return probes.flatMap(({ skill: { main, chapter, splitFrom, buildsOn } }) => {
    const successor = main && skills.find((skill) => skill.main && skill.chapter === splitFrom);
    if (!successor || !buildsOn.includes(successor.id)) return [];
    const asked = probes.filter(({ skill }) => skill.chapter === chapter || skill.chapter === splitFrom);
    return asked.every(({ isPassed }) => isPassed) ? successor.chapter : [];
  });
}

/** Undefined: this placement is over. @param earlier what the placements before it found */
export function nextProbe(
  skills: readonly CourseSkill[],
  probes: readonly Probe[],
  earlier: Verdicts,
): CourseSkill | undefined {
  if (probes.length >= PLACEMENT_REPS) return undefined;
  function hasEnded(track: string): boolean {
    const asked = probes.filter(({ skill, isUncounted }) => skill.track === track && !isUncounted);
    return asked.length - 1 - asked.findLastIndex(({ isPassed }) => isPassed) >= MISSES_TO_LEAVE;
  }
  const next = openIdeas(skills, probes, earlier)
    .filter((idea) => !lacksRoom(idea, probes))
    .find(({ track }) => ![track, ...(BUILDS_ON[track] ?? [])].some(hasEnded));
  return next && probeOf(next.chapter, skills, probes);
}

/** Its chapter takes two reps, and the placement has only one left. */
const lacksRoom = (idea: CourseSkill, probes: readonly Probe[]): boolean =>
  idea.confirmedBy !== undefined &&
  probes.length === PLACEMENT_REPS - 1 &&
  !probes.some(({ skill }) => skill.id === idea.id);

/** The main skills of the chapters that this placement may still ask about. */
export function openIdeas(skills: readonly CourseSkill[], probes: readonly Probe[], earlier: Verdicts): CourseSkill[] {
  const ideas = skills.filter(({ main }) => main);
  // A later placement goes on with what was never asked. After that it repeats the misses, and then everything.
  const unasked = ideas.filter(({ chapter }) => !earlier.has(chapter));
  const unknown = ideas.filter(({ chapter }) => !earlier.get(chapter));
  const open = [unasked, unknown].find(({ length }) => length > 0) ?? ideas;
  const verdicts = verdictsOf(skills, probes);
  return open.filter(({ chapter }) => !verdicts.has(chapter) && !isUndecided(chapter, probes));
}

/** The chapter's main skill. To rule out a guess, one follows that builds on most of its others and cannot be guessed. */
export function probeOf(
  chapter: string,
  skills: readonly CourseSkill[],
  probes: readonly Probe[],
): CourseSkill | undefined {
  const taught = skills.filter((skill) => skill.chapter === chapter);
  const covers = ({ buildsOn }: CourseSkill): number => taught.filter(({ id }) => buildsOn.includes(id)).length;
  const unasked = taught
    .filter((skill) => !probes.some((probe) => probe.skill.id === skill.id))
    .sort((a, b) => Number(isGuessable(a)) - Number(isGuessable(b)) || covers(b) - covers(a));
  const second = taught.find(({ main }) => main)?.confirmedBy;
  return unasked.find(({ main }) => main) ?? unasked.find(({ id }) => id === second) ?? unasked[0];
}
