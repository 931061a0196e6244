// An exam's placement asks about the first chapters, and then about that exam's domains in proportion to their weights.
import { COMPETENCIES, EXAMS, type ExamId } from '../../contracts/practice/index.ts';
import { chapterIdsOf } from '../../shared/goals/goal.ts';
import { BASICS, GOALS } from '../../shared/goals/goals.ts';
import { claimOf } from '../exam/apportion.ts';
import type { CourseSkill } from './course-skills.ts';
import { isQuestion, openIdeas, probeOf, type Probe, type Verdicts } from './placement.ts';

export const EXAM_PLACEMENT_REPS = 18;

/** Undefined: this placement is over. @param earlier what the placements before it found */
export function nextExamProbe(
  exam: ExamId,
  course: readonly CourseSkill[],
  probes: readonly Probe[],
  earlier: Verdicts,
): CourseSkill | undefined {
  const skills = chapterIdsOf(GOALS[exam]).flatMap((id) => course.filter(({ chapter }) => chapter === id));
  const open = openIdeas(skills, probes, earlier);
  const inDoubt = open.find(({ chapter }) => chapter === probes.at(-1)?.skill.chapter);
  if (inDoubt) return probeOf(inDoubt.chapter, skills, probes);
  const basic = open.find(({ chapter }) => BASICS.includes(chapter));
  if (basic) return basic;

  const asked = probes.map(({ skill }) => skill).filter(({ main, chapter }) => main && !BASICS.includes(chapter));
  const hasPassedNothing = !probes.some(({ isPassed }) => isPassed);
  const uncounted = probes.filter(({ skill, isUncounted }) => isUncounted && asked.includes(skill));
  if (hasPassedNothing && asked.length - uncounted.length >= EXAMS[exam].domains.length) return undefined;
  // No rep could follow the last one to rule out a guess.
  const isLast = probes.length === EXAM_PLACEMENT_REPS - 1;
  const candidates = isLast ? open.filter((skill) => !isQuestion(skill) && !skill.confirmedBy) : open;
  return candidates.toSorted(byUrgency(exam, asked, skills))[0];
}

/** The domain that is furthest below its share, then a competency not asked yet, then the chapter with most tasks. */
function byUrgency(
  exam: ExamId,
  asked: readonly CourseSkill[],
  skills: readonly CourseSkill[],
): (a: CourseSkill, b: CourseSkill) => number {
  const competencyOf = ({ competencies }: CourseSkill): ReturnType<typeof COMPETENCIES.get> =>
    competencies.map((id) => COMPETENCIES.get(id)).find((one) => one?.exam === exam);
  function claim(skill: CourseSkill): number {
    const domain = competencyOf(skill)?.domain;
    return domain ? claimOf(domain.weight, asked.filter((one) => competencyOf(one)?.domain === domain).length) : 0;
  }
  const repeats = (skill: CourseSkill): number =>
    asked.filter((one) => competencyOf(one) === competencyOf(skill)).length;
  const taskCount = ({ chapter }: CourseSkill): number =>
    new Set(skills.flatMap((one) => (one.chapter === chapter ? one.tasks : []))).size;
  return (a, b) => claim(b) - claim(a) || repeats(a) - repeats(b) || taskCount(b) - taskCount(a);
}
