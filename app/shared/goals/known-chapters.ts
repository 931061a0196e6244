// Placement judges a chapter by one or two reps, so a later miss outweighs it until the learner makes up for that miss.
import type { Records, SkillRecord } from './plan.ts';

export interface Miss {
  readonly kind: 'task' | 'rep';
  /** Of the task, or of the rep's skill. */
  readonly title: string;
}

/** What brings back a chapter that placement left out. */
export function missSincePlacement(chapter: string, { sincePlacement, tasks }: Records): Miss | undefined {
  const placed = sincePlacement?.find((one) => one.chapter === chapter);
  if (!placed) return undefined;
  const lost = tasks.find(
    ({ chapter: taughtIn, last }) => taughtIn === chapter && last && last.score < 1 && last.at > placed.at,
  );
  if (lost) return { kind: 'task', title: lost.title };
  return placed.missedSkill === undefined ? undefined : { kind: 'rep', title: placed.missedSkill };
}

/** A mock exam's task that needs the chapter's main skill was solved, and none of the chapter's tasks stands missed. */
function chaptersProvedByExams({ exams, tasks, skills = [] }: Records): string[] {
  const solvedIds = new Set(exams.flatMap((exam) => exam.tasks.filter(({ score }) => score === 1).map(({ id }) => id)));
  const solved = tasks.filter(({ id }) => solvedIds.has(id));
  const isShown = ({ id, chapter }: SkillRecord): boolean =>
    solved.some((task) => task.chapter === chapter && (task.credits ?? task.skills)?.includes(id));
  const isInDoubt = ({ chapter }: SkillRecord): boolean =>
    tasks.some((task) => task.chapter === chapter && task.last && task.last.score < 1);
  return skills.filter((skill) => skill.main && isShown(skill) && !isInDoubt(skill)).map(({ chapter }) => chapter);
}

export const chaptersToSkip = (records: Records): string[] =>
  [...new Set([...records.knownChapters, ...chaptersProvedByExams(records)])].filter(
    (chapter) => !missSincePlacement(chapter, records),
  );
