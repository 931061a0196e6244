import type { RepSort } from '../../contracts/practice/index.ts';
import type { CourseSkill } from './course-skills.ts';
import type { Evidence } from './evidence.ts';

export const TRACK_LENGTHS = { start: 3, architecture: 9, applications: 15, administration: 7, security: 4 };
const SORTS: readonly RepSort[] = ['do', 'repair', 'read', 'predict'];

/** A course of the real one's size, with three skills a chapter. Each builds on its chapter's first, and on the very first. */
export const SKILLS: readonly CourseSkill[] = Object.entries(TRACK_LENGTHS).flatMap(([track, length]) =>
  Array.from({ length: length * 3 }, (_, index): CourseSkill => {
    const chapter = `${track}-${Math.floor(index / 3)}`;
    const id = `${chapter}-${index % 3}`;
    const needs = [...new Set([`${chapter}-0`, 'start-0-0'])].filter((one) => one !== id);
    const sort = SORTS[index % SORTS.length]!;
    // The chapter's last skill that is no prediction.
    const main = sort !== 'predict' && (index % 3 === 2 || (index % 3 === 1 && sort === 'read'));
    const outsideExams = { exams: [], competencies: [], tasks: [] };
    return { ...outsideExams, id, name: id, chapter, track, sort, main, needs, buildsOn: needs, steps: [id], rep: id };
  }),
);

export const stepOf = (skill: string, day: number): Evidence => ({
  id: `step/${skill}`,
  skill,
  at: day,
  day,
  source: 'step',
  result: 'helped',
});

export function repOf(skill: string, day: number, result: Evidence['result'], rest: Partial<Evidence> = {}): Evidence {
  const round = `round-${day}`;
  return { id: `${round}/${skill}`, skill, at: day, day, source: 'daily', result, support: 'goal', round, ...rest };
}
