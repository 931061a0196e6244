// Evidence from outside the rounds. Its ids follow from what happened, so reading the same progress again adds nothing.
import type { Chapter } from '../../contracts/lab/index.ts';
import type { Attempt } from '../../contracts/practice/index.ts';
import { progressKey, type ChapterProgress, type Progress, type StepProgress } from '../../course/progress/progress.ts';
import { currentWording } from '../../course/progress/revised-chapter.ts';
import type { CourseSkill } from './course-skills.ts';
import { dayOf } from './days.ts';
import type { Evidence } from './evidence.ts';

const PROVIDERS = ['sim', 'kind', 'context'];

type Finding = Pick<Evidence, 'id' | 'skill' | 'source' | 'result'>;

type Taught = Pick<Chapter, 'id' | 'splitFrom' | 'quiz' | 'drills'>;

/** A split keeps the ids of the evidence, so that nothing counts twice. */
const originOf = ({ id, splitFrom }: Taught): string => splitFrom?.chapter ?? id;

export const dated = (finding: Finding, at: number): Evidence => ({ ...finding, at, day: dayOf(at) });

/** The steps done and the quiz answers given in one chapter. Progress has no dates. */
export function chapterFindings(
  chapter: Taught,
  progress: Pick<Progress, 'get'>,
  skills: readonly CourseSkill[],
): Finding[] {
  const taught = skills.filter((skill) => skill.chapter === chapter.id);
  return PROVIDERS.flatMap((provider) => {
    const known = progress.get(progressKey(chapter.id, provider));
    return taught.flatMap((skill) => {
      const steps = stepFindings(skill, chapter, known);
      return steps.length > 0 ? [...steps, ...quizFindings(skill, chapter, known)] : [];
    });
  });
}

/** Whether the learner did the skill's steps, as far as they did any, without a hint or the solution. */
export function wasDoneUnaided(
  skill: CourseSkill,
  chapter: Pick<Chapter, 'drills'>,
  progress: Pick<Progress, 'get'>,
): boolean {
  return PROVIDERS.some((provider) => {
    const known = progress.get(progressKey(skill.chapter, provider));
    const done = skill.steps.flatMap((name) => doneStep(name, chapter, known) ?? []);
    return (
      done.length > 0 &&
      done.every(({ hints, solutionShown, wasUnaided }) => hints === 0 && (!solutionShown || wasUnaided))
    );
  });
}

function doneStep(
  name: string,
  { drills }: Pick<Chapter, 'drills'>,
  { steps }: ChapterProgress,
): StepProgress | undefined {
  const step = steps[drills.some(({ id }) => id === name) ? `${name}-1` : name];
  return step?.state === 'done' ? step : undefined;
}

/** A chapter's text says what to type, so a step is never an unaided pass. */
function stepFindings(skill: CourseSkill, chapter: Taught, known: ChapterProgress): Finding[] {
  return skill.steps.flatMap((name): Finding[] => {
    const step = doneStep(name, chapter, known);
    if (!step) return [];
    const result = step.solutionShown && !step.wasUnaided ? 'met' : 'helped';
    return [{ id: `step/${originOf(chapter)}/${name}/${skill.id}`, skill: skill.id, source: 'step', result }];
  });
}

/** The questions about a skill count once: at the first wrong answer, or when all are right. */
function quizFindings(skill: CourseSkill, chapter: Taught, known: ChapterProgress): Finding[] {
  const own = chapter.quiz.flatMap((question, index) =>
    question.skill === skill.id ? [{ ...question, given: currentWording(question, known.quiz[index]) }] : [],
  );
  const isWrong = own.some(({ distractors, given }) =>
    distractors.some((one) => (typeof one === 'string' ? one : one.text) === given),
  );
  const isRight = own.length > 0 && own.every(({ answer, given }) => answer === given);
  if (!isWrong && !isRight) return [];
  return [
    { id: `quiz/${originOf(chapter)}/${skill.id}`, skill: skill.id, source: 'quiz', result: isRight ? 'pass' : 'miss' },
  ];
}

/** An attempt that is solved after a failed check or a hint gives a miss, and then a pass with help. */
export function taskEvidence(
  attempts: readonly Attempt[],
  skills: readonly Pick<CourseSkill, 'id' | 'tasks'>[],
): Evidence[] {
  return attempts.flatMap(({ task, seed, at, score, help, source, isUnclear }) => {
    const solved = help === 'none' ? 'pass' : 'helped';
    const result = score < 1 ? 'miss' : solved;
    if (isUnclear && result !== 'pass') return [];
    return skills
      .filter(({ tasks }) => tasks.includes(task))
      .map(({ id: skill }) => {
        const id = `${source}/${task}/${seed}/${result}/${skill}`;
        return dated({ id, skill, result, source: source === 'exam' ? 'exam' : 'task' }, at);
      });
  });
}
