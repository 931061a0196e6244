import type { RepSort, Skill, TaskSummary } from '../../contracts/practice/index.ts';
import { emptyChapter, type LoadedChapter } from '../../course/index.ts';
import { summaryOf } from '../../course/run/views.ts';
import type { RepLibrary } from '../reps/rep-library.ts';
import { inCourseOrder } from '../reps/skills.ts';

/** A skill with its place in the course. */
export interface CourseSkill extends Skill {
  readonly track: string;
  readonly sort: RepSort;
  readonly competencies: readonly string[];
  /** What it needs, directly or not. */
  readonly buildsOn: readonly string[];
  /** The chapter that its own was split from. */
  readonly splitFrom?: string | undefined;
  readonly tasks: readonly string[];
  /** Those of its tasks that can be solved without it. */
  readonly relatedTasks?: readonly string[];
}

/** In the order of the course. */
export function courseSkills(
  reps: Pick<RepLibrary, 'skills' | 'summaries'>,
  chapters: readonly LoadedChapter[],
  tasks: readonly TaskSummary[],
): CourseSkill[] {
  const tracks = new Map(chapters.map((one) => [one.chapter.id, summaryOf(one, emptyChapter(), true).track]));
  const needs = new Map(reps.skills.map((skill) => [skill.id, skill.needs]));
  return inCourseOrder(reps.skills, chapters).map((skill) => {
    const buildsOn = new Set(skill.needs);
    for (const id of buildsOn) for (const next of needs.get(id) ?? []) buildsOn.add(next);
    const own = tasks.filter(({ skills }) => skills?.includes(skill.id));
    const { sort, competencies } = reps.summaries.find(({ id }) => id === skill.rep)!;
    return {
      ...skill,
      track: tracks.get(skill.chapter)!,
      sort,
      competencies,
      buildsOn: [...buildsOn],
      splitFrom: chapters.find(({ chapter }) => chapter.id === skill.chapter)!.chapter.splitFrom?.chapter,
      tasks: own.map(({ id }) => id),
      relatedTasks: own.filter(({ credits }) => credits && !credits.includes(skill.id)).map(({ id }) => id),
    };
  });
}
