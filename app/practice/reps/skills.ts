// How skills stand to the course, to each other and to the tasks.
import type { Chapter } from '../../contracts/lab/index.ts';
import type { Skill, TaskSummary } from '../../contracts/practice/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { inlineHtml } from '../../course/loader/text.ts';

type CourseChapter = Pick<LoadedChapter, 'chapter' | 'blocks'>;

const MIN_SKILLS = 2;

const stepsOf = ({ steps, drills }: Chapter): string[] => [...steps, ...drills].map(({ id }) => id);

/** By chapter, then by the first step that teaches them. Skills of other chapters are left out. */
export function inCourseOrder(skills: readonly Skill[], chapters: readonly Pick<LoadedChapter, 'chapter'>[]): Skill[] {
  return chapters.flatMap(({ chapter }) => {
    const steps = stepsOf(chapter);
    const position = (skill: Skill): number => steps.indexOf(skill.steps[0]!);
    return skills.filter((skill) => skill.chapter === chapter.id).sort((a, b) => position(a) - position(b));
  });
}

export function hasHeading({ blocks }: CourseChapter, heading: string): boolean {
  const tags = ['h2', 'h3'].map((tag) => `<${tag}>${inlineHtml(heading)}</${tag}>`);
  return blocks.some((block) => block.type === 'html' && tags.some((tag) => block.html.includes(tag)));
}

function needsItself(skill: Skill, skills: readonly Skill[]): boolean {
  const needed = new Set(skill.needs);
  for (const id of needed) for (const next of skills.find((one) => one.id === id)?.needs ?? []) needed.add(next);
  return needed.has(skill.id);
}

/** What is wrong with a skill's references. @param chapters in course order */
export function* skillProblems(
  skill: Skill,
  skills: readonly Skill[],
  chapters: readonly CourseChapter[],
): Iterable<string> {
  const position = (one: Skill): number => chapters.findIndex(({ chapter }) => chapter.id === one.chapter);
  const taughtIn = chapters[position(skill)];
  if (!taughtIn) {
    yield `there is no chapter ${skill.chapter}`;
    return;
  }
  for (const step of skill.steps)
    if (!stepsOf(taughtIn.chapter).includes(step)) yield `${skill.chapter} has no step ${step}`;
  if (skill.section !== undefined && !hasHeading(taughtIn, skill.section))
    yield `${skill.chapter} has no heading "${skill.section}"`;
  for (const id of skill.needs) {
    const needed = skills.find((one) => one.id === id);
    if (!needed) yield `there is no skill ${id}`;
    else if (position(needed) > position(skill) && !taughtIn.chapter.needs.includes(needed.chapter))
      yield `it needs ${id}, which a later chapter teaches`;
  }
  const isOtherOfChapter = ({ id, chapter }: Skill): boolean => id !== skill.id && chapter === skill.chapter;
  if (skill.confirmedBy && !skills.filter(isOtherOfChapter).some(({ id }) => id === skill.confirmedBy))
    yield `${skill.chapter} has no other skill ${skill.confirmedBy}`;
  if (needsItself(skill, skills)) yield 'its needs lead back to itself';
}

/** What Orrery's own course must have. Another author's chapters and tasks need no skills. */
export function* coverageProblems(
  skills: readonly Skill[],
  chapters: readonly CourseChapter[],
  tasks: readonly Pick<TaskSummary, 'id' | 'skills'>[],
): Iterable<string> {
  for (const { chapter } of chapters) {
    const count = skills.filter((skill) => skill.chapter === chapter.id).length;
    if (count < MIN_SKILLS) yield `chapter ${chapter.id} needs ${MIN_SKILLS} skills, and has ${count}`;
    for (const { skill: tested } of chapter.quiz)
      if (tested && !skills.some((skill) => skill.id === tested && skill.chapter === chapter.id))
        yield `chapter ${chapter.id} has a quiz question for ${tested}, which it does not teach`;
  }
  for (const { id, skills: exercised = [] } of tasks) {
    if (exercised.length === 0) yield `task ${id} names no skill`;
    for (const name of exercised)
      if (!skills.some((skill) => skill.id === name)) yield `task ${id}: there is no skill ${name}`;
  }
}
